package io.balsa.log;

import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A run of complete frames in a log segment, to be sent unchanged.
 *
 * <p>Threading: one owner. Ownership: the returned buffers are borrowed from the log, see {@link LogStore#map}.
 */
public final class LogRange {
    private static final ByteBuffer NOTHING = ByteBuffer.allocateDirect(0);

    private DirectBuffer buffer = new UnsafeBuffer(NOTHING);
    private ByteBuffer bytes = NOTHING;
    private int offset;
    private int length;
    private int entryCount;

    /**
     * Sets the range; called by the log.
     *
     * @param bytes the same memory as {@code buffer}; its position and limit are set to the range
     */
    public void wrap(
            final DirectBuffer buffer,
            final ByteBuffer bytes,
            final int offset,
            final int length,
            final int entryCount) {
        this.buffer = buffer;
        this.bytes = bytes;
        this.offset = offset;
        this.length = length;
        this.entryCount = entryCount;
        bytes.limit(offset + length).position(offset);
    }

    /** Returns the memory with the frames. */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** Returns the memory with the frames as a {@code ByteBuffer}, for channel I/O. Its position and limit enclose the range. */
    public ByteBuffer bytes() {
        return bytes;
    }

    /** Returns the offset of the first frame in {@link #buffer()}. */
    public int offset() {
        return offset;
    }

    /** Returns the length of all frames including padding, in bytes. */
    public int length() {
        return length;
    }

    /** Returns the number of frames. */
    public int entryCount() {
        return entryCount;
    }
}
