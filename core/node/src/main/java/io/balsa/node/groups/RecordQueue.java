package io.balsa.node.groups;

import io.balsa.pool.BufferPool;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A queue of typed records in one buffer from a pool. An empty queue holds no buffer. The caller limits its {@link #bytes}.
 *
 * <p>Threading: one thread at a time.
 */
final class RecordQueue {
    /** Length and type. */
    private static final int HEADER_BYTES = 2 * Integer.BYTES;

    private final BufferPool pool;
    private UnsafeBuffer buffer = BufferPool.NONE;
    private int head;
    private int tail;
    private int reachedBytes;

    RecordQueue(final BufferPool pool) {
        this.pool = pool;
    }

    boolean isEmpty() {
        return head == tail;
    }

    int bytes() {
        return tail - head;
    }

    /** Adds a record, and returns the offset in {@link #buffer} at which the caller must write it. */
    int claim(final int type, final int length) {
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

    /**
     * Gives an empty queue a buffer for as many bytes as it held last time. A similar batch then needs no copy to grow.
     *
     * @param mostLentBytes nothing is reserved once the pool has lent this much
     */
    void reserveAsBefore(final int mostBytes, final long mostLentBytes) {
        if (buffer.capacity() == 0 && pool.lentBytes() < mostLentBytes) {
            buffer = pool.take(Math.min(reachedBytes, mostBytes));
        }
    }

    void add(final int type, final DirectBuffer source, final int offset, final int length) {
        final int at = claim(type, length);
        buffer.putBytes(at, source, offset, length);
    }

    /** Returns the memory of the records, which is valid until the queue changes. */
    UnsafeBuffer buffer() {
        return buffer;
    }

    int firstType() {
        return buffer.getInt(head + Integer.BYTES);
    }

    int firstOffset() {
        return head + HEADER_BYTES;
    }

    int firstLength() {
        return buffer.getInt(head);
    }

    void removeFirst() {
        head += recordBytes(firstLength());
        if (isEmpty()) {
            clear();
        }
    }

    /** Moves the first record to the end of another queue. */
    void moveFirstTo(final RecordQueue other) {
        other.add(firstType(), buffer, firstOffset(), firstLength());
        removeFirst();
    }

    void clear() {
        pool.release(buffer);
        buffer = BufferPool.NONE;
        reachedBytes = tail;
        head = 0;
        tail = 0;
    }

    private static int recordBytes(final int length) {
        return BitUtil.align(HEADER_BYTES + length, Long.BYTES);
    }
}
