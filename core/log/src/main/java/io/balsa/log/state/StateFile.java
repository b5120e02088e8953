package io.balsa.log.state;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.HardStateDecoder;
import io.balsa.codec.sbe.storage.HardStateEncoder;
import io.balsa.codec.sbe.storage.IndexMarkDecoder;
import io.balsa.codec.sbe.storage.IndexMarkEncoder;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageFormat;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.format.TwoSlotFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * The small files that a node cannot start without. Each is a {@link TwoSlotFile} with a term and one more number. It is created with the
 * data directory, so a missing file means damage, and a write needs no new disk space. {@link ReplicaState} explains the values.
 *
 * <p>Threading: immutable. Errors: {@link StorageException} if a file is missing, damaged, unreadable or belongs to another node.
 */
public enum StateFile {
    HARD_STATE("hard-state", "hard state", "a term and a vote"),
    CATCH_UP("catch-up", "loss mark", "a stored log index"),
    MEMBERSHIP("membership", "membership mark", "a stored log index");

    /**
     * Content of a slot.
     *
     * @param sequence the slot with the higher sequence is newer
     * @param term the newest term, or the term of a marked entry. The first release wrote 0 for a mark
     * @param value the vote, or the index of a marked entry
     */
    public record Slot(long sequence, long term, long value) {}

    private final String fileName;
    private final String title;
    private final String content;

    StateFile(final String fileName, final String title, final String content) {
        this.fileName = fileName;
        this.title = title;
        this.content = content;
    }

    public Path pathIn(final Path directory) {
        return directory.resolve(fileName);
    }

    /** Creates the file of a new node, with zeroes as values. Replaces an existing file. */
    public void create(final Disk disk, final Path directory, final StorageIdentity identity) throws IOException {
        try (TwoSlotFile file = TwoSlotFile.create(disk, pathIn(directory))) {
            new Writer(file, identity, new Slot(0, 0, 0)).force();
        }
    }

    /** Returns the newest slot, and changes nothing. */
    public Slot read(final Disk disk, final Path directory, final StorageIdentity identity) {
        return newest(inspect(disk, directory, identity), directory);
    }

    /** Returns both slots, and changes nothing. A damaged slot is null. */
    public List<@Nullable Slot> inspect(final Disk disk, final Path directory, final StorageIdentity identity) {
        try (TwoSlotFile file = TwoSlotFile.openToRead(disk, pathIn(directory))) {
            return slotsOf(file, identity);
        } catch (final IOException e) {
            throw StorageException.of(title + " cannot be read", pathIn(directory), e);
        }
    }

    /** Opens the file and writes it again. That replaces a damaged or older slot, and saves content that is only in the page cache. */
    public Writer open(final Disk disk, final Path directory, final StorageIdentity identity) {
        TwoSlotFile unused = null;
        try {
            unused = TwoSlotFile.open(disk, pathIn(directory));
            final Writer writer = new Writer(unused, identity, newest(slotsOf(unused, identity), directory));
            writer.force();
            unused = null;
            return writer;
        } catch (final IOException e) {
            throw StorageException.of(title + " cannot be read", pathIn(directory), e);
        } finally {
            CloseHelper.quietClose(unused);
        }
    }

    private Slot newest(final List<@Nullable Slot> slots, final Path directory) {
        return slots.stream()
                .filter(Objects::nonNull)
                .max(Comparator.comparingLong(Slot::sequence))
                .orElseThrow(() -> Damage.at(pathIn(directory), 0, content, "wrong checksums in both slots"));
    }

    private List<@Nullable Slot> slotsOf(final TwoSlotFile file, final StorageIdentity identity) {
        final List<@Nullable Slot> slots = new ArrayList<>();
        final StoredRecord record = new StoredRecord();
        for (int slot = 0; slot < TwoSlotFile.SLOTS; slot++) {
            file.read(slot, record);
            slots.add(decode(record, file.path(), identity));
        }
        return slots;
    }

