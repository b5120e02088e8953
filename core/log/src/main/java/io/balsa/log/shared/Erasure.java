package io.balsa.log.shared;

import io.balsa.log.segment.QueuedLog;
import io.balsa.log.segment.SegmentedLog;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Takes the records of removed groups off the disk. Any file of the log may hold some, because a reused file keeps old bytes.
 *
 * <ol>
 *   <li>The log continues in a zeroed file. Its first position is the <em>boundary</em>. Earlier files are deleted instead of reused.
 *   <li>The usual rounds of the {@link Collector} get time to pass the boundary. On a busy host they do, and nothing more is copied.
 *   <li>Otherwise the collector copies all that remains before the boundary.
 * </ol>
 *
 * <p>Each state record carries the {@linkplain RecordWriter#eraseBefore boundary}, so the next start finishes the work after a crash.
 *
 * <p>Threading: the duty cycle.
 */
final class Erasure {
    /** The boundary while the log has not yet moved to a zeroed file. */
    static final long EVERYTHING = Long.MAX_VALUE;

    /** An erasure waits this long, so that it covers a series of removals. */
    private static final long GATHER_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(10);
    /** Each byte that an erasure zeroes or copies is paid for by this much waiting: a second for a MiB. */
    private static final long NS_PER_BYTE = TimeUnit.SECONDS.toNanos(1) >> 20;
    /** An erasure does not wait if it copies at most this many bytes for each byte that it frees. */
    private static final int COST = 8;

    private final QueuedLog log;
    private final SegmentedLog files;
    private final RecordWriter writer;
    private final SyncQueue syncs;
    private final int segmentBytes;
    private final LongSupplier freeBytes;

    /** What the groups that were removed since the last boundary have written. */
    private long removedBytes;

    private boolean isGathering;
    private long nextTryNs;
    private boolean hasAskedForFile;

    /** 0 before the first erasure. */
    private long boundary;

    private long boundaryNs;
    private boolean isUrgent;

    Erasure(final LogParts parts, final SegmentedLog files, final int segmentBytes, final LongSupplier freeBytes) {
        this.files = files;
        this.segmentBytes = segmentBytes;
        this.freeBytes = freeBytes;
        log = parts.log();
        writer = parts.writer();
        syncs = parts.syncs();
    }

    /** Call this before the tombstone is written, which then records the due erasure. */
    void onRemoved(final long bytes) {
        removedBytes += bytes;
        writer.eraseBefore(EVERYTHING);
    }

    /** Returns whether the log may still hold records of a removed group. */
    boolean isDue() {
        return writer.eraseBefore() > log.firstIndex();
    }

    /** Returns the position before which the collector must copy everything now, or 0. */
    long tick(final long nowNs, final long liveBytes) {
        if (!isDue()) {
            return 0;
        }
        if (writer.eraseBefore() == EVERYTHING) {
            planBoundary(nowNs, liveBytes);
        }
        final boolean hasWaited = isUrgent || nowNs - boundaryNs >= liveBytes * NS_PER_BYTE;
        return boundary > log.firstIndex() && hasWaited ? boundary : 0;
    }

    private void planBoundary(final long nowNs, final long liveBytes) {
        if (!isGathering) {
            isGathering = true;
            nextTryNs = nowNs + GATHER_NS;
        }
        final boolean freesMuch = removedBytes >= Math.max(segmentBytes, liveBytes / COST);
        final boolean hasPaused = boundary == 0 || nowNs - boundaryNs >= (segmentBytes + liveBytes) * NS_PER_BYTE;
        if (nowNs - nextTryNs >= 0 && (freesMuch || hasPaused)) {
            nextTryNs = nowNs + RETRY_NS;
            askForFile();
        }
        if (trySetBoundary() != 0) {
            boundaryNs = nowNs;
            isUrgent = freesMuch;
        }
    }

    /** Requests the zeroed file, unless it would fill the disk. */
    void askForFile() {
        hasAskedForFile = freeBytes.getAsLong() >= 2L * segmentBytes;
        if (hasAskedForFile) {
            files.wantZeroedSpare();
        }
    }

    /** Returns the new boundary, or 0 if the log cannot move to a zeroed file yet. */
    long trySetBoundary() {
        if (!hasAskedForFile) {
            return 0;
        }
        writer.flush();
        if (log.isBehind() || !files.tryLeaveFiles()) {
            return 0;
        }
        boundary = log.lastIndex() + 1;
        writer.eraseBefore(boundary);
        // The sync writes the header of the new segment.
        syncs.request();
        removedBytes = 0;
        isGathering = false;
        hasAskedForFile = false;
        return boundary;
    }
}
