package io.balsa.node.snapshot;

import io.balsa.apply.ApplyAgent;
import io.balsa.consensus.Raft;
import io.balsa.log.ReplicaLog;
import io.balsa.log.directory.LogOrigin;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotStore;

/**
 * The parts that hold this node's copy of the replicated data. The node takes its snapshots from these parts. Installing a received
 * snapshot changes all of them.
 *
 * @param raft knows the terms of the entries, and the membership
 * @param log contains the entries
 * @param origin identifies the log
 * @param store contains the snapshot files
 * @param apply owns the state
 */
public record LocalReplica(Raft raft, ReplicaLog log, LogOrigin origin, SnapshotStore store, ApplyAgent apply) {
    /** Returns the index up to which the node has applied entries or installed a snapshot. */
    long stateIndex() {
        return Math.max(log.baseIndex(), apply.appliedIndex());
    }

    /** Removes the applied entries before an index from the log and from the core. */
    void compact(final long firstIndexToKeep) {
        final long lastRemoved = firstIndexToKeep - 1;
        final long firstIndex = lastRemoved >= raft.status().baseIndex() && lastRemoved <= raft.lastIndex()
                ? log.compactPrefix(firstIndexToKeep, raft.status().termAt(lastRemoved))
                : log.compactPrefix(firstIndexToKeep);
        raft.onCompacted(firstIndex - 1);
    }

    /** Returns the length of the newest snapshot, 0 for none. */
    long snapshotBytes() {
        final SnapshotFile newest = store.latest();
        return newest == null ? 0 : newest.length();
    }
}
