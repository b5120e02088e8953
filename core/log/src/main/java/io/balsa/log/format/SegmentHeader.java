package io.balsa.log.format;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.codec.sbe.storage.SegmentHeadDecoder;
import io.balsa.codec.sbe.storage.SegmentHeadEncoder;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageFormat;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.format.SegmentReport.FoundDamage;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The header of a segment file. It is written once, before the first entry.
 *
 * @param identity the node that wrote the file
 * @param sequence number of the segment, as in the file name; numbers start at 1 and have no gaps
 * @param firstIndex log index of the first entry
 * @param previousTerm term of the entry before the first one, 0 if there was none
 * @param capacity offset at which the room for entries ends. This is the end of the file, unless the checksums of {@link StaleSectors}
 *     follow
 */
public record SegmentHeader(StorageIdentity identity, long sequence, long firstIndex, long previousTerm, int capacity) {
    /** Writes the header to a record. */
    public void encode(final StoredRecord record) {
        record.clear();
        new SegmentHeadEncoder()
                .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, new MessageHeaderEncoder())
                .formatVersion(StorageFormat.VERSION)
                .nodeId(identity.nodeId())
                .clusterId(identity.clusterId())
                .incarnation(identity.incarnation())
                .sequence(sequence)
                .firstIndex(firstIndex)
                .previousTerm(previousTerm)
                .capacity(capacity);
        record.seal(SegmentHeadEncoder.BLOCK_LENGTH);
    }

    /**
     * Reads the header of a segment and checks that the header belongs to this file.
     *
     * @throws StorageException if the header is damaged, has another format, belongs to another node, or is a copy of another segment
     */
    public static SegmentHeader decode(
            final StoredRecord record,
            final Path file,
            final StorageIdentity identity,
            final long sequence,
            final long fileLength) {
        requireOwn(record, file, identity);
        final FoundDamage damage = damageOf(record, sequence, fileLength);
        if (damage != null) {
            throw Damage.at(file, damage.offset(), damage.expected(), damage.found());
        }
        final SegmentHeadDecoder head = new SegmentHeadDecoder()
                .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, new MessageHeaderDecoder());
        return new SegmentHeader(identity, sequence, head.firstIndex(), head.previousTerm(), head.capacity());
    }

    /** Returns why a record is not the correct header for this file, or null if it is. */
    public static @Nullable FoundDamage damageOf(
            final StoredRecord record, final long sequence, final long fileLength) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        if (!record.holds(SegmentHeadDecoder.TEMPLATE_ID, header)) {
            final String found =
                    record.isZero() ? "only zeroes, although a later segment exists" : "bytes with a wrong checksum";
            return new FoundDamage(SegmentLayout.HEADER_OFFSET, "a segment header", found, true);
        }
        final SegmentHeadDecoder head =
                new SegmentHeadDecoder().wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header);
        if (head.sequence() != sequence) {
            return new FoundDamage(
                    SegmentLayout.HEADER_OFFSET, "segment " + sequence, "segment " + head.sequence(), true);
        }
        return head.capacity() == fileLength
                ? null
                : new FoundDamage(fileLength, "a file of " + head.capacity() + " bytes", fileLength + " bytes", true);
    }

    /** Reads only the header of a file; returns the same as {@link #firstIndexOf(StoredRecord)}. */
    public static long firstIndexOf(final Disk disk, final Path file) throws IOException {
        final StoredRecord record = new StoredRecord();
        try (DiskFile opened = disk.openToRead(file)) {
            if (opened.size() >= StoredRecord.LENGTH) {
                opened.read(SegmentLayout.HEADER_OFFSET, record.bytes());
            }
        }
        return firstIndexOf(record);
    }

    /** Returns the index of the first entry of a segment, or 0 if the header is damaged or not written yet. */
    public static long firstIndexOf(final StoredRecord record) {
        final SegmentHeader header = intact(record);
        return header == null ? 0 : header.firstIndex();
    }

    /**
     * Decodes the header from a record. Returns null if the record is damaged or not written yet. Does not check that the header belongs to
     * this node or file.
     */
    public static @Nullable SegmentHeader intact(final StoredRecord record) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        if (!record.holds(SegmentHeadDecoder.TEMPLATE_ID, header)) {
            return null;
        }
        final SegmentHeadDecoder head =
                new SegmentHeadDecoder().wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header);
        return new SegmentHeader(
                new StorageIdentity(head.clusterId(), head.nodeId(), head.incarnation()),
                head.sequence(),
                head.firstIndex(),
                head.previousTerm(),
                head.capacity());
    }

    /**
     * Rejects an intact header that has another format or belongs to another node.
     *
     * @throws StorageException with the expected and the found value
     */
    public static void requireOwn(final StoredRecord record, final Path file, final StorageIdentity identity) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        if (record.holds(SegmentHeadDecoder.TEMPLATE_ID, header)) {
            final SegmentHeadDecoder head =
                    new SegmentHeadDecoder().wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header);
            StorageFormat.check(file, head.formatVersion());
            identity.requireSame(file, new StorageIdentity(head.clusterId(), head.nodeId(), head.incarnation()));
        }
    }
}
