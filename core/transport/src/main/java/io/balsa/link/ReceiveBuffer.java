package io.balsa.link;

import io.balsa.codec.ClientFrame;
import io.balsa.codec.FrameChecksum;
import io.balsa.codec.WireFrame;
import java.io.IOException;
import java.nio.channels.ReadableByteChannel;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Splits the bytes from a socket into complete, undamaged frames.
 *
 * <p>The length field of a frame is checked as soon as its four bytes have arrived. So bytes of another protocol, such as plain text, are
 * rejected at once, and no memory is allocated for them.
 *
 * <p>Threading: one owner. Ownership: the frame found by {@link #next} is borrowed until the next {@link #fill}.
 */
public final class ReceiveBuffer extends SocketBuffer {
    /** The frame is incomplete: read more. */
    public static final int INCOMPLETE = 0;
    /** The bytes are not a valid frame: the length is too small or the checksum does not match. */
    public static final int DAMAGED = -1;
    /** The frame is longer than the buffer. */
    public static final int OVERSIZED = -2;

    private final FrameChecksum checksum = new FrameChecksum();
    /** Number of bytes of a skipped frame that have not arrived yet. */
    private int toSkip;

    /** Creates a buffer without memory. It cannot receive bytes before a call of {@link #attach}. */
    public ReceiveBuffer() {}

    /** Creates a buffer and allocates its memory. */
    public ReceiveBuffer(final int capacityBytes) {
        attach(allocate(capacityBytes));
    }

    /** Moves the remaining bytes of another buffer into this one; there must be room for them. */
    public void takeFrom(final ReceiveBuffer other) {
        final int length = other.tail - other.head;
        buffer.putBytes(0, other.buffer, other.head, length);
        head = 0;
        tail = length;
        other.clear();
    }

    /** Adds a copy of a frame that was received elsewhere. The memory grows if necessary. */
    public void append(final DirectBuffer source, final int offset, final int length) {
        compact();
        if (capacity() - tail < length) {
            reserve(Math.max(2 * capacity(), tail + length));
        }
        buffer.putBytes(tail, source, offset, length);
        WireFrame.putLength(buffer, tail, length);
        tail += length;
    }

    /** Returns the memory that holds the frames; {@link #fill} may move the frames within this memory. */
    public MutableDirectBuffer buffer() {
        return buffer;
    }

    /**
     * Reads the available bytes with one call.
     *
     * @return number of bytes read, or -1 at the end of the stream
     */
    public int fill(final ReadableByteChannel channel) throws IOException {
        compact();
        final int count = readFrom(channel);
        final int skipped = Math.min(toSkip, tail - head);
        head += skipped;
        toSkip -= skipped;
        return count;
    }

    /** Returns the length of the frame at {@link #offset}, or {@link #INCOMPLETE}, {@link #DAMAGED} or {@link #OVERSIZED}. */
    public int next() {
        final int available = tail - head;
        if (available < Integer.BYTES) {
            return INCOMPLETE;
        }
        final int length = WireFrame.length(buffer, head);
        if (length < ClientFrame.MIN_LENGTH) {
            return DAMAGED;
        }
        if (length > capacity()) {
            return OVERSIZED;
        }
        if (available < length) {
            return INCOMPLETE;
        }
        final boolean isWhole =
                !hasChecksums || WireFrame.isValid(buffer, head, length - WireFrame.HEADER_LENGTH, checksum);
        return isWhole ? length : DAMAGED;
    }

    /** Returns the offset of the frame found by {@link #next}. */
    public int offset() {
        return head;
    }

    /** Returns the number of received bytes that are not consumed yet. */
    public int available() {
        return tail - head;
    }

    /** Consumes a frame of {@code length} bytes; the frame stays readable until the next {@link #fill}. */
    public void consume(final int length) {
        head += length;
    }

    /** Skips a frame that is longer than the buffer. The part that has arrived stays readable until the next {@link #fill}. */
    public void skip(final int length) {
        toSkip = length - available();
        head = tail;
    }

    @Override
    public void clear() {
        super.clear();
        toSkip = 0;
    }
}
