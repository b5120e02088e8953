package io.balsa.simulation.cluster;

import io.balsa.node.SteppedNode;
import io.balsa.simulation.Moments;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.fault.Effects;
import io.balsa.simulation.fault.RunResult;
import io.balsa.simulation.network.NetworkWeather;
import io.balsa.simulation.network.SimNetwork;
import io.balsa.simulation.safety.ActingLeaderChecker;
import io.balsa.simulation.safety.Checkers;
import io.balsa.simulation.safety.ClientFrameReader;
import io.balsa.simulation.safety.History;
import io.balsa.simulation.safety.NodeWatch;
import io.balsa.simulation.safety.PromiseReader;
import io.balsa.simulation.safety.SnapshotWatch;
import io.balsa.simulation.service.ServiceMachines;
import io.balsa.simulation.settings.Priorities;
import io.balsa.simulation.settings.SimLoad;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimTcp;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of 1 to 7 nodes with its machines, networks and clients. One seed determines everything.
 *
 * <p>Threading: one thread.
 */
public final class SimCluster {
    /** In one of this many runs, nodes use the real transport over simulated sockets. */
    private static final int TCP_EVERY = 4;
    /** Speed of the slowest clock in runs with leases. The fastest one is 0.8 % faster. */
    private static final double SLOW_CLOCK = 0.996;

    private final long seed;
    private final SimScheduler scheduler = new SimScheduler();
    private final RunTrace trace;
    private final SimSettings settings;
    private final Checkers checkers;
    private final Moments moments = new Moments(scheduler);
    private final Effects effects = new Effects();
    private final NetworkWeather weather;
    private final SimNetwork network;
    private final SimTcp clientNetwork;
    private final SimOperator operator;
    private final OperatorRequests requests;
    private final ActingLeaderChecker actingLeader;
    private final History history;
    private final List<NodeWatch> watches = new ArrayList<>();
    private final List<SimMachine> machines = new ArrayList<>();
    private final List<SimClient> clients = new ArrayList<>();
    private final List<SimGuest> guests = new ArrayList<>();
    private final List<SimCaller> callers = new ArrayList<>();
    private final Map<Integer, Checkers> groupCheckers = new HashMap<>();
    private SimHosts hosts = new SimNodes(this);

    /**
     * Creates a cluster that has not started yet.
     *
     * @param writers number of clients that write and read
     * @param readers number of clients that only read
     * @param load load of the clients, and the related limits of the nodes
     */
    public SimCluster(
            final long seed,
            final int nodeCount,
            final int writers,
            final int readers,
            final SimLoad load,
            final RunTrace trace) {
        this(seed, nodeCount, writers, readers, load, false, trace);
    }

    /** @param needsTcp whether the nodes must use the real transport; otherwise the seed decides */
    public SimCluster(
            final long seed,
            final int nodeCount,
            final int writers,
            final int readers,
            final SimLoad load,
            final boolean needsTcp,
            final RunTrace trace) {
        this.seed = seed;
        this.trace = trace;
        settings = new SimSettings(nodeCount, load, random("settings", 0));
        settings.drawAlarms(random("alarms", 0));
        checkers = checkers(0);
        weather = new NetworkWeather(random("weather", 0));
        clientNetwork = new SimTcp(scheduler, random("client network", 0));
        clientNetwork.watch(host -> new ClientFrameReader(host, moments));
        network = new SimNetwork(
                scheduler,
                random("network", 0),
                weather,
                new PromiseReader(
                        scheduler, this::checkersOf, moments, new SnapshotWatch(nodeCount, moments, effects), trace),
                effects,
                needsTcp || seed % TCP_EVERY == 0 ? clientNetwork : null,
                nodeCount,
                load.queueBytes());
        operator = new SimOperator(scheduler, clientNetwork, settings);
        requests = new OperatorRequests(
                scheduler,
                checkers.electionSafety(),
                trace,
                node -> machines.stream().anyMatch(machine -> machine.node() == node));
        actingLeader = new ActingLeaderChecker(scheduler, nodeCount);
        history = new History(scheduler, checkers.exactlyOnce());
        // A wrong state may be gone after a few cycles. Checks after every cycle make a run take 1.5 times as long.
        final boolean isClose = random("watch", 0).happens(0.1);
        for (int nodeId = 1; nodeId <= nodeCount; nodeId++) {
            watches.add(new NodeWatch(nodeId, scheduler, checkers, moments, trace, isClose));
            machines.add(new SimMachine(nodeId, this));
        }
        for (int i = 1; i <= writers + readers; i++) {
            addClient(i > writers);
        }
    }

