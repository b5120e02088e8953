package io.balsa.node.restore;

import static io.balsa.log.state.Origin.RESTORE_STEP;

import io.balsa.statemachine.RestoreEpoch;

/** Decides at which index a restored log begins. That index also tells a store whether to raise its numbers, see {@link RestoreEpoch}. */
public enum Numbering {
    /** No number of the old cluster is given out again. */
    NEW,
    /** The store continues with the revision and the history of the backup. */
    KEPT;

    /** Returns the index of the first snapshot of a new cluster. */
    public long ofCluster(final long backupIndex) {
        return this == NEW ? RestoreEpoch.nextStart(backupIndex) : backupIndex;
    }

    /** Returns the index for a group in running hosts. It is always above all entries that they know. */
    public long ofGroup(final long highestIndex) {
        if (this == NEW) {
            return RestoreEpoch.nextStart(highestIndex);
        }
        final long next = Math.multiplyExact(highestIndex / RESTORE_STEP + 1, RESTORE_STEP);
        return RestoreEpoch.of(next) > 0 ? next + RESTORE_STEP : next;
    }

    /** Returns what the digest of a restore gets, so that nodes with different choices reject each other. */
    public long[] digestPart() {
        return this == NEW ? new long[] {RestoreEpoch.LENGTH} : new long[0];
    }
}
