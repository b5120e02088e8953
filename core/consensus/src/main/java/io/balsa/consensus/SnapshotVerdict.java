package io.balsa.consensus;

/** The decision of a node about a snapshot that its leader offers (Raft paper, section 7). */
public enum SnapshotVerdict {
    /** The offer is from an older term, and the node tells the sender the current term. Or {@link Origins} rules the sender out. */
    STALE,
    /**
     * This node's log contains the last entry of the snapshot, and so all earlier entries. The commit index now includes that entry.
     */
    UNNEEDED,
    /** The caller must fetch the snapshot, store it durably, and then call {@link Raft#installSnapshot} or {@link Raft#abandonSnapshot}. */
    WANTED
}
