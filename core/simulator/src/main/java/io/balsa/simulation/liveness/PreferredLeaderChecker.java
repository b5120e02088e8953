package io.balsa.simulation.liveness;

import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.settings.Priorities;
import java.util.stream.IntStream;

/**
 * In a healthy cluster, the running voter with the highest priority leads: before the best node fails, while it is down, and after it has
 * returned. The check follows a restart of all nodes, which ends the long pauses that they make after failed attempts.
 */
public final class PreferredLeaderChecker {
    static final String PROPERTY = "the preferred node leads";
    private static final long STEP_NS = 20_000_000L;
    /** Longer than the pauses before the first three attempts. */
    private static final long BOUND_NS = 60_000_000_000L;

    private final SimCluster cluster;
    private final int[] preferredIds;

    public PreferredLeaderChecker(final SimCluster cluster, final Priorities priorities) {
        this.cluster = cluster;
        preferredIds = priorities.common();
    }

    /** Advances the time through all three phases. Does nothing if the nodes have different lists. */
    public void run() {
        if (preferredIds.length == 0) {
            return;
        }
        final SimMachine best = awaitBest(0);
        if (cluster.settings().nodeCount() >= 3) {
            best.retire();
            awaitBest(best.nodeId());
            best.comeBack();
            awaitBest(0);
        }
    }

    /** Returns the leader when no node with a higher priority runs. All nodes are voters. */
    private SimMachine awaitBest(final int downId) {
        final int bestId = IntStream.of(preferredIds)
                .filter(nodeId ->
                        nodeId != downId && nodeId <= cluster.settings().nodeCount())
                .findFirst()
                .orElse(0);
        final long endNs = cluster.scheduler().nowNs() + BOUND_NS;
        while (cluster.scheduler().nowNs() < endNs) {
            cluster.scheduler().runUntil(cluster.scheduler().nowNs() + STEP_NS);
            final SimMachine leader = cluster.leader();
            if (leader != null && leader.nodeId() != downId && (bestId == 0 || leader.nodeId() == bestId)) {
                return leader;
            }
        }
        throw new SimViolation(PROPERTY, "node=" + bestId + " does not lead:" + LivenessChecker.describe(cluster));
    }
}
