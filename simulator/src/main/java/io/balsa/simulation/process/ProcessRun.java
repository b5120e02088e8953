package io.balsa.simulation.process;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.node.Member;
import io.balsa.node.NodeSetting;
import io.balsa.rig.Ports;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.groups.RangeMachine;
import io.balsa.simulation.liveness.LivenessChecker;
import io.balsa.simulation.safety.Checkers;
import io.balsa.simulation.safety.HistoryFile;
import io.balsa.simulation.safety.LinearizabilityChecker;
import io.balsa.simulation.safety.Operation;
import io.balsa.simulation.safety.Operation.Kind;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Tests without simulation. The nodes are processes on this machine, with their own threads, files and sockets. They are killed, paused,
 * cut off and restarted at random, with other settings after each start. Meanwhile, threads use {@link BalsaClient}, and other clients
 * misbehave. The results of the threads are checked as in a simulated run.
 *
 * <p>In a run of hosts, groups also split and move all the time, and one host loses its disk.
 *
 * <p>This can find races, which a simulation with one thread cannot. A failure may not be repeatable.
 *
 * <p>Threading: one thread.
 */
public final class ProcessRun {
    /** Number of registers: few enough that callers use the same ones, and enough that the history can be checked. */
    static final int REGISTERS = 16;

    /** Name of the file with the history of the clients, see {@link HistoryFile}. */
    public static final String HISTORY = "history.edn";

    static final long ANSWER_SECONDS = 60;

