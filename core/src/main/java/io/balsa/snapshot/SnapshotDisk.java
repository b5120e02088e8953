package io.balsa.snapshot;

import io.balsa.disk.Disk;
import io.balsa.disk.RoomToOverwrite;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.LongSupplier;

/** What the {@link SnapshotStore}s of one host have in common. Threading: thread-safe. */
public final class SnapshotDisk {
    final Disk disk;
    final Path root;
    final StorageIdentity owner;
    final SnapshotConfig config;
    final RoomToOverwrite roomToOverwrite;
    final LongSupplier freeBytes;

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
            roomToOverwrite = new RoomToOverwrite(disk.roomToOverwrite(root), SnapshotStore.LEAST_BYTES_TO_OVERWRITE);
        } catch (final IOException e) {
            throw StorageException.of("snapshots cannot be opened", root, e);
        }
        freeBytes = disk.freeBytes(root);
    }
}
