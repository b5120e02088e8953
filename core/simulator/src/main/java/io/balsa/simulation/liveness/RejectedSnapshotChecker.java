package io.balsa.simulation.liveness;

import io.balsa.node.SteppedNode;
import io.balsa.simulation.cluster.BoundedMemoryChecker;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import org.jspecify.annotations.Nullable;

/**
 * A node with an empty disk has room for a snapshot, but not for the log after it. So it rejects each snapshot. The leader must learn this, and
 * not keep its log for the node.
 *
 * <p>Threading: one thread.
 */
public final class RejectedSnapshotChecker {
    private static final long STEP_NS = 100_000L;
    /** Time in which clients write more than a log may contain. */
    private static final long FILL_NS = 10_000_000_000L;
    /** Less than a segment of the log, and enough for the snapshots of most runs. */
    private static final long ROOM_BYTES = 4 << 10;

    private final SimCluster cluster;

    public RejectedSnapshotChecker(final SimCluster cluster) {
        this.cluster = cluster;
    }

    /** Called when the faults have ended. */
    public void run() {
        final SimMachine leader = cluster.leader();
        if (leader == null || cluster.machines().size() < 3) {
            return;
        }
        final SimMachine emptied =
                cluster.machine(1 + leader.nodeId() % cluster.machines().size());
        emptied.retire();
        pass(FILL_NS / 2);
        emptied.damage().wipe();
        emptied.comeBack();
        while (emptied.node() == null) {
            pass(STEP_NS);
        }
        emptied.disk().leaveRoom(ROOM_BYTES);
        pass(FILL_NS);
        for (final SimMachine machine : cluster.machines()) {
            BoundedMemoryChecker.require(
                    machine.nodeId(),
                    "entries in the log while another node rejects each snapshot",
                    entriesOf(machine.node()),
                    cluster.settings().mostLogEntries(machine.nodeId()));
        }
        emptied.disk().leaveRoom(Long.MAX_VALUE);
    }

    private static long entriesOf(final @Nullable SteppedNode node) {
        return node == null ? 0 : node.raft().lastIndex() - node.raft().baseIndex();
    }

    private void pass(final long ns) {
        cluster.scheduler().runUntil(cluster.scheduler().nowNs() + ns);
    }
}
