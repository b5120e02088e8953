package io.balsa.log.segment;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.FrameChecksum;
import io.balsa.disk.Damage;
import io.balsa.disk.StorageException;
import io.balsa.log.LogCursor;
import io.balsa.log.format.SegmentScan;
import java.util.Objects;
import java.util.function.LongPredicate;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads entries from the mapped segments, in order.
 *
 * <p>An entry may be committed before this node has written it to its file. The cursor then writes the entry first, if this cursor or
 * {@link CommittedFrames} needs it there. The cursor pins its current segment: the memory of that segment stays valid even if a compaction
 * removes the segment, or if other segments are opened.
 *
 * <p>A cursor on the thread that appends reads an entry from the {@link AppendBuffer} as long as the entry is in that buffer. Those bytes
 * were verified when they were appended, are probably in the processor's cache, and cause no page fault. In that case, the cursor does not
 * notice damage to the entry's copy in the file.
 *
 * <p>Threading: one owner.
 */
final class SegmentCursor implements LogCursor {
    private final SegmentedLog log;
    /** The append buffer; null unless this cursor belongs to the thread that appends. */
    private final @Nullable AppendBuffer tail;

    private final LongPredicate isReadable;
    private final FrameChecksum checksum = FrameChecksum.forColdBytes();

    /** The segment with the entry at {@link #nextIndex}, which begins at {@link #nextOffset}. Null until it is looked up. */
    private @Nullable LogSegment segment;

    private long nextIndex = 1;
    private int nextOffset;

    /**
     * Last index that is known to be committed. Entries up to this index cannot change. They are in the segment's memory if they begin
     * before {@link #knownEnd}.
     */
    private long knownIndex;

    private int knownEnd;

    /** All entries up to this index were verified. */
    private long checkedIndex;

    private UnsafeBuffer buffer;
    private int frameOffset;
    private int frameLength;
    private int frameType;
    private long frameTerm;

    /** @param isReadable see {@link io.balsa.log.LogStore#isReadable} */
    SegmentCursor(final SegmentedLog log, final @Nullable AppendBuffer tail, final LongPredicate isReadable) {
        this.isReadable = isReadable;
        this.log = log;
        this.tail = tail;
        buffer = new UnsafeBuffer(0, 0);
    }

    @Override
    public void seek(final long index) {
        if (index < log.firstIndex()) {
            throw outOfRange(index);
        }
        nextIndex = index;
        release();
    }

    private void release() {
        final LogSegment current = segment;
        if (current != null) {
            segment = null;
            knownIndex = 0;
            checkedIndex = 0;
            current.unpin();
        }
    }

    private IllegalArgumentException outOfRange(final long missing) {
        return new IllegalArgumentException(
                "entry is no longer in the log: index=" + missing + ", firstIndex=" + log.firstIndex());
    }

    @Override
    public boolean next(final long lastIndex) {
        if (nextIndex > lastIndex) {
            return false;
        }
        if (nextIndex > checkedIndex) {
            check(lastIndex);
        }
        // Copy the fields into local variables, for speed: the computation of the next offset then depends only on the
        // length of this entry.
        final long index = nextIndex;
        final int offset = nextOffset;
        final BufferHalf holder = tailWith(offset);
        final UnsafeBuffer memory = memoryOf(holder);
        final int at = placeOf(holder, offset);
        final int length = EntryFrame.length(memory, at);
        if (EntryFrame.index(memory, at) != index) {
            throw damaged(offset);
        }
        nextOffset = offset + EntryFrame.align(length);
        nextIndex = index + 1;
        frameOffset = offset;
        frameLength = length;
        frameType = EntryFrame.type(memory, at);
        frameTerm = EntryFrame.term(memory, at);
        return true;
    }

    /**
     * Returns the half of the append buffer from which the frame at this segment offset is read, or null. The result can change with
     * each append.
     */
    private @Nullable BufferHalf tailWith(final int offset) {
        return tail == null ? null : tail.holding(segment, offset);
    }

    /** Returns the memory that holds a frame, for a result of {@link #tailWith}. */
    private UnsafeBuffer memoryOf(final @Nullable BufferHalf holder) {
        return holder == null ? buffer : holder.memory();
    }

    /** Converts a frame's offset in the segment to its offset in the buffer that {@link #memoryOf} returns. */
    private static int placeOf(final @Nullable BufferHalf holder, final int offset) {
        return holder == null ? offset : offset - holder.base();
    }

