package io.balsa.apply;

import org.agrona.BitUtil;
import org.agrona.concurrent.NanoClock;

/**
 * Limits the work of the apply thread in one duty cycle: both the number of items and the time spent. An item is an entry, a query, or an
 * answer that carries events to a client. The node handles messages from other members only between two cycles. Without the time limit, a
 * leader that applies slow commands would lose its leadership again and again.
 *
 * <p>Threading: the apply thread.
 */
final class WorkLimit {
    /** Maximum number of entries or queries between two reads of the clock. Reading the clock can take as long as a short command. */
    private static final int MOST_PER_LOOK = 8;

    /** A long batch may take this many time limits. */
    private static final int LIMITS_PER_LONG_BATCH = 16;

    final Slowness slowness = new Slowness();

    private final int maxCount;
    private NanoClock clock = () -> 0;
    private long maxNs = Long.MAX_VALUE;
    private volatile boolean isLong;
    private int count;
    private long startNs;
    private long usedNs;

    /** @param maxCount maximum number of entries or queries, at least 1 */
    WorkLimit(final int maxCount) {
        if (maxCount < 1) {
            throw new IllegalArgumentException("the batch limit must be at least 1: batchLimit=" + maxCount);
        }
        this.maxCount = maxCount;
    }

    /** Sets the maximum time. By default, there is none. */
    void limitTime(final NanoClock newClock, final long newMaxNs) {
        clock = newClock;
        maxNs = newMaxNs;
    }

    /** Sets whether batches are long. Any thread may call this. */
    void allowLongBatches(final boolean isAllowed) {
        isLong = isAllowed;
    }

    /** Returns the time. Any thread may call this. */
    long nowNs() {
        return clock.nanoTime();
    }

    /** Returns the time at which this batch last read the clock. */
    long lookedNs() {
        return startNs + usedNs;
    }

    /** Starts a batch. */
    void begin() {
        end();
        startNs = clock.nanoTime();
    }

    /** Ends a batch, and returns its number of entries or queries. */
    int end() {
        final int done = count;
        // A long batch has room for many slow calls, so it says nothing about them.
        if (count > 0 && !isLong) {
            slowness.onBatch(count, usedNs, maxNs);
        }
        usedNs = 0;
        count = 0;
        return done;
    }

    /** Returns whether one more entry or query is allowed now. The first one of a batch is always allowed. */
    boolean isOpen() {
        return count < maxCount && (count == 0 || !isLookDue() || hasTime());
    }

    private boolean hasTime() {
        usedNs = clock.nanoTime() - startNs;
        return (isLong ? usedNs / LIMITS_PER_LONG_BATCH : usedNs) < maxNs;
    }

    /** Returns the time of this batch if its items were slow on average, and otherwise 0. */
    long slowBatchNs() {
        return usedNs / Math.max(Slowness.CALLS_PER_LIMIT, count) >= maxNs / Slowness.CALLS_PER_LIMIT ? usedNs : 0;
    }

    /** Returns whether to read the clock: after 1, 2, 4 and 8 entries, and then after every 8 entries. */
    private boolean isLookDue() {
        return count % MOST_PER_LOOK == 0 || BitUtil.isPowerOfTwo(count);
    }

    /** Counts an entry or a query. */
    void onDone() {
        count++;
    }
}
