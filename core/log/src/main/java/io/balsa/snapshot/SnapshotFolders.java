package io.balsa.snapshot;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Creates and deletes the folders in a {@link SnapshotStore}.
 *
 * <p>Threading: stateless; does blocking disk I/O.
 */
record SnapshotFolders(Disk disk, Path directory) {
    /** Returns the folder for the files that the node is receiving. */
    Path incoming() {
        return directory.resolve("incoming");
    }

    long incomingBytes() throws IOException {
        long bytes = 0;
        for (final Path path : disk.isDirectory(incoming()) ? disk.list(incoming()) : List.<Path>of()) {
            try (DiskFile file = disk.openToRead(path)) {
                bytes += file.size();
            }
        }
        return bytes;
    }

    /**
     * Creates the folder of a snapshot, and makes it durable. This must precede the publication of the snapshot. Otherwise a power cut could
     * leave a snapshot without files, after the log and the older snapshots were deleted.
     */
    void fill(final Path snapshot, final SyncedFiles files) throws IOException {
        final Path folder = SnapshotNames.folderOf(snapshot, files.list());
        disk.createDirectory(folder);
        disk.syncDirectory(directory);
        for (final ListedFile file : files.list()) {
            final Path source = files.places().apply(file);
            final Path target = folder.resolve(file.name());
            if (!disk.exists(target)) {
                disk.link(source, target);
            } else if (!disk.isSameFile(source, target)) {
                // A damaged snapshot has the same list. Replace its file atomically, because the node may have no other
                // snapshot.
                disk.rename(source, target);
            }
        }
        disk.syncDirectory(folder);
    }

    /**
     * Deletes a folder if it exists. Releases the space file by file, so that no sync of the log waits for all of it. Never truncates a file,
     * because the state machine or a sender may still have it open.
     */
    void delete(final Path folder) throws IOException {
        if (!disk.isDirectory(folder)) {
            return;
        }
        // The snapshot that lists these files must be gone first, or a power cut would leave it damaged.
        disk.syncDirectory(directory);
        for (final Path file : disk.list(folder)) {
            final boolean releasesSpace = disk.exists(file) && disk.linkCount(file) == 1;
            Folders.delete(disk, file);
            if (releasesSpace) {
                disk.syncDirectory(folder);
            }
        }
        disk.delete(folder);
    }
}
