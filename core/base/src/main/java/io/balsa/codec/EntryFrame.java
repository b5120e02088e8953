package io.balsa.codec;

import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The byte layout of a log entry. It is the same in memory, on disk and on the network, so replication only copies bytes.
 *
 * <pre>
 *   0        4        8                16               24
 *   +--------+--------+----------------+----------------+-----------------+---------+--------+
 *   | length | type   | term           | index          | payload ...     | padding | seal   |
 *   +--------+--------+----------------+----------------+-----------------+---------+--------+
 *   |<---------------------------- length ------------------------------->|
 * </pre>
 *
 * <p>All fields are little endian. {@code length} is the length of header and payload in bytes. A frame starts at a multiple of
 * {@link #ALIGNMENT} bytes. A length of zero marks unwritten space.
 *
 * <p>The seal is a checksum with a special value: it makes the CRC32C of the whole frame zero. The CRC32C of several consecutive frames is
 * then also zero. So a single CRC32C computation can check many frames, which is much faster for small entries. The leader computes the
 * seal once, and every reader checks it. If the length is damaged, the check covers the wrong bytes, so it also detects this damage.
 *
 * <p>Threading: stateless. Ownership: the caller keeps its buffers.
 */
public final class EntryFrame {
    /** Bytes before the payload. */
    public static final int HEADER_LENGTH = 24;
    /** Frames start at multiples of this number of bytes. */
    public static final int ALIGNMENT = 8;
    /** Byte order of every field. */
    public static final ByteOrder BYTE_ORDER = ByteOrder.LITTLE_ENDIAN;

    /** Upper limit for the configurable maximum length of a command, in bytes. */
    public static final int MAX_COMMAND_LENGTH = 8 << 20;
    /**
     * Length of the longest payload, which is the longest command plus its header. It does not depend on a node's settings, because every
     * log must have space for an entry that any leader accepted.
     */
    public static final int MAX_PAYLOAD_LENGTH = MAX_COMMAND_LENGTH + 1024;

    /** Offset of the length field, which holds the length of header and payload in bytes. */
    public static final int LENGTH_OFFSET = 0;
    /** Offset of the entry type, an {@link EntryType} code. */
    public static final int TYPE_OFFSET = 4;
    /** Offset of the term. */
    public static final int TERM_OFFSET = 8;
    /** Offset of the log index. */
    public static final int INDEX_OFFSET = 16;

    /** Result of {@link #wholeLength} if the bytes are not a complete frame. */
    public static final int INVALID = -1;

    private static final int SEAL_LENGTH = Integer.BYTES;
    /** The four bytes whose CRC32C is zero. A frame's seal (checksum) is this value XOR the CRC32C of the frame's other bytes. */
    private static final int EMPTY_SEAL = 0x9BE0_9BAB;

    private EntryFrame() {}

    /**
     * Returns the length of a frame in the log: header, payload, padding and seal.
     *
     * @param payloadLength payload length in bytes, at least 0
     */
    public static int alignedLength(final int payloadLength) {
        return align(HEADER_LENGTH + payloadLength);
    }

    /** Returns the maximum payload length for a frame that may take up to {@code length} bytes in the log. */
    public static int longestPayload(final int length) {
        return length / ALIGNMENT * ALIGNMENT - SEAL_LENGTH - HEADER_LENGTH;
    }

    /** Returns the distance in bytes from the start of a frame to the start of the next frame, given the first frame's length field. */
    public static int align(final int frameLength) {
        return BitUtil.align(frameLength + SEAL_LENGTH, ALIGNMENT);
    }

    /** Returns the length field of the frame at {@code offset}. */
    public static int length(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + LENGTH_OFFSET, BYTE_ORDER);
    }

    /** Returns the {@link EntryType} code of the frame at {@code offset}. */
    public static int type(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(offset + TYPE_OFFSET, BYTE_ORDER);
    }

    /** Returns the term of the frame at {@code offset}. */
    public static long term(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + TERM_OFFSET, BYTE_ORDER);
    }

    /** Returns the log index of the frame at {@code offset}. */
    public static long index(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + INDEX_OFFSET, BYTE_ORDER);
    }

    /** Returns the seal (checksum) of the frame at {@code offset}. */
    public static int seal(final DirectBuffer buffer, final int offset) {
        return buffer.getInt(sealOffset(buffer, offset), BYTE_ORDER);
    }

    private static int sealOffset(final DirectBuffer buffer, final int offset) {
        return offset + align(length(buffer, offset)) - SEAL_LENGTH;
    }

    /**
     * Starts a frame: writes its header and padding. The caller then writes the payload, and calls
     * {@link #seal(MutableDirectBuffer, int, FrameChecksum)}.
     */
    public static void putHeader(
            final MutableDirectBuffer buffer,
            final int offset,
            final int payloadLength,
            final long term,
            final long index,
            final int type) {
        final int end = offset + alignedLength(payloadLength);
        // Zero the padding. The two writes also clear some bytes next to the padding; these get their values later.
        buffer.putInt(end - Long.BYTES - Integer.BYTES, 0);
        buffer.putLong(end - Long.BYTES, 0);
        buffer.putInt(offset + LENGTH_OFFSET, HEADER_LENGTH + payloadLength, BYTE_ORDER);
        buffer.putInt(offset + TYPE_OFFSET, type, BYTE_ORDER);
        buffer.putLong(offset + TERM_OFFSET, term, BYTE_ORDER);
        buffer.putLong(offset + INDEX_OFFSET, index, BYTE_ORDER);
    }

    /** Computes the seal (checksum) of the frame at {@code offset} and writes it. The rest of the frame must be complete. */
    public static void seal(final MutableDirectBuffer buffer, final int offset, final FrameChecksum checksum) {
        buffer.putInt(sealOffset(buffer, offset), computeSeal(buffer, offset, checksum), BYTE_ORDER);
    }

    /** Returns the seal (checksum) that the frame at {@code offset} should have. */
    public static int computeSeal(final DirectBuffer buffer, final int offset, final FrameChecksum checksum) {
        return checksum.compute(buffer, offset, sealOffset(buffer, offset) - offset) ^ EMPTY_SEAL;
    }

    /**
     * Returns the length field of the frame at {@code offset}. Returns {@link #INVALID} if that length is too small, or if the frame would
     * not end within the available bytes. The content may still be damaged.
     *
     * @param availableLength number of readable bytes from {@code offset} on
     */
    public static int wholeLength(final DirectBuffer buffer, final int offset, final int availableLength) {
        if (availableLength < HEADER_LENGTH) {
            return INVALID;
        }
        final int length = length(buffer, offset);
        return length < HEADER_LENGTH || length > availableLength || align(length) > availableLength ? INVALID : length;
    }

    /**
     * Returns whether the bytes at {@code offset} are a complete, undamaged frame that ends within {@code availableLength}.
     *
     * @param availableLength number of readable bytes from {@code offset} on
     */
    public static boolean isValid(
            final DirectBuffer buffer, final int offset, final int availableLength, final FrameChecksum checksum) {
        final int length = wholeLength(buffer, offset, availableLength);
        return length != INVALID && areSealed(buffer, offset, align(length), checksum);
    }

    /**
     * Returns whether consecutive complete frames are undamaged.
     *
     * @param length length of all frames in bytes
     */
    public static boolean areSealed(
            final DirectBuffer buffer, final int offset, final int length, final FrameChecksum checksum) {
        return checksum.compute(buffer, offset, length) == 0;
    }
}
