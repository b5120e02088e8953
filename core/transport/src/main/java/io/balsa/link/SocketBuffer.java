package io.balsa.link;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.channels.WritableByteChannel;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Buffers the bytes that pass between a socket and the code that handles frames.
 *
 * <pre>
 *   0          head                     tail            capacity
 *   |  done     |  bytes in use          |  free          |
 * </pre>
 *
 * <p>Threading: one owner. Ownership: the buffer owns its memory. The memory is either allocated once, or {@link #attach attached} only
 * while the buffer has bytes in use.
 */
public abstract class SocketBuffer {
    /**
     * Maximum bytes per read or write if the memory is on the heap. The JDK copies these bytes through a temporary direct buffer of the
     * same size.
     */
    private static final int MOST_HEAP_BYTES_AT_ONCE = 64 * 1024;

    private static final ByteBuffer NO_MEMORY = ByteBuffer.allocateDirect(0);

    final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);
    int head;
    int tail;
    boolean hasChecksums = true;

    private ByteBuffer bytes = NO_MEMORY;
    private boolean isOnHeap;

    /** Allocates a direct buffer. If no direct memory is left, allocates a heap buffer. */
    public static ByteBuffer allocate(final int capacityBytes) {
        try {
            return ByteBuffer.allocateDirect(capacityBytes);
        } catch (final OutOfMemoryError e) {
            return ByteBuffer.allocate(capacityBytes);
        }
    }

    /** Sets whether the frames have checksums. By default, they do. */
    public void useChecksums(final boolean areUsed) {
        hasChecksums = areUsed;
    }

    /** Replaces the memory with an empty array, which also grows on the heap. This is for frames that reach no socket from here. */
    public void useHeap(final int capacityBytes) {
        isOnHeap = true;
        hasChecksums = false;
        attach(ByteBuffer.allocate(capacityBytes));
    }

    /** Replaces the memory of this buffer; the buffer is empty afterwards. */
    public void attach(final ByteBuffer memory) {
        bytes = memory;
        buffer.wrap(memory);
        clear();
    }

    /** Removes the memory from this buffer and returns it; the bytes in use are discarded. */
    public ByteBuffer detach() {
        final ByteBuffer memory = bytes;
        attach(NO_MEMORY);
        return memory;
    }

    /** Returns whether memory is attached to this buffer. */
    public boolean isAttached() {
        return bytes.capacity() > 0;
    }

    /** Returns the size of the memory in bytes. */
    public int capacity() {
        return buffer.capacity();
    }

    /** Returns whether there are no bytes in use. */
    public boolean isEmpty() {
        return head == tail;
    }

    /** Grows the memory if necessary; the bytes in use are kept. */
    public void reserve(final int capacityBytes) {
        if (capacityBytes > capacity()) {
            final ByteBuffer larger = isOnHeap ? ByteBuffer.allocate(capacityBytes) : allocate(capacityBytes);
            final int length = tail - head;
            buffer.getBytes(head, larger, 0, length);
            attach(larger);
            tail = length;
        }
    }

    /** Discards the bytes in use. */
    public void clear() {
        head = 0;
        tail = 0;
    }

    /** Moves the bytes in use to the start of the memory. */
    void compact() {
        if (head > 0) {
            buffer.putBytes(0, buffer, head, tail - head);
            tail -= head;
            head = 0;
        }
    }

    /** Reads bytes from a channel with one call; returns their number, or -1 at the end of the stream. */
    int readFrom(final ReadableByteChannel channel) throws IOException {
        final int count = channel.read(range(tail, capacity()));
        tail += Math.max(count, 0);
        return count;
    }

    /** Writes bytes to a channel with one call. */
    void writeTo(final WritableByteChannel channel) throws IOException {
        if (!isEmpty()) {
            head += channel.write(range(head, tail));
        }
        if (isEmpty()) {
            clear();
        }
    }

    private ByteBuffer range(final int begin, final int end) {
        final int most = bytes.isDirect() ? end : Math.min(end, begin + MOST_HEAP_BYTES_AT_ONCE);
        return bytes.limit(most).position(begin);
    }
}
