package io.balsa.simulation.scale;

import io.balsa.client.ClientConfig;
import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.PlacementReport;
import io.balsa.client.ReplicaReport;
import io.balsa.client.ResponseStatus;
import io.balsa.client.SteppedClients;
import io.balsa.client.SteppedClients.SteppedGroups;
import io.balsa.client.hosts.CallFrame;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.HostPage;
import io.balsa.codec.sbe.peer.MessageHeaderDecoder;
import io.balsa.disk.SimDisk;
import io.balsa.network.PeerMessage;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.ReplicaView;
import io.balsa.node.ThreadingMode;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.Effects;
import io.balsa.simulation.fault.RunResult;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimProgram;
import io.balsa.simulation.tcp.SimTcp;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.concurrent.UnsafeBuffer;

/** Hosts that all announce their addresses, their groups, and a client that knows only host 1. Threading: one thread. */
final class ScaleCluster {
    private static final String CLIENT = "client";
    private static final int PATIENCE_MS = 20_000;
    private static final int WINDOW_BYTES = 8 << 10;

    /** With the default sizes of rings and segments, a hundred hosts would not fit into the simulator's memory. */
    private static final int SMALL_BYTES = 256 << 10;

    private final SimScheduler scheduler = new SimScheduler();
    private final Map<Integer, ScaleHost> hosts = new TreeMap<>();
    private final Map<Integer, SimDisk> disks = new TreeMap<>();
    private final List<List<Integer>> groups = new ArrayList<>();
    private final Long2LongCounterMap sentByType = new Long2LongCounterMap(0);
    private final List<CompletableFuture<?>> calls = new ArrayList<>();
    private final SimProgram program = new SimProgram(scheduler, this::serveClient);
    private final int listedHosts;
    private final BiFunction<Integer, NodeConfig.Builder, NodeConfig.Builder> settings;
    private final IntFunction<HostFaults> faults;
    private final long clientTurnNs;
    private final SimRandom random;
    private final SimTcp tcp;
    private final SteppedGroups client;
    private long sentInAll;
    private long clientMessages;

    /** Starts the hosts that the setting {@code members} lists. */
    ScaleCluster(
            final long seed,
            final int listedHosts,
            final BiFunction<Integer, NodeConfig.Builder, NodeConfig.Builder> settings) {
        this(seed, listedHosts, settings, id -> HostFaults.NONE, ScaleHost.CYCLE_NS);
    }

    /** @param clientTurnNs time between two cycles of the client */
    ScaleCluster(
            final long seed,
            final int listedHosts,
            final BiFunction<Integer, NodeConfig.Builder, NodeConfig.Builder> settings,
            final IntFunction<HostFaults> faults,
            final long clientTurnNs) {
        this.faults = faults;
        this.clientTurnNs = clientTurnNs;
        this.settings = settings;
        this.listedHosts = listedHosts;
        random = SimRandom.of(seed, "hosts", 0);
        tcp = new SimTcp(scheduler, random);
        tcp.widen(WINDOW_BYTES);
        final UnsafeBuffer frame = new UnsafeBuffer();
        tcp.watch(sender -> (source, offset) -> {
            frame.wrap(source);
            if (sender.equals(CLIENT)) {
                clientMessages++;
            } else if (offset + PeerMessage.MIN_LENGTH <= source.limit()
                    && PeerMessage.schemaId(frame, offset) == MessageHeaderDecoder.SCHEMA_ID) {
                sentInAll++;
                sentByType.incrementAndGet(PeerMessage.templateId(frame, offset));
            }
        });
        IntStream.rangeClosed(1, listedHosts).forEach(this::start);
        client = SteppedClients.groups(
                ClientConfig.builder().members(member(1).clientAddress()).build(),
                scheduler::nowNs,
                tcp.join(CLIENT, program));
        giveClientATurn();
    }

    /** Like a host, the client handles in one cycle all that has arrived. */
    private void giveClientATurn() {
        program.pause(false);
        program.pause(true);
        scheduler.after(clientTurnNs, this::giveClientATurn);
    }

    private void serveClient() {
        if (!client.work().getAsBoolean()) {
            program.end();
        }
    }

    private static Member member(final int id) {
        return new Member(id, SimSettings.hostOf(id), 7_000, 8_000);
    }

