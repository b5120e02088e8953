package io.balsa.apply.timer;

import io.balsa.statemachine.Timers;
import java.util.Arrays;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Timers in the order of expiry and id: a hierarchical timing wheel (Varghese and Lauck, 1987), and a map from each id to its place.
 * Starting, moving and removing a timer take constant time. No operation allocates, except when the queue grows. The timers are
 * outside the heap.
 *
 * <pre>
 *   level   a bucket covers   the level covers the current and the next
 *   0       1 ms              256 ms
 *   1       256 ms            65 s
 *   2       65 s              4.7 h      and so on, up to level 7
 * </pre>
 *
 * <p>A timer is in the lowest level that covers its expiry. As its expiry comes closer, the timer moves to lower levels. This is called
 * cascading. Each level has extra space, which can hold the timers from the next bucket of the level above. That bucket can therefore
 * cascade in small steps before it is due. Cascading and sorting are done in slices, so no call takes long.
 *
 * <p>Threading: one owner, which must {@link #clear} the queue at the end.
 */
public final class TimerQueue {
    /** Maximum number of timers that one call of {@link #advance} visits. */
    static final int SLICE = 1024;

    /** The result of {@link #advance}. */
    public enum Step {
        /** A timer has expired and was removed. {@link #expiredId} and {@link #expiredAt} describe it. */
        EXPIRED,
        /** The queue has more work to do. No timer may be changed until a call returns another result. */
        BUSY,
        /** No timer has expired. */
        DONE
    }

    private static final int NONE = TimerBuckets.NONE;
    private static final int LEVEL_BITS = 8;
    private static final int LEVELS = Long.SIZE / LEVEL_BITS;
    private static final int BUCKETS_PER_LEVEL = 2 << LEVEL_BITS;
    private static final int BATCH = TimerIndex.BATCH;

    private final TimerBuckets buckets = new TimerBuckets(LEVELS * BUCKETS_PER_LEVEL);
    private final TimerIndex index = new TimerIndex(buckets);
    /**
     * Ids of the timers that were added to a bucket, but not yet to {@code index}. A rescheduled timer also stays in its old bucket until
     * {@code index} is updated.
     */
    private final long[] newIds = new long[BATCH];

    private final int[] newPlaces = new int[BATCH];
    private int newCount;
    /** For each level, the number of timers that must still cascade early at the current time. */
    private final int[] owed = new int[LEVELS];
    /**
     * A copy of the ids of the timers that expire at {@link #now}. Some of these timers may have been moved or removed after the ids were
     * copied.
     */
    private final DueTimers due = new DueTimers(buckets, index);
    /** Current time of the wheel. No timer expires before this time. */
    private long now;
    /** Time of the wheel at the last update of {@link #owed}. */
    private long cascadedAt;

    private long nextExpiry = Timers.NOT_SCHEDULED;
    private long expiredId;

    public int size() {
        indexNewTimers();
        return index.size();
    }

    /**
     * Returns a lower bound for the earliest expiry, or {@link Timers#NOT_SCHEDULED} if there is no timer. The result is exactly the
     * earliest expiry, unless a timer was moved or removed. After {@link #advance} has returned {@code DONE}, the result is later than the time
     * that was passed to that call.
     */
    public long nextExpiry() {
        return nextExpiry;
    }

    public long expiryOf(final long id) {
        indexNewTimers();
        final int place = index.get(id);
        return place == NONE ? Timers.NOT_SCHEDULED : buckets.expiryAt(place);
    }

    /**
     * Adds a timer, or moves the one with this id.
     *
     * @param expiry later than the last time that was passed to {@link #advance} or {@link #load}
     */
    public void put(final long id, final long expiry) {
        newIds[newCount] = id;
        newPlaces[newCount] = buckets.add(bucketOf(expiry), id, expiry);
        nextExpiry = Math.min(nextExpiry, expiry);
        if (++newCount == BATCH) {
            indexNewTimers();
        }
    }

    /** Removes a timer. Returns false if there is none with this id. */
    public boolean remove(final long id) {
        indexNewTimers();
        final int place = index.remove(id);
        if (place == NONE) {
            return false;
        }
        buckets.remove(place);
        if (index.size() == 0) {
            nextExpiry = Timers.NOT_SCHEDULED;
        }
        return true;
    }

    /**
     * Removes the earliest timer if it has expired, or does a slice of the work to find it.
     *
     * @param time the current time; not earlier than in the previous call
     */
    public Step advance(final long time) {
        indexNewTimers();
        int left = SLICE;
        while (left > 0) {
            if (!due.isReady()) {
                left -= due.prepare(left);
            } else if (due.hasNext()) {
                expiredId = due.next();
                if (expiryOf(expiredId) == now) {
                    remove(expiredId);
                    return Step.EXPIRED;
                }
                left--;
            } else {
                final int bucket = firstBucket();
                nextExpiry = bucket == NONE ? Timers.NOT_SCHEDULED : buckets.earliest(bucket);
                if (bucket == NONE || nextExpiry > time) {
                    now = time;
                    return cascadeEarly(left) ? Step.DONE : Step.BUSY;
                }
                now = nextExpiry;
                if (bucket < BUCKETS_PER_LEVEL) {
                    due.begin(bucket);
                } else {
                    left -= cascade(bucket, left);
                }
            }
        }
        return Step.BUSY;
    }

    public long expiredId() {
        return expiredId;
    }

    public long expiredAt() {
        return now;
    }

    /**
     * Replaces all timers with the given timers. Some of them may be due already: several timers can expire at the same log entry, and a
     * snapshot can be taken when only some of these have fired.
     *
     * @param timers the id and the expiry of each timer
     */
    public void load(final long time, final PagedArray timers, final int count) {
        clear();
        now = time;
        for (long i = 0; i < count; i++) {
            now = Math.min(now, timers.getLong(2 * i + 1));
        }
        cascadedAt = now;
        for (long i = 0; i < count; i++) {
            put(timers.getLong(2 * i), timers.getLong(2 * i + 1));
        }
    }

    /** Removes all timers, and frees the memory. */
    public void clear() {
        index.clear();
        newCount = 0;
        nextExpiry = Timers.NOT_SCHEDULED;
        buckets.clear();
        due.clear();
        Arrays.fill(owed, 0);
    }

    /** See {@link TimerBuckets#copyOfTimers}. The order of the timers can differ between replicas. */
    public TimerBuckets copyOfTimers() {
        indexNewTimers();
        return buckets.copyOfTimers();
    }

    LongStream ids() {
        indexNewTimers();
        return IntStream.iterate(buckets.nextOfAll(NONE), place -> place != NONE, buckets::nextOfAll)
                .mapToLong(buckets::idAt);
    }

    /** Returns a hash that depends only on the ids and their expiries. */
    public long hash() {
        indexNewTimers();
        return buckets.hash();
    }

    private void indexNewTimers() {
        if (newCount > 1) {
            index.prefetch(newIds, newCount);
        }
        for (int i = 0; i < newCount; i++) {
            final int oldPlace = index.put(newIds[i], newPlaces[i]);
            if (oldPlace != NONE) {
                buckets.remove(oldPlace);
            }
        }
        newCount = 0;
    }

    /**
     * Returns the bucket with the earliest expiry. If two buckets have the same expiry, returns the one in the higher level, because it
     * must cascade first.
     */
    private int firstBucket() {
        int first = NONE;
        for (int level = 0; level < LEVELS; level++) {
            final int start = level * BUCKETS_PER_LEVEL;
            final int current = bucketAt(level, tick(level, now));
            int bucket = buckets.firstOccupied(current, start + BUCKETS_PER_LEVEL);
            if (bucket == NONE) {
                bucket = buckets.firstOccupied(start, current);
            }
            if (bucket != NONE && (first == NONE || buckets.earliest(bucket) <= buckets.earliest(first))) {
                first = bucket;
            }
        }
        return first;
    }

    /**
     * On each level, moves some timers from the next bucket to lower levels, so that the bucket is empty when the wheel reaches it. Returns
     * false if it has stopped at the limit.
     */
    private boolean cascadeEarly(final int limit) {
        final double elapsed = (double) (now - cascadedAt);
        cascadedAt = now;
        int left = limit;
        for (int level = 1; level < LEVELS; level++) {
            final int bucket = bucketAt(level, tick(level, now) + 1);
            if (elapsed > 0) {
                final long width = 1L << (level * LEVEL_BITS);
                final long remaining = width - 1 - (now & (width - 1));
                owed[level] = (int) Math.ceil(buckets.count(bucket) * (elapsed / (elapsed + (double) remaining)));
            }
            final int moved = cascade(bucket, Math.min(owed[level], left));
            owed[level] -= moved;
            left -= moved;
        }
        return left > 0;
    }

    /** Moves up to {@code limit} timers of a bucket to lower levels, and returns their number. */
    private int cascade(final int bucket, final int limit) {
        final int count = Math.min(limit, buckets.count(bucket));
        int place = buckets.first(bucket);
        for (int i = 0; i < count; i++) {
            // Find the next timer first, because the put may free the chunk of this one.
            final int following = buckets.next(place);
            put(buckets.idAt(place), buckets.expiryAt(place));
            place = following;
        }
        indexNewTimers();
        return count;
    }

    private int bucketOf(final long expiry) {
        int level = 0;
        while (level < LEVELS - 1 && tick(level + 1, expiry) - tick(level + 1, now) > 1) {
            level++;
        }
        return bucketAt(level, tick(level, expiry));
    }

    /** Converts a time to ticks of a level. One tick is the time span of one bucket in that level. */
    private static long tick(final int level, final long time) {
        return time >> (level * LEVEL_BITS);
    }

    private static int bucketAt(final int level, final long tick) {
        return level * BUCKETS_PER_LEVEL + (int) (tick & (BUCKETS_PER_LEVEL - 1));
    }
}
