package io.balsa.simulation;

import io.balsa.network.ProtocolVersions;
import io.balsa.node.SteppedNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A cluster of 1 to 7 nodes with its machines, networks and clients. One seed determines everything.
 *
 * <p>Threading: one thread.
 */
final class SimCluster {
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

    /**
     * Creates a cluster that has not started yet.
     *
     * @param writers number of clients that write and read
     * @param readers number of clients that only read
     * @param load load of the clients, and the related limits of the nodes
     */
    SimCluster(
            final long seed,
            final int nodeCount,
            final int writers,
            final int readers,
            final SimLoad load,
            final RunTrace trace) {
        this(seed, nodeCount, writers, readers, load, false, trace);
    }

    /** @param needsTcp whether the nodes must use the real transport; otherwise the seed decides */
    SimCluster(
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
        checkers = new Checkers(nodeCount);
        weather = new NetworkWeather(random("weather", 0));
        clientNetwork = new SimTcp(scheduler, random("client network", 0));
        clientNetwork.watch(host -> new ClientFrameReader(host, moments));
        network = new SimNetwork(
                scheduler,
                random("network", 0),
                weather,
                new PromiseReader(scheduler, checkers, moments, new SnapshotWatch(nodeCount, moments, effects), trace),
                effects,
                needsTcp || seed % TCP_EVERY == 0 ? clientNetwork : null,
                nodeCount,
                load.queueBytes());
        operator = new SimOperator(scheduler, clientNetwork, settings);
        requests = new OperatorRequests(scheduler, checkers.electionSafety(), trace, node -> machines.stream()
                .anyMatch(machine -> machine.node() == node));
        actingLeader = new ActingLeaderChecker(scheduler, nodeCount);
        history = new History(scheduler, checkers.exactlyOnce());
        // A wrong state may be gone after a few cycles. Checks after every cycle make a run take 1.5 times as long.
        final boolean isClose = random("watch", 0).happens(0.1);
        for (int nodeId = 1; nodeId <= nodeCount; nodeId++) {
            final NodeWatch watch = new NodeWatch(nodeId, scheduler, checkers, moments, trace, isClose);
            watches.add(watch);
            machines.add(new SimMachine(nodeId, this, watch));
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
    void startLateClient() {
        addClient(false).start();
    }

    /** Some state machines need a long time for each command and query. */
    void drawSlowness() {
        settings.drawSlowness(random("slowness", 0));
        if (settings.queryNs() > 0) {
            clientNetwork.widen();
        }
    }

    /** Makes all nodes start as nodes of the first release. */
    void beginOld() {
        settings.beginOld();
        for (final SimMachine machine : machines) {
            settings.holdAt(machine.nodeId(), ProtocolVersions.FIRST);
            machine.configure();
        }
    }

    /** Starts in the middle of a rolling upgrade: some of the nodes already have the next build of the state machine. */
    void beginUpgrade() {
        final SimRandom random = random("upgrade", 0);
        settings.builds().release();
        machines.stream().filter(machine -> random.happens(0.5)).forEach(machine -> settings.builds()
                .upgrade(machine.nodeId()));
    }

    /** Starts the cluster with only some of the nodes. The others become members when they are added. */
    void beginSmall() {
        final SimRandom random = random("founders", 0);
        settings.foundWith((int) random.between(1, machines.size()));
        if (random.happens(0.5)) {
            settings.hideOthers();
        }
        machines.forEach(SimMachine::configure);
    }

    /** Starts the cluster with only some of the nodes, whose settings do not name the others. Those are switched off until they join. */
    void announceAddresses() {
        final SimRandom random = random("founders", 0);
        final int founders = (int) random.between(1, machines.size());
        settings.foundWith(founders);
        settings.announceAddresses(1 + random.below(founders));
        machines.forEach(SimMachine::configure);
        machines.subList(founders, machines.size()).forEach(SimMachine::retire);
    }

    /** Makes the nodes also run the state machine of a service. */
    void host(final ServiceMachines service) {
        settings.host(service);
        machines.forEach(SimMachine::configure);
    }

    /** Gives all nodes the settings that leadership listeners need, and a listener each time they start. */
    void addListeners() {
        settings.addListeners();
        machines.forEach(SimMachine::configure);
    }

    /** The nodes get lists of preferred leaders. */
    void usePriorities(final Priorities priorities) {
        settings.usePriorities(priorities);
        machines.forEach(SimMachine::configure);
    }

    /** The disks have room for only a few snapshots and log segments, and nothing else makes the nodes take snapshots. */
    void useSmallDisks() {
        settings.useSmallDisks();
        machines.forEach(SimMachine::configure);
    }

    /** Clients read in all modes. The clocks of the nodes differ almost as much as leases allow. Call this before {@link #addListeners}. */
    void readInAllModes() {
        settings.readInAllModes();
        for (int i = 0; i < machines.size(); i++) {
            machines.get(i).clock().rate(SLOW_CLOCK + i % 3 * (1 - SLOW_CLOCK));
        }
    }

    /** Adds users of the blocking client. */
    void addCallers(final int count) {
        for (int i = 1; i <= count; i++) {
            final SimMachine host = i == 1 ? null : machines.get(i % machines.size());
            callers.add(new SimCaller(i, scheduler, random("caller", i), clientNetwork, settings, history, host));
        }
    }

    /** Starts all machines and clients. */
    void start() {
        machines.forEach(SimMachine::start);
        clients.forEach(SimClient::start);
        callers.forEach(SimCaller::start);
    }

    /** Stops new requests of all clients. */
    void stopClients() {
        clients.forEach(SimClient::stop);
        callers.forEach(SimCaller::stop);
    }

    SimRandom random(final String concern, final int number) {
        return SimRandom.of(seed, concern, number);
    }

    SimScheduler scheduler() {
        return scheduler;
    }

    RunTrace trace() {
        return trace;
    }

    SimSettings settings() {
        return settings;
    }

    Checkers checkers() {
        return checkers;
    }

    Moments moments() {
        return moments;
    }

    Effects effects() {
        return effects;
    }

    NetworkWeather weather() {
        return weather;
    }

    SimNetwork network() {
        return network;
    }

    SimTcp clientNetwork() {
        return clientNetwork;
    }

    SimOperator operator() {
        return operator;
    }

    OperatorRequests requests() {
        return requests;
    }

    ActingLeaderChecker actingLeader() {
        return actingLeader;
    }

    History history() {
        return history;
    }

    SimMachine machine(final int nodeId) {
        return machines.get(nodeId - 1);
    }

    List<SimMachine> machines() {
        return machines;
    }

    /** Returns the observers of the nodes. */
    List<NodeWatch> watches() {
        return watches;
    }

    List<SimClient> clients() {
        return clients;
    }

    /** Connects a client that violates the protocol to a node; {@code choice} selects how. */
    void addGuest(final int nodeId, final long choice) {
        final String host = "10.0.3." + (guests.size() + 1);
        guests.add(new SimGuest(
                scheduler, SimRandom.of(choice, "guest", nodeId), clientNetwork, host, settings.clientAddress(nodeId)));
    }

    List<SimGuest> guests() {
        return guests;
    }

    /** Returns the machine of the leader with the highest term, or null if there is none. */
    @Nullable
    SimMachine leader() {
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