    /**
     * Verifies a range of entries that starts at {@code nextIndex}. The range ends before the next entry that the segment's offset index
     * lists, or at the last committed entry if that comes first.
     */
    private void check(final long lastIndex) {
        if (nextIndex > knownIndex || nextOffset >= knownEnd) {
            advance(lastIndex);
        }
        if (tailWith(nextOffset) != null) {
            return;
        }
        final LogSegment current = Objects.requireNonNull(segment);
        final OffsetIndex places = current.index();
        final int slot = places.slotAfter((int) (nextIndex - current.firstIndex()));
        long behind = nextIndex;
        int end = nextOffset;
        if (slot != OffsetIndex.NONE
                && current.firstIndex() + places.entryAt(slot) <= knownIndex
                && places.offsetAt(slot) <= knownEnd) {
            behind = current.firstIndex() + places.entryAt(slot);
            end = places.offsetAt(slot);
        } else {
            while (behind <= knownIndex) {
                final int length = EntryFrame.wholeLength(buffer, end, knownEnd - end);
                if (length == EntryFrame.INVALID) {
                    break;
                }
                end += EntryFrame.align(length);
                behind++;
            }
        }
        if (end == nextOffset || !EntryFrame.areSealed(buffer, nextOffset, end - nextOffset, checksum)) {
            // One of the checked entries is damaged. Check one entry at a time, so earlier ones stay readable.
            if (!EntryFrame.isValid(buffer, nextOffset, knownEnd - nextOffset, checksum)) {
                throw damaged(nextOffset);
            }
            behind = nextIndex + 1;
        }
        checkedIndex = behind - 1;
    }

    /**
     * Returns false while the next entry is cold, or in a segment whose header is not durable yet. The entries of a segment are written only after a
     * sync has made its header durable. The caller tries again later.
     */
    @Override
    public boolean tryNext(final long commitIndex) {
        // A leader can commit entries that still wait in its QueuedLog.
        final long lastIndex = tail == null ? commitIndex : Math.min(commitIndex, log.lastIndex());
        if (nextIndex > knownIndex
                && nextIndex <= lastIndex
                && !log.segments().holding(nextIndex).hasHeader()) {
            return false;
        }
        return nextIndex <= lastIndex && isReadable.test(nextIndex) && next(lastIndex);
    }

    /**
     * Updates {@code knownIndex} and {@code knownEnd}. Up to these limits, the cursor can read without accessing fields that the appending
     * thread writes.
     */
    private void advance(final long lastIndex) {
        LogSegment current = segment;
        if (current == null || nextIndex > current.lastIndex()) {
            current = locate();
        }
        if ((tail == null || tail.hasFileReader()) && nextOffset >= current.written()) {
            log.flush();
        }
        knownEnd = current.written();
        knownIndex = Math.min(lastIndex, current.lastIndex());
    }

    private StorageException damaged(final int offset) {
        return Damage.at(
                Objects.requireNonNull(segment).path(),
                offset,
                "entry " + nextIndex,
                SegmentScan.describe(buffer, offset));
    }

    private LogSegment locate() {
        release();
        final LogSegment found = log.pin(nextIndex);
        if (found == null) {
            throw outOfRange(nextIndex);
        }
        segment = found;
        buffer = found.buffer();
        // Prepare the checksum calculator now: the cursor may allocate only when it moves to another segment. The first
        // checksum may be computed much later, because entries from the append buffer need no checksum.
        checksum.prepare(buffer);
        if (tail == null && found.lastIndex() == LogSegment.OPEN) {
            // The search for the entry reads the mapped file, so first write the buffered frames to the file.
            log.flush();
        }
        nextOffset = found.offsetOf(nextIndex, tail);
        return found;
    }

    @Override
    public long index() {
        return nextIndex - 1;
    }

    @Override
    public long term() {
        return frameTerm;
    }

    @Override
    public int type() {
        return frameType;
    }

    @Override
    public DirectBuffer buffer() {
        return memoryOf(tailWith(frameOffset));
    }

    @Override
    public int payloadOffset() {
        return placeOf(tailWith(frameOffset), frameOffset) + EntryFrame.HEADER_LENGTH;
    }

    @Override
    public int payloadLength() {
        return frameLength - EntryFrame.HEADER_LENGTH;
    }
}
