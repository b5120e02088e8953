package io.balsa.snapshot;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Collects the files that a received snapshot lists, in the order of the list.
 *
 * <p>Each file is stored under its {@link ListedFile#identity}, so it also serves a later snapshot that lists it. It has the suffix
 * {@value #PART} until it is checked and synced. A file that one of the node's own snapshots has is checked and linked, not requested.
 *
 * <p>Threading: one thread, which does blocking disk I/O. Ownership: borrows the buffer until it is closed.
 */
final class IncomingFiles implements AutoCloseable {
    private static final String PART = ".part";

    private enum Stage {
        /** The next file is not open yet. */
        BEGINNING,
        /** The file of an own snapshot is being checked. */
        REUSING,
        /** The pieces of an earlier transfer are being checked. */
        RESUMING,
        RECEIVING
    }

    private final SnapshotStore store;
    private final Disk disk;
    private final Path folder;
    private final List<ListedFile> files;
    private final ByteBuffer bytes;
    private final Map<String, Path> ownByIdentity = new HashMap<>();
    private Stage stage = Stage.BEGINNING;
    private @Nullable DiskFile current;
    private int position;
    private int firstPiece;
    private int piece;
    private long unforcedLength;

    /** Deletes the files of earlier transfers that are not in the list. */
    IncomingFiles(final SnapshotStore store, final List<ListedFile> files, final ByteBuffer bytes) throws IOException {
        this.store = store;
        this.files = files;
        this.bytes = bytes;
        disk = store.disk();
        folder = store.folders().incoming();
        disk.createDirectories(folder);
        final Set<Path> unlisted = new TreeSet<>(disk.list(folder));
        for (final ListedFile file : files) {
            unlisted.remove(wholePath(file));
            unlisted.remove(partPath(file));
        }
        for (final Path path : unlisted) {
            disk.delete(path);
        }
        for (final SnapshotFile own : store.visible()) {
            final List<ListedFile> listed = store.filesListedIn(own.path());
            final Path ownFolder = SnapshotNames.folderOf(own.path(), listed);
            listed.forEach(file -> ownByIdentity.put(file.identity(), ownFolder.resolve(file.name())));
        }
        requireRoom();
    }

    /** Refuses a transfer that cannot fit. It would fill the disk again and again, and the state machine stops at a full disk. */
    private void requireRoom() throws IOException {
        final long missingBytes = files.stream()
                        .filter(file -> !ownByIdentity.containsKey(file.identity()) || disk.exists(wholePath(file)))
                        .mapToLong(ListedFile::length)
                        .sum()
                - store.folders().incomingBytes();
        final long freeBytes = disk.freeBytes(folder).getAsLong();
        if (missingBytes > freeBytes) {
            throw new DiskFullException("no room for the files of a snapshot beside the current state: folder=" + folder
                    + ", needed bytes=" + missingBytes + ", free bytes=" + freeBytes + "; make room on that disk");
        }
    }

    /** Returns the number of the next missing piece, counted over all files. */
    int wantedPiece() {
        return firstPiece + piece;
    }

    /** Returns whether the next piece must come from another node. Otherwise, the caller must call {@link #step}. */
    boolean isWaiting() {
        return stage == Stage.RECEIVING && piece < files.get(position).pieceCount();
    }

    boolean isComplete() {
        return position == files.size();
    }

    SyncedFiles result() {
        return new SyncedFiles(files, this::wholePath);
    }

    /** Stores the wanted piece, and returns false if it is damaged. */
    boolean onPiece(final DirectBuffer buffer, final int offset, final int length) throws IOException {
        final ListedFile file = files.get(position);
        if (length != file.lengthOf(piece)) {
            return false;
        }
        buffer.getBytes(offset, bytes.clear().limit(length), length);
        if (ListedFile.checksumOf(bytes) != file.checksum(piece)) {
            return false;
        }
        write(file);
        if (piece == file.pieceCount()) {
            // Open the next file now, because its first piece is probably the next message.
            end(file);
            step();
        }
        return true;
    }

    /** Does one step that needs no other node. */
    void step() throws IOException {
        if (isComplete()) {
            return;
        }
        final ListedFile file = files.get(position);
        if (stage == Stage.BEGINNING) {
            begin(file);
        } else if (piece == file.pieceCount()) {
            end(file);
        } else if (stage == Stage.REUSING) {
            if (hasPiece(file)) {
                piece++;
            } else {
                close();
            }
        } else if (hasPiece(file)) {
            // After a failed sync, the piece may be only in the page cache. A later sync saves only new writes.
            write(file);
        } else {
            stage = Stage.RECEIVING;
        }
    }

    private void begin(final ListedFile file) throws IOException {
        final Path own = ownByIdentity.remove(file.identity());
        if (disk.exists(wholePath(file))) {
            next(file);
        } else if (own != null && disk.exists(own)) {
            current = disk.openToRead(own);
            stage = Stage.REUSING;
        } else if (disk.exists(partPath(file))) {
            current = disk.open(partPath(file));
            stage = Stage.RESUMING;
        } else {
            current = disk.create(partPath(file));
            disk.syncDirectory(folder);
            stage = Stage.RECEIVING;
        }
    }

    private boolean hasPiece(final ListedFile file) {
        try {
            return file.readsIntact(Objects.requireNonNull(current), 0, piece, bytes);
        } catch (final IOException e) {
            // The file is too short or unreadable, so another node must send the piece.
            return false;
        }
    }

    private void write(final ListedFile file) throws IOException {
        final DiskFile target = Objects.requireNonNull(current);
        unforcedLength += bytes.remaining();
        store.write(target, file.offsetOf(piece++), bytes);
        if (unforcedLength >= SnapshotWriter.FORCE_LENGTH) {
            target.force();
            unforcedLength = 0;
        }
    }

    private void end(final ListedFile file) throws IOException {
        final DiskFile whole = Objects.requireNonNull(current);
        if (stage != Stage.REUSING) {
            whole.force();
            disk.rename(whole.path(), wholePath(file));
            next(file);
        } else if (whole.size() == file.length() && disk.exists(whole.path())) {
            disk.link(whole.path(), wholePath(file));
            next(file);
        }
        close();
    }

    private void next(final ListedFile file) {
        position++;
        firstPiece += file.pieceCount();
    }

    private Path wholePath(final ListedFile file) {
        return folder.resolve(file.identity());
    }

    private Path partPath(final ListedFile file) {
        return folder.resolve(file.identity() + PART);
    }

    /** Closes the current file. A further step would begin it again. */
    @Override
    public void close() {
        CloseHelper.quietClose(current);
        current = null;
        stage = Stage.BEGINNING;
        piece = 0;
        unforcedLength = 0;
    }
}
