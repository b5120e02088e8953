package io.balsa.archive;

import java.nio.file.Path;

/**
 * The settings of a node's archive.
 *
 * @param directory an existing directory, in which the node creates its folder
 * @param nodeId id of the node
 * @param maxBytes size limit of the folder; above this limit, the oldest files are deleted. The newest snapshot and the entries after it
 *     are never deleted
 * @param unnoticedMs longest time that a node needs to notice that it has lost contact with the cluster. During this time, the node wrongly
 *     assumes that it has all committed entries
 */
public record ArchiveConfig(Path directory, int nodeId, long maxBytes, long unnoticedMs) {
    private static final long MOST_FILE_BYTES = 64 << 20;
    /**
     * Approximate number of snapshots in an archive that has reached its size limit. To free space, the node deletes the oldest snapshot
     * and the entries up to the next snapshot.
     */
    private static final int BASES = 8;

    /** Returns how many bytes of entries are archived between two snapshots. */
    long bytesPerBase() {
        return maxBytes / BASES;
    }

    /** Returns the target length of an entry file, in bytes. */
    long fileBytes() {
        return Math.min(MOST_FILE_BYTES, bytesPerBase() / 2);
    }
}
