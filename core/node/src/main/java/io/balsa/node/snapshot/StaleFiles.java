package io.balsa.node.snapshot;

import io.balsa.snapshot.CheckpointSpace;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotStore;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * Limits the space of the files that only snapshots still use; see {@link CheckpointSpace}. Above the limit, the node deletes its older
 * snapshots. If that is not enough, it takes a new one.
 *
 * <p>Threading: the snapshot thread calls {@link #doWork}. Any thread may call the other methods.
 */
final class StaleFiles implements Agent {
    private static final long LOOK_NS = TimeUnit.SECONDS.toNanos(1);

    /** The limit is the length of the state divided by this number. */
    private static final int STATE_PART = 8;

    private final SnapshotStore store;
    private final CheckpointSpace space;
    private final OldSnapshots older;
    private final NanoClock clock;
    private final long leastBytes;
    private final AtomicLong outdatedIndex = new AtomicLong();
    private long lookedNs;
    private long lookedIndexSum;

    /** @param leastBytes the limit for a small state */
    StaleFiles(final SnapshotStore store, final OldSnapshots older, final NanoClock clock, final long leastBytes) {
        this.store = store;
        this.older = older;
        this.clock = clock;
        this.leastBytes = leastBytes;
        space = new CheckpointSpace(store);
        lookedNs = clock.nanoTime() - LOOK_NS;
    }

    @Override
    public String roleName() {
        return "stale-files";
    }

    /** Returns the total length of the newest snapshot's files. */
    long stateBytes() {
        return space.stateBytes();
    }

    boolean isSnapshotDue() {
        return outdatedIndex.get() != 0;
    }

    /** Returns whether the node should take a snapshot; true at most once for each measurement. */
    boolean takeSnapshotDue() {
        return isSnapshotDue() && outdatedIndex.getAndSet(0) == store.newestIndex();
    }

    @Override
    public int doWork() {
        final SnapshotFile newest = store.latest();
        if (newest == null || !newest.head().hasFiles()) {
            return 0;
        }
        // Look again as soon as a snapshot comes or goes. A compaction makes many files stale within a second.
        final long indexSum = store.oldestIndex() + newest.head().index();
        if (indexSum == lookedIndexSum && clock.nanoTime() - lookedNs < LOOK_NS) {
            return 0;
        }
        lookedIndexSum = indexSum;
        lookedNs = clock.nanoTime();
        if (isOverLimit()) {
            if (store.oldestIndex() < newest.head().index()) {
                older.giveUp();
            } else {
                outdatedIndex.set(newest.head().index());
            }
        }
        return 0;
    }

    private boolean isOverLimit() {
        try {
            store.deleteReleasedFolders();
            return space.staleBytes() > Math.max(leastBytes, space.stateBytes() / STATE_PART);
        } catch (final IOException e) {
            // A file is missing or unreadable, which is also a reason to replace the snapshot.
            return true;
        }
    }
}
