package io.balsa.simulation.liveness;

import io.balsa.simulation.cluster.OfflineDirectory;
import io.balsa.simulation.cluster.SimCluster;

/**
 * At the end of a run, the state of all nodes is also on their disks. All nodes are shut down normally. {@code scripts/log verify} then
 * finds no problem in their directories except {@code UnreadDamage}. After a start with other settings, all nodes reach the same state.
 */
public final class RestartChecker {
    public static final String PROPERTY = OfflineDirectory.LEFT_INTACT;

    private static final long STOPPED_NS = 10_000_000L;

    private final SimCluster cluster;
    private final LivenessChecker liveness;

    public RestartChecker(final SimCluster cluster, final LivenessChecker liveness) {
        this.cluster = cluster;
        this.liveness = liveness;
    }

    /** Stops all nodes, checks their disks, and starts them again. */
    public void run() {
        cluster.machines().forEach(machine -> machine.restart(STOPPED_NS));
        // A running sync ends before its node does.
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + STOPPED_NS);
        liveness.agree();
    }
}
