package io.balsa.apply.timer;

import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.Timers;
import java.util.Arrays;
import java.util.BitSet;

/**
 * The buckets of a timing wheel: a fixed number of unordered sets of timers.
 *
 * <p>A bucket is a linked list of chunks, and a chunk has 8 slots for timers, called places. So a bucket is mostly written and read in
 * sequence, and removing a timer only clears a bit. A chunk is reused after its last timer is removed. In the worst case, each timer
 * occupies a whole chunk of 144 bytes.
 *
 * <p>Threading: one owner.
 */
public final class TimerBuckets {
    public static final int NONE = -1;

    private static final int PLACES_PER_CHUNK = 8;
    private static final int FULL = (1 << PLACES_PER_CHUNK) - 1;

    /** Field of a chunk: one bit for each place that has a timer. */
    private static final int USED = 0;
    /** Field of a chunk: the next chunk of its bucket. For a free chunk, the next free chunk. */
    private static final int NEXT = 1;

    private static final int PREVIOUS = 2;
    private static final int BUCKET = 3;
    private static final long FIELDS = 4;

    /** For each bucket, the chunk that takes new timers, or {@link #NONE}. */
    private final int[] heads;

    private final int[] counts;
    private final long[] earliest;
    private final BitSet occupied;

    /** For each place, the id and the expiry of its timer. */
    private final PagedArray timers;
    /** The fields of each chunk. */
    private final PagedArray chunks;

    private int chunkCount;
    private int freeChunk = NONE;

    TimerBuckets(final int bucketCount) {
        this(bucketCount, new PagedArray(), new PagedArray());
        clear();
    }

    private TimerBuckets(final int bucketCount, final PagedArray timers, final PagedArray chunks) {
        this.timers = timers;
        this.chunks = chunks;
        heads = new int[bucketCount];
        counts = new int[bucketCount];
        earliest = new long[bucketCount];
        occupied = new BitSet(bucketCount);
    }

    /** Adds a timer to a bucket, and returns its place. */
    int add(final int bucket, final long id, final long expiry) {
        int chunk = heads[bucket];
        if (chunk == NONE || get(chunk, USED) == FULL) {
            chunk = addChunk(bucket);
        }
        final int bits = get(chunk, USED);
        final int place = firstPlace(chunk, ~bits);
        set(chunk, USED, bits | Integer.lowestOneBit(~bits));
        timers.putLong(2L * place, id);
        timers.putLong(2L * place + 1, expiry);
        counts[bucket]++;
        earliest[bucket] = Math.min(earliest[bucket], expiry);
        return place;
    }

    void remove(final int place) {
        final int chunk = place / PLACES_PER_CHUNK;
        counts[get(chunk, BUCKET)]--;
        final int bits = get(chunk, USED) & ~(1 << (place % PLACES_PER_CHUNK));
        set(chunk, USED, bits);
        if (bits == 0) {
            removeChunk(chunk);
        }
    }

    /** Removes all timers, and frees the memory. */
    public void clear() {
        timers.clear();
        chunks.clear();
        Arrays.fill(heads, NONE);
        Arrays.fill(counts, 0);
        Arrays.fill(earliest, Timers.NOT_SCHEDULED);
        occupied.clear();
        chunkCount = 0;
        freeChunk = NONE;
    }

    public long idAt(final int place) {
        return timers.getLong(2L * place);
    }

    public long expiryAt(final int place) {
        return timers.getLong(2L * place + 1);
    }

    /** Reads the memory that finding and removing a timer need. The result has no meaning. */
    long prefetch(final int place) {
        return idAt(place) + get(place / PLACES_PER_CHUNK, USED);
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

    /** Returns the place of the first timer in a bucket, or {@link #NONE}. */
    int first(final int bucket) {
        return firstOfChunk(heads[bucket]);
    }

    /** Returns the place of the next timer in the same bucket, or {@link #NONE}. */
    int next(final int place) {
        final int chunk = place / PLACES_PER_CHUNK;
        final int laterBits = get(chunk, USED) & (-2 << (place % PLACES_PER_CHUNK));
        return laterBits == 0 ? firstOfChunk(get(chunk, NEXT)) : firstPlace(chunk, laterBits);
    }

    /** Returns the lowest place above the given one that has a timer, in any bucket. Starts and ends with {@link #NONE}. */
    public int nextOfAll(final int place) {
        int wanted = -1 << ((place + 1) % PLACES_PER_CHUNK);
        for (int chunk = (place + 1) / PLACES_PER_CHUNK; chunk < chunkCount; chunk++, wanted = FULL) {
            final int bits = get(chunk, USED) & wanted;
            if (bits != 0) {
                return firstPlace(chunk, bits);
            }
        }
        return NONE;
    }

    /**
     * Returns a copy of the timers without their buckets, see {@link PagedArray#copy}. Any one thread may read it with {@link #nextOfAll},
     * and must then {@link #clear} it.
     */
    TimerBuckets copyOfTimers() {
        final TimerBuckets copy = new TimerBuckets(0, timers.copy(), chunks.copy());
        copy.chunkCount = chunkCount;
        return copy;
    }

    /** Returns a hash of all timers. It is the sum of their hashes, so it does not depend on where each timer is stored. */
    long hash() {
        long sum = 0;
        for (int place = nextOfAll(NONE); place != NONE; place = nextOfAll(place)) {
            sum += StateHash.mix(idAt(place), expiryAt(place));
        }
        return sum;
    }

    private int firstOfChunk(final int chunk) {
        return chunk == NONE ? NONE : firstPlace(chunk, get(chunk, USED));
    }

    /** Returns the place in {@code chunk} that corresponds to the lowest set bit of {@code bits}. */
    private static int firstPlace(final int chunk, final int bits) {
        return chunk * PLACES_PER_CHUNK + Integer.numberOfTrailingZeros(bits);
    }

    private int addChunk(final int bucket) {
        final int chunk;
        if (freeChunk == NONE) {
            chunk = chunkCount++;
            timers.ensureLongs(2L * Math.multiplyExact(chunkCount, PLACES_PER_CHUNK));
            chunks.ensureInts(FIELDS * chunkCount);
        } else {
            chunk = freeChunk;
            freeChunk = get(chunk, NEXT);
        }
        set(chunk, USED, 0);
        set(chunk, BUCKET, bucket);
        set(chunk, PREVIOUS, NONE);
        set(chunk, NEXT, heads[bucket]);
        if (heads[bucket] == NONE) {
            occupied.set(bucket);
        } else {
            set(heads[bucket], PREVIOUS, chunk);
        }
        heads[bucket] = chunk;
        return chunk;
    }

    private void removeChunk(final int chunk) {
        final int bucket = get(chunk, BUCKET);
        final int after = get(chunk, NEXT);
        final int before = get(chunk, PREVIOUS);
        if (after != NONE) {
            set(after, PREVIOUS, before);
        }
        if (before == NONE) {
            heads[bucket] = after;
        } else {
            set(before, NEXT, after);
        }
        if (heads[bucket] == NONE) {
            occupied.clear(bucket);
            earliest[bucket] = Timers.NOT_SCHEDULED;
        }
        set(chunk, NEXT, freeChunk);
        freeChunk = chunk;
    }

    private int get(final int chunk, final int field) {
        return chunks.getInt(FIELDS * chunk + field);
    }

    private void set(final int chunk, final int field, final int value) {
        chunks.putInt(FIELDS * chunk + field, value);
    }
}
