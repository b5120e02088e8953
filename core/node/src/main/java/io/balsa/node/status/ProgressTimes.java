package io.balsa.node.status;

import io.balsa.monitoring.TimeHistogram;
import org.agrona.concurrent.NanoClock;

/**
 * Measures two times: how long entries wait for their commit, and how long committed entries wait to be applied. The measurement is always
 * on. It costs two clock reads and a few memory writes in each duty cycle that commits something.
 *
 * <p>The time until the commit is measured on the leader, for each entry. All entries of a duty cycle are one batch, with one start time.
 * Each uncommitted batch uses one slot of a fixed array. If all slots are in use, further batches share the last slot.
 *
 * <p>The time from the commit until the entry is applied is measured on each node, for one entry at a time.
 *
 * <p>Threading: the consensus duty cycle writes, and any thread may read the histograms.
 */
public final class ProgressTimes {
    /**
     * Number of slots, a power of two. A slot holds one batch. Each duty cycle adds at most one batch, and a commit normally takes far
     * fewer cycles than there are slots.
     */
    private static final int SLOTS = 1024;

    private static final int GROUP_SLOTS = 4;
    private static final long[] NONE = {};

    private final NanoClock clock;
    private final TimeHistogram commitTimes;
    private final TimeHistogram applyTimes;
    private final int slots;
    // Empty until the first batch, because most replicas of a host only follow.
    private long[] lastIndexes = NONE;
    private long[] receivedNs = NONE;

    private int firstBatch;
    private int batchCount;
    /** Index of the last entry whose commit time was recorded. */
    private long recordedIndex;

    /** Committed entry for which {@link #onApplied} waits, 0 for none. */
    private long awaitedIndex;

    private long awaitedSinceNs;

    ProgressTimes(final NanoClock clock) {
        this(clock, new TimeHistogram(), new TimeHistogram(), SLOTS);
    }

    private ProgressTimes(
            final NanoClock clock, final TimeHistogram commitTimes, final TimeHistogram applyTimes, final int slots) {
        this.clock = clock;
        this.commitTimes = commitTimes;
        this.applyTimes = applyTimes;
        this.slots = slots;
    }

    /** Returns a small measurement for one of many groups, which records into the same histograms. */
    ProgressTimes forGroup() {
        return new ProgressTimes(clock, commitTimes, applyTimes, GROUP_SLOTS);
    }

    /** Returns the times from the receipt of commands to their commit. */
    public TimeHistogram commitTimes() {
        return commitTimes;
    }

    /** Returns the times from the commit of entries until they are applied. */
    public TimeHistogram applyTimes() {
        return applyTimes;
    }

    /** Records that the leader has appended a batch. The leader received the batch at the given time. */
    void onAppended(final long firstIndex, final long lastIndex, final long atNs) {
        if (lastIndexes.length == 0) {
            lastIndexes = new long[slots];
            receivedNs = new long[slots];
        }
        if (batchCount == 0) {
            recordedIndex = firstIndex - 1;
        }
        if (batchCount < slots) {
            receivedNs[slot(batchCount)] = atNs;
            batchCount++;
        }
        lastIndexes[slot(batchCount - 1)] = lastIndex;
    }

    /** Records that all entries up to an index are committed. */
    void onCommitted(final long untilIndex) {
        final long nowNs = clock.nanoTime();
        while (batchCount > 0 && recordedIndex < untilIndex) {
            final long lastIndex = lastIndexes[firstBatch];
            final long endIndex = Math.min(lastIndex, untilIndex);
            commitTimes.record(nowNs - receivedNs[firstBatch], endIndex - recordedIndex);
            recordedIndex = endIndex;
            if (endIndex == lastIndex) {
                firstBatch = slot(1);
                batchCount--;
            }
        }
        if (awaitedIndex == 0) {
            awaitedIndex = untilIndex;
            awaitedSinceNs = nowNs;
        }
    }

    /** Records that all entries up to an index are applied. */
    void onApplied(final long untilIndex) {
        if (awaitedIndex != 0 && untilIndex >= awaitedIndex) {
            awaitedIndex = 0;
            applyTimes.record(clock.nanoTime() - awaitedSinceNs);
        }
    }

    /**
     * Discards the uncommitted batches. After losing leadership, the node does not know whether they will be committed.
     */
    void abandon() {
        batchCount = 0;
    }

    /** Returns the slot of a batch. {@code batch} is 0 for the oldest batch, 1 for the next one, and so on. */
    private int slot(final int batch) {
        return (firstBatch + batch) & (slots - 1);
    }
}
