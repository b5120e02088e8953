package io.balsa.apply;

import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.Timers;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The buckets of a timing wheel: a fixed number of unordered sets of timers.
 *
 * <p>A bucket is a linked list of chunks, and a chunk has 16 slots for timers, called places. So a bucket is mostly written and read in
 * sequence, and removing a timer only clears a bit. A chunk is reused after its last timer is removed. In the worst case, each timer
 * occupies a whole chunk of 256 bytes.
 *
 * <p>Threading: one owner.
 */
final class TimerBuckets {
    static final int NONE = -1;

    private static final int PLACES_PER_CHUNK = 16;
    private static final int FULL = (1 << PLACES_PER_CHUNK) - 1;
    private static final int INITIAL_CHUNKS = 4;

    /** For each bucket, the chunk that takes new timers, or {@link #NONE}. */
    private final int[] heads;

    private final int[] counts;
    private final long[] earliest;
    private final BitSet occupied;

    /** For each place, the id and the expiry of its timer. */
    private long[] timers = new long[2 * PLACES_PER_CHUNK * INITIAL_CHUNKS];
    /** For each chunk, one bit for each place that has a timer. */
    private int[] used = new int[INITIAL_CHUNKS];
    /** For each chunk, the next chunk of its bucket. For a free chunk, the next free chunk. */
    private int[] next = new int[INITIAL_CHUNKS];

    private int[] previous = new int[INITIAL_CHUNKS];
    private int[] bucketOfChunk = new int[INITIAL_CHUNKS];
    private int chunkCount;
    private int freeChunk = NONE;

    TimerBuckets(final int bucketCount) {
        heads = new int[bucketCount];
        counts = new int[bucketCount];
        earliest = new long[bucketCount];
        occupied = new BitSet(bucketCount);
        clear();
    }

    /** Adds a timer to a bucket, and returns its place. */
    int add(final int bucket, final long id, final long expiry) {
        int chunk = heads[bucket];
        if (chunk == NONE || used[chunk] == FULL) {
            chunk = addChunk(bucket);
        }
        final int bit = Integer.numberOfTrailingZeros(~used[chunk]);
        final int place = chunk * PLACES_PER_CHUNK + bit;
        used[chunk] |= 1 << bit;
        timers[2 * place] = id;
        timers[2 * place + 1] = expiry;
        counts[bucket]++;
        earliest[bucket] = Math.min(earliest[bucket], expiry);
        return place;
    }

    void remove(final int place) {
        final int chunk = place / PLACES_PER_CHUNK;
        counts[bucketOfChunk[chunk]]--;
        used[chunk] &= ~(1 << (place % PLACES_PER_CHUNK));
        if (used[chunk] == 0) {
            removeChunk(chunk);
        }
    }

    void clear() {
        Arrays.fill(heads, NONE);
        Arrays.fill(counts, 0);
        Arrays.fill(earliest, Timers.NOT_SCHEDULED);
        occupied.clear();
        chunkCount = 0;
        freeChunk = NONE;
    }

    long idAt(final int place) {
        return timers[2 * place];
    }

    long expiryAt(final int place) {
        return timers[2 * place + 1];
    }

    int count(final int bucket) {
        return counts[bucket];
    }

    /**
     * Returns the earliest expiry of all timers that were added since the bucket was last empty, including timers that
     * have been removed since then.
     */
    long earliest(final int bucket) {
        return earliest[bucket];
    }

    /** Returns the first bucket in this range that has a timer, or {@link #NONE}. */
    int firstOccupied(final int fromBucket, final int untilBucketExclusive) {
        final int bucket = occupied.nextSetBit(fromBucket);
        return bucket < untilBucketExclusive ? bucket : NONE;
    }

    /** Copies the places of some timers in a bucket to the start of an array. The bucket must contain at least {@code count} timers. */
    void copyPlaces(final int bucket, final int[] places, final int count) {
        int copied = 0;
        for (int chunk = heads[bucket]; copied < count; chunk = next[chunk]) {
            for (int bits = used[chunk]; bits != 0 && copied < count; bits &= bits - 1) {
                places[copied++] = firstPlace(chunk, bits);
            }
        }
    }

    /** Copies the ids of the timers in a bucket to the start of an array. */
    void copyIds(final int bucket, final long[] ids) {
        int count = 0;
        for (int chunk = heads[bucket]; chunk != NONE; chunk = next[chunk]) {
            for (int bits = used[chunk]; bits != 0; bits &= bits - 1) {
                ids[count++] = idAt(firstPlace(chunk, bits));
            }
        }
    }

    /** Returns the id and the expiry of each timer in all buckets. {@code count} must be the total number of timers. */
    long[] toArray(final int count) {
        final long[] copy = new long[2 * count];
        int length = 0;
        for (int chunk = 0; chunk < chunkCount; chunk++) {
            for (int bits = used[chunk]; bits != 0; bits &= bits - 1) {
                final int place = firstPlace(chunk, bits);
                copy[length++] = idAt(place);
                copy[length++] = expiryAt(place);
            }
        }
        return copy;
    }

    /** Returns a hash of all timers. It is the sum of their hashes, so it does not depend on where each timer is stored. */
    long hash() {
        long sum = 0;
        for (int chunk = 0; chunk < chunkCount; chunk++) {
            for (int bits = used[chunk]; bits != 0; bits &= bits - 1) {
                final int place = firstPlace(chunk, bits);
                sum += StateHash.mix(idAt(place), expiryAt(place));
            }
        }
        return sum;
    }

    /** Returns the place in {@code chunk} that corresponds to the lowest set bit of {@code bits}. */
    private static int firstPlace(final int chunk, final int bits) {
        return chunk * PLACES_PER_CHUNK + Integer.numberOfTrailingZeros(bits);
    }

    private int addChunk(final int bucket) {
        final int chunk;
        if (freeChunk == NONE) {
            if (chunkCount == used.length) {
                grow(chunkCount + (chunkCount >> 1));
            }
            chunk = chunkCount++;
        } else {
            chunk = freeChunk;
            freeChunk = next[chunk];
        }
        used[chunk] = 0;
        bucketOfChunk[chunk] = bucket;
        previous[chunk] = NONE;
        next[chunk] = heads[bucket];
        if (heads[bucket] == NONE) {
            occupied.set(bucket);
        } else {
            previous[heads[bucket]] = chunk;
        }
        heads[bucket] = chunk;
        return chunk;
    }

    private void removeChunk(final int chunk) {
        final int bucket = bucketOfChunk[chunk];
        if (next[chunk] != NONE) {
            previous[next[chunk]] = previous[chunk];
        }
        if (previous[chunk] == NONE) {
            heads[bucket] = next[chunk];
        } else {
            next[previous[chunk]] = next[chunk];
        }
        if (heads[bucket] == NONE) {
            occupied.clear(bucket);
            earliest[bucket] = Timers.NOT_SCHEDULED;
        }
        next[chunk] = freeChunk;
        freeChunk = chunk;
    }

    private void grow(final int chunks) {
        timers = Arrays.copyOf(timers, Math.multiplyExact(2 * PLACES_PER_CHUNK, chunks));
        used = Arrays.copyOf(used, chunks);
        next = Arrays.copyOf(next, chunks);
        previous = Arrays.copyOf(previous, chunks);
        bucketOfChunk = Arrays.copyOf(bucketOfChunk, chunks);
    }
}
