package io.balsa.kv.tools.data;

import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.kv.tools.ClusterException;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.kv.tools.nodes.ClusterProcesses;
import io.balsa.kv.tools.nodes.NodeProcess;
import io.balsa.node.NodeRestore;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * Creates the folder of a new cluster from a backup, in the layout of {@link ClusterProcesses}.
 *
 * <p>Threading: stateless; blocks on the disk.
 */
final class ClusterRestore {
    private ClusterRestore() {}

    /**
     * Creates the folder.
     *
     * @param clusterId id of the new cluster; must differ from the id in the backup
     * @param size number of nodes, 1 to {@link ClusterProcesses#MAX_SIZE}
     * @param firstPort first port to try
     * @param progress called after each read, with the number of bytes
     * @throws IllegalArgumentException when the cluster id is invalid
     * @throws ClusterException when the backup is damaged, or the folder cannot be written
     */
    static ClusterProcesses restore(
            final Disk disk,
            final Path backup,
            final RestoreFolder target,
            final long clusterId,
            final int size,
            final int firstPort,
            final LongConsumer progress) {
        NodeRestore.requireNewCluster(verify(disk, backup, progress), clusterId);
        final List<Integer> nodeIds = IntStream.rangeClosed(1, size).boxed().toList();
        target.fill(folder -> {
            for (final int nodeId : nodeIds) {
                final Path node = ClusterProcesses.nodeFolder(folder, nodeId);
                NodeRestore.restore(
                        disk, backup, NodeProcess.dataDirectory(node), clusterId, nodeId, nodeIds, progress);
                disk.syncDirectory(node);
            }
        });
        // Write the cluster's description file last, because no node can be started without this file.
        return ClusterProcesses.describe(target.path(), clusterId, size, firstPort, NodeProfile.ofDefaults());
    }

    /** Checks the folder and the size of a new cluster, before any long work. */
    static RestoreFolder requirePlace(final Disk disk, final Path target, final int size) {
        if (size < 1 || size > ClusterProcesses.MAX_SIZE) {
            throw new IllegalArgumentException(
                    "a cluster on one machine has 1 to " + ClusterProcesses.MAX_SIZE + " nodes: --nodes=" + size);
        }
        return new RestoreFolder(disk, target);
    }

    /**
     * Reads the whole backup to check it.
     *
     * @throws ClusterException when the backup is damaged
     */
    static SnapshotFile verify(final Disk disk, final Path backup, final LongConsumer progress) {
        try {
            return SnapshotCopy.verify(disk, backup, progress);
        } catch (final StorageException e) {

            throw e.isDamage()
                    ? new ClusterException(
                            e.finding() + "; use another backup, or unpack this one if it is compressed", e)
                    : e;
        }
    }
}
