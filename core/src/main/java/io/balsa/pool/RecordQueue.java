package io.balsa.pool;

import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A queue of typed records in one buffer from a pool. An empty queue holds no buffer. The caller limits its {@link #bytes}.
 *
 * <p>Threading: one thread at a time.
 */
public final class RecordQueue {
    /** Length and type. */
    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    private final BufferPool pool;
    private UnsafeBuffer buffer = BufferPool.NONE;
    private int head;
    private int tail;

    /** Creates an empty queue. */
    public RecordQueue(final BufferPool pool) {
        this.pool = pool;
    }

    /** Returns whether there is no record. */
    public boolean isEmpty() {
        return head == tail;
    }

    /** Returns the length of all records, with their headers. */
    public int bytes() {
        return tail - head;
    }

    /** Adds a record, and returns the offset in {@link #buffer} at which the caller must write it. */
    public int claim(final int type, final int length) {
        final int recordBytes = recordBytes(length);
        if (tail + recordBytes > buffer.capacity()) {
            // Leave half as much room as is copied, so that each byte is copied only a few times.
            final int used = bytes();
            final UnsafeBuffer next = pool.take(used + used / 2 + recordBytes);
            next.putBytes(0, buffer, head, used);
            clear();
            buffer = next;
            tail = used;
        }
        buffer.putInt(tail, length);
        buffer.putInt(tail + Integer.BYTES, type);
        tail += recordBytes;
        return tail - recordBytes + HEADER_BYTES;
    }

    /** Adds a copy of a record. */
    public void add(final int type, final DirectBuffer source, final int offset, final int length) {
        final int at = claim(type, length);
        buffer.putBytes(at, source, offset, length);
    }

    /** Returns the memory of the records, which is valid until the queue changes. */
    public UnsafeBuffer buffer() {
        return buffer;
    }

    /** Returns the type of the oldest record. */
    public int firstType() {
        return buffer.getInt(head + Integer.BYTES);
    }

    /** Returns the offset of the oldest record in {@link #buffer}. */
    public int firstOffset() {
        return head + HEADER_BYTES;
    }

    /** Returns the length of the oldest record in bytes. */
    public int firstLength() {
        return buffer.getInt(head);
    }

    /** Removes the oldest record. */
    public void removeFirst() {
        head += recordBytes(firstLength());
        if (isEmpty()) {
            clear();
        }
    }

    /** Moves the first record to the end of another queue. */
    public void moveFirstTo(final RecordQueue other) {
        other.add(firstType(), buffer, firstOffset(), firstLength());
        removeFirst();
    }

    /** Removes all records, and returns the buffer to the pool. */
    public void clear() {
        pool.release(buffer);
        buffer = BufferPool.NONE;
        head = 0;
        tail = 0;
    }

    private static int recordBytes(final int length) {
        return BitUtil.align(HEADER_BYTES + length, Long.BYTES);
    }
}
