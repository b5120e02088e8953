package io.balsa.log.state;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderEncoder;
import io.balsa.codec.sbe.storage.OriginMarkDecoder;
import io.balsa.codec.sbe.storage.OriginMarkEncoder;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageFormat;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.format.TwoSlotFile;
import java.io.IOException;
import java.nio.file.Path;

/**
 * The file {@code origin} in the data directory. It stores the log's committed {@link Origin} (its random id). The origin is also in a log
 * entry, but that entry may have been deleted.
 *
 * <p>Older releases ignore the file. When they create a new data directory, they may leave the file of an earlier node in place. So the
 * file counts as empty if it was written for another data directory. It also counts as empty if it is damaged or missing. The next write
 * replaces it.
 *
 * <p>Threading: immutable; one thread writes. Errors: {@link IOException}.
 *
 * @param origin the origin, or {@link Origin#NONE}
 * @param isAwaited whether the origin is pending, or was stored at the start of a snapshot transfer, which may never have ended
 */
public record OriginMark(Origin origin, boolean isAwaited) {
    private static final String FILE = "origin";
    /** No origin. */
    public static final OriginMark NONE = new OriginMark(Origin.NONE, false);

    /** Returns the mark of a log that starts after the last entry of a backup. Its origin is committed from the start. */
    public static OriginMark restored(final long number, final long index, final long term) {
        return new OriginMark(new Origin(number, index, term), false);
    }

    /** Returns the mark of a restored cluster, whose first leader has yet to write the origin. */
    public static OriginMark pending(final long digest, final long index, final long term) {
        return new OriginMark(Origin.pending(digest, index, term), true);
    }

    /** Returns the path of the file in a data directory. */
    public static Path pathIn(final Path directory) {
        return directory.resolve(FILE);
    }

    /** Creates the file in advance, so that a later write needs no disk space. */
    public static void prepare(final Disk disk, final Path directory, final StorageIdentity identity)
            throws IOException {
        final Path path = pathIn(directory);
        if (disk.exists(path)) {
            // Write the content again to make it durable. So far, it may be only in the page cache.
            write(disk, directory, identity, find(disk, path, identity));
        } else {
            create(disk, path, encode(NONE, identity));
            disk.syncDirectory(directory);
        }
    }

    /** Returns the stored mark. If no mark can be read, returns a mark without an origin. */
    public static OriginMark read(final Disk disk, final Path directory, final StorageIdentity identity) {
        final Path path = pathIn(directory);
        try {
            return disk.exists(path) ? find(disk, path, identity) : NONE;
        } catch (final IOException e) {
            return NONE;
        }
    }

    /**
     * Returns the mark in a file. If the file is damaged or missing, returns a mark without an origin.
     *
     * @throws IOException if the file cannot be opened; its content is then unknown
     */
    static OriginMark find(final Disk disk, final Path path, final StorageIdentity identity) throws IOException {
        try (TwoSlotFile file = TwoSlotFile.openToRead(disk, path)) {
            final StoredRecord record = new StoredRecord();
            final MessageHeaderDecoder header = new MessageHeaderDecoder();
            // Use the first intact slot. If slot 0 is intact, it holds the last completed write or a newer one.
            for (int slot = 0; slot < TwoSlotFile.SLOTS; slot++) {
                file.read(slot, record);
                if (record.holds(OriginMarkDecoder.TEMPLATE_ID, header)) {
                    return decode(record, header, path, identity);
                }
            }
            return NONE;
        } catch (final StorageException e) {
            return NONE;
        }
    }

    /** Durably stores a mark. After a crash, the file holds the new mark or the previous one. */
    static void write(final Disk disk, final Path directory, final StorageIdentity identity, final OriginMark mark)
            throws IOException {
        try (TwoSlotFile file = TwoSlotFile.open(disk, pathIn(directory))) {
            final StoredRecord before = new StoredRecord();
            for (int slot = 0; slot < TwoSlotFile.SLOTS; slot++) {
                file.read(slot, before);
            }
            file.writeBoth(encode(mark, identity));
        } catch (final StorageException e) {
            create(disk, pathIn(directory), encode(mark, identity));
            disk.syncDirectory(directory);
        }
    }

    private static void create(final Disk disk, final Path path, final StoredRecord record) throws IOException {
        try (TwoSlotFile file = TwoSlotFile.create(disk, path)) {
            file.writeBoth(record);
        }
    }

    private static OriginMark decode(
            final StoredRecord record,
            final MessageHeaderDecoder header,
            final Path path,
            final StorageIdentity identity) {
        final OriginMarkDecoder mark =
                new OriginMarkDecoder().wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, header);
        StorageFormat.check(path, mark.formatVersion());
        identity.requireSame(path, new StorageIdentity(mark.clusterId(), mark.nodeId(), mark.incarnation()));
        return new OriginMark(new Origin(mark.origin(), mark.index(), mark.term()), mark.awaited() != 0);
    }

    private static StoredRecord encode(final OriginMark mark, final StorageIdentity identity) {
        final StoredRecord record = new StoredRecord();
        new OriginMarkEncoder()
                .wrapAndApplyHeader(record.buffer(), StoredRecord.MESSAGE_OFFSET, new MessageHeaderEncoder())
                .formatVersion(StorageFormat.VERSION)
                .nodeId(identity.nodeId())
                .clusterId(identity.clusterId())
                .incarnation(identity.incarnation())
                .origin(mark.origin().number())
                .index(mark.origin().index())
                .term(mark.origin().term())
                .awaited(mark.isAwaited() ? 1 : 0);
        record.seal(OriginMarkEncoder.BLOCK_LENGTH);
        return record;
    }
}