    private SimClient addClient(final boolean onlyReads) {
        final int id = clients.size() + 1;
        final SimClient client = new SimClient(
                id, scheduler, random("client", id), clientNetwork, settings, history, effects, trace, onlyReads);
        clients.add(client);
        return client;
    }

    /** Adds a new client. */
    public void startLateClient() {
        addClient(false).start();
    }

    /** Some state machines need a long time for each command and query. */
    public void drawSlowness() {
        settings.drawSlowness(random("slowness", 0));
        if (settings.queryNs() > 0) {
            clientNetwork.widen();
        }
    }

    /** Starts in the middle of a rolling upgrade: some of the nodes already have the next build of the state machine. */
    public void beginUpgrade() {
        final SimRandom random = random("upgrade", 0);
        settings.builds().release();
        machines.stream()
                .filter(machine -> random.happens(0.5))
                .forEach(machine -> settings.builds().upgrade(machine.nodeId()));
    }

    /** Starts the cluster with only some of the nodes. The others become members when they are added. */
    public void beginSmall() {
        final SimRandom random = random("founders", 0);
        settings.foundWith((int) random.between(1, machines.size()));
        if (random.happens(0.5)) {
            settings.hideOthers();
        }
        machines.forEach(SimMachine::configure);
    }

    /** Starts the cluster with only some of the nodes, whose settings do not name the others. Those are switched off until they join. */
    public void announceAddresses() {
        final SimRandom random = random("founders", 0);
        final int founders = (int) random.between(1, machines.size());
        settings.foundWith(founders);
        settings.announceAddresses(1 + random.below(founders));
        machines.forEach(SimMachine::configure);
        machines.subList(founders, machines.size()).forEach(SimMachine::retire);
    }

    /** Makes the nodes also run the state machine of a service. */
    public void host(final ServiceMachines service) {
        settings.host(service);
        machines.forEach(SimMachine::configure);
    }

    /** Gives all nodes the settings that leadership listeners need, and a listener each time they start. */
    public void addListeners() {
        settings.addListeners();
        machines.forEach(SimMachine::configure);
    }

    /** The nodes get lists of preferred leaders. */
    public void usePriorities(final Priorities priorities) {
        settings.usePriorities(priorities);
        machines.forEach(SimMachine::configure);
    }

    /** The disks have room for only a few snapshots and log segments, and nothing else makes the nodes take snapshots. */
    public void useSmallDisks() {
        settings.useSmallDisks();
        machines.forEach(SimMachine::configure);
    }

    /** Leaders hold entries back from followers that no commit needs. Call this before the nodes start. */
    public void spareFollowers() {
        settings.spareFollowers();
        machines.forEach(SimMachine::configure);
    }

    /** See {@link SimSettings#useApplyThreads}. */
    public void useApplyThreads() {
        settings.useApplyThreads();
        machines.forEach(SimMachine::configure);
    }

    /** Clients read in all modes. The clocks of the nodes differ almost as much as leases allow. Call this before {@link #addListeners}. */
    public void readInAllModes() {
        settings.readInAllModes();
        for (int i = 0; i < machines.size(); i++) {
            machines.get(i).clock().rate(SLOW_CLOCK + i % 3 * (1 - SLOW_CLOCK));
        }
    }

    /** Adds users of the blocking client. */
    public void addCallers(final int count) {
        for (int i = 1; i <= count; i++) {
            final SimMachine host = i == 1 ? null : machines.get(i % machines.size());
            callers.add(new SimCaller(i, scheduler, random("caller", i), clientNetwork, settings, history, host));
        }
    }

