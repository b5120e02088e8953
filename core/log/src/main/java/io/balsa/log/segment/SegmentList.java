package io.balsa.log.segment;

import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The segments of a log, in order. There is at least one segment, and only the last one grows.
 *
 * <p>Threading: only the appender changes the list. Any thread may read it, and sees the state before or after a change.
 */
final class SegmentList {
    /** The array is never modified, only replaced. */
    private volatile LogSegment[] segments;

    SegmentList(final LogSegment[] segments) {
        this.segments = segments;
    }

    /** Returns the segments; the caller must not change the array. */
    LogSegment[] all() {
        return segments;
    }

    /** Returns the first segment. */
    LogSegment first() {
        return segments[0];
    }

    /** Returns the active segment. */
    LogSegment last() {
        final LogSegment[] current = segments;
        return current[current.length - 1];
    }

    /** Returns the segment that contains an entry. The entry must be in the log. */
    LogSegment holding(final long index) {
        final LogSegment[] current = segments;
        return current[positionOf(current, index)];
    }

    /** Pins and returns the segment that contains the entry at {@code index}. Returns null if the entry is no longer in the log. */
    @Nullable
    LogSegment pin(final long index) throws IOException {
        LogSegment[] current = segments;
        while (index >= current[0].firstIndex()) {
            final LogSegment found = current[positionOf(current, index)];
            if (found.pin()) {
                return found;
            }
            // The segment was removed between the lookup and the pin.
            current = segments;
        }
        return null;
    }

    /**
     * Goes backwards from the segment of {@code untilIndex}, and includes as many segments as fit into {@code bytes}. Returns the first
     * index of the oldest included segment. The segment of {@code untilIndex} is always included, even if it is too large.
     */
    long firstIndexWithin(final long bytes, final long untilIndex) {
        final LogSegment[] current = segments;
        int first = positionOf(current, untilIndex);
        long left = bytes - current[first].capacity();
        while (first > 0 && left >= current[first - 1].capacity()) {
            first--;
            left -= current[first].capacity();
        }
        return current[first].firstIndex();
    }

    /** Returns the total length in bytes of the segments that end at or before {@code index}. */
    long bytesUntil(final long index) {
        long bytes = 0;
        for (final LogSegment segment : segments) {
            bytes += segment.lastIndex() <= index ? segment.capacity() : 0;
        }
        return bytes;
    }

    private static int positionOf(final LogSegment[] current, final long index) {
        int low = 0;
        int high = current.length - 1;
        // Try the last segment first, because most reads are near the end of the log.
        if (current[high].firstIndex() <= index) {
            return high;
        }
        while (low < high) {
            final int middle = (low + high + 1) >>> 1;
            if (current[middle].firstIndex() <= index) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** Adds a segment at the end. */
    void add(final LogSegment next) {
        final LogSegment[] current = segments;
        final LogSegment[] longer = Arrays.copyOf(current, current.length + 1);
        longer[current.length] = next;
        segments = longer;
    }

    /** Removes and returns the segments whose entries are all below an index; the last segment always stays. */
    LogSegment[] dropBefore(final long index) {
        final LogSegment[] current = segments;
        int dropped = 0;
        while (dropped < current.length - 1 && current[dropped + 1].firstIndex() <= index) {
            dropped++;
        }
        segments = Arrays.copyOfRange(current, dropped, current.length);
        return Arrays.copyOf(current, dropped);
    }

    /** Removes and returns the segments after the given one. */
    LogSegment[] dropAfter(final LogSegment last) {
        final LogSegment[] current = segments;
        final int kept = positionOf(current, last.firstIndex()) + 1;
        segments = Arrays.copyOf(current, kept);
        return Arrays.copyOfRange(current, kept, current.length);
    }

    /** Replaces all segments with {@code next}, and returns the removed segments. */
    LogSegment[] replaceAll(final LogSegment next) {
        final LogSegment[] current = segments;
        segments = new LogSegment[] {next};
        return current;
    }

    /** Discards all segments, when the log is closed. */
    void discardAll() {
        for (final LogSegment segment : segments) {
            segment.discard();
        }
    }
}
