package io.balsa.network.tcp;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.GatheringByteChannel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A ring buffer for the bytes that wait to be written to a peer's socket. The bytes are written with a single call.
 *
 * <pre>
 *        head                tail                          tail               head
 *   +-----+-------------------+---------+            +------+------------------+---------+
 *   |     | first             |         |     or     |second|                  | first   |
 *   +-----+-------------------+---------+            +------+------------------+---------+
 * </pre>
 *
 * <p>The queue does not know where messages begin and end. The caller must make sure that a message fits completely.
 *
 * <p>Threading: one thread. Ownership: added bytes are copied. The body given to {@link #writeTo} is borrowed for the call.
 */
final class SendQueue {
    private final UnsafeBuffer buffer;
    private final ByteBuffer[] gathered;
    private final ByteBuffer nothing;
    private int capacity;
    private ByteBuffer memory;
    /** Two views of the memory, for the two parts of the data if it wraps around the end. */
    private ByteBuffer first;

    private ByteBuffer second;

    private int head;
    private int length;

    SendQueue(final int capacity) {
        this.capacity = capacity;
        memory = ByteBuffer.allocateDirect(capacity);
        buffer = new UnsafeBuffer(memory);
        first = memory.duplicate();
        second = memory.duplicate();
        nothing = ByteBuffer.allocateDirect(0);
        gathered = new ByteBuffer[] {nothing, nothing, nothing};
    }

    boolean isEmpty() {
        return length == 0;
    }

    int length() {
        return length;
    }

    int free() {
        return capacity - length;
    }

    /** Returns the capacity in bytes. */
    int capacity() {
        return capacity;
    }

    /**
     * Enlarges the queue, and keeps its bytes.
     *
     * @return false if there is not enough memory
     */
    boolean grow(final int newCapacity) {
        final ByteBuffer larger = DirectMemory.tryReplace(memory, newCapacity);
        if (larger == null) {
            return false;
        }
        buffer.wrap(larger);
        if (length > capacity - head) {
            // The first part must again reach the end of the ring.
            final int newHead = head + newCapacity - capacity;
            buffer.putBytes(newHead, buffer, head, capacity - head);
            head = newHead;
        }
        capacity = newCapacity;
        memory = larger;
        first = larger.duplicate();
        second = larger.duplicate();
        return true;
    }

    void clear() {
        head = 0;
        length = 0;
    }

    /** Adds bytes. They must fit. */
    void put(final DirectBuffer source, final int offset, final int sourceLength) {
        final int tail = tail();
        final int firstLength = Math.min(sourceLength, capacity - tail);
        buffer.putBytes(tail, source, offset, firstLength);
        buffer.putBytes(0, source, offset + firstLength, sourceLength - firstLength);
        length += sourceLength;
    }

    /** Adds the remaining bytes of a buffer. They must fit. */
    void put(final ByteBuffer source) {
        final int sourceLength = source.remaining();
        final int tail = tail();
        final int firstLength = Math.min(sourceLength, capacity - tail);
        buffer.putBytes(tail, source, firstLength);
        buffer.putBytes(0, source, sourceLength - firstLength);
        length += sourceLength;
    }

    /**
     * Writes the queued bytes, followed by a body, with one call. The channel may accept only a part.
     *
     * @param body its position moves past the written bytes
     * @return the number of written bytes, from the queue and the body
     */
    int writeTo(final GatheringByteChannel channel, final ByteBuffer body) throws IOException {
        final int firstLength = Math.min(length, capacity - head);
        first.limit(head + firstLength).position(head);
        int count = 0;
        if (firstLength > 0) {
            gathered[count++] = first;
        }
        if (length > firstLength) {
            second.limit(length - firstLength).position(0);
            gathered[count++] = second;
        }
        if (body.hasRemaining()) {
            gathered[count++] = body;
        }
        final int written;
        try {
            written = (int) (count == 1 ? channel.write(gathered[0]) : channel.write(gathered, 0, count));
        } finally {
            // Clear the array. The body is only borrowed, and a reference to it could keep a log segment in memory.
            gathered[0] = nothing;
            gathered[1] = nothing;
            gathered[2] = nothing;
        }
        remove(Math.min(written, length));
        return written;
    }

    private void remove(final int count) {
        length -= count;
        // An empty queue restarts at offset 0. So the data usually does not wrap around the end of the ring.
        head = length == 0 ? 0 : wrapped(head + count);
    }

    private int tail() {
        return wrapped(head + length);
    }

    /**
     * Converts a position that may be beyond the end of the ring to an offset in the ring. The position must be less than twice the
     * capacity.
     */
    private int wrapped(final int position) {
        return position >= capacity ? position - capacity : position;
    }
}
