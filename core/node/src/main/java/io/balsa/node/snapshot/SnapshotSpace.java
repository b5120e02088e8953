package io.balsa.node.snapshot;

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
 * Leaves space on the disk for the next snapshot. Otherwise, the log would use that space. The node could then never write a snapshot, and
 * never compact the log.
 *
 * <ul>
 *   <li>The node starts the next snapshot while there is still space for it. The node assumes that the state grows by at most as many bytes
 *       as the log does. The remaining free space is split into two halves. The log may use one half before the snapshot starts. The other
 *       half is kept for the entries that arrive while the snapshot is written.
 *   <li>If the log grows beyond these limits, or if other programs use the space, the log is not allowed to create a new file. But the log
 *       may always create its second file, because a log with one file cannot be compacted.
 * </ul>
 *
 * <p>Space is reserved only if the disk has had room for one more snapshot at some time since the last snapshot was taken. This check
 * assumes that both snapshots have the same length. It counts the space of the log entries before the last snapshot as free, because the
 * node deletes them if necessary.
 *
 * <p>Threading: the snapshot thread reads the free space, because some file systems are slow to report it. Any thread may call the other
 * methods.
 */
final class SnapshotSpace implements Agent {
    private static final long LOOK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    /**
     * Low disk space triggers a snapshot only after the log has grown by a minimum: the last snapshot's length divided by this number.
     * Without this minimum, a node with a nearly full disk would write snapshots all the time.
     */
    private static final int LEAST_PART = 4;
    /**
     * The next snapshot may be larger than the last one. The space reserved for this growth is the last snapshot's length divided by this
     * number, but at least one log segment.
     */
    private static final int GROWTH_PART = 8;

    private final SnapshotStore store;
    private final SnapshotAgent writer;
    private final NanoClock clock;
    private final long segmentBytes;
    private final LongUnaryOperator logBytesUntil;
    private final LongSupplier stateIndex;
    private long lookedNs;
    /**
     * The newest snapshot at the last check of the free space. {@code isPossible} is true if the disk has had room for a second snapshot at
     * any time since {@code last} was taken.
     */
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

    /** Returns by how many bytes the log may grow after the last snapshot. The next snapshot is then due. */
    long logBytes() {
        return logBytes;
    }

    /**
     * Returns the maximum size of a new log file in bytes. The result is negative if a snapshot needs more than the free space. There is no
     * limit while a received snapshot waits to be installed, because the installation needs a new log file.
     */
    long newFileBytes() {
        final boolean isLimited =
                isPossible && Objects.equals(store.latest(), last) && store.newestIndex() <= stateIndex.getAsLong();
        return isLimited ? beyondNextBytes() : Long.MAX_VALUE;
    }

    /**
     * Like {@link #newFileBytes}, but also leaves as much space as the unapplied entries take. A state on disk needs it to apply them.
     * Otherwise the log of a slow follower would fill the disk, and the state could never catch up.
     */
    long newFileBytesBesideState() {
        final long bytes = newFileBytes();
        final long unappliedBytes =
                logBytesUntil.applyAsLong(Long.MAX_VALUE) - logBytesUntil.applyAsLong(stateIndex.getAsLong());
        // Even a few unapplied entries can be in two files.
        return bytes == Long.MAX_VALUE ? bytes : bytes - Math.max(0, unappliedBytes - 2 * segmentBytes);
    }

    /** Returns the free space that would remain after the next snapshot, in bytes. */
    private long beyondNextBytes() {
        final SnapshotFile newest = store.latest();
        final long growthBytes = Math.max(segmentBytes, newest == null ? 0 : newest.length() / GROWTH_PART);
        return beyondLastBytes() - growthBytes;
    }

    /** Returns how many bytes would remain free after writing another snapshot as long as the last one. */
    private long beyondLastBytes() {
        return store.spareBytes() + writtenBytes;
    }

    @Override
    public String roleName() {
        return "snapshot-space";
    }

    /** Reads the free space. Always returns 0, so that this check does not keep the thread from sleeping. */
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
