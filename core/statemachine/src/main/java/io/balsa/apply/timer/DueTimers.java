package io.balsa.apply.timer;

import java.util.Arrays;

/**
 * The ids of the timers that expire in the same millisecond, in ascending order.
 *
 * <p>There may be millions of them, so {@link #prepare} copies and sorts them in slices. If there are many ids, radix sort is used.
 *
 * <p>Threading: one owner.
 */
final class DueTimers {
    /** Up to this number of ids, insertion sort is faster than radix sort. */
    private static final int FEW = 32;

    private static final int BYTE_VALUES = 1 << Byte.SIZE;

    /** A pass over all ids. The radix sort counts and then moves the ids, once for each byte in which they differ. */
    private enum Pass {
        COPY,
        COUNT,
        MOVE,
        NONE
    }

    private final TimerBuckets buckets;
    private final TimerIndex index;
    private final long[] batch = new long[TimerIndex.BATCH];
    private final int[] starts = new int[BYTE_VALUES + 1];
    private PagedArray ids = new PagedArray();
    private PagedArray spare = new PagedArray();
    private int count;
    private int taken;

    private Pass pass = Pass.NONE;
    /** Number of ids that the current pass has visited. */
    private int visited;
    /** Place of the next timer to copy. */
    private int place;
    /** The bits in which the ids differ, without the bytes that are already sorted. */
    private long differingBits;
    /** Position of the byte that the current pass sorts by, in bits. */
    private int shift;

    DueTimers(final TimerBuckets buckets, final TimerIndex index) {
        this.buckets = buckets;
        this.index = index;
    }

    /** Replaces the ids with those in a bucket of the timing wheel. The bucket must not change until {@link #isReady}. */
    void begin(final int bucket) {
        count = buckets.count(bucket);
        place = buckets.first(bucket);
        taken = 0;
        visited = 0;
        differingBits = 0;
        pass = Pass.COPY;
    }

    boolean isReady() {
        return pass == Pass.NONE;
    }

    /** Continues to copy or sort. Returns the number of visited ids, which is at most {@code limit}. */
    int prepare(final int limit) {
        final int from = visited;
        visited += Math.min(limit, count - from);
        final int until = visited;
        switch (pass) {
            case COPY -> copy(from, until);
            case COUNT -> countBytes(from, until);
            case MOVE -> move(from, until);
            case NONE -> throw new IllegalStateException("the timers are already sorted");
        }
        if (until == count) {
            visited = 0;
            pass = endPass();
        }
        return until - from;
    }

    /** Removes all ids, and frees the memory. */
    void clear() {
        taken = count;
        pass = Pass.NONE;
        ids.clear();
        spare.clear();
    }

    boolean hasNext() {
        return taken < count;
    }

    long next() {
        if (taken % TimerIndex.BATCH == 0) {
            final int length = Math.min(TimerIndex.BATCH, count - taken);
            for (int i = 0; i < length; i++) {
                batch[i] = ids.getLong(taken + i);
            }
            index.prefetch(batch, length);
        }
        return batch[taken++ % TimerIndex.BATCH];
    }

    private void copy(final int from, final int until) {
        ids.ensureLongs(until);
        spare.ensureLongs(until);
        final long firstId = from == 0 ? buckets.idAt(place) : ids.getLong(0);
        for (int i = from; i < until; i++) {
            final long id = buckets.idAt(place);
            ids.putLong(i, id);
            differingBits |= id ^ firstId;
            place = buckets.next(place);
        }
    }

    private void countBytes(final int from, final int until) {
        for (int i = from; i < until; i++) {
            starts[byteOf(ids.getLong(i)) + 1]++;
        }
    }

    /** Sorts the ids by one of their bytes. Ids with the same value in this byte keep their order. */
    private void move(final int from, final int until) {
        for (int i = from; i < until; i++) {
            final long id = ids.getLong(i);
            spare.putLong(starts[byteOf(id)]++, id);
        }
    }

    /** Returns the next pass. */
    private Pass endPass() {
        if (count <= FEW) {
            sortByInsertion();
            return Pass.NONE;
        }
        if (pass == Pass.COUNT) {
            for (int value = 1; value < BYTE_VALUES; value++) {
                starts[value] += starts[value - 1];
            }
            return Pass.MOVE;
        }
        if (pass == Pass.MOVE) {
            final PagedArray sorted = spare;
            spare = ids;
            ids = sorted;
            differingBits &= ~((BYTE_VALUES - 1L) << shift);
        }
        shift = Long.numberOfTrailingZeros(differingBits);
        Arrays.fill(starts, 0);
        return differingBits == 0 ? Pass.NONE : Pass.COUNT;
    }

    private void sortByInsertion() {
        for (int i = 1; i < count; i++) {
            final long id = ids.getLong(i);
            int to = i;
            for (; to > 0 && ids.getLong(to - 1) > id; to--) {
                ids.putLong(to, ids.getLong(to - 1));
            }
            ids.putLong(to, id);
        }
    }

    /** Returns one byte of an id for the radix sort. The sign bit is inverted, so that negative ids sort first. */
    private int byteOf(final long id) {
        return (int) ((id ^ Long.MIN_VALUE) >>> shift) & (BYTE_VALUES - 1);
    }
}
