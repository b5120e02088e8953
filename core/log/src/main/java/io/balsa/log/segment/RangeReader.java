package io.balsa.log.segment;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.FrameChecksum;
import io.balsa.disk.Damage;
import io.balsa.log.LogRange;
import io.balsa.log.format.SegmentScan;
import java.io.IOException;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Finds ranges of consecutive, complete frames in memory, for {@link io.balsa.log.LogStore#map}.
 *
 * <p>The segment of the last range stays pinned until the next request, because the range is borrowed until then.
 *
 * <p>Threading: the appender.
 */
final class RangeReader {
    private final AppendBuffer tail;

    /** Start and end of the last range; the next range usually starts at one of them. */
    private final MapCache cache = new MapCache();

    private final FrameChecksum checksum = FrameChecksum.forColdBytes();
    private @Nullable LogSegment pinned;
    private @Nullable LogSegment prepared;

    RangeReader(final AppendBuffer tail) {
        this.tail = tail;
    }

    /**
     * Sets {@code range} to frames of the segment that contains {@code fromIndex}.
     *
     * @return number of entries in the range
     */
    int map(
            final LogSegment segment,
            final long fromIndex,
            final int maxEntries,
            final int maxBytes,
            final LogRange range)
            throws IOException {
        pin(segment);
        if (segment == tail.segment() && segment != prepared) {
            // The log may allocate only for a new segment. The first checksum is needed later, when a follower lags.
            prepared = segment;
            checksum.prepare(segment.buffer());
        }
        int offset = cache.offsetOf(segment, fromIndex);
        if (offset == MapCache.NONE) {
            offset = segment.offsetOf(fromIndex, tail);
        }
        final BufferHalf half = tail.holding(segment, offset);
        final int limit = half == null ? segment.written() : half.end();
        final DirectBuffer buffer = half == null ? segment.buffer() : half.memory();
        final int shift = half == null ? 0 : half.base();
        int end = offset;
        int count = 0;
        while (count < maxEntries && end < limit) {
            final int length = half != null
                    ? EntryFrame.length(buffer, end - shift)
                    : checkedLength(segment, fromIndex + count, end, limit);
            final int next = end + EntryFrame.align(length);
            if (count > 0 && next - offset > maxBytes) {
                break;
            }
            end = next;
            count++;
        }
        cache.set(segment, fromIndex, offset, fromIndex + count, end);
        range.wrap(buffer, half == null ? segment.bytes() : half.bytes(), offset - shift, end - offset, count);
        return count;
    }

    /**
     * Verifies a frame from a file before it is sent. Otherwise a follower would reject a damaged frame, and this leader would resend it
     * forever.
     */
    private int checkedLength(final LogSegment segment, final long index, final int offset, final int limit) {
        final DirectBuffer file = segment.buffer();
        if (!EntryFrame.isValid(file, offset, limit - offset, checksum) || EntryFrame.index(file, offset) != index) {
            throw Damage.at(segment.path(), offset, "entry " + index, SegmentScan.describe(file, offset));
        }
        return EntryFrame.length(file, offset);
    }

    /** Returns the term of an entry in a segment. */
    long termOf(final LogSegment segment, final long index) throws IOException {
        pin(segment);
        final int offset = segment.offsetOf(index, tail);
        final BufferHalf half = tail.holding(segment, offset);
        return half == null
                ? EntryFrame.term(segment.buffer(), offset)
                : EntryFrame.term(half.memory(), offset - half.base());
    }

    private void pin(final LogSegment segment) throws IOException {
        if (segment != pinned) {
            forget();
            if (!segment.pin()) {
                throw new IllegalStateException("segment is gone: file=" + segment.path());
            }
            pinned = segment;
        }
    }

    /** Releases the last range and clears the cache. Called when entries are removed from the log. */
    void forget() {
        cache.clear();
        final LogSegment segment = pinned;
        if (segment != null) {
            pinned = null;
            segment.unpin();
        }
    }
}
