package io.balsa.snapshot;

import io.balsa.codec.StoredRecord;
import org.agrona.BitUtil;

/**
 * Computes the positions of the parts in a snapshot file. Part 0 is the head. The chunks follow, and the last part is the end record.
 *
 * @param fileLength length of the file in bytes
 * @param chunkLength length of each chunk in bytes; only the last chunk can be shorter
 */
record SnapshotShape(long fileLength, int chunkLength) {
    /** Number of bytes in a chunk before its piece of the state. */
    static final int CHUNK_HEADER_LENGTH = 32;

    private static final int RECORD_LENGTH = StoredRecord.LENGTH;
    /** Combined length of the head and the end record, in bytes. */
    private static final long LEAST_LENGTH = 2L * RECORD_LENGTH;

    /** Returns whether a snapshot file can have this length. The check does not depend on the file's actual chunk length. */
    static boolean isFileLength(final long length) {
        final long mostParts = (length - LEAST_LENGTH) / SnapshotConfig.MIN_CHUNK_LENGTH;
        return length >= LEAST_LENGTH && length % RECORD_LENGTH == 0 && mostParts < Integer.MAX_VALUE - 2;
    }

    /** Returns the shape of a file for a state of the given length. */
    static SnapshotShape ofContent(final long contentLength, final int chunkLength) {
        final int perChunk = chunkLength - CHUNK_HEADER_LENGTH;
        final long full = contentLength / perChunk;
        final long rest = contentLength % perChunk;
        final long last = rest == 0 ? 0 : BitUtil.align(rest + CHUNK_HEADER_LENGTH, RECORD_LENGTH);
        return new SnapshotShape(LEAST_LENGTH + full * chunkLength + last, chunkLength);
    }

    int chunkCount() {
        return (int) ((fileLength - LEAST_LENGTH + chunkLength - 1) / chunkLength);
    }

    int partCount() {
        return chunkCount() + 2;
    }

    /** Returns the number of the last part. */
    int endPart() {
        return chunkCount() + 1;
    }

    boolean isChunk(final int part) {
        return part > 0 && part < endPart();
    }

    long offset(final int part) {
        if (part == endPart()) {
            return fileLength - RECORD_LENGTH;
        }
        return part == 0 ? 0 : RECORD_LENGTH + (part - 1L) * chunkLength;
    }

    int length(final int part) {
        return isChunk(part) ? (int) Math.min(chunkLength, fileLength - RECORD_LENGTH - offset(part)) : RECORD_LENGTH;
    }
}
