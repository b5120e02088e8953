package io.balsa.ranges.range;

import org.jspecify.annotations.Nullable;

/**
 * A Bloom filter of the rows in {@link Layout#DELETED}. It spares a commit the second lookup for a new key. It is no replicated state: a
 * replica without it looks the row up, and finds the same.
 *
 * <p>Such a filter cannot forget a row. So each sweep, which reads all these rows anyway, builds the next one. Its size follows the calls
 * of {@link #mayHave} since the sweep before, so a range without new keys has none. It takes at most 128 KiB, and twice that during a sweep.
 *
 * <p>Threading: the state machine.
 */
final class DeletedRows {
    private static final int CALLS_PER_WORD = 4;
    private static final int MOST_WORDS = 16_384;

    /** Has all rows of the area. */
    private long @Nullable [] complete;

    /** Has the rows that the running sweep has kept, and those that were added since its start. */
    private long @Nullable [] growing;

    private long calls;

    /** Returns false only if the range has no such row. */
    boolean mayHave(final byte[] row) {
        calls++;
        if (complete == null) {
            return true;
        }
        final long hash = hashOf(row);
        return (bitsOf(hash) & ~complete[wordOf(hash, complete)]) == 0;
    }

    /** Notes a row that a commit writes, or that a sweep keeps. */
    void add(final byte[] row) {
        set(complete, row);
        set(growing, row);
    }

    /** Rules out no row until a new sweep has ended. */
    void drop() {
        complete = null;
        growing = null;
    }

    void onSweepBegun() {
        final long words = Math.min(MOST_WORDS, (calls + CALLS_PER_WORD - 1) / CALLS_PER_WORD);
        growing = words == 0 ? null : new long[(int) words];
        calls = 0;
    }

    void onSweepEnded() {
        complete = growing;
        growing = null;
    }

    private static void set(final long @Nullable [] filter, final byte[] row) {
        if (filter != null) {
            final long hash = hashOf(row);
            filter[wordOf(hash, filter)] |= bitsOf(hash);
        }
    }

    private static long hashOf(final byte[] row) {
        long hash = 0;
        for (final byte value : row) {
            hash = (hash + value) * 0x9E3779B97F4A7C15L;
            hash ^= hash >>> Integer.SIZE;
        }
        return hash;
    }

    private static int wordOf(final long hash, final long[] filter) {
        return (int) ((hash >>> Integer.SIZE) % filter.length);
    }

    /** Up to three bits of one word, so a row costs one cache miss. A shift uses only the lowest six bits of its distance. */
    private static long bitsOf(final long hash) {
        return (1L << hash) | (1L << (hash >>> 6)) | (1L << (hash >>> 12));
    }
}
