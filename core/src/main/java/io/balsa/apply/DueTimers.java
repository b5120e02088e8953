package io.balsa.apply;

import java.util.Arrays;

/**
 * The ids of the timers that expire in the same millisecond, in ascending order.
 *
 * <p>If there are many ids, radix sort is used. {@link Arrays#sort(long[])} is several times slower, and may allocate.
 *
 * <p>Threading: one owner.
 */
final class DueTimers {
    /** Up to this number of ids, insertion sort is faster than radix sort. */
    private static final int FEW = 48;

    private static final int BYTE_VALUES = 1 << Byte.SIZE;

    private final TimerIndex index;
    private final int batch;
    private final int[] starts = new int[BYTE_VALUES + 1];
    private long[] ids = new long[FEW];
    private long[] spare = new long[FEW];
    private int count;
    private int taken;

    /** @param batch maximum number of ids in one call of {@code index.prefetch}, which loads their timers into the CPU cache */
    DueTimers(final TimerIndex index, final int batch) {
        this.index = index;
        this.batch = batch;
    }

    /** Discards the stored ids. Then copies and sorts the ids of the timers in the given bucket of the timing wheel. */
    void fill(final TimerBuckets buckets, final int bucket) {
        count = buckets.count(bucket);
        taken = 0;
        if (count > ids.length) {
            ids = new long[count + (count >> 1)];
            spare = new long[ids.length];
        }
        buckets.copyIds(bucket, ids);
        if (count <= FEW) {
            sortByInsertion();
        } else {
            sortByBytes();
        }
    }

    void clear() {
        taken = count;
    }

    boolean hasNext() {
        return taken < count;
    }

    long next() {
        if (taken % batch == 0) {
            index.prefetch(ids, taken, Math.min(count, taken + batch));
        }
        return ids[taken++];
    }

    private void sortByInsertion() {
        for (int i = 1; i < count; i++) {
            final long id = ids[i];
            int to = i;
            for (; to > 0 && ids[to - 1] > id; to--) {
                ids[to] = ids[to - 1];
            }
            ids[to] = id;
        }
    }

    private void sortByBytes() {
        long differingBits = 0;
        for (int i = 1; i < count; i++) {
            differingBits |= ids[i] ^ ids[0];
        }
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            if ((differingBits >>> shift) % BYTE_VALUES != 0) {
                sortByByte(shift);
            }
        }
    }

    /** Sorts the ids by one of their bytes. Ids with the same value in this byte keep their order. */
    private void sortByByte(final int shift) {
        Arrays.fill(starts, 0);
        for (int i = 0; i < count; i++) {
            starts[byteOf(ids[i], shift) + 1]++;
        }
        for (int value = 1; value < BYTE_VALUES; value++) {
            starts[value] += starts[value - 1];
        }
        final long[] sorted = spare;
        for (int i = 0; i < count; i++) {
            sorted[starts[byteOf(ids[i], shift)]++] = ids[i];
        }
        spare = ids;
        ids = sorted;
    }

    /** Returns one byte of an id for the radix sort. The sign bit is inverted, so that negative ids sort first. */
    private static int byteOf(final long id, final int shift) {
        return (int) ((id ^ Long.MIN_VALUE) >>> shift) & (BYTE_VALUES - 1);
    }
}
