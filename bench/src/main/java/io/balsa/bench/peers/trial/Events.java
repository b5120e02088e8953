package io.balsa.bench.peers.trial;

import io.balsa.bench.load.Arrivals;
import io.balsa.bench.load.CountedLoop;
import io.balsa.bench.measure.FailoverTrial;
import io.balsa.bench.measure.LoadSpec;
import io.balsa.bench.peers.system.EventSystem;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.bench.peers.system.PeerSystem;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.bench.peers.system.StoreSystem;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Decides what happens to a cluster during a load: nothing, a kill, a restart, a {@link GroupCase}, or an event of the system. */
final class Events {
    private static final long BYTES_PER_MEGABYTE = 1 << 20;
    private static final int FAILOVER_TIMEOUT_SECONDS = 60;
    private static final int PAUSED_TIMEOUTS = 4;

    private final PeerSystem system;
    private final TrialNodes nodes;
    private final TrialClients clients;
    private final TrialPlan plan;
    private final MemoryLimit memory;
    private final GroupEvents groups;

    Events(final PeerSystem system, final TrialNodes nodes, final TrialClients clients, final TrialPlan plan) {
        this.system = system;
        this.nodes = nodes;
        this.clients = clients;
        this.plan = plan;
        memory = new MemoryLimit(nodes, plan.memoryMegabytes());
        groups = new GroupEvents(system, nodes, clients, plan.seconds());
    }

    /** Starts the cluster. */
    void start() throws IOException {
        start(plan.loads());
        memory.start();
    }

    /** Fills a store once with accounts and once with other keys, for the first load that needs them. */
    private void start(final List<PeerLoad> loads) throws IOException {
        nodes.startAll();
        final Set<Boolean> filled = new HashSet<>();
        for (final PeerLoad load : loads) {
            if (system instanceof StoreSystem store
                    && load.store() != null
                    && filled.add(load.isOn(StoreLoad.Kind.TRANSFER))) {
                store.fill(nodes.setup(), load.store(), load.commandBytes());
            }
        }
    }

    /** Fails if a node has ended by itself, or has exceeded its memory. */
    void check() throws IOException {
        nodes.check();
        memory.check();
    }

    LoadFigures measure(final PeerLoad load, final int round) throws IOException, InterruptedException {
        // A restarted node may lead nothing, so each round kills another one.
        final int victim = (round - 1) % plan.nodes();
        final String event = load.event();
        if (load.isCold()) {
            return cold(load, round);
        }
        if (event != null) {
            return clients.measure(load, round, notes -> ((EventSystem) system).cause(event, nodes, notes));
        }
        if (load.groupCase() != null) {
            return groups.measure(load, round, victim);
        }
        if (!load.kills()) {
            return clients.measure(load, round, notes -> {});
        }
        if (load.killsLeader() && load.store() != null) {
            final LoadFigures figures = clients.measure(load, round, notes -> nodes.kill(victim));
            nodes.start(victim);
            return figures;
        }
        clients.disconnect();
        return load.killsLeader() ? failover(load) : recovery(load);
    }

    /** Measures from the first answer on. The client's process has warmed up before, so only the nodes run new code. */
    private LoadFigures cold(final PeerLoad load, final int round) throws IOException, InterruptedException {
        clients.disconnect();
        if (PeerLoad.NEW_CLUSTER.equals(load.event())) {
            nodes.renew();
            nodes.startAll();
        } else if (!tryChangeLeader(load)) {
            return LoadFigures.ofFailure(load, "the same node leads again after it was stopped");
        }
        send(load, 1);
        return clients.measure(load, round, notes -> {});
    }

    /** Stops the leader until the others have elected a new one. It then goes on as a follower, so no node is missing or new. */
    private boolean tryChangeLeader(final PeerLoad load) throws IOException, InterruptedException {
        final int old = leader(load);
        nodes.processes().pause(old, true);
        try {
            Thread.sleep(PAUSED_TIMEOUTS * PeerSetup.ELECTION_TIMEOUT_MS);
        } finally {
            nodes.processes().pause(old, false);
        }
        // The old leader needs a moment to learn of the new one.
        Thread.sleep(PeerSetup.ELECTION_TIMEOUT_MS);
        return leader(load) != old;
    }

    private int leader(final PeerLoad load) {
        try (PeerClient client = system.connect(nodes.setup(), load.commandBytes())) {
            return client.leader();
        }
    }

    private LoadFigures failover(final PeerLoad load) throws IOException, InterruptedException {
        final PeerClient client = clients.connect(load);
        final int leader = client.leader();
        final double before = plan.warmupSeconds();
        final LoadSpec spec = new LoadSpec(
                load.key(), 0, Arrivals.constant(load.ratePerSecond()), before, FAILOVER_TIMEOUT_SECONDS, 0, true);
        final Long recoveryNs = FailoverTrial.run(client, spec, before, () -> leader, nodes::kill, null)
                .recoveryNs();
        clients.disconnect();
        return recoveryNs != null
                ? LoadFigures.ofRecovery(load, recoveryNs, 0)
                : LoadFigures.ofFailure(
                        load,
                        "timed out waiting for an answer after the leader was killed: seconds="
                                + FAILOVER_TIMEOUT_SECONDS);
    }

    /**
     * Writes a log, kills all nodes, and measures the time from their restart to the first answer. The files are still in the page cache,
     * unless the memory is limited.
     */
    private LoadFigures recovery(final PeerLoad load) throws IOException {
        if (load.isOn(StoreLoad.Kind.RECOVERY)) {
            // A faster system has written more during the earlier loads, and so would have more to recover.
            nodes.renew();
            start(List.of(load));
        }
        send(load, load.logMegabytes() * BYTES_PER_MEGABYTE / load.commandBytes());
        final long nodeBytes = nodes.residentBytes();
        nodes.killAll();
        memory.evictAll();
        final long startNs = System.nanoTime();
        nodes.startAll();
        return LoadFigures.ofRecovery(load, send(load, 1) - startNs, nodeBytes);
    }

    /** Sends commands with a new client, and returns the time of the last answer. */
    private long send(final PeerLoad load, final long count) {
        try (PeerClient client =
                system instanceof StoreSystem store && load.store() != null && load.isOn(StoreLoad.Kind.RESTART)
                        ? store.connect(nodes.setup(), load.store(), load.commandBytes())
                        : system.connect(nodes.setup(), load.commandBytes())) {
            return CountedLoop.insist(client, count, load.outstanding());
        }
    }
}