    void start(final int id) {
        final NodeConfig.Builder usual = NodeConfig.builder()
                .clusterId(SimSettings.CLUSTER_ID)
                .nodeId(id)
                .members(IntStream.rangeClosed(1, listedHosts)
                        .mapToObj(ScaleCluster::member)
                        .toArray(Member[]::new))
                .advertise(member(id).address())
                .dataDirectory(SimSettings.directoryOf(id))
                .threadingMode(ThreadingMode.INVOKER)
                .set(NodeSetting.APPLY_THREAD, 0)
                .set(NodeSetting.MAX_COMMAND_BYTES, 4 << 10)
                .set(NodeSetting.MAX_RESPONSE_BYTES, 4 << 10)
                .set(NodeSetting.SEGMENT_BYTES, 2 * SMALL_BYTES)
                .set(NodeSetting.APPEND_BUFFER_BYTES, SMALL_BYTES)
                .set(NodeSetting.INGRESS_RING_BYTES, SMALL_BYTES)
                .set(NodeSetting.EGRESS_RING_BYTES, SMALL_BYTES);
        final NodeConfig config = settings.apply(id, usual).build();
        tcp.leave(SimSettings.hostOf(id));
        hosts.put(
                id,
                new ScaleHost(
                        config,
                        disks.computeIfAbsent(id, any -> new SimDisk()),
                        scheduler,
                        tcp,
                        random,
                        faults.apply(id)));
    }

    SimOperator newOperator() {
        return new SimOperator(scheduler, tcp, random);
    }

    /** Returns the client addresses of the listed hosts. */
    String clientAddresses() {
        return IntStream.rangeClosed(1, listedHosts)
                .mapToObj(id -> member(id).clientAddress())
                .collect(Collectors.joining(","));
    }

    SimDisk diskOf(final int id) {
        return Objects.requireNonNull(disks.get(id));
    }

    void cutPower(final int id) {
        disks.put(id, host(id).cutPower());
        hosts.remove(id);
    }

    /** Starts a host that was switched off with an empty disk. */
    void startEmpty(final int id) {
        disks.remove(id);
        start(id);
    }

    /** Starts or ends a time in which a host receives nothing from another one. */
    void deafen(final int id, final int otherId, final boolean begins) {
        tcp.deafen(SimSettings.hostOf(id), SimSettings.hostOf(otherId), begins);
    }

    /** Tells the other hosts that their connections to a host are broken. */
    void resetConnections(final int id) {
        disks.keySet().stream()
                .filter(other -> other != id)
                .forEach(other -> tcp.reset(SimSettings.hostOf(id), SimSettings.hostOf(other)));
    }

    /** Kills the process of a host. Its machine resets the connections, and refuses new ones. */
    void kill(final int id) {
        cutPower(id);
        tcp.leave(SimSettings.hostOf(id));
        resetConnections(id);
    }

    /** From now on, each of two hosts seems dead to the other one. */
    void firewall(final int id, final int otherId) {
        tcp.firewall(SimSettings.hostOf(id), SimSettings.hostOf(otherId), true);
    }

    void later(final int ms, final Runnable action) {
        scheduler.after(TimeUnit.MILLISECONDS.toNanos(ms), action);
    }

    Set<Integer> runningIds() {
        return Collections.unmodifiableSet(hosts.keySet());
    }

    long nowNs() {
        return scheduler.nowNs();
    }

    /** Cuts the power of all hosts, and starts them again. */
    void restart() {
        List.copyOf(hosts.keySet()).forEach(this::cutPower);
        disks.keySet().forEach(id -> tcp.leave(SimSettings.hostOf(id)));
        List.copyOf(disks.keySet()).forEach(this::start);
    }

    ScaleHost host(final int id) {
        return Objects.requireNonNull(hosts.get(id));
    }

    /** Begins to create the next group; see {@link #awaitCalls}. */
    void create(final int... hostIds) {
        for (final int id : hostIds) {
            calls.add(host(id).agents().host().create(groups.size(), hostIds));
        }
        groups.add(IntStream.of(hostIds).sorted().boxed().toList());
    }

    /** Sends a command; see {@link #awaitCalls}. */
    void submit(final int groupId, final byte[] command) {
        calls.add(command(groupId, command));
    }

    /** Adds a call of a host; see {@link #awaitCalls}. */
    void call(final CompletableFuture<?> call) {
        calls.add(call);
    }

    /** Sends a command that may fail. */
    CompletableFuture<byte[]> command(final int groupId, final byte[] command) {
        return client.client().group(groupId).commandAsync(command);
    }

