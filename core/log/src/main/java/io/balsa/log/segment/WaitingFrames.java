package io.balsa.log.segment;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.FrameChecksum;
import io.balsa.log.LogRange;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.collections.IntArrayList;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The entries of a {@link QueuedLog} that wait for a sync, numbered from 0. The memory grows on demand and is then kept. It is on the heap,
 * because the state machine may have used up the direct memory.
 *
 * <p>Threading: the appender.
 */
final class WaitingFrames {
    private final IntArrayList ends = new IntArrayList();
    private final FrameChecksum checksum = new FrameChecksum();
    private final int mostBytes;
    private ByteBuffer bytes = ByteBuffer.allocate(0);
    private UnsafeBuffer memory = new UnsafeBuffer(bytes);

    /** @param mostBytes beyond this length, the memory grows only as far as a frame needs */
    WaitingFrames(final int mostBytes) {
        this.mostBytes = mostBytes;
    }

    int count() {
        return ends.size();
    }

    /** Returns the offset of a frame, which is the length of all frames before it. */
    int offsetOf(final int number) {
        return number == 0 ? 0 : ends.getInt(number - 1);
    }

    int lengthBytes() {
        return offsetOf(count());
    }

    DirectBuffer memory() {
        return memory;
    }

    void add(
            final long index,
            final long term,
            final int type,
            final DirectBuffer payload,
            final int offset,
            final int length) {
        final int at = claim(EntryFrame.alignedLength(length));
        EntryFrame.putHeader(memory, at, length, term, index, type);
        memory.putBytes(at + EntryFrame.HEADER_LENGTH, payload, offset, length);
        EntryFrame.seal(memory, at, checksum);
    }

    void addFrame(final DirectBuffer frame, final int offset, final int alignedLength) {
        final int at = claim(alignedLength);
        memory.putBytes(at, frame, offset, alignedLength);
    }

    private int claim(final int alignedLength) {
        final int at = lengthBytes();
        if (at + alignedLength > memory.capacity()) {
            final int capacity = Math.max(at + alignedLength, Math.min(at + at / 2, mostBytes));
            bytes = ByteBuffer.allocate(capacity).put(0, bytes.array(), 0, at);
            memory = new UnsafeBuffer(bytes);
        }
        ends.addInt(at + alignedLength);
        return at;
    }

    void keepFirst(final int count) {
        while (count() > count) {
            ends.removeAt(count() - 1);
        }
    }

    void removeFirst(final int count) {
        final int removedBytes = offsetOf(count);
        System.arraycopy(bytes.array(), removedBytes, bytes.array(), 0, lengthBytes() - removedBytes);
        for (int i = count; i < count(); i++) {
            ends.setInt(i - count, ends.getInt(i) - removedBytes);
        }
        keepFirst(count() - count);
    }

    /** See {@link io.balsa.log.LogStore#map}. */
    int map(final int first, final int maxEntries, final int maxBytes, final LogRange range) {
        final int offset = offsetOf(first);
        int count = 1;
        while (count < maxEntries && first + count < count() && offsetOf(first + count + 1) - offset <= maxBytes) {
            count++;
        }
        range.wrap(memory, bytes, offset, offsetOf(first + count) - offset, count);
        return count;
    }
}