    /** The machines run hosts with many groups. With one loop, they sleep like hosts with threads. */
    public void runHosts(final SimHosts groups) {
        hosts = groups;
        final int loops = random("loops", 0).happens(0.25) ? 2 : 1;
        settings.useHosts(loops);
        if (loops == 1) {
            settings.allowSleep();
        }
        machines.forEach(SimMachine::configure);
    }

    /** Runs the events of a run to their end, or to the first violation. */
    public RunResult resultOf(final Runnable events) {
        SimViolation violation = null;
        try {
            events.run();
        } catch (final SimViolation found) {
            violation = found;
        } catch (final RuntimeException | Error thrown) {
            violation = SimViolation.unexpected(thrown);
        }
        if (violation != null) {
            trace.onViolation(scheduler.nowNs(), violation.property(), violation.text());
        }
        return new RunResult(
                violation,
                scheduler.hash(),
                scheduler.nowNs(),
                network.messageCount() + clientNetwork.frameCount(),
                history.answered(),
                groupCheckers.values().stream()
                        .mapToInt(group -> group.electionSafety().ledTerms())
                        .sum(),
                groupCheckers.values().stream()
                        .mapToLong(group -> group.committed().lastIndex())
                        .sum(),
                effects);
    }

    /** Starts all machines and clients. */
    public void start() {
        machines.forEach(SimMachine::start);
        clients.forEach(SimClient::start);
        callers.forEach(SimCaller::start);
    }

    /** Stops new requests of all clients. */
    public void stopClients() {
        clients.forEach(SimClient::stop);
        callers.forEach(SimCaller::stop);
    }

    public SimRandom random(final String concern, final int number) {
        return SimRandom.of(seed, concern, number);
    }

    public SimScheduler scheduler() {
        return scheduler;
    }

    public RunTrace trace() {
        return trace;
    }

    public SimSettings settings() {
        return settings;
    }

    public Checkers checkers() {
        return checkers;
    }

    public Checkers checkers(final int groupId) {
        return groupCheckers.computeIfAbsent(groupId, unused -> new Checkers(settings.nodeCount()));
    }

    private Checkers checkersOf(final int groupId) {
        return hosts.checkersOf(groupId);
    }

    public SimHosts hosts() {
        return hosts;
    }

    public List<? extends ClientProcess> clientProcesses() {
        return hosts.clients();
    }

    public Moments moments() {
        return moments;
    }

    public Effects effects() {
        return effects;
    }

    public NetworkWeather weather() {
        return weather;
    }

    public SimNetwork network() {
        return network;
    }

    public SimTcp clientNetwork() {
        return clientNetwork;
    }

    public SimOperator operator() {
        return operator;
    }

    public OperatorRequests requests() {
        return requests;
    }

    public ActingLeaderChecker actingLeader() {
        return actingLeader;
    }

    public History history() {
        return history;
    }

    public SimMachine machine(final int nodeId) {
        return machines.get(nodeId - 1);
    }

    public List<SimMachine> machines() {
        return machines;
    }

    /** Returns the observers of the nodes. */
    public List<NodeWatch> watches() {
        return watches;
    }

    public List<SimClient> clients() {
        return clients;
    }

    /** Connects a client that violates the protocol to a node; {@code choice} selects how. */
    public void addGuest(final int nodeId, final long choice) {
        final String host = "10.0.3." + (guests.size() + 1);
        guests.add(new SimGuest(
                scheduler, SimRandom.of(choice, "guest", nodeId), clientNetwork, host, settings.clientAddress(nodeId)));
    }

    public List<SimGuest> guests() {
        return guests;
    }

    /** Returns the machine of the leader with the highest term, or null if there is none. */
    public @Nullable SimMachine leader() {
        SimMachine leader = null;
        long term = 0;
        for (final SimMachine machine : machines) {
            final SteppedNode node = machine.node();
            if (node != null
                    && node.raft().leaderId() == machine.nodeId()
                    && node.raft().term() > term) {
                leader = machine;
                term = node.raft().term();
            }
        }
        return leader;
    }
}
