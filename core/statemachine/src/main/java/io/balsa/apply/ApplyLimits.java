package io.balsa.apply;

import io.balsa.pool.BufferPool;

/**
 * How much the agents of a loop do at once, and which memory each of them keeps.
 *
 * @param batchLimit maximum number of entries, and of queries, per batch, at least 1
 * @param maxResponseLength maximum length of a response in bytes, at least 1
 * @param queryPoolBytes size of the pool from which waiting queries borrow; 0 if an agent reserves all its memory at its start
 * @param mostRingBytes maximum length of an {@link EntryRing}
 * @param keptAnswers number of {@link LateAnswers} whose objects an agent keeps for reuse
 * @param keepsRing whether an agent keeps its ring, and the entry at its log's cursor, between two turns
 * @param sharesScratch whether the apply thread uses the scratch of the loop; they must then never work at the same time
 */
public record ApplyLimits(
        int batchLimit,
        int maxResponseLength,
        long queryPoolBytes,
        int mostRingBytes,
        int keptAnswers,
        boolean keepsRing,
        boolean sharesScratch) {
    static final int MAX_LATE_ANSWERS = 256;

    static final int MAX_LATE_BYTES = 16 << 20;

    /** Each pool holds this many times what one group can take, so that a few stuck groups leave enough for the others. */
    static final long GROUPS_PER_POOL = 8;

    /** A pool lends at most this part of the heap, or of the direct memory. */
    static final int MEMORY_SHARE = 16;

    /** Returns the limits of a single agent, which reserves its memory in advance. */
    public static ApplyLimits reserved(final int batchLimit, final int maxResponseLength) {
        return new ApplyLimits(batchLimit, maxResponseLength, 0, 16 << 20, MAX_LATE_ANSWERS, true, true);
    }

    /** Returns the limits of many agents, which borrow memory only while they have work. Each may queue {@code readQueueBytes}. */
    public static ApplyLimits pooled(final int batchLimit, final int maxResponseLength, final int readQueueBytes) {
        return new ApplyLimits(
                batchLimit, maxResponseLength, heapPoolBytes(readQueueBytes), 128 << 10, 8, false, false);
    }

    boolean reservesMemory() {
        return queryPoolBytes == 0;
    }

    /** Returns the limit of a pool on the heap, from which one group takes at most this much. */
    static long heapPoolBytes(final long groupBytes) {
        return BufferPool.limitFor(
                GROUPS_PER_POOL, groupBytes, Runtime.getRuntime().maxMemory() / MEMORY_SHARE);
    }
}
