package io.balsa.codec;

import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The first bytes of every message on a connection between members or with a client.
 *
 * <pre>
 *   0        4        8                       16
 *   +--------+--------+-----------------------+----------------+------------------------------+
 *   | length | crc32c | SBE message header    | SBE block ...  | entry frames (appends only)  |
 *   +--------+--------+-----------------------+----------------+------------------------------+
 *                     |<-------- covered by the checksum ----->|  each frame has its own CRC
 *   |<------------------------------------ length ------------------------------------------>|
 * </pre>
 *
 * <p>All fields are little endian. {@code length} is the length of the whole message in bytes. The checksum covers all bytes after the
 * checksum field, except the entry frames at the end of an append request. The frames have their own checksums, and replication sends them
 * unchanged.
 *
 * <p>Threading: stateless. Ownership: the caller keeps its buffers.
 */
public final class WireFrame {
    /** Bytes before the SBE message header. */
    public static final int HEADER_LENGTH = 8;
    /** Offset of the length of the whole message in bytes. */
    public static final int LENGTH_OFFSET = 0;
    /** Offset of the CRC32C. */
    public static final int CHECKSUM_OFFSET = 4;

    private static final ByteOrder BYTE_ORDER = ByteOrder.LITTLE_ENDIAN;

    private WireFrame() {}

    /** Returns the length field at {@code offset}, exactly as received. It is not checked. */
    public static int length(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + LENGTH_OFFSET, BYTE_ORDER);
    }

    /**
     * Writes the length and the checksum in front of a message that starts at {@code offset + HEADER_LENGTH}.
     *
     * @param coveredLength number of bytes after the header that the checksum covers
     * @param trailingLength number of bytes of entry frames that follow, 0 for any other message
     */
    public static void seal(
            final MutableDirectBuffer buffer,
            final int offset,
            final int coveredLength,
            final int trailingLength,
            final FrameChecksum checksum) {
        putLength(buffer, offset, HEADER_LENGTH + coveredLength + trailingLength);
        final int value = checksum.compute(buffer, offset + HEADER_LENGTH, coveredLength);
        buffer.putInt(offset + CHECKSUM_OFFSET, value, BYTE_ORDER);
    }

    /**
     * Writes only the length and no checksum, for a message that does not leave the process.
     *
     * @param length length of the whole message
     */
    public static void putLength(final MutableDirectBuffer buffer, final int offset, final int length) {
        buffer.putInt(offset + LENGTH_OFFSET, length, BYTE_ORDER);
    }

    /** Returns whether the checksum at {@code offset} is correct for the {@code coveredLength} bytes after the header. */
    public static boolean isValid(
            final DirectBuffer buffer, final int offset, final int coveredLength, final FrameChecksum checksum) {
        final int stored = buffer.getInt(offset + CHECKSUM_OFFSET, BYTE_ORDER);
        return stored == checksum.compute(buffer, offset + HEADER_LENGTH, coveredLength);
    }
}
