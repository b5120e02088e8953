package io.balsa.apply;

import io.balsa.statemachine.Timers;

/**
 * Timers in the order of expiry and id: a hierarchical timing wheel (Varghese and Lauck, 1987), and a map from each id to its place.
 * Starting, moving and removing a timer take constant time. No operation allocates, except when the queue grows.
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
 * cascade in small steps before it is due, and the thread never pauses for long.
 *
 * <p>Threading: one owner.
 */
final class TimerQueue {
    private static final int NONE = TimerBuckets.NONE;
    private static final int LEVEL_BITS = 8;
    private static final int LEVELS = Long.SIZE / LEVEL_BITS;
    private static final int BUCKETS_PER_LEVEL = 2 << LEVEL_BITS;
    /** Maximum number of ids in one call of {@code index.prefetch}, which loads their timers into the CPU cache. */
    private static final int BATCH = 64;

    private final TimerBuckets buckets = new TimerBuckets(LEVELS * BUCKETS_PER_LEVEL);
    private final TimerIndex index = new TimerIndex(buckets);
    /**
     * Ids of the timers that were added to a bucket, but not yet to {@code index}. A rescheduled timer also stays in its old bucket until
     * {@code index} is updated.
     */
    private final long[] newIds = new long[BATCH];

    private final int[] newPlaces = new int[BATCH];
    private int newCount;
    private final int[] cascading = new int[BATCH];
    /**
     * A copy of the ids of the timers that expire at {@link #now}. Some of these timers may have been moved or removed after the ids were
     * copied.
     */
    private final DueTimers due = new DueTimers(index, BATCH);
    /** Current time of the wheel. No timer expires before this time. */
    private long now;
    /** Time of the wheel at the last call of {@code cascadeEarly}. */
    private long cascadedAt;

    private long nextExpiry = Timers.NOT_SCHEDULED;
    private long expiredId;

    int size() {
        indexNewTimers();
        return index.size();
    }

    /**
     * Returns a lower bound for the earliest expiry, or {@link Timers#NOT_SCHEDULED} if there is no timer. The result is exactly the
     * earliest expiry, unless a timer was moved or removed. After {@link #tryExpire} has returned false, the result is later than the time
     * that was passed to that call.
     */
    long nextExpiry() {
        return nextExpiry;
    }

    long expiryOf(final long id) {
        indexNewTimers();
        final int place = index.get(id);
        return place == NONE ? Timers.NOT_SCHEDULED : buckets.expiryAt(place);
    }

    /**
     * Adds a timer, or moves the one with this id.
     *
     * @param expiry later than the last time that was passed to {@link #tryExpire} or {@link #load}
     */
    void put(final long id, final long expiry) {
        newIds[newCount] = id;
        newPlaces[newCount] = buckets.add(bucketOf(expiry), id, expiry);
        nextExpiry = Math.min(nextExpiry, expiry);
        if (++newCount == BATCH) {
            indexNewTimers();
        }
    }

    /** Removes a timer. Returns false if there is none with this id. */
    boolean remove(final long id) {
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
     * Removes the earliest timer if it has expired. {@link #expiredId} and {@link #expiredAt} then describe it.
     *
     * @param time the current time; not earlier than in the previous call
     * @return false if no timer has expired at this time
     */
    boolean tryExpire(final long time) {
        indexNewTimers();
        while (!tryTakeDue()) {
            final int bucket = firstBucket();
            nextExpiry = bucket == NONE ? Timers.NOT_SCHEDULED : buckets.earliest(bucket);
            if (bucket == NONE || nextExpiry > time) {
                now = time;
                cascadeEarly();
                return false;
            }
            now = nextExpiry;
            if (bucket < BUCKETS_PER_LEVEL) {
                due.fill(buckets, bucket);
            } else {
                cascade(bucket, buckets.count(bucket));
            }
        }
        return true;
    }

    long expiredId() {
        return expiredId;
    }

    long expiredAt() {
        return now;
    }

    /**
     * Replaces all timers with the given timers. Some of them may be due already: several timers can expire at the same log entry, and a
     * snapshot can be taken when only some of these have fired.
     *
     * @param timers the id and the expiry of each timer, in the format of {@link #toArray}
     */
    void load(final long time, final long[] timers) {
        index.clear();
        newCount = 0;
        nextExpiry = Timers.NOT_SCHEDULED;
        buckets.clear();
        due.clear();
        now = time;
        for (int i = 1; i < timers.length; i += 2) {
            now = Math.min(now, timers[i]);
        }
        cascadedAt = now;
        for (int i = 0; i < timers.length; i += 2) {
            put(timers[i], timers[i + 1]);
        }
    }

    /** Returns the id and the expiry of each timer. The order of the timers can differ between replicas. */
    long[] toArray() {
        return buckets.toArray(size());
    }

    /** Returns a hash that depends only on the ids and their expiries. */
    long hash() {
        indexNewTimers();
        return buckets.hash();
    }

    private void indexNewTimers() {
        if (newCount > 1) {
            index.prefetch(newIds, 0, newCount);
        }
        for (int i = 0; i < newCount; i++) {
            final int oldPlace = index.put(newIds[i], newPlaces[i]);
            if (oldPlace != NONE) {
                buckets.remove(oldPlace);
            }
        }
        newCount = 0;
    }

    private boolean tryTakeDue() {
        while (due.hasNext()) {
            expiredId = due.next();
            if (expiryOf(expiredId) == now) {
                return remove(expiredId);
            }
        }
        return false;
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

    /** On each level, moves some timers from the next bucket to lower levels, so that the bucket is empty when the wheel reaches it. */
    private void cascadeEarly() {
        if (now == cascadedAt) {
            return;
        }
        final double elapsed = (double) (now - cascadedAt);
        cascadedAt = now;
        for (int level = 1; level < LEVELS; level++) {
            final long width = 1L << (level * LEVEL_BITS);
            final long left = width - 1 - (now & (width - 1));
            final int bucket = bucketAt(level, tick(level, now) + 1);
            cascade(bucket, (int) Math.ceil(buckets.count(bucket) * (elapsed / (elapsed + (double) left))));
        }
    }

    private void cascade(final int bucket, final int count) {
        for (int left = count; left > 0; left -= BATCH) {
            final int batch = Math.min(left, BATCH);
            buckets.copyPlaces(bucket, cascading, batch);
            for (int i = 0; i < batch; i++) {
                put(buckets.idAt(cascading[i]), buckets.expiryAt(cascading[i]));
            }
            indexNewTimers();
        }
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
