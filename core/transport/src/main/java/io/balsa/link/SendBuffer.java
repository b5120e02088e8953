package io.balsa.link;

import io.balsa.codec.ClientFrame;
import io.balsa.codec.FrameChecksum;
import io.balsa.codec.WireFrame;
import java.io.IOException;
import java.nio.channels.WritableByteChannel;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Collects frames for a socket, so that one system call sends many frames.
 *
 * <p>Threading: one owner. Ownership: appended frames are copied.
 */
public final class SendBuffer extends SocketBuffer implements FrameSink {
    /** Return value that means there is no room for the frame. */
    public static final int FULL = -1;

    private final FrameChecksum checksum = new FrameChecksum();

    /** Creates a buffer without memory. It cannot hold frames before a call of {@link #attach}. */
    public SendBuffer() {}

    /** Creates a buffer and allocates its memory. */
    public SendBuffer(final int capacityBytes) {
        attach(allocate(capacityBytes));
    }

    /** Returns the memory into which a claimed frame is written. */
    public MutableDirectBuffer buffer() {
        return buffer;
    }

    /** Returns the number of bytes that still have to be sent. */
    public int size() {
        return tail - head;
    }

    /** Returns the offset for a frame of {@code length} bytes, or {@link #FULL}; {@link #commit} adds the frame. */
    public int claim(final int length) {
        if (capacity() - tail < length) {
            compact();
        }
        return capacity() - tail < length ? FULL : tail;
    }

    /** Grows the memory if necessary, so that a frame of {@code length} bytes fits after the bytes that still have to be sent. */
    public void makeRoom(final int length) {
        if (claim(length) == FULL) {
            reserve(Math.max(2 * capacity(), tail + length));
        }
    }

    /**
     * Adds the frame that the caller wrote at the offset that {@link #claim} returned. Writes its length and checksum. {@code length} may
     * be less than the claimed length.
     */
    public void commit(final int length) {
        if (hasChecksums) {
            WireFrame.seal(buffer, tail, length - WireFrame.HEADER_LENGTH, 0, checksum);
        } else {
            WireFrame.putLength(buffer, tail, length);
        }
        tail += length;
    }

    @Override
    public boolean append(final DirectBuffer source, final int offset, final int length) {
        final int at = claim(length);
        if (at == FULL) {
            return false;
        }
        buffer.putBytes(at, source, offset, length);
        commit(length);
        return true;
    }

    /** Moves frames to another buffer, oldest first, until that buffer is full. Returns whether all frames have moved. */
    public boolean moveTo(final SendBuffer target) {
        while (!isEmpty()) {
            final int length = WireFrame.length(buffer, head);
            target.reserve(length + ClientFrame.MAX_CONTROL_LENGTH);
            if (!target.append(buffer, head, length)) {
                return false;
            }
            head += length;
        }
        clear();
        return true;
    }

    /**
     * Writes as much as the channel accepts, with one call.
     *
     * @return whether all bytes were written
     */
    public boolean flush(final WritableByteChannel channel) throws IOException {
        writeTo(channel);
        return isEmpty();
    }
}
