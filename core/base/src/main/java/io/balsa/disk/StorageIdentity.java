package io.balsa.disk;

import java.nio.file.Path;

/**
 * Identifies the node that owns a data directory. Every file in the directory contains it.
 *
 * @param clusterId id of the cluster
 * @param nodeId id of the node, at least 1
 * @param incarnation random number, created with the directory; it differs if a node returns with the same id but another disk
 */
public record StorageIdentity(long clusterId, int nodeId, long incarnation) {
    /** Checks the range of the node id. */
    public StorageIdentity {
        if (nodeId < 1) {
            throw new IllegalArgumentException("node id out of range: nodeId=" + nodeId + ", min=1");
        }
    }

    /**
     * Checks that a file belongs to this node.
     *
     * @param found identity in the file
     * @throws StorageException if the file belongs to another node; the message names both nodes
     */
    public void requireSame(final Path file, final StorageIdentity found) {
        if (!found.equals(this)) {
            throw new StorageException("file belongs to another data directory: file=" + file + ", expected=" + this
                    + ", found=" + found + "; restore the correct file, or start the node that wrote this file");
        }
    }

    @Override
    public String toString() {
        return "cluster " + clusterId + " node " + nodeId + " incarnation " + Long.toHexString(incarnation);
    }
}
