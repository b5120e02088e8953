package io.balsa.log.segment;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.FrameChecksum;
import io.balsa.disk.Damage;
import io.balsa.disk.StorageException;
import io.balsa.log.LogRange;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Finds bytes inside the entries of a {@link QueuedLog}, usually without a search. The caller verifies the bytes.
 *
 * <p>A <em>place</em> is an offset in the entry's segment. If the entry still waited in the queue when the place was taken, the place is
 * the negated offset in the entry.
 *
 * <p>Threading: the appender. Ownership: {@link #buffer} is borrowed until the next call of this object or the log.
 */
public final class EntryBytes {
    private final QueuedLog queue;
    private final SegmentedLog log;
    private final AppendBuffer tail;
    private final LogRange waiting = new LogRange();
    private DirectBuffer buffer = waiting.buffer();
    private @Nullable LogSegment pinned;
    private boolean isInFile;
    private long searchedIndex;
    private int searchedOffset;

    /** Creates a reader for a log that is never cut or reset. */
    public EntryBytes(final QueuedLog queue) {
        this.queue = queue;
        log = queue.files();
        tail = log.tail();
    }

    /**
     * Returns a verified copy of an entry that is in its file, or null if the entry is no longer in the log. Any thread.
     *
     * @throws StorageException if the entry is damaged
     */
    public static @Nullable DirectBuffer copyOf(final SegmentedLog log, final long index) {
        final LogSegment segment = log.pin(index);
        if (segment == null) {
            return null;
        }
        try {
            final DirectBuffer file = segment.buffer();
            final int offset = segment.offsetOf(index, null);
            final int length = EntryFrame.wholeLength(file, offset, segment.capacity() - offset);
            final UnsafeBuffer frame =
                    new UnsafeBuffer(new byte[length == EntryFrame.INVALID ? 0 : EntryFrame.align(length)]);
            frame.putBytes(0, file, offset, frame.capacity());
            if (length == EntryFrame.INVALID || !EntryFrame.isValid(frame, 0, frame.capacity(), new FrameChecksum())) {
                throw Damage.at(segment.path(), offset, "entry " + index, "bytes with a wrong checksum");
            }
            return frame;
        } finally {
            segment.unpin();
        }
    }

    /** Returns the place of a byte in the payload of the newest entry. */
    public int placeInLast(final int payloadLength, final int payloadOffset) {
        final int inEntry = EntryFrame.HEADER_LENGTH + payloadOffset;
        return queue.isBehind() ? -inEntry : tail.end() - EntryFrame.alignedLength(payloadLength) + inEntry;
    }

    /** Returns the offset of a place in {@link #buffer}. */
    public int find(final long index, final int place) {
        if (index > log.lastIndex()) {
            queue.map(index, 1, 1, waiting);
            buffer = waiting.buffer();
            isInFile = false;
            return waiting.offset() - place;
        }
        final LogSegment segment = pin(index);
        if (place < 0 && index != searchedIndex) {
            searchedOffset = segment.offsetOf(index, tail);
            searchedIndex = index;
        }
        final int offset = place < 0 ? searchedOffset - place : place;
        final BufferHalf half = tail.holding(segment, offset);
        isInFile = half == null;
        buffer = half == null ? segment.buffer() : half.memory();
        return half == null ? offset : offset - half.base();
    }

    private LogSegment pin(final long index) {
        final LogSegment known = pinned;
        if (known != null && index >= known.firstIndex() && index <= known.lastIndex()) {
            return known;
        }
        release();
        final LogSegment found = Objects.requireNonNull(log.pin(index), "the entry is no longer in the log");
        pinned = found;
        return found;
    }

    public DirectBuffer buffer() {
        return buffer;
    }

    /** Returns whether {@link #buffer} is a file, whose bytes may be damaged. */
    public boolean isInFile() {
        return isInFile;
    }

    /** Returns the exception for damage in {@link #buffer}. */
    public StorageException damage(final int offset, final String expected) {
        return Damage.at(Objects.requireNonNull(pinned).path(), offset, expected, "bytes with a wrong checksum");
    }

    /** Releases the last segment that was read, so that its file can be reused. */
    public void release() {
        if (pinned != null) {
            pinned.unpin();
            pinned = null;
        }
    }
}