    private static final int CLIENTS = 2;
    private static final int CALLERS_OF_A_CLIENT = 4;
    private static final int LONGEST_PAUSE_MS = 1_500;
    private static final int LONGEST_SPLIT_MS = 30;
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);

    /** What can happen to a node. */
    private enum Strike {
        KILL,
        PAUSE,
        CUT,
        RESTART
    }

    private final SimRandom random;
    private final Path folder;
    private final boolean hasGroups;
    private final List<Member> members = new ArrayList<>();
    private final List<MemberProcess> nodes = new ArrayList<>();
    private final List<RegisterClient> clients = new ArrayList<>();
    private final List<ThreadCaller> callers = new ArrayList<>();

    /**
     * Prepares a run.
     *
     * @param seed determines the affected nodes and the durations; the results differ each time
     * @param nodeCount number of voters, at least 3
     * @param hasGroups whether the processes are hosts; there is then one more, so that replicas can move
     * @param folder folder for the files of the nodes, and for the history of the clients
     */
    public ProcessRun(final long seed, final int nodeCount, final boolean hasGroups, final Path folder) {
        random = SimRandom.of(seed, "processes", 0);
        this.folder = folder;
        this.hasGroups = hasGroups;
        for (int nodeId = 1; nodeId <= nodeCount + (hasGroups ? 1 : 0); nodeId++) {
            members.add(new Member(nodeId, "127.0.0.1", Ports.free(), Ports.free()));
        }
    }

    /**
     * Runs for the given time, and then until all callers have their answers.
     *
     * @return counts of what has happened, as text
     * @throws SimViolation if a property is violated
     */
    public String run(final Duration time) throws IOException, InterruptedException {
        final ClientConfig config = clientConfig();
        try (NodeLinks links = new NodeLinks(members);
                RudeClient rude = new RudeClient(random);
                HostOperator operator = new HostOperator(config, members.size())) {
            for (final Member member : members) {
                final String known = links.membersFor(member.nodeId());
                nodes.add(new MemberProcess(
                        member.nodeId(), hasGroups, known, folder, SimRandom.of(random.nextLong(), "settings", 0)));
            }
            for (final MemberProcess node : nodes) {
                node.start();
            }
            if (hasGroups) {
                operator.start(SimRandom.of(random.nextLong(), "operator", 0));
            }
            startCallers(config);
            disturb(time, links, rude, operator);
            final String ofGroups = hasGroups ? operator.finish() : "";
            endCallers();
            clients.forEach(RegisterClient::close);
            for (final MemberProcess node : nodes) {
                node.close();
            }
            return "answered=" + judge() + ofGroups;
        } finally {
            discardAll();
        }
    }

    /**
     * Runs hosts with placement, and no operator. While the callers work and the groups split, the last host is added, and then the first
     * one is killed for good.
     */
    public String runPlaced() throws IOException, InterruptedException {
        final List<Member> founders = members.subList(0, members.size() - 1);
        final HostOperator operator = new HostOperator(clientConfig(), members.size());
        try {
            for (final Member member : members) {
                final MemberProcess node = new MemberProcess(
                        member.nodeId(),
                        true,
                        founders.stream().map(Member::toString).collect(Collectors.joining(",")),
                        folder,
                        SimRandom.of(random.nextLong(), "settings", 0));
                node.set("advertise", member.address());
                node.set(NodeSetting.PLACEMENT.key(), "1");
                node.set(NodeSetting.PLACEMENT_REPLACE_MS.key(), "4000");
                nodes.add(node);
            }
            for (final MemberProcess node : nodes.subList(0, founders.size())) {
                node.start();
            }
            operator.create();
            startCallers(clientConfig());
            final HostClient client = (HostClient) clients.get(0);
            IntStream.range(0, RangeMachine.FIRST_GROUPS)
                    .forEach(id -> client.split(id * RangeMachine.REGISTERS_PER_GROUP, id + 1));
            nodes.get(founders.size()).start();
            operator.awaitPlaced(members.size());
            nodes.get(0).kill();
            final int groups = operator.awaitPlaced(founders.size());
            endCallers();
            clients.forEach(RegisterClient::close);
            for (final MemberProcess node : nodes.subList(1, nodes.size())) {
                node.close();
            }
            return "answered=" + judge() + " groups=" + groups;
        } finally {
            discardAll();
        }
    }

    private ClientConfig clientConfig() {
        return ClientConfig.builder()
                .members(members.stream().map(Member::clientAddress).collect(Collectors.joining(",")))
                .requestTimeout(REQUEST_TIMEOUT)
                .build();
    }

    private void discardAll() {
        callers.forEach(ThreadCaller::end);
        callers.forEach(Thread::interrupt);
        nodes.forEach(MemberProcess::discard);
        clients.forEach(RegisterClient::close);
    }

    private void disturb(final Duration time, final NodeLinks links, final RudeClient rude, final HostOperator operator)
            throws IOException, InterruptedException {
        final long startNs = System.nanoTime();
        boolean wipes = hasGroups;
        int splits = 0;
        double progress = 0;
        while (progress < 1) {
            final int struck = random.below(nodes.size());
            nodes.get(struck).requireRunningFor(random.below(LONGEST_PAUSE_MS));
            progress = (double) (System.nanoTime() - startNs) / time.toNanos();
            final Member visited = members.get(random.below(nodes.size()));
            rude.connect(new InetSocketAddress(visited.host(), visited.clientPort()));
            // The registers allow only so many splits. They are spread over the run, and each comes right before a
            // fault.
            while (clients.get(0) instanceof HostClient client && splits < progress * client.registerCount()) {
                client.split(random.below(client.registerCount()), ++splits);
                nodes.get(struck).requireRunningFor(random.below(LONGEST_SPLIT_MS));
            }
            if (wipes && progress > 0.5) {
                wipes = false;
                nodes.get(struck).wipe();
                operator.onWiped(struck + 1);
            } else {
                strike(struck, links);
            }
        }
    }

    private void startCallers(final ClientConfig config) {
        final AtomicLong operationIds = new AtomicLong();
        for (int i = 0; i < CLIENTS; i++) {
            final RegisterClient client = hasGroups ? new HostClient(config) : new NodeClient(BalsaClient.open(config));
            clients.add(client);
            for (int j = 0; j < CALLERS_OF_A_CLIENT; j++) {
                final int number = callers.size() + 1;
                callers.add(new ThreadCaller(
                        number, client, operationIds, SimRandom.of(random.nextLong(), "caller", number)));
            }
        }
        callers.forEach(Thread::start);
    }

    /** Only one node at a time is affected, so that the others can continue. */
    private void strike(final int struck, final NodeLinks links) throws IOException, InterruptedException {
        final MemberProcess node = nodes.get(struck);
        final Strike strike = Strike.values()[random.below(Strike.values().length)];
        switch (strike) {
            case KILL -> node.kill();
            case PAUSE -> node.pause(true);
            case CUT -> links.cut(struck + 1);
            case RESTART -> node.close();
        }
        nodes.get((struck + 1) % nodes.size()).requireRunningFor(random.below(LONGEST_PAUSE_MS));
        switch (strike) {
            case KILL, RESTART -> node.start();
            case PAUSE -> node.pause(false);
            case CUT -> links.cut(0);
        }
    }

    private void endCallers() throws InterruptedException {
        callers.forEach(ThreadCaller::end);
        for (final ThreadCaller caller : callers) {
            caller.join(TimeUnit.SECONDS.toMillis(ANSWER_SECONDS));
            SimViolation.require(
                    !caller.isAlive(),
                    LivenessChecker.PROPERTY,
                    "%s is not answered within %d s, though all nodes run",
                    caller.getName(),
                    ANSWER_SECONDS);
        }
    }

    private long judge() throws IOException {
        final Checkers checkers = new Checkers(nodes.size());
        final Map<Integer, Checkers> ofGroups = new HashMap<>();
        for (int i = 0; i < nodes.size(); i++) {
            final int nodeId = i + 1;
            nodes.get(i).applied().forEach(command -> {
                ofGroups.computeIfAbsent(command.groupId(), id -> new Checkers(nodes.size()))
                        .stateMachineSafety()
                        .onApplied(nodeId, command.index(), command.hash());
                if (command.operationId() != 0) {
                    checkers.exactlyOnce()
                            .onApplied(
                                    nodeId,
                                    command.operationId(),
                                    (long) command.groupId() << Integer.SIZE | command.index());
                }
            });
        }
        final List<Operation> operations = callers.stream()
                .flatMap(caller -> caller.operations().stream())
                .sorted(Comparator.comparingLong(Operation::invokedNs))
                .toList();
        HistoryFile.write(folder.resolve(HISTORY), operations);
        for (final Operation operation : operations) {
            if (operation.kind() != Kind.READ && operation.isRefused()) {
                checkers.exactlyOnce().onRefused(operation.clientId(), operation.id());
            } else if (operation.kind() != Kind.READ && operation.isAnswered()) {
                checkers.exactlyOnce().onAcknowledged(operation.clientId(), operation.id());
            }
        }
        LinearizabilityChecker.check(operations);
        return operations.stream().filter(Operation::isAnswered).count();
    }
}
