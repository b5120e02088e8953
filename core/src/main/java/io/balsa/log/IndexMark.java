package io.balsa.log;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.IndexMarkDecoder;
import io.balsa.codec.sbe.storage.IndexMarkEncoder;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageFormat;
import io.balsa.disk.StorageIdentity;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A {@link TwoSlotFile} that stores an index of the log, so that the node still knows it after a restart. The file is created with the data
 * directory and holds 0 until an index, the <em>mark</em>, is set. So a missing file means damage, not an unset mark. Setting a mark needs
 * no new disk space.
 *
 * <p>Threading: immutable; each mark has one writing thread. Errors: {@link IOException}, and {@link StorageException} for a damaged file.
 */
final class IndexMark {
    /**
     * Last index that the node may have acknowledged before a repair removed entries. Until the node has these entries again, its vote
     * could help elect a leader that lacks them.
     */
    static final IndexMark CATCH_UP = new IndexMark("catch-up");
    /**
     * Index of the last membership change that took effect, and is therefore committed. Without this mark, a restarted node could ask the
     * previous members for votes, and those members may no longer exist.
     */
    static final IndexMark MEMBERSHIP = new IndexMark("membership");

    private final String fileName;

    private IndexMark(final String fileName) {
        this.fileName = fileName;
    }

    /** Content of a slot; the slot with the higher sequence is newer. */
    private record Slot(long sequence, long untilIndex, long untilTerm) {}

    /** Creates this mark's file, with index 0, for a new node. */
    void create(final Disk disk, final Path directory, final StorageIdentity identity) throws IOException {
        try (TwoSlotFile file = TwoSlotFile.create(disk, directory.resolve(fileName))) {
            final StoredRecord record = new StoredRecord();
            encode(new Slot(1, 0, 0), identity, record);
            file.writeBoth(record);
        }
    }

    /** Returns the index, 0 for none. */
    long read(final Disk disk, final Path directory, final StorageIdentity identity) throws IOException {
        try (TwoSlotFile file = TwoSlotFile.openToRead(disk, directory.resolve(fileName))) {
            return newest(file, identity).untilIndex();
        }
    }

    /** Returns the term of the entry at the index, 0 if unknown. */
    long readTerm(final Disk disk, final Path directory, final StorageIdentity identity) throws IOException {
        try (TwoSlotFile file = TwoSlotFile.openToRead(disk, directory.resolve(fileName))) {
            return newest(file, identity).untilTerm();
        }
    }

    /** Opens the file and durably sets the mark. Stores only the index, not the term of its entry. */
    void write(final Disk disk, final Path directory, final StorageIdentity identity, final long untilIndex)
            throws IOException {
        try (Writer writer = openToWrite(disk, directory, identity)) {
            writer.write(untilIndex, 0);
        }
    }

    /** Opens the file, and writes its content again to make it durable. Before this write, the content may be only in the page cache. */
    Writer openToWrite(final Disk disk, final Path directory, final StorageIdentity identity) throws IOException {
        final TwoSlotFile file = TwoSlotFile.open(disk, directory.resolve(fileName));
        boolean done = false;
        try {
            final Slot slot = newest(file, identity);
            // Keep the sequence number, so that the bytes stay the same. The preview of a log repair also runs this
            // code, and must change nothing.
            final Writer writer = new Writer(file, identity, slot.sequence() - 1);
            writer.write(slot.untilIndex(), slot.untilTerm());
            done = true;
            return writer;
        } finally {
            if (!done) {
                file.close();
            }
        }
    }

    /**
     * Keeps the file of a mark open. So the node can set the mark even if the process has run out of file descriptors and direct memory.
     */
    static final class Writer implements AutoCloseable {
        private final TwoSlotFile file;
        private final StorageIdentity identity;
        private final StoredRecord record = new StoredRecord();
        private long sequence;

        private Writer(final TwoSlotFile file, final StorageIdentity identity, final long sequence) {
            this.file = file;
            this.identity = identity;
            this.sequence = sequence;
        }

        /**
         * Durably sets the mark. After a crash, the file holds the new mark or the previous one.
         *
         * @param untilTerm term of the entry at the index, 0 if the mark needs none
         */
        void write(final long untilIndex, final long untilTerm) throws IOException {
            sequence++;
            encode(new Slot(sequence, untilIndex, untilTerm), identity, record);
            file.writeBoth(record);
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    private static Slot newest(final TwoSlotFile file, final StorageIdentity identity) throws IOException {
        Slot newest = null;
        final StoredRecord record = new StoredRecord();
        for (int number = 0; number < TwoSlotFile.SLOTS; number++) {
            file.read(number, record);
            final Slot slot = decode(record, file.path(), identity);
            if (slot != null && (newest == null || slot.sequence() > newest.sequence())) {
                newest = slot;
            }
        }
        if (newest == null) {
            throw Damage.at(file.path(), 0, "a stored log index", "bytes with a wrong checksum");
        }
        return newest;
    }

    private static @Nullable Slot decode(final StoredRecord record, final Path path, final StorageIdentity identity) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        if (!record.holds(IndexMarkDecoder.TEMPLATE_ID, header)) {
            return null;
        }
        final IndexMarkDecoder mark =
                new IndexMarkDecoder().wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header);
        StorageFormat.check(path, mark.formatVersion());
        identity.requireSame(path, new StorageIdentity(mark.clusterId(), mark.nodeId(), mark.incarnation()));
        // The first release wrote no term, so the field is zero in its files.
        return new Slot(mark.sequence(), mark.untilIndex(), mark.untilTerm());
    }

    private static void encode(final Slot slot, final StorageIdentity identity, final StoredRecord record) {
        new IndexMarkEncoder()
                .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, new MessageHeaderEncoder())
                .formatVersion(StorageFormat.VERSION)
                .nodeId(identity.nodeId())
                .clusterId(identity.clusterId())
                .incarnation(identity.incarnation())
                .sequence(slot.sequence())
                .untilIndex(slot.untilIndex())
                .untilTerm(slot.untilTerm());
        record.seal(IndexMarkEncoder.BLOCK_LENGTH);
    }
}
