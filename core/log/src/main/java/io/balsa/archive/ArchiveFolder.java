package io.balsa.archive;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskLock;
import io.balsa.disk.Folders;
import io.balsa.disk.StorageException;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The locked folder of a node in the archive. This class reads the head of each file, and ignores files with a damaged head.
 *
 * <p>Threading: one owner; does blocking disk I/O.
 */
final class ArchiveFolder implements AutoCloseable {
    private final Disk disk;
    private final Path path;
    private final DiskLock lock;
    private final NavigableMap<Path, EntryFile> entries = new TreeMap<>();
    private final NavigableMap<Path, SnapshotFile> snapshots = new TreeMap<>();

    /**
     * Opens the folder, and creates it if necessary. Never creates the parent directory, which may be missing because its disk is not
     * mounted. Creating it would put the archive on another disk, perhaps the disk of the log.
     */
    ArchiveFolder(final Disk disk, final ArchiveConfig config) throws IOException {
        if (!disk.isDirectory(config.directory())) {
            throw new StorageException(
                    "no such directory: archive.dir=" + config.directory() + "; create it, or mount its disk");
        }
        this.disk = disk;
        path = ArchiveNames.nodeFolder(config.directory(), config.nodeId());
        disk.createDirectory(path);
        // Sync even if the folder already existed: an earlier process may have ended before it synced these
        // directories.
        disk.syncDirectory(config.directory());
        disk.syncDirectory(path);
        lock = disk.lock(
                path.resolve("lock"), Long.toString(ProcessHandle.current().pid()));
    }

    /** Detects files that another process or an operator has added or deleted. */
    void refresh() throws IOException {
        final Set<Path> files = new HashSet<>(disk.list(path));
        entries.keySet().retainAll(files);
        snapshots.keySet().retainAll(files);
        for (final Path file : files) {
            try {
                if (!entries.containsKey(file) && !snapshots.containsKey(file)) {
                    find(file);
                }
            } catch (final StorageException e) {
                if (!e.isDamage()) {
                    throw e;
                }
            }
        }
    }

    private void find(final Path file) throws IOException {
        if (ArchiveNames.isUnfinished(file)) {
            disk.delete(file);
        } else if (ArchiveNames.isSnapshot(file)) {
            snapshots.put(file, SnapshotCopy.describe(disk, file));
        } else if (ArchiveNames.isEntries(file)) {
            final EntryFile found = EntryFile.open(disk, file);
            if (found.hasItsLength(disk)) {
                note(found);
            }
        }
    }

    /**
     * Returns true if the files belong to the log of the node. Returns false if that cannot be decided yet. This happens if the files
     * contain the origin (random id) of their log, but the node does not yet know the origin of its own log.
     *
     * @throws StorageException if they belong to another log
     */
    boolean belongsTo(final ArchiveOwner node) {
        final List<ArchiveOwner> owners = Stream.concat(
                        entries.values().stream().map(file -> file.head().owner()),
                        snapshots.values().stream()
                                .map(file ->
                                        new ArchiveOwner(file.head().writer().clusterId(), 0, "")))
                .distinct()
                .toList();
        for (final ArchiveOwner owner : owners) {
            if (owner.differsFrom(node)) {
                throw foreign("expected=" + node + ", found=" + owner);
            }
        }
        return node.origin() != 0 || owners.stream().allMatch(owner -> owner.origin() == 0);
    }

    /** Returns the error to throw if the folder contains the files of another log. */
    StorageException foreign(final String difference) {
        return new StorageException("the archive contains another log: folder=" + path + ", " + difference
                + "; move this folder away, or set another archive.dir");
    }

    boolean isEmpty() {
        return snapshots.isEmpty()
                && entries.values().stream().allMatch(file -> file.head().lengthBytes() == EntryFileHead.LENGTH);
    }

    /** Returns the index of the newest snapshot, or 0 if there is none. */
    long baseIndex() {
        final Map.Entry<Path, SnapshotFile> newest = snapshots.lastEntry();
        return newest == null ? 0 : newest.getValue().head().index();
    }

