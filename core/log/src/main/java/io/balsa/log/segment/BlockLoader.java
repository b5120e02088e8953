package io.balsa.log.segment;

import io.balsa.disk.DiskMapping;
import io.balsa.disk.StorageException;
import java.io.IOException;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Loads the blocks that {@link ColdReads} requests into memory, in their order.
 *
 * <p>While the log is written, a pause follows each load, and lasts as long as the load. So loads take at most half of the disk's time. The
 * pause ends early when the log has grown by half a block. Otherwise a reader might never reach the end of a busy log.
 *
 * <p>Threading: the duty cycle requests and polls. The thread of the {@link SegmentAgent} loads.
 */
final class BlockLoader {
    /** A longer load shows a stalled disk, and a longer pause would not help that. */
    private static final long LONGEST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(100);

    /** A log without a write in this time needs no pauses. Its commits may even wait for the loads. */
    private static final long QUIET_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final SegmentList segments;
    private final NanoClock clock;
    private final Runnable wakeLoader;
    private final Queue<BlockLoad> requested = new ConcurrentLinkedQueue<>();
    private final Queue<BlockLoad> ended = new ConcurrentLinkedQueue<>();
    private final AtomicLong loadedBytes = new AtomicLong();

    private Runnable wakeCycle = () -> {};
    private long writtenNs;
    /** The {@link #logEnd} at the start of the last load. */
    private volatile long seenEnd;

    private volatile long pausedUntilNs;

    BlockLoader(final SegmentList segments, final NanoClock clock, final Runnable wakeLoader) {
        this.segments = segments;
        this.clock = clock;
        this.wakeLoader = wakeLoader;
        pausedUntilNs = clock.nanoTime();
        writtenNs = pausedUntilNs - QUIET_NS;
        seenEnd = logEnd();
    }

    void afterEachLoad(final Runnable action) {
        wakeCycle = action;
    }

    void request(final BlockLoad load) {
        requested.add(load);
        wakeLoader.run();
    }

    boolean hasEnded() {
        return !ended.isEmpty();
    }

    @Nullable
    BlockLoad pollEnded() {
        return ended.poll();
    }

    /** Returns the length of all blocks that were loaded so far. Any thread. */
    long loadedBytes() {
        return loadedBytes.get();
    }

    /** Returns the nanoseconds until {@link #tryLoad} has work, or {@link Long#MAX_VALUE} if no load is requested. Any thread. */
    long dueInNs() {
        if (requested.isEmpty()) {
            return Long.MAX_VALUE;
        }
        return logEnd() - seenEnd >= DiskMapping.BLOCK_BYTES / 2 ? 0 : Math.max(0, pausedUntilNs - clock.nanoTime());
    }

    /** Returns a number that grows with each written byte, and jumps at a new segment. */
    private long logEnd() {
        final LogSegment last = segments.last();
        return last.sequence() << Integer.SIZE | last.written();
    }

    /** Does the next load if it is due, and returns whether it was. */
    boolean tryLoad() {
        if (dueInNs() > 0) {
            return false;
        }
        final long startNs = clock.nanoTime();
        final long end = logEnd();
        writtenNs = end == seenEnd ? writtenNs : startNs;
        seenEnd = end;

        final BlockLoad load = requested.remove();
        load(load);
        ended.add(load);
        wakeCycle.run();

        final long endNs = clock.nanoTime();
        pausedUntilNs = endNs + (startNs - writtenNs < QUIET_NS ? Math.min(endNs - startNs, LONGEST_PAUSE_NS) : 0);
        return true;
    }

    private void load(final BlockLoad load) {
        final LogSegment segment = load.segment();
        try {
            if (!segment.pin()) {
                // The entries have left the log, which the woken readers will notice.
                return;
            }
        } catch (final IOException e) {
            throw StorageException.of("log cannot be read", segment.path(), e);
        }
        try {
            final DiskMapping mapping = segment.file().mapping();
            for (int block = load.firstBlock(); block <= load.lastBlock(); block++) {
                if (!mapping.isLoaded(block)) {
                    mapping.load(block);
                    loadedBytes.addAndGet(DiskMapping.BLOCK_BYTES);
                }
            }
        } finally {
            segment.unpin();
        }
    }
}
