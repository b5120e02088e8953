package io.balsa.etcd;

import io.balsa.kv.KvStateMachine;
import io.balsa.statemachine.StateMemory;

/**
 * Decides how long compacted changes stay in memory. Watches that lag need these changes, and so do long reads that started before the
 * compaction.
 *
 * <p>Threading: any thread.
 */
final class HistoryHolds {
    /** A watch survives a compaction if it lags behind by less than this many bytes of changes. */
    private static final long WATCH_LAG_BYTES = 8 << 20;
    /** A long read survives a compaction if the changes since its start are smaller than the memory limit divided by this number. */
    private static final int MEMORY_SHARE = 16;

    private final KvStateMachine store;
    private int count;

    HistoryHolds(final KvStateMachine store) {
        this.store = store;
        store.allowWatchLag(WATCH_LAG_BYTES);
    }

    /** Called before a long read starts. */
    synchronized void hold() {
        if (count++ == 0) {
            store.allowWatchLag(Math.max(WATCH_LAG_BYTES, StateMemory.limitBytes() / MEMORY_SHARE));
        }
    }

    /** Called after a long read has ended. */
    synchronized void release() {
        if (--count == 0) {
            store.allowWatchLag(WATCH_LAG_BYTES);
        }
    }
}
