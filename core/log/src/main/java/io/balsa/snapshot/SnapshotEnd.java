package io.balsa.snapshot;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.codec.sbe.storage.SnapshotEndDecoder;
import io.balsa.codec.sbe.storage.SnapshotEndEncoder;
import org.jspecify.annotations.Nullable;

/**
 * The last record of a snapshot file. It is written last.
 *
 * @param index log index of the snapshot
 * @param term log term of the snapshot
 * @param chunkCount number of chunks between head and end
 * @param checksum combined checksum of the head and all chunks, see {@link ChecksumChain}
 * @param contentLength length of the state in all chunks, in bytes
 */
record SnapshotEnd(long index, long term, int chunkCount, int checksum, long contentLength) {
    /** Encodes this object into a record and adds its checksum. */
    void encode(final StoredRecord record) {
        record.clear();
        new SnapshotEndEncoder()
                .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, new MessageHeaderEncoder())
                .lastIndex(index)
                .lastTerm(term)
                .chunkCount(chunkCount)
                .checksum(checksum)
                .contentLength(contentLength);
        record.seal(SnapshotHead.SEALED_LENGTH);
    }

    /** Decodes a record. Returns null if it is not a valid end record. */
    static @Nullable SnapshotEnd decode(final StoredRecord record) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        if (!record.holds(SnapshotEndDecoder.TEMPLATE_ID, header)) {
            return null;
        }
        final SnapshotEndDecoder end =
                new SnapshotEndDecoder().wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header);
        return new SnapshotEnd(end.lastIndex(), end.lastTerm(), end.chunkCount(), end.checksum(), end.contentLength());
    }

    /** Returns whether this end record matches the head of a file and the lengths of its parts. */
    boolean belongsTo(final SnapshotHead head, final SnapshotShape shape) {
        return index == head.index()
                && term == head.term()
                && chunkCount == shape.chunkCount()
                && contentLength >= 0
                && SnapshotShape.ofContent(contentLength, head.chunkLength()).equals(shape);
    }
}