    /** Returns the last of the entry files that follow the newest snapshot without a gap, or null if there is none. */
    @Nullable
    EntryFile lastFile() {
        EntryFile last = null;
        long index = baseIndex();
        for (final EntryFile file : entries.values()) {
            if (file.head().firstIndex() <= index + 1 && file.head().lastIndex() >= index) {
                last = file;
                index = file.head().lastIndex();
            }
        }
        return last;
    }

    /** Returns the last index that is covered by the newest snapshot and the entries that follow it without a gap. */
    long lastIndex() {
        final EntryFile last = lastFile();
        return last == null ? baseIndex() : last.head().lastIndex();
    }

    /** Returns the total length in bytes of the entry files that end after the index of the newest snapshot. */
    long bytesAfterBase() {
        final long baseIndex = baseIndex();
        return entries.values().stream()
                .filter(file -> file.head().lastIndex() > baseIndex)
                .mapToLong(file -> file.head().lengthBytes())
                .sum();
    }

    /** Returns the length of all files in bytes. */
    long bytes() {
        return entries.values().stream()
                        .mapToLong(file -> file.head().lengthBytes())
                        .sum()
                + snapshots.values().stream().mapToLong(SnapshotFile::length).sum();
    }

    /** Updates this folder's information about an entry file after the file's header has changed. */
    void note(final EntryFile file) {
        entries.put(file.path(), file);
    }

    /** Returns the file that begins at {@code head.firstIndex()}. If there is no such file, creates it with this head. */
    EntryFile begin(final EntryFileHead head) throws IOException {
        final Path name = ArchiveNames.entries(path, head.firstIndex());
        final EntryFile existing = entries.get(name);
        if (existing == null) {
            setAside(name);
        }
        final EntryFile file = existing == null ? EntryFileWriter.create(disk, path, head) : existing;
        note(file);
        return file;
    }

    /** Copies a snapshot of the node into this folder. The snapshot must be newer than all intact snapshots in the folder. */
    void add(final ArchiveSource node, final SnapshotFile snapshot, final LongConsumer progress) throws IOException {
        final long freeBytes = disk.freeBytes(path).getAsLong();
        final long length = SnapshotCopy.lengthOfCopy(disk, snapshot);
        if (freeBytes < length) {
            // Do not start a copy that cannot fit: it would use up the space that is needed for new entries, and for
            // other nodes' archives.
            throw new StorageException("no space for a snapshot: folder=" + path + ", needed bytes=" + length
                    + ", free bytes=" + freeBytes + "; make room on that disk, or lower archive.bytes");
        }
        final Path copy = ArchiveNames.snapshot(path, snapshot.head().index());
        setAside(copy);
        snapshots.put(copy, SnapshotCopy.copy(disk, node.open(snapshot), copy, progress));
    }

    /** Frees the name of a damaged or unreadable file. The file stays, because it may hold what the node no longer has. */
    private void setAside(final Path file) throws IOException {
        if (disk.exists(file)) {
            disk.rename(file, Folders.freeName(disk, file.resolveSibling(file.getFileName() + ".damaged-")));
        }
    }

    /** Deletes the oldest files until the folder is within its size limit. The remaining files always begin with a snapshot. */
    void shrinkTo(final long maxBytes) throws IOException {
        for (final SnapshotFile base : new ArrayList<>(snapshots.values())) {
            if (bytes() <= maxBytes) {
                return;
            }
            // Delete old snapshots first, then old entries. A snapshot without the entries after it would look like a
            // gap in the archive.
            final List<Path> older =
                    new ArrayList<>(snapshots.headMap(base.path()).keySet());
            entries.values().stream()
                    .filter(file -> file.head().lastIndex() < base.head().index())
                    .forEach(file -> older.add(file.path()));
            for (final Path file : older) {
                disk.deleteInPieces(file);
                snapshots.remove(file);
                entries.remove(file);
            }
        }
    }

    @Override
    public void close() throws IOException {
        lock.close();
    }
}
