package io.balsa.log.shared;

import io.balsa.log.SyncPolicy;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.log.state.HardState;

/**
 * Syncs state records even with {@link SyncPolicy#NEVER}. With the other policy, the sync of the entries covers them.
 *
 * <p>Threading: the duty cycle, and the thread that syncs.
 */
final class ForcedRecords implements HardState {
    private final SegmentedLog files;
    private final SyncPolicy policy;
    private volatile long neededPosition;
    private volatile long forcedPosition;

    ForcedRecords(final SegmentedLog files, final SyncPolicy policy) {
        this.files = files;
        this.policy = policy;
    }

    void need(final long position) {
        neededPosition = position;
    }

    @Override
    public boolean isForced() {
        return policy != SyncPolicy.NEVER || neededPosition <= forcedPosition;
    }

    @Override
    public void force() {
        if (!isForced()) {
            // The needed record may still wait in the queue.
            final long covered = files.publishedIndex();
            files.force();
            forcedPosition = covered;
        }
    }
}
