package io.balsa.log;

import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import java.nio.file.Path;

/**
 * Decides whether a node may use an existing data directory.
 *
 * <p>Threading: stateless.
 */
final class DirectoryOwner {
    private DirectoryOwner() {}

    /**
     * Returns whether node id and cluster id are equal. Ignores the incarnation (the random number of the directory), which a starting node
     * does not know yet.
     */
    static boolean isSame(final StorageIdentity asked, final StorageIdentity found) {
        return found.clusterId() == asked.clusterId() && found.nodeId() == asked.nodeId();
    }

    /** Returns the exception for a directory that has another owner. */
    static StorageException another(final Path path, final StorageIdentity asked, final StorageIdentity found) {
        return found.clusterId() == asked.clusterId()
                ? new StorageException("data directory belongs to another node: path=" + path + ", expected node "
                        + asked.nodeId() + ", found node " + found.nodeId()
                        + "; use another directory, or correct the node id")
                : new StorageException("data directory belongs to another cluster: path=" + path + ", expected cluster "
                        + asked.clusterId() + ", found cluster " + found.clusterId()
                        + "; use another directory, or correct the cluster id");
    }

    /** Returns the exception for a full node that opens a witness's directory, or a witness that opens a full node's directory. */
    static StorageException otherKind(final Path path, final boolean isOfWitness) {
        return new StorageException((isOfWitness
                        ? "data directory belongs to a witness, and contains no data: path=" + path + "; set witness=1"
                        : "data directory belongs to a full node: path=" + path + "; remove the setting witness")
                + ", or remove this member and add a new one, with another id and an empty directory");
    }

    /**
     * Returns whether a node has voted or stored an entry in a directory. If not, a node with another id may use the directory. Such an
     * unused directory was probably created with a wrong node id or cluster id.
     */
    static boolean hasPromised(
            final Disk disk, final Path path, final StorageIdentity identity, final LogConfig config) {
        return HardStateFile.inspect(disk, DataDirectory.hardStateOf(path), identity).stream()
                        .anyMatch(slot -> slot == null || slot.term() > 0)
                || hasEntries(disk, path, identity, config);
    }

    /** Returns whether the log of a node has, or had, any entries. */
    static boolean hasEntries(
            final Disk disk, final Path path, final StorageIdentity identity, final LogConfig config) {
        try (SegmentedLog log = SegmentedLog.open(disk, DataDirectory.logOf(path), identity, config)) {
            return log.lastIndex() > 0;
        }
    }
}
