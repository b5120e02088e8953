package io.balsa.simulation;

import io.balsa.node.SteppedNode;

/**
 * In a healthy cluster, the preferred node gets the leadership. The check follows a restart of all nodes, which ends the long pauses that
 * they make after failed attempts.
 */
final class PreferredLeaderChecker {
    static final String PROPERTY = "the preferred node leads";
    private static final long STEP_NS = 20_000_000L;
    /** Longer than the pauses before the first three attempts. */
    private static final long BOUND_NS = 60_000_000_000L;

    private PreferredLeaderChecker() {}

    /** Advances the time until the preferred node leads. Does nothing if there is none, or if it is not a voter. */
    static void check(final SimCluster cluster) {
        final long endNs = cluster.scheduler().nowNs() + BOUND_NS;
        while (cluster.settings().hasPreferredLeader() && !isSettled(cluster)) {
            if (cluster.scheduler().nowNs() >= endNs) {
                throw new SimViolation(PROPERTY, "another node stays leader:" + LivenessChecker.describe(cluster));
            }
            cluster.scheduler().runUntil(cluster.scheduler().nowNs() + STEP_NS);
        }
    }

    private static boolean isSettled(final SimCluster cluster) {
        final int preferredId = cluster.settings().preferredId();
        final SimMachine leader = cluster.leader();
        final SteppedNode node = leader == null ? null : leader.node();
        return leader != null
                && node != null
                && (leader.nodeId() == preferredId || !node.raft().membership().isVoter(preferredId));
    }
}
