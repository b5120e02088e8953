package io.balsa.simulation.run;

import io.balsa.node.SteppedNode;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.cluster.BoundedMemoryChecker;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.fault.Fault;
import io.balsa.simulation.fault.FaultPlan;
import io.balsa.simulation.fault.RunResult;
import io.balsa.simulation.liveness.AddressChecker;
import io.balsa.simulation.liveness.ComparisonChecker;
import io.balsa.simulation.liveness.FullDisksChecker;
import io.balsa.simulation.liveness.LivenessChecker;
import io.balsa.simulation.liveness.MajorityAloneChecker;
import io.balsa.simulation.liveness.NothingWrongChecker;
import io.balsa.simulation.liveness.PreferredLeaderChecker;
import io.balsa.simulation.liveness.QuorumAloneChecker;
import io.balsa.simulation.liveness.RejectedSnapshotChecker;
import io.balsa.simulation.liveness.RestartChecker;
import io.balsa.simulation.liveness.WitnessOperator;
import io.balsa.simulation.liveness.ZoneOperator;
import io.balsa.simulation.safety.LinearizabilityChecker;
import io.balsa.simulation.service.ServiceMachines;
import io.balsa.simulation.settings.AddressSettings;
import io.balsa.simulation.settings.Priorities;
import io.balsa.simulation.settings.SimLoad;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One run with two phases. In the storm, faults happen, and no safety property may be violated. In the calm, the cluster must work again
 * and reach agreement.
 *
 * <p>Threading: one thread for the whole run.
 */
final class Simulation {

    /** Fraction of the runs with full disks in which one node has room for a snapshot only. */
    private static final double REJECTED = 0.2;

    private static final long LOOK_NS = 50_000_000L;
    /** Time until the first leader is elected and all clients are connected. After a split vote, it takes longer. */
    private static final long SETTLED_NS = 1_000_000_000L;

    /** With idle times, the clients send requests only during the last {@code BURST_NS} of each period. */
    private static final long IDLE_PERIOD_NS = 1_500_000_000L;

    private static final long BURST_NS = 300_000_000L;

    private final SimCluster cluster;
    private final FaultInjector injector;
    private final long stormNs;
    private final boolean leavesOutAMinority;
    private final boolean fillsDisks;
    private final boolean isQuiet;
    private final boolean onlyStalls;
    private final boolean isUpgrade;
    private final @Nullable ZoneOperator zoneOperator;
    private final @Nullable WitnessOperator witnessOperator;
    private final @Nullable Priorities priorities;
    private final @Nullable ComparisonChecker comparisons;

    /**
     * Prepares a run.
     *
     * @param faults faults that {@link FaultPlan#draw} drew for the seed, or some of them
     */
    Simulation(
            final long seed,
            final int nodeCount,
            final FaultPlan anyPlan,
            final List<Fault> faults,
            final RunTrace trace) {
        final FaultPlan plan = anyPlan.drawnBy(seed);
        isUpgrade = plan.isUpgrade();
        final SimLoad load = SimLoad.draw(SimRandom.of(seed, "load", 0), plan.isHeavy());
        cluster = new SimCluster(
                seed,
                nodeCount,
                SimLoad.WRITERS - plan.callers(),
                plan.readers() + plan.callers(),
                load,
                plan.movesNodes() || plan.refusesConnections(),
                trace);
        cluster.addCallers(plan.callers());
        if (plan.sparesFollowers(seed)) {
            cluster.spareFollowers();
        }
        if (plan.hasApplyThreads(seed)) {
            cluster.useApplyThreads();
        }
        if (plan.isQuiet()) {
            cluster.drawSlowness();
        }
        if (plan.hasLateAlarms()) {
            cluster.settings().delayAlarms();
        }
        if (isUpgrade) {
            cluster.beginUpgrade();
        }
        priorities = plan.prefersALeader() ? new Priorities(nodeCount, cluster.random("priorities", 0)) : null;
        if (priorities != null) {
            cluster.usePriorities(priorities);
        }
        comparisons = plan.isTyped() ? new ComparisonChecker(cluster) : null;
        if (comparisons != null) {
            cluster.host(comparisons);
        }
        enableFeatures(plan, seed);
        zoneOperator = plan.hasZones() ? new ZoneOperator(cluster, plan.stormNs()) : null;
        witnessOperator = plan.hasWitnesses() ? new WitnessOperator(cluster, plan.stormNs()) : null;
        injector = new FaultInjector(cluster);
        injector.plan(faults);
        isQuiet = plan.isQuiet();
        onlyStalls = plan.onlyStalls();
        stormNs = plan.stormNs();
        leavesOutAMinority = plan.leavesOutAMinority();
        fillsDisks = plan.fillsDisks();
    }

