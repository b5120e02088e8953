package io.balsa.node.snapshot;

import io.balsa.apply.SnapshotAgent;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotStore;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Leaves space on the disk for the next snapshot. Otherwise, the log would use that space, and could never become shorter again.
 *
 * <ul>
 *   <li>The next snapshot is due before the log has used the space. The node assumes that a snapshot exceeds the previous one by at most
 *       the length of the log between them. Half of the space is for the entries that arrive while the snapshot is written.
 *   <li>If the log grows faster, or if other programs use the space, the log may not create a new file. The only exception is its second
 *       file.
 * </ul>
 *
 * <p>No space is reserved if the disk has never had room for a second snapshot of the same length since the last one was taken. The space
 * of the log entries before the last snapshot counts as free, because the node deletes them if necessary.
 *
 * <p>Threading: the snapshot thread reads the free space, because some file systems are slow to report it. Any thread may call the other
 * methods.
 */
final class SnapshotSpace implements Agent {
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    /**
     * The minimum length of the log between two snapshots is the length of the last snapshot divided by this number. This matters on a
     * nearly full disk. Otherwise, the node would write snapshots all the time.
     */
    private static final int LEAST_PART = 4;
    /**
     * The next snapshot may be larger than the last one. The space reserved for this is the last snapshot's length divided by this number,
     * but at least one log segment.
     */
    private static final int GROWTH_PART = 8;

    private final SnapshotStore store;
    private final SnapshotAgent writer;
    private final NanoClock clock;
    private final long segmentBytes;
    private final LongUnaryOperator logBytesUntil;
    private final LongSupplier stateIndex;
    private long lookedNs;
    /** The last snapshot. The disk may have had space for another one after it. */
    private volatile @Nullable SnapshotFile last;

    private volatile boolean isPossible;
    private volatile long writtenBytes;
    private volatile long logBytes;

    /**
     * Creates the limits for the log of a node.
     *
     * @param logBytesUntil returns the length of the log files that contain only entries up to an index, in bytes
     * @param stateIndex returns the index up to which the node has applied entries or installed a snapshot
     */
    SnapshotSpace(
            final SnapshotStore store,
            final SnapshotAgent writer,
            final NanoClock clock,
            final long segmentBytes,
            final LongUnaryOperator logBytesUntil,
            final LongSupplier stateIndex) {
        this.store = store;
        this.writer = writer;
        this.clock = clock;
        this.segmentBytes = segmentBytes;
        this.logBytesUntil = logBytesUntil;
        this.stateIndex = stateIndex;
        look(clock.nanoTime());
    }

    /** Returns the length of the log after the last snapshot at which the next one is due, in bytes. */
    long logBytes() {
        return logBytes;
    }

    /**
     * Returns how long a new log file may be, in bytes. The result is negative if a snapshot needs more than the free space. There is no limit
     * before a received snapshot is installed, because the node needs a new log file for that.
     */
    long newFileBytes() {
        final boolean isLimited =
                isPossible && Objects.equals(store.latest(), last) && store.newestIndex() <= stateIndex.getAsLong();
        return isLimited ? beyondNextBytes() : Long.MAX_VALUE;
    }

    /** Returns how much of the free space the next snapshot does not need, in bytes. */
    private long beyondNextBytes() {
        final SnapshotFile newest = store.latest();
        final long growthBytes = Math.max(segmentBytes, newest == null ? 0 : newest.length() / GROWTH_PART);
        return beyondLastBytes() - growthBytes;
    }

    /** Returns how much of the free space another snapshot like the last one does not need, in bytes. */
    private long beyondLastBytes() {
        return store.spareBytes() + writtenBytes;
    }

    @Override
    public String roleName() {
        return "snapshot-space";
    }

    /** Reads the free space. Always returns 0, because this creates no further work. */
    @Override
    public int doWork() {
        writtenBytes = writer.writtenBytes();
        final long nowNs = clock.nanoTime();
        if (nowNs - lookedNs >= LOOK_NS) {
            look(nowNs);
        }
        return 0;
    }

    private void look(final long nowNs) {
        lookedNs = nowNs;
        final SnapshotFile newest = store.latest();
        isPossible = (isPossible && Objects.equals(newest, last))
                || beyondLastBytes() + logBytesUntil.applyAsLong(store.newestIndex()) >= 0;
        last = newest;
        final long leastBytes = newest == null ? 0 : newest.length() / LEAST_PART;
        logBytes = isPossible ? Math.max(leastBytes, store.spareBytes() / 2) : Long.MAX_VALUE;
    }
}
