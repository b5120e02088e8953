package io.balsa.apply.timer;

import io.balsa.statemachine.StateHash;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A hash table that maps the id of a timer to its place (its position in {@link TimerBuckets}). Timers whose ids have the same hash are
 * linked in a chain. The table grows by splitting one chain at a time (linear hashing; Litwin, 1980), so it never pauses to rehash.
 *
 * <p>With a million timers, cache misses are the main cost of a timer. So this table differs from Agrona's maps in
 * three ways. It is small, because it stores no ids. It keeps consecutive ids next to each other in memory, because ids
 * often come from a counter. And it can {@link #prefetch} many ids, so that the processor waits for several cache
 * misses at the same time.
 *
 * <p>Threading: one owner.
 */
final class TimerIndex {
    /** Maximum number of ids in one call of {@link #prefetch}. */
    static final int BATCH = 64;

    private static final int NONE = TimerBuckets.NONE;
    private static final int INITIAL_CHAINS = PagedArray.PAGE_LENGTH / Integer.BYTES;
    /** Ids that differ only in this many low bits have neighbouring chains. In the smallest table, up to 64 of them share a chain. */
    private static final int NEIGHBOUR_BITS = 20;

    private final TimerBuckets buckets;
    /** Clients may choose the ids. Without the seed, they could put all timers into one chain. No result depends on the seed. */
    private final long seed = ThreadLocalRandom.current().nextLong();
    /** For each hash chain, the place (position in {@code TimerBuckets}) of its first timer. */
    private final PagedArray heads = new PagedArray();
    /** For the place of each timer, the place of the next timer in the same hash chain. */
    private final PagedArray next = new PagedArray();
    /** At least twice the number of timers. */
    private int chainCount = INITIAL_CHAINS;
    /** The bits that the numbers of the chains use. */
    private int mask = INITIAL_CHAINS - 1;

    private final int[] firstPlaces = new int[BATCH];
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
        int place = size == 0 ? NONE : heads.getInt(chainOf(id));
        while (place != NONE && buckets.idAt(place) != id) {
            place = next.getInt(place);
        }
        return place;
    }

    /** Sets the place of an id. Returns its old place, or {@link TimerBuckets#NONE}. */
    int put(final long id, final int place) {
        heads.ensureInts(chainCount);
        next.ensureInts(place + 1L);
        final int chain = chainOf(id);
        final int oldPlace = unlink(chain, id);
        link(chain, place);
        size++;
        while (size > chainCount / 2) {
            split();
        }
        return oldPlace;
    }

    /** Removes an id. Returns its place, or {@link TimerBuckets#NONE}. */
    int remove(final long id) {
        return size == 0 ? NONE : unlink(chainOf(id), id);
    }

    /** Loads the first timer in the chain of each of the first {@code count} ids into the processor's cache. */
    void prefetch(final long[] ids, final int count) {
        if (size < INITIAL_CHAINS) {
            // So few timers are in the cache anyway.
            return;
        }
        for (int i = 0; i < count; i++) {
            firstPlaces[i] = heads.getInt(chainOf(ids[i]));
        }
        long sum = 0;
        for (int i = 0; i < count; i++) {
            final int place = Math.max(0, firstPlaces[i]);
            sum += buckets.prefetch(place) + next.getInt(place);
        }
        prefetched = sum;
    }

    /** Removes all ids, and frees the memory. */
    void clear() {
        heads.clear();
        next.clear();
        chainCount = INITIAL_CHAINS;
        mask = INITIAL_CHAINS - 1;
        size = 0;
    }

    private void link(final int chain, final int place) {
        next.putInt(place, heads.getInt(chain));
        heads.putInt(chain, place);
    }

    private int unlink(final int chain, final long id) {
        for (int place = heads.getInt(chain), before = NONE;
                place != NONE;
                before = place, place = next.getInt(place)) {
            if (buckets.idAt(place) == id) {
                if (before == NONE) {
                    heads.putInt(chain, next.getInt(place));
                } else {
                    next.putInt(before, next.getInt(place));
                }
                size--;
                return place;
            }
        }
        return NONE;
    }

    /** Returns the chain of an id. The hash of the id's high bits gives an offset, and the id is added to that offset. */
    private int chainOf(final long id) {
        final int chain = (int) ((StateHash.mix(seed, id >>> NEIGHBOUR_BITS) >>> Integer.SIZE) + id) & mask;
        return chain < chainCount ? chain : chain & (mask >> 1);
    }

    /** Adds a chain. It takes its timers from the chain whose number differs only in the highest bit. */
    private void split() {
        mask |= chainCount;
        final int oldChain = chainCount & (mask >> 1);
        heads.ensureInts(++chainCount);
        int place = heads.getInt(oldChain);
        heads.putInt(oldChain, NONE);
        while (place != NONE) {
            final int following = next.getInt(place);
            link(chainOf(buckets.idAt(place)), place);
            place = following;
        }
    }
}
