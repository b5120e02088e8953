package io.balsa.tools.data;

import io.balsa.backup.GroupSet;
import io.balsa.disk.Disk;
import io.balsa.node.NodeRestore;
import io.balsa.node.restore.Numbering;
import io.balsa.tools.ClusterException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;

/**
 * Creates the folder of a new cluster from a backup, in the layout of {@link LocalClusters}.
 *
 * <p>Threading: stateless; blocks on the disk.
 */
final class ClusterRestore {
    private ClusterRestore() {}

    /**
     * Creates the folder, and returns the data directory of each node.
     *
     * @param clusterId id of the new cluster; must differ from the id in the backup
     * @param size number of nodes, 1 to {@link LocalClusters#maxSize}
     * @param firstPort first port to try
     * @param progress called after each read, with the number of bytes
     * @throws IllegalArgumentException when the cluster id is invalid
     * @throws ClusterException when the backup is damaged, or the folder cannot be written
     */
    static Map<Integer, Path> restore(
            final LocalClusters clusters,
            final Disk disk,
            final Path backup,
            final RestoreFolder target,
            final long clusterId,
            final int size,
            final int firstPort,
            final Numbering numbering,
            final LongConsumer progress) {
        NodeRestore.requireNewCluster(GroupSet.verifyFile(disk, backup, progress), clusterId);
        final List<Integer> nodeIds = IntStream.rangeClosed(1, size).boxed().toList();
        target.fill(folder -> {
            for (final int nodeId : nodeIds) {
                final Path data = clusters.dataDirectory(folder, nodeId);
                NodeRestore.restore(disk, backup, data, clusterId, nodeId, nodeIds, numbering, progress);
                disk.syncDirectory(Objects.requireNonNull(data.getParent()));
            }
        });
        // Write the cluster's description file last, because no node can be started without this file.
        clusters.describe(target.path(), clusterId, size, firstPort);
        final Map<Integer, Path> directories = new TreeMap<>();
        nodeIds.forEach(nodeId -> directories.put(nodeId, clusters.dataDirectory(target.path(), nodeId)));
        return directories;
    }

    /** Checks the folder and the size of a new cluster, before any long work. */
    static RestoreFolder requirePlace(
            final LocalClusters clusters, final Disk disk, final Path target, final int size) {
        if (size < 1 || size > clusters.maxSize()) {
            throw new IllegalArgumentException(
                    "a cluster on one machine has 1 to " + clusters.maxSize() + " nodes: --nodes=" + size);
        }
        return new RestoreFolder(disk, target);
    }
}
