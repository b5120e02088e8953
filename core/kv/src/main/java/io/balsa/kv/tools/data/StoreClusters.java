package io.balsa.kv.tools.data;

import io.balsa.kv.tools.NodeProfile;
import io.balsa.kv.tools.nodes.ClusterFolder;
import io.balsa.kv.tools.nodes.ClusterLocation;
import io.balsa.kv.tools.nodes.ClusterProcesses;
import io.balsa.kv.tools.nodes.NodeProcess;
import io.balsa.tools.data.LocalClusters;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The folders of {@link ClusterProcesses}. */
final class StoreClusters implements LocalClusters {
    @Override
    public Cluster find(final @Nullable Path folder) {
        final ClusterFolder cluster = ClusterLocation.find(folder);
        return new Cluster(cluster.clusterId(), cluster.clientAddresses());
    }

    @Override
    public int maxSize() {
        return ClusterProcesses.MAX_SIZE;
    }

    @Override
    public Path dataDirectory(final Path folder, final int nodeId) {
        return NodeProcess.dataDirectory(ClusterProcesses.nodeFolder(folder, nodeId));
    }

    @Override
    public void describe(final Path folder, final long clusterId, final int size, final int firstPort) {
        ClusterProcesses.describe(folder, clusterId, size, firstPort, NodeProfile.ofDefaults());
    }
}
