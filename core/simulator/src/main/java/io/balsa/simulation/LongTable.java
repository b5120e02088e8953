package io.balsa.simulation;

import java.util.Arrays;

/** Maps indexes to numbers. The indexes start near 0 and have few gaps, for which a hash map would be slow. */
public final class LongTable {
    /** Value for indexes without a number. */
    public static final long NONE = Long.MIN_VALUE;

    private long[] values = new long[0];

    /** Returns the number for an index, or {@link #NONE}. */
    public long get(final long index) {
        return index < values.length ? values[(int) index] : NONE;
    }

    /** Sets the number for an index if it has none yet; returns the previous value. */
    public long putIfAbsent(final long index, final long value) {
        final long before = get(index);
        if (before == NONE) {
            put(index, value);
        }
        return before;
    }

    private void put(final long index, final long value) {
        if (index >= values.length) {
            final int length = values.length;
            values = Arrays.copyOf(values, (int) Math.max(index + 1, Math.max(1024, 2L * length)));
            Arrays.fill(values, length, values.length, NONE);
        }
        values[(int) index] = value;
    }
}