    private @Nullable Slot decode(final StoredRecord record, final Path path, final StorageIdentity identity) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder();
        if (!record.holds(this == HARD_STATE ? HardStateDecoder.TEMPLATE_ID : IndexMarkDecoder.TEMPLATE_ID, header)) {
            return null;
        }
        if (this == HARD_STATE) {
            final HardStateDecoder state =
                    new HardStateDecoder().wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header);
            StorageFormat.check(path, state.formatVersion());
            identity.requireSame(path, new StorageIdentity(state.clusterId(), state.nodeId(), state.incarnation()));
            return new Slot(state.sequence(), state.term(), state.votedFor());
        }
        final IndexMarkDecoder mark =
                new IndexMarkDecoder().wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header);
        StorageFormat.check(path, mark.formatVersion());
        identity.requireSame(path, new StorageIdentity(mark.clusterId(), mark.nodeId(), mark.incarnation()));
        return new Slot(mark.sequence(), mark.untilTerm(), mark.untilIndex());
    }

    /**
     * Keeps a file open, so that a write needs no file descriptor and no direct memory. All nodes write the membership mark for the same
     * entry, so a lack of either could stop them together.
     *
     * <p>Threading: one thread stores; any thread reads or syncs. After a failed write, the file rejects all further syncs.
     */
    public final class Writer implements AutoCloseable {
        private final TwoSlotFile file;
        private final StorageIdentity identity;
        private final StoredRecord record = new StoredRecord();
        private volatile Slot stored;
        private volatile long forcedSequence;
        private @Nullable StorageException failure;

        private Writer(final TwoSlotFile file, final StorageIdentity identity, final Slot found) {
            this.file = file;
            this.identity = identity;
            stored = new Slot(found.sequence() + 1, found.term(), found.value());
        }

        Slot stored() {
            return stored;
        }

        /** Stores values in memory. */
        public void store(final long term, final long value) {
            final Slot before = stored;
            if (term != before.term() || value != before.value()) {
                stored = new Slot(before.sequence() + 1, term, value);
            }
        }

        boolean isForced() {
            return stored.sequence() == forcedSequence;
        }

        /** Makes the stored values durable. After a crash, the file holds the new values or the previous ones. */
        public synchronized void force() {
            if (failure != null) {
                throw new StorageException(
                        "an earlier write of the " + title + " failed: " + failure.getMessage(), failure);
            }
            final Slot slot = stored;
            if (slot.sequence() == forcedSequence) {
                return;
            }
            try {
                encode(slot);
                file.writeBoth(record);
                forcedSequence = slot.sequence();
            } catch (final IOException e) {
                failure = StorageException.of(title + " cannot be written", file.path(), e);
                throw failure;
            }
        }

        private void encode(final Slot slot) {
            if (StateFile.this == HARD_STATE) {
                new HardStateEncoder()
                        .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, new MessageHeaderEncoder())
                        .formatVersion(StorageFormat.VERSION)
                        .nodeId(identity.nodeId())
                        .clusterId(identity.clusterId())
                        .incarnation(identity.incarnation())
                        .sequence(slot.sequence())
                        .term(slot.term())
                        .votedFor((int) slot.value());
                record.seal(HardStateEncoder.BLOCK_LENGTH);
            } else {
                new IndexMarkEncoder()
                        .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, new MessageHeaderEncoder())
                        .formatVersion(StorageFormat.VERSION)
                        .nodeId(identity.nodeId())
                        .clusterId(identity.clusterId())
                        .incarnation(identity.incarnation())
                        .sequence(slot.sequence())
                        .untilIndex(slot.value())
                        .untilTerm(slot.term());
                record.seal(IndexMarkEncoder.BLOCK_LENGTH);
            }
        }

        /** Closes the file without a sync. */
        @Override
        public void close() {
            CloseHelper.quietClose(file);
        }
    }
}
