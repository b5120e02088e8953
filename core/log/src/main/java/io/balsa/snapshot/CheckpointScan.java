package io.balsa.snapshot;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Syncs the files of a checkpoint and computes their checksums, one piece per step. A file that is a link to a file of the previous snapshot
 * keeps its checksums, and is not read.
 *
 * <p>If the previous snapshot was found to be damaged, such files are read and compared. New checksums would declare damaged bytes valid, and
 * the node would pass them on.
 *
 * <p>Threading: one thread, which does blocking disk I/O.
 */
public final class CheckpointScan implements AutoCloseable {
    private final Disk disk;
    private final Map<String, Path> paths = new TreeMap<>();
    private final Set<String> sharedNames = new HashSet<>();
    private final Map<String, ListedFile> known = new HashMap<>();
    private final List<ListedFile> files = new ArrayList<>();
    private final Iterator<Path> remaining;
    private final ByteBuffer bytes;
    private boolean isKnownSuspect;
    private @Nullable DiskFile current;
    private long length;
    private long[] checksums = {};
    private int piece;
    private long readBytes;

    /** Lists the finished checkpoint in {@link SnapshotStore#checkpointFolder}. */
    public CheckpointScan(final SnapshotStore store, final SnapshotHead head) throws IOException {
        disk = store.disk();
        for (final Path path : disk.list(store.directory().resolve(SnapshotNames.checkpoint(head)))) {
            final String name = SnapshotNames.nameOf(path);
            if (disk.isDirectory(path) || !ListedFile.isName(name)) {
                throw new IOException("the checkpoint contains a folder or an invalid name: path=" + path
                        + "; the state machine must create only files, with names of " + ListedFile.NAME_RULE);
            }
            paths.put(name, path);
            if (disk.linkCount(path) > 1) {
                sharedNames.add(name);
            }
        }
        remaining = paths.values().iterator();
        final List<Path> snapshots = store.filesOf(SnapshotNames.SNAPSHOT);
        if (!snapshots.isEmpty()) {
            findKnown(store, snapshots.get(snapshots.size() - 1), head.chunkLength());
        }
        bytes = MemoryShortage.allocateTo("write", head.chunkLength());
    }

    private void findKnown(final SnapshotStore store, final Path previous, final int pieceLength) throws IOException {
        isKnownSuspect = store.visible().stream().noneMatch(file -> file.path().equals(previous));
        final List<ListedFile> listed = store.filesListedIn(previous);
        final Path oldFolder = SnapshotNames.folderOf(previous, listed);
        for (final ListedFile file : listed) {
            final Path path = paths.get(file.name());
            final Path old = oldFolder.resolve(file.name());
            if (path != null && file.offsetOf(1) == pieceLength && disk.exists(old) && disk.isSameFile(path, old)) {
                known.put(file.name(), file);
            }
        }
    }

    /**
     * Does the next step, and returns false if none was left.
     *
     * @throws ChangedFileException if a file that the state machine still uses has changed since the previous snapshot
     */
    public boolean step() throws IOException {
        final DiskFile file = current;
        if (file == null) {
            if (!remaining.hasNext()) {
                return false;
            }
            begin(remaining.next());
        } else if (piece < checksums.length) {
            final long offset = (long) piece * bytes.capacity();
            file.read(offset, bytes.clear().limit((int) Math.min(bytes.capacity(), length - offset)));
            checksums[piece++] = ListedFile.checksumOf(bytes);
            readBytes += bytes.limit();
        } else {
            file.force();
            end(file);
        }
        return true;
    }

    private void begin(final Path path) throws IOException {
        final DiskFile file = disk.openToRead(path);
        current = file;
        length = file.size();
        piece = 0;
        checksums = new long[Math.toIntExact(ListedFile.pieceCountOf(length, bytes.capacity()))];
        final ListedFile old = known.get(SnapshotNames.nameOf(path));
        if (old != null && old.length() == length && !isKnownSuspect) {
            Arrays.setAll(checksums, old::checksum);
            end(file);
        }
    }

    private void end(final DiskFile file) throws IOException {
        final String name = SnapshotNames.nameOf(file.path());
        final ListedFile found = new ListedFile(name, length, sharedNames.contains(name), bytes.capacity(), checksums);
        if (!known.getOrDefault(name, found).identity().equals(found.identity())) {
            throw new ChangedFileException(name);
        }
        files.add(found);
        current = null;
        file.close();
    }

    /** Returns the number of bytes read so far. */
    public long readBytes() {
        return readBytes;
    }

    SyncedFiles result() {
        return new SyncedFiles(files, file -> Objects.requireNonNull(paths.get(file.name())));
    }

    @Override
    public void close() {
        CloseHelper.quietClose(current);
        BufferUtil.free(bytes);
    }

    /** The state itself is damaged, so a further snapshot would not help. */
    public static final class ChangedFileException extends IOException {
        private static final long serialVersionUID = 1L;

        private ChangedFileException(final String name) {
            super("a file of the state has changed since the last checkpoint: name=" + name
                    + "; if the state machine writes to this file, it must copy it into checkpoints instead of linking it;"
                    + " otherwise the disk has damaged it, so replace this node");
        }
    }
}