    private void enableFeatures(final FaultPlan plan, final long seed) {
        if (plan.keepsStateOnDisk()) {
            cluster.settings().keepStateOnDisk();
        }
        if (plan.hasSmallDisks()) {
            cluster.useSmallDisks();
        }
        if (plan.readsInAllModes()) {
            cluster.readInAllModes();
        }
        // Nodes wait for each other after an exception. In most runs, they must be free to drift apart.
        if (plan.readsInAllModes() || seed % 10 == 0) {
            cluster.settings().throwExceptions();
        }
        if (plan.hasListeners()) {
            cluster.addListeners();
        }
        if (plan.hasIdleTimes()) {
            planIdleTimes(plan.stormNs());
        }
        if (plan.beginsSmall()) {
            cluster.beginSmall();
        }
        if (plan.movesNodes()) {
            cluster.announceAddresses();
        }
    }

    private void planIdleTimes(final long untilNs) {
        cluster.settings().allowSleep();
        for (long endNs = IDLE_PERIOD_NS; endNs <= untilNs; endNs += IDLE_PERIOD_NS) {
            cluster.scheduler()
                    .at(endNs - IDLE_PERIOD_NS, () -> cluster.clients().forEach(client -> client.rest(true)));
            cluster.scheduler().at(endNs - BURST_NS, () -> cluster.clients().forEach(client -> client.rest(false)));
        }
    }

    /** Makes the nodes also run the state machine of a service. Call this before the run. */
    void host(final ServiceMachines service) {
        cluster.host(service);
    }

    /** Add the messages to the hash: times and counts alone do not show their content. */
    private void noteStates() {
        for (final SimMachine machine : cluster.machines()) {
            final SteppedNode node = machine.node();
            cluster.scheduler().note(node == null ? 0 : node.stateHash());
        }
    }

    private void settle() {
        long settledNs = SETTLED_NS;
        cluster.scheduler().runUntil(settledNs);
        while (cluster.checkers().electionSafety().newestTerm() == 0 && settledNs < stormNs) {
            settledNs += SETTLED_NS;
            cluster.scheduler().runUntil(settledNs);
        }
    }

    private void runStorm(final BoundedMemoryChecker memory) {
        if (isQuiet || onlyStalls) {
            settle();
            final NothingWrongChecker nothingWrong = new NothingWrongChecker(cluster, onlyStalls);
            cluster.scheduler().runUntil(stormNs);
            nothingWrong.check();
        }
        while (cluster.scheduler().nowNs() < stormNs) {
            cluster.scheduler().runUntil(cluster.scheduler().nowNs() + LOOK_NS);
            memory.checkInStorm();
            cluster.requests().check();
            cluster.actingLeader().check();
            if (comparisons != null) {
                comparisons.look();
            }
        }
    }

    /** Runs to the end, or to the first violation. */
    RunResult run() {
        return cluster.resultOf(this::stormAndCalm);
    }

    private void stormAndCalm() {
        final BoundedMemoryChecker memory = new BoundedMemoryChecker(cluster);
        cluster.start();
        runStorm(memory);
        injector.calm();
        final AddressSettings addresses = cluster.settings().addresses();
        if (addresses != null) {
            new AddressChecker(cluster, addresses).awaitAddresses();
        } else if (zoneOperator != null) {
            zoneOperator.loseAZone();
        } else if (witnessOperator != null) {
            witnessOperator.loseEachNode();
        } else if (fillsDisks && cluster.random("rejected snapshots", 0).happens(REJECTED)) {
            new RejectedSnapshotChecker(cluster).run();
        } else if (fillsDisks) {
            new FullDisksChecker(cluster, memory).run();
        } else {
            new QuorumAloneChecker(cluster).run();
        }
        if (leavesOutAMinority) {
            new MajorityAloneChecker(cluster).run();
        }
        if (isUpgrade) {
            injector.completeUpgrade();
        }
        if (comparisons != null) {
            comparisons.cure();
        }
        final LivenessChecker liveness = new LivenessChecker(cluster);
        liveness.run();
        if (comparisons != null) {
            comparisons.check();
        }
        memory.check();
        if (addresses != null) {
            new AddressChecker(cluster, addresses).checkDisks();
            liveness.agree();
        }
        new RestartChecker(cluster, liveness).run();
        if (priorities != null) {
            new PreferredLeaderChecker(cluster, priorities).run();
        }
        cluster.actingLeader().check();
        LinearizabilityChecker.check(cluster.history().operations());
        noteStates();
    }
}
