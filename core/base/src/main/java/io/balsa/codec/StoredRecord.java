package io.balsa.codec;

import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import java.nio.ByteBuffer;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A message that is stored in a file, encoded with the storage schema. It fits into one sector, so it is either written completely, or a
 * reader detects that it is damaged. It starts with the same header as a message on a connection.
 *
 * <pre>
 *   0        4        8                16                        512
 *   +--------+--------+----------------+--------------+----------+
 *   | length | crc32c | message header | block        | zero ... |
 *   +--------+--------+----------------+--------------+----------+
 * </pre>
 *
 * <p>Threading: one thread. Used only at the start of a node and for rare changes.
 */
public final class StoredRecord {
    /** Length of a record in bytes, which is one sector. */
    public static final int LENGTH = 512;
    /** Offset of the message header. */
    public static final int MESSAGE_OFFSET = WireFrame.HEADER_LENGTH;

    private static final int LEAST_LENGTH = WireFrame.HEADER_LENGTH + MessageHeaderEncoder.ENCODED_LENGTH;

    private final ByteBuffer bytes = ByteBuffer.allocateDirect(LENGTH);
    private final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
    private final FrameChecksum checksum = new FrameChecksum();

    /** Returns the record's memory, {@link #LENGTH} bytes. At first they are all zero. */
    public MutableDirectBuffer buffer() {
        return buffer;
    }

    /** Returns the record's memory as a {@code ByteBuffer} with position 0, to read from a file or write to it. */
    public ByteBuffer bytes() {
        return bytes.clear();
    }

    /** Sets all bytes to zero. */
    public void clear() {
        buffer.setMemory(0, LENGTH, (byte) 0);
    }

    /** Writes the length and the checksum of the record. Its message, including the header, must be at {@link #MESSAGE_OFFSET}. */
    public void seal(final int blockLength) {
        WireFrame.seal(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + blockLength, 0, checksum);
    }

    /** Copies a record from {@code source}. */
    public void copyFrom(final DirectBuffer source, final int offset) {
        buffer.putBytes(0, source, offset, LENGTH);
    }

    /** Returns whether all bytes are zero, which means that nothing was ever written. */
    public boolean isZero() {
        for (int i = 0; i < LENGTH; i += Long.BYTES) {
            if (buffer.getLong(i) != 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether the record is undamaged. */
    public boolean isIntact() {
        final int length = WireFrame.length(buffer, 0);
        return length >= LEAST_LENGTH
                && length <= LENGTH
                && WireFrame.isValid(buffer, 0, length - WireFrame.HEADER_LENGTH, checksum);
    }

    /** Returns whether the record is undamaged and contains a message of this type. */
    public boolean holds(final int templateId, final MessageHeaderDecoder header) {
        if (!isIntact()) {
            return false;
        }
        header.wrap(buffer, MESSAGE_OFFSET);
        return header.schemaId() == MessageHeaderDecoder.SCHEMA_ID && header.templateId() == templateId;
    }
}
