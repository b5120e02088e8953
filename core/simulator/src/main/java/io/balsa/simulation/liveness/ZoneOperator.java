package io.balsa.simulation.liveness;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.OperatorRequests;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * An operator who requires and lifts the rule that commits need two zones. From a successful request for the rule until the next request to
 * lift it, the {@link io.balsa.simulation.safety.QuorumChecker} requires two zones for each commit.
 *
 * <p>After the faults, all zones except one are switched off. Lifting the rule must then succeed, and must outlast the leader.
 *
 * <p>Threading: one thread.
 */
public final class ZoneOperator {
    static final String PROPERTY = "one zone continues when the rule is lifted";

    private static final long STEP_NS = 20_000_000L;
    private static final double REQUEST_NS = 400e6;
    private static final double LIFTS = 0.3;
    private static final long MOST_AWAY_NS = 2_000_000_000L;
    /** Under load, a returning member first gets many entries. */
    private static final long COMMIT_BOUND_NS = 10_000_000_000L;

    private final SimCluster cluster;
    private final SimRandom random;
    private final long stormNs;
    /** Number of requests to lift the rule. */
    private int liftCount;

    /** Puts the nodes into zones, and plans requests until the end of the faults. Call this before the start of the cluster. */
    public ZoneOperator(final SimCluster cluster, final long stormNs) {
        this.cluster = cluster;
        this.stormNs = stormNs;
        random = cluster.random("zones", 0);
        cluster.settings().useZones();
        cluster.machines().forEach(SimMachine::configure);
        planRequest();
    }

    private void planRequest() {
        cluster.scheduler().after(1 + random.exponential(REQUEST_NS), () -> {
            if (cluster.scheduler().nowNs() < stormNs) {
                final SimMachine leader = cluster.leader();
                final SteppedNode node = leader == null ? null : leader.node();
                if (node != null) {
                    final CompletableFuture<?> unused = random.happens(LIFTS) ? lift(node) : require(node);
                }
                planRequest();
            }
        });
    }

    /** A request that overlaps with one to lift the rule promises nothing. */
    private CompletableFuture<?> require(final SteppedNode node) {
        final int liftsBefore = liftCount;
        final boolean isAlone = cluster.requests().unansweredBy(node) == null;
        return cluster.requests().change(node, MembershipChange.twoZones(true)).thenRun(() -> {
            if (isAlone && liftCount == liftsBefore) {
                cluster.checkers().quorum().requireZones(cluster.settings()::zoneOf);
            }
        });
    }

    private CompletableFuture<?> lift(final SteppedNode node) {
        liftCount++;
        cluster.checkers().quorum().requireZones(null);
        return cluster.requests().change(node, MembershipChange.twoZones(false));
    }

    /** Called when the faults end. Afterwards, the rule is lifted and all nodes run. */
    public void loseAZone() {
        final CalmOperator operator = new CalmOperator(cluster);
        awaitCommit("although all zones are there");
        final long endNs = cluster.scheduler().nowNs() + COMMIT_BOUND_NS;
        while (cluster.requests().unansweredBy(operator.leading()) != null) {
            SimViolation.require(
                    cluster.scheduler().nowNs() < endNs, OperatorRequests.PROPERTY, "a request never ends");
            pass(STEP_NS);
        }
        operator.succeed("to lift the rule", this::lift);
        if (!canFirstZoneContinue(operator.leading().raft().membership())) {
            return;
        }
        operator.succeed("for two zones", this::require);
        final List<SimMachine> others = cluster.machines().stream()
                .filter(machine -> cluster.settings().zoneOf(machine.nodeId()) != 1)
                .toList();
        others.forEach(SimMachine::retire);
        perhapsRestartAll();
        pass(random.between(0, MOST_AWAY_NS));
        operator.succeed("to lift the rule while a zone is away", this::lift);
        perhapsRestartAll();
        awaitCommit("although the rule is lifted");
        others.forEach(SimMachine::comeBack);
    }

    private boolean canFirstZoneContinue(final Membership membership) {
        final int[] voters = membership.voters();
        final long count = IntStream.of(voters)
                .filter(voterId -> cluster.settings().zoneOf(voterId) == 1)
                .count();
        return !membership.isJoint() && 2 * count > voters.length && count < voters.length;
    }

    private void perhapsRestartAll() {
        if (random.happens(0.5)) {
            cluster.machines().stream()
                    .filter(SimMachine::isRunning)
                    .forEach(machine -> machine.cutPower(Survival.FORCED_ONLY, 0));
        }
    }

    private void awaitCommit(final String circumstances) {
        final long endNs = cluster.scheduler().nowNs() + COMMIT_BOUND_NS;
        final long committed = cluster.checkers().committed().lastIndex();
        while (cluster.checkers().committed().lastIndex() == committed) {
            SimViolation.require(
                    cluster.scheduler().nowNs() < endNs,
                    PROPERTY,
                    "nothing is committed, %s:%s",
                    circumstances,
                    LivenessChecker.describe(cluster));
            pass(STEP_NS);
        }
    }

    private void pass(final long ns) {
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + ns);
    }
}
