package io.balsa.log;

/**
 * Defines when an entry counts as stored. This determines what an acknowledgement guarantees. Hard state, segment headers and the manifest
 * of the log are synced with every policy.
 */
public enum SyncPolicy {
    /**
     * An entry counts as stored after the disk has confirmed a sync. One sync covers all entries that were appended during the previous
     * sync.
     *
     * <p>Every acknowledged entry survives a power cut of one or all nodes. This requires a disk that does not lose data after it has
     * confirmed a sync. The node can restart without a repair.
     */
    EVERY_BATCH,
    /**
     * An entry counts as stored after it was written to the operating system.
     *
     * <p>If only the process crashes, every acknowledged entry still exists. After a power cut, the newest entries may be lost, and the
     * restarted node does not know that it acknowledged them. If this node then votes, the cluster can lose committed entries, even if the
     * other nodes kept their power. So after a power cut, replace the node, or restart all nodes from a backup. Use this policy only for
     * caches and tests.
     */
    NEVER
}
