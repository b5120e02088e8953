package io.balsa.network.tcp;

import io.balsa.codec.WireFrame;
import io.balsa.network.PeerMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Collects the bytes of a connection into messages. Each read appends bytes, and complete messages are removed from the front.
 *
 * <pre>
 *   0       offset                              end         capacity
 *   +--------+---------+---------+---------------+-------------+
 *   | taken  | message | message | part of one   | free        |
 *   +--------+---------+---------+---------------+-------------+
 * </pre>
 *
 * <p>After the complete messages are removed, the remaining bytes are moved to the front. If the buffer is too small
 * for the rest of the message, it grows, up to the length of the longest message. The length field of a message is
 * checked before it is used.
 *
 * <p>Threading: one thread. Ownership: messages are borrowed until the next call of {@link #compact} or {@link #readFrom}.
 */
final class ReceiveQueue {
    /** Result of {@link #messageLength} if the first message is not complete yet. */
    static final int INCOMPLETE = 0;
    /** Result of {@link #messageLength} if the stated length is invalid. */
    static final int MALFORMED = -1;

    private final UnsafeBuffer buffer;
    private final int maxMessageLength;
    private ByteBuffer bytes;

    /** Up to this capacity, the buffer also grows when a read has filled it. */
    private int fullCapacity;

    private int offset;
    private int end;

    ReceiveQueue(final int capacity, final int fullCapacity, final int maxMessageLength) {
        this.fullCapacity = fullCapacity;
        bytes = ByteBuffer.allocateDirect(capacity);
        buffer = new UnsafeBuffer(bytes);
        this.maxMessageLength = maxMessageLength;
    }

    /** Reads once. Returns the number of bytes, or -1 at the end of the stream. */
    int readFrom(final ReadableByteChannel channel) throws IOException {
        bytes.limit(bytes.capacity()).position(end);
        final int count = channel.read(bytes);
        end += Math.max(count, 0);
        return count;
    }

    /** Returns the length of the first message, {@link #INCOMPLETE} or {@link #MALFORMED}. */
    int messageLength() {
        final int available = end - offset;
        if (available < Integer.BYTES) {
            return INCOMPLETE;
        }
        final int length = WireFrame.length(buffer, offset);
        if (length < PeerMessage.MIN_LENGTH || length > maxMessageLength) {
            return MALFORMED;
        }
        return length <= available ? length : INCOMPLETE;
    }

    /** Returns whether the header of the first message is complete. */
    boolean hasHeader() {
        return end - offset >= PeerMessage.BLOCK_OFFSET;
    }

    /** See {@link PeerMessage#groupId}. */
    int groupId() {
        return PeerMessage.groupId(buffer, offset, end - offset);
    }

    /** Returns the stated length of the first message. It may be invalid. */
    int announcedLength() {
        return WireFrame.length(buffer, offset);
    }

    DirectBuffer buffer() {
        return buffer;
    }

    /** Returns the offset of the first message. */
    int offset() {
        return offset;
    }

    /** Removes the first message, whose length was checked. */
    void take(final int length) {
        offset += length;
    }

    /**
     * Makes space for the rest of the first message, whose length was checked.
     *
     * @return false if there is not enough memory
     */
    boolean compact() {
        if (end == bytes.capacity() && end < fullCapacity && !resize(Math.min(fullCapacity, 2 * end))) {
            // Do not try again: each failed allocation blocks the thread.
            fullCapacity = end;
        }
        final int rest = end - offset;
        if (offset > 0 && rest > 0) {
            buffer.putBytes(0, buffer, offset, rest);
        }
        offset = 0;
        end = rest;
        return rest < Integer.BYTES || announcedLength() <= bytes.capacity() || grow(announcedLength());
    }

    private boolean grow(final int length) {
        return resize(Math.min(maxMessageLength, Math.max(length, 2 * bytes.capacity())));
    }

    private boolean resize(final int capacity) {
        final ByteBuffer larger = DirectMemory.tryReplace(bytes, capacity);
        if (larger == null) {
            return false;
        }
        bytes = larger;
        buffer.wrap(larger);
        return true;
    }

    void clear() {
        offset = 0;
        end = 0;
    }
}
