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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Creates the folder of a new cluster from a backup, in the layout of {@link ClusterProcesses}.
 *
 * <p>The folder is created under a temporary name, and renamed when it is complete. Otherwise, after a crash, a majority of the nodes could
 * lack the restored state. That majority would elect a leader with an empty store.
 *
 * <p>Threading: stateless; blocks on the disk.
 */
final class ClusterRestore {
    private static final String UNFINISHED = ".restoring";

    private ClusterRestore() {}

    /**
     * Creates the folder.
     *
     * @param target the new folder; must be new or empty. It must not be a mount point, because the temporary folder is renamed to this
     *     path
     * @param clusterId id of the new cluster; must differ from the id in the backup
     * @param size number of nodes, 1 to {@link ClusterProcesses#MAX_SIZE}
     * @param firstPort first port to try
     * @param origin number of the log's origin; 0 lets the first leader choose it
     * @param progress called after each read, with the number of bytes
     * @throws IllegalArgumentException when the cluster id or the size is invalid
     * @throws ClusterException when the backup is damaged, or the folder is not empty or cannot be written
     */
    static ClusterProcesses restore(
            final Disk disk,
            final Path backup,
            final Path target,
            final long clusterId,
            final int size,
            final int firstPort,
            final long origin,
            final LongConsumer progress) {
        final Path folder = requirePlace(disk, target, size);
        NodeRestore.requireNewCluster(verify(disk, backup, progress), clusterId);
        final Path unfinished = unfinished(folder);
        final List<Integer> nodeIds = IntStream.rangeClosed(1, size).boxed().toList();
        for (final int nodeId : nodeIds) {
            final Path data = NodeProcess.dataDirectory(ClusterProcesses.nodeFolder(unfinished, nodeId));
            NodeRestore.restore(disk, backup, data, clusterId, nodeId, nodeIds, origin, progress);
        }
        try {
            for (final int nodeId : nodeIds) {
                disk.syncDirectory(ClusterProcesses.nodeFolder(unfinished, nodeId));
            }
            disk.syncDirectory(unfinished);
            disk.rename(unfinished, folder);
            disk.syncDirectory(Objects.requireNonNull(folder.toAbsolutePath().getParent()));
        } catch (final IOException e) {
            throw new ClusterException(
                    "the restored cluster's folder cannot be renamed: folder=" + folder + ", cause=" + e, e);
        }
        // Write the cluster's description file last, because no node can be started without this file.
        return ClusterProcesses.describe(folder, clusterId, size, firstPort, NodeProfile.ofDefaults());
    }

    /** Checks the folder and the size of a new cluster, before any long work. Returns the real path of the folder. */
    static Path requirePlace(final Disk disk, final Path target, final int size) {
        if (size < 1 || size > ClusterProcesses.MAX_SIZE) {
            throw new IllegalArgumentException(
                    "a cluster on one machine has 1 to " + ClusterProcesses.MAX_SIZE + " nodes: --nodes=" + size);
        }
        if (disk.isTaken(target) && !disk.exists(target)) {
            throw new ClusterException("the folder is a link to a directory that does not exist: folder=" + target
                    + "; mount its disk, create that directory, or use another folder");
        }
        final Path folder = realPath(target);
        requireFree(folder);
        if (disk.isTaken(unfinished(folder))) {
            throw new ClusterException(
                    "an earlier restore did not finish: folder=" + unfinished(folder) + "; delete it and try again");
        }
        return folder;
    }

    private static Path unfinished(final Path folder) {
        return folder.resolveSibling(folder.getFileName() + UNFINISHED);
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

    /**
     * Follows symbolic links, so that the temporary folder is on the same file system as the target. Otherwise, renaming it to the target
     * would fail.
     */
    private static Path realPath(final Path folder) {
        try {
            return Files.exists(folder) ? folder.toRealPath() : folder;
        } catch (final IOException e) {
            throw new ClusterException("the folder cannot be found: folder=" + folder + ", cause=" + e, e);
        }
    }

    static boolean isMountPoint(final Path folder) {
        try {
            final Path parent = folder.getParent();
            return parent == null || !Files.getFileStore(folder).equals(Files.getFileStore(parent));
        } catch (final IOException e) {
            throw new ClusterException(
                    "the file system of the folder cannot be determined: folder=" + folder + ", cause=" + e, e);
        }
    }

    private static void requireFree(final Path folder) {
        if (!Files.exists(folder)) {
            return;
        }
        if (isMountPoint(folder)) {
            throw new ClusterException("the folder is a mount point, which cannot be renamed: folder=" + folder
                    + "; use a folder inside it");
        }
        try (Stream<Path> content = Files.isDirectory(folder) ? Files.list(folder) : Stream.of(folder)) {
            if (content.findAny().isPresent()) {
                throw new ClusterException(
                        "the folder is not empty: folder=" + folder + "; use another folder, or empty this one");
            }
        } catch (final IOException e) {
            throw new ClusterException("the folder cannot be listed: folder=" + folder + ", cause=" + e, e);
        }
    }
}