    /** Sends the call of an administrator; see {@link #awaitCalls}. */
    void ask(final int hostId, final HostCall call) {
        calls.add(host(hostId)
                .agents()
                .ask(call)
                .thenAccept(answer -> SimViolation.require(
                        answer.status() == ResponseStatus.OK, "every call is answered", "%s", answer.text())));
    }

    /** Stops the client for good, so that it wakes no group. */
    void stopClient() {
        program.end();
        tcp.leave(CLIENT);
    }

    /** Waits until all calls have succeeded. Like the other waits, returns the simulated milliseconds. */
    int awaitCalls() {
        final CompletableFuture<Void> all = CompletableFuture.allOf(calls.toArray(CompletableFuture<?>[]::new));
        calls.clear();
        final int ms = await("every call is answered", all::isDone);
        all.join();
        return ms;
    }

    int awaitLeaders() {
        return await(
                "every group finds a leader",
                () -> IntStream.range(0, groups.size()).allMatch(id -> leaderOf(id) != 0));
    }

    void awaitConnections() {
        await(
                "all hosts connect",
                () -> hosts.values().stream().allMatch(host -> host.connections() == hosts.size() - 1));
    }

    private int await(final String property, final BooleanSupplier holds) {
        int ms = 0;
        for (; !holds.getAsBoolean(); ms++) {
            SimViolation.require(ms < PATIENCE_MS, property, "not in time: hosts=%d, ms=%d", hosts.size(), ms);
            passMs(1);
        }
        return ms;
    }

    void passMs(final long ms) {
        passNs(TimeUnit.MILLISECONDS.toNanos(ms));
    }

    void passNs(final long ns) {
        scheduler.runUntil(scheduler.nowNs() + ns);
    }

    /** Returns the running host that leads a group and has applied its whole log, or 0. */
    int leaderOf(final int groupId) {
        for (final int id : groups.get(groupId)) {
            final ReplicaView replica =
                    hosts.containsKey(id) ? host(id).agents().replica(groupId) : null;
            if (replica != null
                    && replica.raft().leaderId() == id
                    && replica.appliedIndex() == replica.raft().lastIndex()) {
                return id;
            }
        }
        return 0;
    }

    /** Adds up a number of each running host. */
    long sum(final ToLongFunction<ScaleHost> number) {
        return hosts.values().stream().mapToLong(number).sum();
    }

    /** Returns how many messages of a type the hosts have sent to each other. */
    long sent(final int templateId) {
        return sentByType.get(templateId);
    }

    long sentInAll() {
        return sentInAll;
    }

    long clientMessages() {
        return clientMessages;
    }

    /** Runs a script to its end, or to the first violation. */
    RunResult resultOf(final Runnable script) {
        SimViolation violation = null;
        try {
            script.run();
        } catch (final SimViolation found) {
            violation = found;
        } catch (final RuntimeException e) {
            violation = e.getCause() instanceof SimViolation found ? found : SimViolation.unexpected(e);
        }
        final List<ReplicaReport> firsts = survey().groups().values().stream()
                .map(replicas -> replicas.get(0))
                .toList();
        return new RunResult(
                violation,
                nowNs() * 31 + sentInAll,
                nowNs(),
                sentInAll,
                0,
                (int) firsts.stream().mapToLong(ReplicaReport::term).sum(),
                firsts.stream().mapToLong(ReplicaReport::commitIndex).sum(),
                new Effects());
    }

    /** Returns the report of the first running host that acts for placement. */
    Optional<PlacementReport> acting() {
        return hosts.entrySet().stream()
                .flatMap(host -> Stream.ofNullable(list(host.getValue(), 0).placement())
                        .filter(report -> report.actingHostId() == host.getKey()))
                .findFirst();
    }

    String activity() {
        return acting().map(PlacementReport::activity).orElse("has no acting host");
    }

    private static HostStatus list(final ScaleHost host, final int count) {
        return HostPage.decode(
                "",
                host.agents().ask(new HostCall.ListReplicas(0, count)).join().body());
    }

    /** Returns where the voters and leaders are. A real survey blocks, and so cannot run in simulated time. */
    HostSurvey survey() {
        return new HostSurvey(
                hosts.values().stream()
                        .map(host -> list(host, CallFrame.MAX_COUNT))
                        .toList(),
                List.of());
    }
}
