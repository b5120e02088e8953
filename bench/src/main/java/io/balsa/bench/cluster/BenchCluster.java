package io.balsa.bench.cluster;

import io.balsa.client.ClientConfig;
import io.balsa.disk.StorageException;
import io.balsa.node.StageFile;
import io.balsa.rig.machine.ProcessUse;
import io.balsa.tools.ClusterException;
import java.util.Optional;

/**
 * A cluster to measure. Threading: one thread, except {@link #close}, which a shutdown hook may call at any time.
 */
public interface BenchCluster extends AutoCloseable {
    /**
     * Starts the nodes, unless the cluster was already running, and waits for a leader.
     *
     * @throws ClusterException if there is no leader in time; the message says why
     */
    void start();

    /** Returns client settings for this cluster. The caller may add more settings. */
    ClientConfig.Builder clientConfig();

    /** Opens connections that query the nodes of a started cluster. The caller must close the result. */
    ClusterWatch watch();

    /**
     * Returns how long a node's commands have spent in each processing stage so far. The result is empty if the node records no times, or
     * if the cluster was already running. The times are on the clock of this process.
     *
     * @throws StorageException if the file with the times cannot be read
     */
    Optional<StageFile> stageTimes(int nodeId);

    /** Returns the processor time of the processes that this object has started, including load generators on its machines. */
    default ProcessUse use() {
        return ProcessUse.NONE;
    }

    /** Throws a {@link ClusterException} if the process of a node has ended by itself, or a host has failed. */
    default void check() {}

    /** Stops the nodes that this object has started, and deletes their data. */
    @Override
    void close();
}
