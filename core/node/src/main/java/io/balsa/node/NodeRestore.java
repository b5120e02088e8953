package io.balsa.node;

import io.balsa.consensus.membership.Membership;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.directory.DataDirectory;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.log.state.OriginMark;
import io.balsa.node.restore.Numbering;
import io.balsa.snapshot.BackupDigest;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Creates the data directory of a node from a backup. The directory contains the state and the term of the backup, no vote, and an empty
 * log.
 *
 * <p>The node belongs to a new cluster. Nodes of the old cluster may still run. The cluster ids differ, so old and new nodes reject each
 * other in the handshake. Otherwise the old nodes could replace the restored state, or the restored node could replace newer data of the
 * old cluster.
 *
 * <p>The new log begins at the next multiple of ten trillion, above all indexes and session ids of the old cluster. The key-value store also
 * skips the revisions, versions and lease ids that the old cluster, or an earlier restore of this backup, may have given out.
 *
 * <p>Each machine may restore its own node. Nodes form a cluster only if they were restored from the same state, with the same members.
 * The first leader gives that cluster a random origin, so it rejects the nodes of any other cluster from the same backup.
 *
 * <p>A crash can leave a directory incomplete, and other nodes with empty directories. These nodes could elect a leader and serve an empty
 * state. To prevent this, the caller must first create the directories of all nodes in a temporary place. It then moves them to their final
 * place.
 *
 * <p>Threading: stateless; does blocking disk I/O.
 */
public final class NodeRestore {
    private NodeRestore() {}

    /**
     * Creates the data directory.
     *
     * @param backup the backup, which is a snapshot file
     * @param dataDirectory data directory of the new node; it must be empty or not exist yet
     * @param clusterId id of the new cluster, which must be neither 0 nor the id in the backup
     * @param nodeId id of the new node, which must be a member
     * @param memberIds ids of all nodes of the new cluster; all are voters
     * @param progress is called after each chunk was read, with the length of that chunk in bytes
     * @return the first snapshot of the node
     * @throws IllegalArgumentException if the cluster id is 0 or equals the id in the backup, or if the node is not a member
     * @throws StorageException if the backup is damaged, or if the directory is not empty or cannot be written
     */
    public static SnapshotFile restore(
            final Disk disk,
            final Path backup,
            final Path dataDirectory,
            final long clusterId,
            final int nodeId,
            final List<Integer> memberIds,
            final LongConsumer progress) {
        return restore(disk, backup, dataDirectory, clusterId, nodeId, memberIds, Numbering.NEW, progress);
    }

    /**
     * Like the other {@code restore}, with a choice of the numbers.
     *
     * @hidden only the command line uses it
     */
    public static SnapshotFile restore(
            final Disk disk,
            final Path backup,
            final Path dataDirectory,
            final long clusterId,
            final int nodeId,
            final List<Integer> memberIds,
            final Numbering numbering,
            final LongConsumer progress) {
        final SnapshotFile source = SnapshotCopy.describe(disk, backup);
        requireNewCluster(source, clusterId);
        if (!memberIds.contains(nodeId)) {
            throw new IllegalArgumentException("not a member: nodeId=" + nodeId + ", members=" + memberIds);
        }
        final StorageIdentity identity = new StorageIdentity(clusterId, nodeId, new SecureRandom().nextLong());
        final int[] members =
                memberIds.stream().mapToInt(Integer::intValue).sorted().toArray();
        final Membership membership = Membership.ofVoters(members);
        requireEmpty(disk, dataDirectory);
        final long origin = new BackupDigest()
                .addState(disk, backup, bytes -> progress.accept(0))
                .add(clusterId)
                .add(numbering.digestPart())
                .add(Arrays.stream(members).asLongStream().toArray())
                .toOrigin();
        final SnapshotFile adopted = SnapshotCopy.adopt(
                disk,
                backup,
                dataDirectory,
                identity,
                membership,
                numbering.ofCluster(source.head().index()),
                progress);
        try (DataDirectory directory = DataDirectory.open(
                disk, dataDirectory, clusterId, nodeId, identity.incarnation(), LogConfig.defaults(), members)) {
            directory.state().store(adopted.head().term(), 0);
            directory.state().force();
            directory
                    .state()
                    .writeOrigin(OriginMark.pending(
                            origin, adopted.head().index(), adopted.head().term()));
            try (SegmentedLog log = directory.openLog()) {
                log.reset(adopted.head().index(), adopted.head().term());
            }
        }
        return adopted;
    }

    /**
     * Checks that the restored cluster gets a new id.
     *
     * @throws IllegalArgumentException if the id is 0 or equals the id in the backup; the message names both ids
     */
    public static void requireNewCluster(final SnapshotFile backup, final long clusterId) {
        requireNewCluster(backup.head().writer().clusterId(), clusterId);
    }

    /** Same as {@link #requireNewCluster(SnapshotFile, long)}, with the id of the old cluster. */
    public static void requireNewCluster(final long oldClusterId, final long clusterId) {
        if (clusterId == 0 || clusterId == oldClusterId) {
            throw new IllegalArgumentException("a restored cluster needs an id of its own: clusterId=" + clusterId
                    + ", in the backup=" + oldClusterId
                    + "; choose a different, nonzero id, so that old and new nodes reject each other");
        }
    }

    private static void requireEmpty(final Disk disk, final Path dataDirectory) {
        try {
            if (disk.exists(dataDirectory)
                    && (!disk.isDirectory(dataDirectory)
                            || !disk.list(dataDirectory).isEmpty())) {
                throw new StorageException("data directory is not empty: path=" + dataDirectory
                        + "; choose another directory, or move the content of this one elsewhere");
            }
            disk.createDirectories(dataDirectory);
        } catch (final IOException e) {
            throw StorageException.of("data directory cannot be created", dataDirectory, e);
        }
    }
}
