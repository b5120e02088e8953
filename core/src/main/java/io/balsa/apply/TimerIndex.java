package io.balsa.apply;

import java.util.Arrays;

/**
 * A hash table that maps the id of a timer to its place (its position in {@link TimerBuckets}). Timers whose ids have the same hash are
 * linked in a chain.
 *
 * <p>With a million timers, cache misses are the main cost of a timer. So this table differs from Agrona's maps in
 * three ways. It is small, because it stores no ids. It keeps consecutive ids next to each other in memory, because ids
 * often come from a counter. And it can {@link #prefetch} many ids, so that the processor waits for several cache
 * misses at the same time.
 *
 * <p>Threading: one owner.
 */
final class TimerIndex {
    private static final int NONE = TimerBuckets.NONE;
    private static final int INITIAL_BITS = 6;
    /** Multiplier of the hash function: about 0.38 times 2^64. The factor 0.38 is 1 - 1/phi, where phi is the golden ratio. */
    private static final long GOLDEN_SECTION = 0x61C8864680B583EBL;

    private final TimerBuckets buckets;
    /** The table has 2^bits chains. The number of timers is at most half the number of chains. */
    private int bits = INITIAL_BITS;
    /** For each hash chain, the place (position in {@code TimerBuckets}) of its first timer. */
    private int[] heads = emptyChains(INITIAL_BITS);
    /** For the place of each timer, the place of the next timer in the same hash chain. */
    private int[] next = new int[1 << INITIAL_BITS];

    private int size;
    /** Receives the values that {@link #prefetch} reads. Otherwise the compiler would remove those reads as unused. */
    @SuppressWarnings("UnusedVariable")
    private long prefetched;

    TimerIndex(final TimerBuckets buckets) {
        this.buckets = buckets;
    }

    int size() {
        return size;
    }

    /** Returns the place of the timer with this id, or {@link TimerBuckets#NONE}. */
    int get(final long id) {
        int place = heads[chainOf(id)];
        while (place != NONE && buckets.idAt(place) != id) {
            place = next[place];
        }
        return place;
    }

    /** Sets the place of an id. Returns its old place, or {@link TimerBuckets#NONE}. */
    int put(final long id, final int place) {
        final int oldPlace = remove(id);
        if (place >= next.length) {
            next = Arrays.copyOf(next, place + (place >> 1));
        }
        if (++size > heads.length / 2) {
            grow();
        }
        link(id, place);
        return oldPlace;
    }

    /** Removes an id. Returns its place, or {@link TimerBuckets#NONE}. */
    int remove(final long id) {
        final int chain = chainOf(id);
        for (int place = heads[chain], before = NONE; place != NONE; before = place, place = next[place]) {
            if (buckets.idAt(place) == id) {
                if (before == NONE) {
                    heads[chain] = next[place];
                } else {
                    next[before] = next[place];
                }
                size--;
                return place;
            }
        }
        return NONE;
    }

    /** Loads the first timer in the chain of each id into the processor's cache. */
    void prefetch(final long[] ids, final int from, final int untilExclusive) {
        long sum = 0;
        for (int i = from; i < untilExclusive; i++) {
            final int place = Math.max(0, heads[chainOf(ids[i])]);
            sum += buckets.idAt(place) + next[place];
        }
        prefetched = sum;
    }

    void clear() {
        Arrays.fill(heads, NONE);
        size = 0;
    }

    private void link(final long id, final int place) {
        final int chain = chainOf(id);
        next[place] = heads[chain];
        heads[chain] = place;
    }

    /**
     * Returns the chain of an id. Fibonacci hashing of the id's high bits gives an offset, and the low bits are added to that offset. When
     * the high bits increase by one, the offset moves by 38% of the table's length. At most half of the table is used, so consecutive ids
     * never share a chain.
     */
    private int chainOf(final long id) {
        final long offset = ((id >>> bits) * GOLDEN_SECTION) >>> (Long.SIZE - bits);
        return (int) (offset + id) & (heads.length - 1);
    }

    private void grow() {
        final int[] oldHeads = heads;
        heads = emptyChains(++bits);
        for (final int head : oldHeads) {
            for (int place = head; place != NONE; ) {
                final int following = next[place];
                link(buckets.idAt(place), place);
                place = following;
            }
        }
    }

    private static int[] emptyChains(final int bits) {
        final int[] empty = new int[1 << bits];
        Arrays.fill(empty, NONE);
        return empty;
    }
}
