package io.balsa.snapshot;

import io.balsa.disk.Disk;
import io.balsa.disk.Folders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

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

    /**
     * Creates the folder of a snapshot, and makes it durable. This must precede the publication of the snapshot. Otherwise a power cut could
     * leave a snapshot without files, after the log and the older snapshots were deleted.
     *
     * @param sources the synced files to link, by their names in the snapshot
     */
    void fill(final Path folder, final Map<String, Path> sources) throws IOException {
        delete(folder);
        disk.createDirectories(folder);
        for (final Map.Entry<String, Path> source : sources.entrySet()) {
            disk.link(source.getValue(), folder.resolve(source.getKey()));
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
