package io.balsa.log.segment;

/**
 * Remembers the start and the end of the last range returned by {@link SegmentedLog#map}. The leader asks for the same range for each
 * follower that is up to date, and then for the entries after that range. So the log rarely has to search for the offset of an entry.
 * Threading: the appender.
 */
final class MapCache {
    /** Result of a lookup if the cache does not have the offset. */
    static final int NONE = -1;

    private long sequence;
    private long firstIndex;
    private int firstOffset;
    private long nextIndex;
    private int nextOffset;

    /** Returns the offset of an entry in a segment, or {@link #NONE}. */
    int offsetOf(final LogSegment segment, final long index) {
        if (segment.sequence() != sequence) {
            return NONE;
        }
        if (index == nextIndex) {
            return nextOffset;
        }
        return index == firstIndex ? firstOffset : NONE;
    }

    /** Remembers the index and offset of a range's first entry, and of the entry after the range. */
    void set(final LogSegment segment, final long first, final int firstAt, final long next, final int nextAt) {
        sequence = segment.sequence();
        firstIndex = first;
        firstOffset = firstAt;
        nextIndex = next;
        nextOffset = nextAt;
    }

    /** Clears the cache after entries were removed. */
    void clear() {
        sequence = 0;
    }
}
