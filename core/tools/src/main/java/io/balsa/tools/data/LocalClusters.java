package io.balsa.tools.data;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The folders in which {@code scripts/cluster} keeps clusters on this machine. */
public interface LocalClusters {
    /**
     * Finds a cluster.
     *
     * @param folder null for the default folder
     * @throws io.balsa.tools.ClusterException if the folder has no cluster
     */
    Cluster find(@Nullable Path folder);

    /** Returns the largest number of nodes in a folder. */
    int maxSize();

    /** Returns the data directory of a node. Its parent belongs to this node, too. */
    Path dataDirectory(Path folder, int nodeId);

    /** Writes the description of a cluster whose nodes have the ids 1 to {@code size}. No node can be started before. */
    void describe(Path folder, long clusterId, int size, int firstPort);

    /** @param clientAddresses the addresses of the nodes, separated by commas */
    record Cluster(long id, String clientAddresses) {}
}
