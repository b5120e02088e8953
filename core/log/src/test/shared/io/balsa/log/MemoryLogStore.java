package io.balsa.log;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.FrameChecksum;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A log in a single block of memory, for tests of classes that use a {@link LogStore}. It has no cursors. */
public class MemoryLogStore implements DurableLog {
    private static final int MAX_PAYLOAD_LENGTH = 64 * 1024;

    private final ByteBuffer bytes;
    private final UnsafeBuffer buffer;
    private final FrameChecksum checksum = new FrameChecksum();
    /** The offset of the frame with index i is at position i - 1. The last value is the offset for the next frame. */
    private final int[] offsets;

    private int entryCount;
    private boolean isFull;
    private boolean isBusy;

    /** Creates a log with room for a number of entries and bytes. */
    public MemoryLogStore(final int maxEntries, final int maxBytes) {
        bytes = ByteBuffer.allocateDirect(maxBytes);
        buffer = new UnsafeBuffer(bytes);
        offsets = new int[maxEntries + 1];
    }

    /** From now on, the log reports that it is full. */
    public void fill() {
        isFull = true;
    }

    /** From now on, the log takes nothing, because it waits for its disk. */
    public void stall() {
        isFull = true;
        isBusy = true;
    }

    @Override
    public boolean isBusy(final int frameBytes) {
        return isBusy;
    }

    @Override
    public boolean canTake(final int frameBytes) {
        return !isFull;
    }

    @Override
    public long firstIndex() {
        return 1;
    }

    @Override
    public long lastIndex() {
        return entryCount;
    }

    /** Returns the memory, which contains the entries in order. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** Returns the offset of an entry's frame; for {@code lastIndex() + 1}, the end of the log. */
    public int offsetOf(final long index) {
        return offsets[(int) index - 1];
    }

    @Override
    public void append(
            final long index,
            final long term,
            final int type,
            final DirectBuffer payload,
            final int offset,
            final int length) {
        checkNext(index);
        final int frameOffset = offsets[entryCount];
        EntryFrame.putHeader(buffer, frameOffset, length, term, index, type);
        buffer.putBytes(frameOffset + EntryFrame.HEADER_LENGTH, payload, offset, length);
        EntryFrame.seal(buffer, frameOffset, checksum);
        offsets[++entryCount] = frameOffset + EntryFrame.alignedLength(length);
    }

    @Override
    public void appendFrames(
            final long firstIndex,
            final int frameCount,
            final DirectBuffer frames,
            final int offset,
            final int length) {
        checkNext(firstIndex);
        final int start = offsets[entryCount];
        buffer.putBytes(start, frames, offset, length);
        for (int i = 0; i < frameCount; i++) {
            final int frameOffset = offsets[entryCount];
            offsets[++entryCount] = frameOffset + EntryFrame.align(EntryFrame.length(buffer, frameOffset));
        }
        if (offsets[entryCount] != start + length) {
            throw new IllegalStateException("frames do not fill the length given: length=" + length);
        }
    }

    @Override
    public void truncateSuffix(final long fromIndex) {
        if (fromIndex < 1 || fromIndex > entryCount) {
            throw new IllegalStateException("nothing to cut: fromIndex=" + fromIndex + ", lastIndex=" + entryCount);
        }
        entryCount = (int) fromIndex - 1;
    }

    @Override
    public long compactPrefix(final long firstIndexToKeep) {
        return firstIndex();
    }

    @Override
    public int map(final long fromIndex, final int maxEntries, final int maxBytes, final LogRange range) {
        final int start = offsetOf(fromIndex);
        int count = 1;
        while (count < maxEntries
                && fromIndex + count <= entryCount
                && offsetOf(fromIndex + count + 1) - start <= maxBytes) {
            count++;
        }
        range.wrap(buffer, bytes, start, offsetOf(fromIndex + count) - start, count);
        return count;
    }

    @Override
    public void force() {
        // This log is never more durable than memory.
    }

    @Override
    public int maxPayloadLength() {
        return MAX_PAYLOAD_LENGTH;
    }

    @Override
    public void close() {
        // There is nothing to release.
    }

    private void checkNext(final long index) {
        if (index != entryCount + 1) {
            throw new IllegalStateException("not the next index: index=" + index + ", lastIndex=" + entryCount);
        }
    }
}
