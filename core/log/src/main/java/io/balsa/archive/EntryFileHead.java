package io.balsa.archive;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.ArchiveHeadDecoder;
import io.balsa.codec.sbe.storage.ArchiveHeadEncoder;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.disk.StorageFormat;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The first record of an entry file. Times are milliseconds since 1970.
 *
 * @param owner the log that the entries come from
 * @param firstIndex index of the first entry
 * @param lastIndex index of the last entry; {@code firstIndex - 1} if the file has no entries
 * @param lastSeal checksum of the entry at {@code lastIndex}, 0 if not known
 * @param lengthBytes end of the durable entries in the file
 * @param createdMs time at which the file was created
 * @param completeMs time up to which the file is complete: no entry committed earlier is missing; 0 if not known
 */
record EntryFileHead(
        ArchiveOwner owner,
        long firstIndex,
        long lastIndex,
        int lastSeal,
        long lengthBytes,
        long createdMs,
        long completeMs) {
    static final int LENGTH = StoredRecord.LENGTH;

    void encode(final StoredRecord record) {
        record.clear();
        new ArchiveHeadEncoder()
                .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, new MessageHeaderEncoder())
                .formatVersion(StorageFormat.VERSION)
                .lastSeal(lastSeal)
                .clusterId(owner.clusterId())
                .origin(owner.origin())
                .firstIndex(firstIndex)
                .lastIndex(lastIndex)
                .lengthBytes(lengthBytes)
                .createdMs(createdMs)
                .completeMs(completeMs)
                .stateMachine(owner.stateMachine());
        record.seal(LENGTH - StoredRecord.MESSAGE_OFFSET - MessageHeaderEncoder.ENCODED_LENGTH);
    }

    /**
     * Decodes a head from a record. Returns null if the record is damaged.
     *
     * @throws io.balsa.disk.StorageException if the record has an unknown format version
     */
    static @Nullable EntryFileHead decode(final StoredRecord record, final Path file) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        if (!record.holds(ArchiveHeadDecoder.TEMPLATE_ID, header)) {
            return null;
        }
        final ArchiveHeadDecoder head =
                new ArchiveHeadDecoder().wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header);
        StorageFormat.check(file, head.formatVersion());
        return new EntryFileHead(
                new ArchiveOwner(head.clusterId(), head.origin(), head.stateMachine()),
                head.firstIndex(),
                head.lastIndex(),
                head.lastSeal(),
                head.lengthBytes(),
                head.createdMs(),
                head.completeMs());
    }
}
