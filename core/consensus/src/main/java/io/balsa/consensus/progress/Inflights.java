package io.balsa.consensus.progress;

/**
 * The append messages that were sent to a follower and not acknowledged yet. Their number and their total size are limited. The last
 * message may take the total size above the limit.
 *
 * <p>Threading: the owner of the core. The ring buffer grows only if necessary, to save memory: a process may run many Raft groups, most of
 * them idle.
 */
final class Inflights {
    private static final long[] NONE = new long[0];
    private static final int LEAST_LENGTH = 8;

    private int maxCount;
    private long maxBytes;
    private long[] lastIndexes = NONE;
    private long[] bytes = NONE;
    private int first;
    private int count;
    private long totalBytes;

    Inflights(final int maxCount, final long maxBytes) {
        configure(maxCount, maxBytes);
    }

    /** Changes the limits. Messages that are already in flight are kept, even if they exceed the new limits. */
    void configure(final int newMaxCount, final long newMaxBytes) {
        maxCount = newMaxCount;
        maxBytes = newMaxBytes;
    }

    int count() {
        return count;
    }

    long bytes() {
        return totalBytes;
    }

    boolean isFull() {
        return count >= maxCount || totalBytes >= maxBytes;
    }

    /** Returns whether the follower must get no entries at all. */
    boolean isClosed() {
        return maxCount == 0;
    }

    void clear() {
        first = 0;
        count = 0;
        totalBytes = 0;
    }

    /** Adds a message with entries up to {@code lastIndex}. The caller must check first that no limit is reached. */
    void add(final long lastIndex, final long messageBytes) {
        if (count == lastIndexes.length) {
            final int longer = Math.min(Math.max(2 * count, LEAST_LENGTH), Math.max(maxCount, count + 1));
            lastIndexes = unrolled(lastIndexes, longer);
            bytes = unrolled(bytes, longer);
            first = 0;
        }
        int slot = first + count;
        if (slot >= lastIndexes.length) {
            slot -= lastIndexes.length;
        }
        lastIndexes[slot] = lastIndex;
        bytes[slot] = messageBytes;
        totalBytes += messageBytes;
        count++;
    }

    /** Removes all messages whose entries the follower has acknowledged. */
    void freeUpTo(final long matchIndex) {
        while (count > 0 && lastIndexes[first] <= matchIndex) {
            totalBytes -= bytes[first];
            first = first + 1 == lastIndexes.length ? 0 : first + 1;
            count--;
        }
    }

    private long[] unrolled(final long[] ring, final int newLength) {
        final long[] longer = new long[newLength];
        for (int i = 0; i < count; i++) {
            longer[i] = ring[(first + i) % ring.length];
        }
        return longer;
    }
}
