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

    /** A batch is slow if this many items use up its time. */
    private static final int FEW = 16;
    /** A slow batch counts with its length, but at most as this many time limits. */
    private static final int LIMITS_PER_BATCH = 8;
    /** Slow batches must add up to this many time limits, because the first calls load classes, and a pause can hit any call. */
    private static final int MOST_LIMITS = 5 * LIMITS_PER_BATCH;

    /** Number of the first items, which the JVM may still interpret. On a busy machine, they look slow even if the state machine is quick. */
    private static final int COLD_COUNT = 2048;
    /** The time of those items counts only with this part. */
    private static final int COLD_PART = 8;

    /** A long batch may take this many time limits. */
    private static final int LIMITS_PER_LONG_BATCH = 16;

    private final int maxCount;
    private NanoClock clock = () -> 0;
    private long maxNs = Long.MAX_VALUE;
    private volatile boolean isLong;
    private int count;
    private int coldCount = COLD_COUNT;
    private long startNs;
    private long usedNs;
    /** The time of the slow batches, less an allowance for each quick item. */
    private long slowNs;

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
        if (count > 0 && !isSlow()) {
            final boolean wasSlow = usedNs >= maxNs && count <= FEW;
            final int part = coldCount > 0 ? COLD_PART : 1;
            slowNs = wasSlow
                    ? slowNs + Math.min(usedNs / part, LIMITS_PER_BATCH * maxNs)
                    : Math.max(0, slowNs - count * Math.min(slowNs, maxNs / FEW / part));
            coldCount = Math.max(0, coldCount - count);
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
        return usedNs / Math.max(FEW, count) >= maxNs / FEW ? usedNs : 0;
    }

    /** Returns whether batches have repeatedly been slow. Once true, it stays true. */
    boolean isSlow() {
        return slowNs / MOST_LIMITS > maxNs;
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
