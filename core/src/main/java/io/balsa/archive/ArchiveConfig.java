package io.balsa.archive;

import java.nio.file.Path;

/**
 * The settings of a node's archive.
 *
 * @param directory an existing directory, in which the node creates its folder
 * @param nodeId id of the node
 * @param maxBytes the oldest files are deleted if the folder is larger. The newest base and the entries after it always stay
 * @param unnoticedMs longest time in which a node may believe that it is up to date, although it has lost contact with the cluster
 */
public record ArchiveConfig(Path directory, int nodeId, long maxBytes, long unnoticedMs) {
    private static final long MOST_FILE_BYTES = 64 << 20;
    /** The archive has about this many bases. It shrinks by the part between two of them at a time. */
    private static final int BASES = 8;

    /** Returns the length of the entries after which another snapshot is copied, in bytes. */
    long bytesPerBase() {
        return maxBytes / BASES;
    }

    /** Returns the length at which a file with entries is complete, in bytes. */
    long fileBytes() {
        return Math.min(MOST_FILE_BYTES, bytesPerBase() / 2);
    }
}
