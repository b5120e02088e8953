package io.balsa.snapshot;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.SessionOpenPayload;
import io.balsa.codec.StoredRecord;
import io.balsa.consensus.membership.Membership;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.Folders;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Copies snapshots to backups, and backups into new data directories. Each part is checked during the copy. A copy appears under its name
 * only when it is complete.
 *
 * <p>Threading: stateless; does blocking disk I/O. Errors: {@link StorageException}. A failed copy leaves no file. A crash may leave a file
 * whose name ends with {@value #UNFINISHED}.
 */
public final class SnapshotCopy {
    private static final String UNFINISHED = ".unfinished";

    private SnapshotCopy() {}

    /**
     * Reads and checks a whole file.
     *
     * @param progress receives the number of bytes of each chunk, after the chunk was read
     * @return the description of the snapshot
     * @throws StorageException if the file is damaged, is not a snapshot, or is the snapshot of a witness
     */
    public static SnapshotFile verify(final Disk disk, final Path file, final LongConsumer progress) {
        try (SnapshotReader reader = SnapshotReader.open(disk, file)) {
            requireState(reader);
            reader.verify(progress);
            return reader.file();
        }
    }

    /**
     * Reads only the head and the end of a file and returns the description of the snapshot.
     *
     * @throws StorageException if head or end are damaged, or the file is not a snapshot
     */
    public static SnapshotFile describe(final Disk disk, final Path file) {
        try (SnapshotReader reader = SnapshotReader.open(disk, file)) {
            return reader.file();
        }
    }

    /**
     * Returns the newest snapshot file in a data directory, or null if there is none. Compares only the file names, and does not read the
     * files.
     *
     * @throws StorageException if the directory cannot be listed
     */
    public static @Nullable Path newest(final Disk disk, final Path dataDirectory) {
        final Path directory = dataDirectory.resolve(SnapshotStore.DIRECTORY);
        try {
            return !disk.isDirectory(directory)
                    ? null
                    : disk.list(directory).stream()
                            .filter(file -> SnapshotNames.nameOf(file).endsWith(SnapshotNames.SNAPSHOT))
                            .max(Comparator.naturalOrder())
                            .orElse(null);
        } catch (final IOException e) {
            throw StorageException.of("snapshots cannot be listed", directory, e);
        }
    }

    /**
     * Copies a snapshot byte for byte, and packs its files into the copy.
     * Verifies the copy before it is renamed to its final name.
     *
     * @param to path of the copy, which must not exist yet
     */
    public static SnapshotFile copy(final Disk disk, final Path from, final Path to, final LongConsumer progress) {
        return copy(disk, SnapshotReader.open(disk, from), to, head -> head, progress);
    }

    /** Same as {@link #copy(Disk, Path, Path, LongConsumer)} for an open file, for example a file on another machine. Closes the file. */
    public static SnapshotFile copy(final Disk disk, final DiskFile from, final Path to, final LongConsumer progress) {
        return copy(disk, SnapshotReader.of(disk, from), to, head -> head, progress);
    }

    /** Copies a snapshot with a changed head, and closes the reader. The change must not affect how the content is read. */
    public static SnapshotFile copy(
            final Disk disk,
            final SnapshotReader from,
            final Path to,
            final UnaryOperator<SnapshotHead> change,
            final LongConsumer progress) {
        try (from) {
            return write(disk, from, change.apply(from.head()), to, from.head().hasFiles(), progress);
        }
    }

    /**
     * Copies a backup into a new data directory, where it becomes the first snapshot. The copy has the same state as the backup. But the
     * head of the copy names the new node as its writer and lists the new members. So nodes of the old cluster do not mistake the copy for
     * one of their snapshots.
     *
     * @param dataDirectory data directory of the new node, which must not be running
     * @param owner the new node
     * @param membership first membership of the new cluster
     */
    public static SnapshotFile adopt(
            final Disk disk,
            final Path from,
            final Path dataDirectory,
            final StorageIdentity owner,
            final Membership membership,
            final LongConsumer progress) {
        return adopt(disk, from, dataDirectory, owner, membership, 0, progress);
    }

    /** Like the other {@code adopt}, but raises the index of the copy to {@code leastIndex}, as if entries without effect had followed. */
    public static SnapshotFile adopt(
            final Disk disk,
            final Path from,
            final Path dataDirectory,
            final StorageIdentity owner,
            final Membership membership,
            final long leastIndex,
            final LongConsumer progress) {
        final Path directory = dataDirectory.resolve(SnapshotStore.DIRECTORY);
        try (SnapshotReader reader = SnapshotReader.open(disk, from)) {
            disk.createDirectories(directory);
            disk.syncDirectory(dataDirectory);
            final SnapshotHead old = reader.head();
            // Always store a limit for the size of responses. All members of the new cluster then use this limit,
            // even if their own settings differ.
            final int limit = old.maxResponseBytes() == 0 ? SessionOpenPayload.FIRST_LIMIT : old.maxResponseBytes();
            final SnapshotHead head = new SnapshotHead(
                            owner, 1, Math.max(old.index(), leastIndex), old.term(), membership, old.chunkLength())
                    .with(limit, old.commandVersion());
            final Path to = directory.resolve(SnapshotNames.name(head.index(), head.term()) + SnapshotNames.SNAPSHOT);
            if (!old.hasFiles()) {
                return write(disk, reader, head, to, false, progress);
            }
            requireFree(disk, to);
            final Path folder = SnapshotNames.folderOf(to, reader.files());
            try {
                unpack(disk, reader, folder, progress);
                return write(disk, reader, head.withFiles(), to, false, progress);
            } catch (final RuntimeException e) {
                delete(disk, folder);
                throw e;
            }
        } catch (final IOException e) {
            throw StorageException.of("snapshot directory cannot be created", directory, e);
        }
    }

    /** Copies the files that a snapshot lists into a new folder, and makes them durable. */
    public static void unpack(
            final Disk disk, final SnapshotReader reader, final Path folder, final LongConsumer progress) {
        try {
            disk.createDirectories(folder);
            int firstPiece = 0;
            for (final ListedFile listed : reader.files()) {
                try (DiskFile file = disk.create(folder.resolve(listed.name()))) {
                    appendPieces(reader, firstPiece, listed.pieceCount(), file, progress);
                    file.force();
                }
                firstPiece += listed.pieceCount();
            }
            disk.syncDirectory(folder);
        } catch (final IOException e) {
            throw StorageException.of("the files of a snapshot cannot be copied", folder, e);
        }
    }

    private static void appendPieces(
            final SnapshotReader reader,
            final int first,
            final int count,
            final DiskFile file,
            final LongConsumer progress)
            throws IOException {
        long position = file.size();
        long forced = position;
        for (int number = first; number < first + count; number++) {
            final ByteBuffer piece = reader.piece(number);
            file.write(position, piece);
            position += piece.limit();
            progress.accept(piece.limit());
            if (position - forced >= SnapshotWriter.FORCE_LENGTH) {
                file.force();
                forced = position;
            }
        }
    }

    /** Returns the length that a copy of a snapshot will have. */
    public static long lengthOfCopy(final Disk disk, final SnapshotFile snapshot) {
        if (!snapshot.head().hasFiles()) {
            return snapshot.length();
        }
        try (SnapshotReader reader = SnapshotReader.open(disk, snapshot.path())) {
            return reader.packedLength();
        }
    }

    private static SnapshotFile write(
            final Disk disk,
            final SnapshotReader reader,
            final SnapshotHead head,
            final Path to,
            final boolean packsFiles,
            final LongConsumer progress) {
        requireState(reader);
        requireFree(disk, to);
        final Path unfinished = to.resolveSibling(SnapshotNames.nameOf(to) + UNFINISHED);
        if (disk.isTaken(unfinished)) {
            // Do not replace the existing file: another process may still be writing it. When that process finishes, it
            // would rename this process's incomplete copy instead of its own.
            throw new StorageException("an unfinished copy already exists: file=" + unfinished
                    + "; if no other process is still writing this file, delete it; otherwise choose another name");
        }
        boolean made = false;
        boolean done = false;
        try {
            try (DiskFile file = disk.create(unfinished)) {
                made = true;
                writeParts(reader, head, file, packsFiles, progress);
            }
            // Report 0 bytes of progress, because these bytes were already reported during the copy. Still call
            // progress, so that the caller can do other work between chunks.
            final long length =
                    verify(disk, unfinished, bytes -> progress.accept(0)).length();
            requireFree(disk, to);
            disk.rename(unfinished, to);
            done = true;
            disk.syncDirectory(Objects.requireNonNull(to.toAbsolutePath().getParent()));
            return new SnapshotFile(to, head, length);
        } catch (final IOException e) {
            throw StorageException.of("snapshot cannot be copied", to, e);
        } finally {
            if (made && !done) {
                delete(disk, unfinished);
            }
        }
    }

    private static void writeParts(
            final SnapshotReader reader,
            final SnapshotHead head,
            final DiskFile file,
            final boolean packsFiles,
            final LongConsumer progress)
            throws IOException {
        final StoredRecord record = new StoredRecord();
        final ChecksumChain found = new ChecksumChain();
        final ChecksumChain written = new ChecksumChain();
        final ByteBuffer bytes = ByteBuffer.allocateDirect(head.chunkLength());
        final UnsafeBuffer chunk = new UnsafeBuffer(bytes);
        head.encode(record);
        found.add(reader.headChecksum());
        written.add(SnapshotHead.checksum(record));
        file.write(0, record.bytes());
        long position = StoredRecord.LENGTH;
        long forced = 0;
        final int endPart = reader.end().chunkCount() + 1;
        for (int number = 1; number < endPart; number++) {
            final int length = reader.partLength(number);
            final DirectBuffer part = reader.part(number);
            found.add(ChunkLayout.checksum(part));
            chunk.putBytes(0, part, 0, length);
            if (head.index() != reader.head().index()) {
                ChunkLayout.seal(chunk, ChunkLayout.length(chunk), length, number, head, new FrameChecksum());
            }
            written.add(ChunkLayout.checksum(chunk));
            file.write(position, bytes.clear().limit(length));
            position += length;
            progress.accept(length);
            if (position - forced >= SnapshotWriter.FORCE_LENGTH) {
                file.force();
                forced = position;
            }
        }
        reader.requireChecksum(found.value());
        final SnapshotEnd end = reader.end();
        new SnapshotEnd(head.index(), end.term(), end.chunkCount(), written.value(), end.contentLength())
                .encode(record);
        file.write(position, record.bytes());
        if (packsFiles) {
            appendPieces(reader, 0, reader.openFiles().pieceCount(), file, progress);
            file.write(file.size(), record.bytes());
        }
        file.force();
    }

    private static void requireState(final SnapshotReader reader) {
        if (!reader.head().hasState()) {
            throw new StorageException("the snapshot of a witness contains no state: file="
                    + reader.file().path() + "; use a snapshot from a full node");
        }
    }

    /** Throws an exception if a file already exists at the path for a new backup. */
    public static void requireFree(final Disk disk, final Path to) {
        if (disk.isTaken(to)) {
            throw new StorageException("file already exists and is not replaced: file=" + to
                    + "; choose another name, or move the file away");
        }
    }

    @SuppressWarnings("EmptyCatch")
    private static void delete(final Disk disk, final Path unfinished) {
        try {
            Folders.delete(disk, unfinished);
        } catch (final IOException e) {
            // Ignore this error: the caller gets the exception of the failed copy. The name of the remaining file shows
            // that it is incomplete.
        }
    }
}
