package io.balsa.log.format;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.FrameChecksum;
import org.agrona.DirectBuffer;

/**
 * Iterates over the entries of one segment. For each one, it verifies that the frame is complete and that the checksum matches. The index
 * must be the previous entry's index plus 1, and the term must not decrease.
 *
 * <p>After the last entry, the scan fills all unwritten sectors with zeroes. This changes only the copy in memory, not the file.
 *
 * <p>Threading: one owner. Ownership: the image is borrowed until the next {@link #begin}.
 */
public final class SegmentScan {
    private final FrameChecksum checksum = FrameChecksum.forColdBytes();

    private SegmentImage image = new SegmentImage();
    private DirectBuffer buffer = image.buffer();
    private int capacity;
    private int offset;
    private int end;
    private long index;
    private long term;

    /** Starts at the first frame of a segment. The entry before that frame has the given index and term. */
    public void begin(final SegmentImage segment, final long previousIndex, final long previousTerm) {
        image = segment;
        buffer = segment.buffer();
        capacity = buffer.capacity();
        offset = SegmentLayout.FRAMES_OFFSET;
        end = SegmentLayout.FRAMES_OFFSET;
        index = previousIndex;
        term = previousTerm;
    }

    /** Moves to the next entry. Returns false if there is none, or if it is not valid: see {@link #found()}. */
    public boolean next() {
        if (!follows()) {
            image.zeroStale(end);
            return false;
        }
        index++;
        term = EntryFrame.term(buffer, end);
        offset = end;
        end = offset + EntryFrame.align(EntryFrame.length(buffer, offset));
        return true;
    }

    /** Skips a damaged part. The scan continues at {@code frameOffset}, where a complete entry must start. */
    public void skipTo(final int frameOffset) {
        end = frameOffset;
        index = EntryFrame.index(buffer, frameOffset) - 1;
    }

    private boolean follows() {
        return isFrame(end) && EntryFrame.index(buffer, end) == index + 1 && EntryFrame.term(buffer, end) >= term;
    }

    /**
     * Returns whether the scan stopped at a complete entry with the wrong index or term. Such an entry means that the log is damaged. The
     * scan can also stop at an incomplete entry that becomes complete when the scan sets the unwritten sectors to zero. If that entry has
     * the right index and term, it counts as a torn write, and this method returns false.
     */
    public boolean endsBeforeAnother() {
        return isFrame(end) && !follows();
    }

    /** Returns whether a complete frame with a correct checksum begins at an offset. */
    boolean isFrame(final int at) {
        return EntryFrame.isValid(buffer, at, capacity - at, checksum);
    }

    /**
     * Returns whether a complete frame begins at an offset, with an index in the given range.
     *
     * <p>The checksum is computed only if the index is in the range. So the caller can afford to test every offset of a large segment.
     * Without the upper limit, half of all offsets in random data would pass the index test. Computing their checksums would take hours.
     */
    public boolean isFrameOf(final long leastIndex, final long mostIndex, final int at) {
        return canBeEntry(buffer, at, leastIndex, mostIndex) && isFrame(at);
    }

    public static boolean canBeEntry(
            final DirectBuffer bytes, final int at, final long leastIndex, final long mostIndex) {
        final long found = EntryFrame.index(bytes, at);
        return found >= leastIndex
                && found <= mostIndex
                && EntryFrame.length(bytes, at) <= EntryFrame.HEADER_LENGTH + EntryFrame.MAX_PAYLOAD_LENGTH;
    }

    /** Returns the segment. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** Returns the offset of the current entry. */
    public int offset() {
        return offset;
    }

    /** Returns the end of the current entry, where the next one should begin. */
    public int end() {
        return end;
    }

    /** Returns the index of the current entry. */
    public long index() {
        return index;
    }

    /** Returns the term of the current entry. */
    public long term() {
        return term;
    }

    /** Describes what was expected at {@link #end()}. */
    public String expected() {
        return "entry " + (index + 1) + " of term " + term + " or later";
    }

    /** Describes what was found at {@link #end()}. */
    public String found() {
        return describe(buffer, end);
    }

    /** Describes the bytes at the offset of an expected entry. */
    public static String describe(final DirectBuffer buffer, final int offset) {
        if (offset > buffer.capacity() - EntryFrame.HEADER_LENGTH) {
            return "the end of the segment";
        }
        final int length = EntryFrame.length(buffer, offset);
        if (length == 0) {
            return "zeroes";
        }
        if (EntryFrame.wholeLength(buffer, offset, buffer.capacity() - offset) == EntryFrame.INVALID) {
            return "a frame of invalid length " + length;
        }
        final int expected = EntryFrame.computeSeal(buffer, offset, new FrameChecksum());
        final int found = EntryFrame.seal(buffer, offset);
        return found == expected
                ? "entry " + EntryFrame.index(buffer, offset) + " of term " + EntryFrame.term(buffer, offset)
                : "a frame whose checksum is " + Integer.toHexString(found) + " instead of "
                        + Integer.toHexString(expected);
    }
}
