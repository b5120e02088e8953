package io.balsa.snapshot;

import io.balsa.codec.FrameChecksum;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The byte layout of a chunk.
 *
 * <pre>
 *   0        4        8        12       16               24               32
 *   +--------+--------+--------+--------+----------------+----------------+-------------+----------+
 *   | crc32c | length | number | zero   | last index     | last term      | state ...   | zero ... |
 *   +--------+--------+--------+--------+----------------+----------------+-------------+----------+
 *            |<--------------------------- covered by the checksum ------------------------------->|
 *   |<------------------------------ length -------------------------------------------->|
 * </pre>
 *
 * <p>All fields are little endian. {@code length} is the length of header and state, without the zeroes that fill the last sector. The
 * checksum covers the length and the zeroes, too. Chunks are numbered from 1. With the chunk's number and the snapshot's index and term, a
 * reader detects a chunk that is in the wrong place or file.
 *
 * <p>Threading: stateless. Ownership: the caller keeps its buffers.
 */
final class ChunkLayout {
    static final int HEADER_LENGTH = SnapshotShape.CHUNK_HEADER_LENGTH;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int CHECKSUM_OFFSET = 0;
    private static final int CHECKSUM_START_OFFSET = 4;
    private static final int LENGTH_OFFSET = 4;
    private static final int NUMBER_OFFSET = 8;
    private static final int RESERVED_OFFSET = 12;
    private static final int INDEX_OFFSET = 16;
    private static final int TERM_OFFSET = 24;

    private ChunkLayout() {}

    /**
     * Writes the header and the checksum of the chunk at offset 0 of the buffer. The buffer must already contain the state.
     *
     * @param length length of header and state in bytes
     * @param partLength length up to the end of the last sector; the bytes after the state are set to zero
     */
    static void seal(
            final MutableDirectBuffer chunk,
            final int length,
            final int partLength,
            final int number,
            final SnapshotHead head,
            final FrameChecksum checksum) {
        chunk.putInt(LENGTH_OFFSET, length, ORDER);
        chunk.putInt(NUMBER_OFFSET, number, ORDER);
        chunk.putInt(RESERVED_OFFSET, 0, ORDER);
        chunk.putLong(INDEX_OFFSET, head.index(), ORDER);
        chunk.putLong(TERM_OFFSET, head.term(), ORDER);
        chunk.setMemory(length, partLength - length, (byte) 0);
        chunk.putInt(CHECKSUM_OFFSET, compute(chunk, partLength, checksum), ORDER);
    }

    /** Returns the length of header and state in bytes. */
    static int length(final DirectBuffer chunk) {
        return chunk.getInt(LENGTH_OFFSET, ORDER);
    }

    static int checksum(final DirectBuffer chunk) {
        return chunk.getInt(CHECKSUM_OFFSET, ORDER);
    }

    /** Checks a chunk at offset 0 of the buffer. Returns a description of the problem, or null if it is the expected chunk. */
    static @Nullable String faultOf(
            final DirectBuffer chunk,
            final int number,
            final SnapshotHead head,
            final SnapshotShape shape,
            final FrameChecksum checksum) {
        final int partLength = shape.length(number);
        if (compute(chunk, partLength, checksum) != checksum(chunk)) {
            return "bytes with a wrong checksum";
        }
        final int foundNumber = chunk.getInt(NUMBER_OFFSET, ORDER);
        final long index = chunk.getLong(INDEX_OFFSET, ORDER);
        final long term = chunk.getLong(TERM_OFFSET, ORDER);
        if (foundNumber != number || index != head.index() || term != head.term()) {
            return "chunk " + foundNumber + " of the snapshot of index " + index + ", term " + term;
        }
        // All chunks except the last one are full. In the last chunk, the state ends within the final sector.
        final int length = length(chunk);
        final int least = number < shape.chunkCount()
                ? partLength
                : Math.max(HEADER_LENGTH, partLength - SnapshotHead.LENGTH) + 1;
        return length < least || length > partLength
                ? "an invalid length of " + length + " bytes in a chunk of " + partLength + " bytes"
                : null;
    }

    private static int compute(final DirectBuffer chunk, final int partLength, final FrameChecksum checksum) {
        return checksum.compute(chunk, CHECKSUM_START_OFFSET, partLength - CHECKSUM_START_OFFSET);
    }
}
