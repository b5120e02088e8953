package io.balsa.snapshot;

import io.balsa.disk.Disk;
import io.balsa.disk.RoomToOverwrite;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** What the {@link SnapshotStore}s of one host have in common. Threading: thread-safe. */
public final class SnapshotDisk {
    /**
     * Free space that a new snapshot must leave on a copy-on-write file system. The log must leave even more space free. So a small
     * snapshot still fits when the log can no longer grow.
     */
    static final long LEAST_BYTES_TO_OVERWRITE = 16 << 20;

    final Disk disk;
    final Path root;
    final StorageIdentity owner;
    final SnapshotConfig config;
    final RoomToOverwrite roomToOverwrite;
    final LongSupplier freeBytes;
    /** The folders of groups that may exist; null before the first question. */
    private @Nullable Set<Path> groupFolders;

    /**
     * Examines the file system.
     *
     * @param root a durable directory that contains all stores
     * @throws StorageException if the directory cannot be used
     */
    public SnapshotDisk(final Disk disk, final Path root, final StorageIdentity owner, final SnapshotConfig config) {
        this.disk = disk;
        this.root = root;
        this.owner = owner;
        this.config = config;
        try {
            roomToOverwrite = new RoomToOverwrite(disk.roomToOverwrite(root), LEAST_BYTES_TO_OVERWRITE);
        } catch (final IOException e) {
            throw StorageException.of("snapshots cannot be opened", root, e);
        }
        freeBytes = disk.freeBytes(root);
    }

    /** Returns whether a group has a folder. All such folders have one parent, which is listed once. So most answers need no access. */
    synchronized boolean hasFolder(final Path groupDirectory) throws IOException {
        if (groupFolders == null) {
            final Path parent = Objects.requireNonNull(groupDirectory.getParent());
            groupFolders = new HashSet<>(disk.isDirectory(parent) ? disk.list(parent) : List.of());
        }
        if (groupFolders.contains(groupDirectory) && !disk.isDirectory(groupDirectory)) {
            groupFolders.remove(groupDirectory);
        }
        return groupFolders.contains(groupDirectory);
    }

    /** Announces the folder of a group, so that its next store reads it. */
    public synchronized void onFolderCreated(final Path groupDirectory) {
        if (groupFolders != null) {
            groupFolders.add(groupDirectory);
        }
    }
}
