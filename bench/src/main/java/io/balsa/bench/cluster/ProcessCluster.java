package io.balsa.bench.cluster;

import io.balsa.client.ClientConfig;
import io.balsa.kv.KvServer;
import io.balsa.kv.tools.ClusterException;
import io.balsa.kv.tools.ClusterProcesses;
import io.balsa.kv.tools.NodeProcess;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.node.StageFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Three nodes in separate processes, with their data in a temporary directory.
 *
 * <p>No node survives the run. {@link #close} kills the nodes and deletes their data. If this process dies, each node exits by itself.
 */
public final class ProcessCluster implements BenchCluster {
    /** Number of nodes. */
    public static final int SIZE = 3;

    /** First port to try. It depends on the process id, so that two runs that start at the same moment do not choose the same ports. */
    static final int FIRST_PORT = 17_400 + (int) (ProcessHandle.current().pid() % 100) * 20;

    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

    private final NodeFolder folder;
    private final Path logs;
    private final ClusterProcesses processes;
    private boolean closed;

    private ProcessCluster(final NodeFolder folder, final Path logs, final ClusterProcesses processes) {
        this.folder = folder;
        this.logs = logs;
        this.processes = processes;
    }

    /**
     * Prepares a cluster; {@link #start} starts it.
     *
     * @param place parent of the temporary data directory; it must be on the disk that you want to measure
     * @param logs directory for the nodes' output, written when the cluster is closed
     * @throws IOException if the directory cannot be created
     */
    public static ProcessCluster create(final Path place, final Path logs, final NodeProfile profile)
            throws IOException {
        return create(place, logs, profile, false);
    }

    /** Prepares a cluster, with or without TLS. Clients that this process creates afterwards get matching TLS settings. */
    public static ProcessCluster create(
            final Path place, final Path logs, final NodeProfile profile, final boolean hasTls) throws IOException {
        final NodeFolder folder = NodeFolder.create(place);
        final List<String> arguments = new ArrayList<>(profile.jvmArguments());
        arguments.add(
                "-D" + KvServer.PARENT_PROPERTY + "=" + ProcessHandle.current().pid());
        final NodeProfile owned = new NodeProfile(arguments, profile.nodeProperties());
        final ClusterProcesses plain = ClusterProcesses.create(folder.path(), SIZE, FIRST_PORT, owned);
        return new ProcessCluster(folder, logs, hasTls ? plain.withTls() : plain);
    }

    @Override
    public void start() {
        processes.start();
        processes.awaitLeader(START_TIMEOUT);
    }

    @Override
    public ClientConfig.Builder clientConfig() {
        return ClientConfig.builder().members(processes.clientAddresses()).clusterId(processes.clusterId());
    }

    @Override
    public ClusterWatch watch() {
        return new ClusterWatch(
                processes.nodes().stream()
                        .map(node -> node.member().clientAddress())
                        .toList(),
                processes.clusterId(),
                false);
    }

    @Override
    public Optional<StageFile> stageTimes(final int nodeId) {
        return NodeFolder.stageTimes(processes.node(nodeId).dataDirectory());
    }

    /** Waits until all running nodes follow one leader, and returns the leader. */
    public int awaitLeader() {
        return processes.awaitLeader(START_TIMEOUT);
    }

    /** Returns the process id of a node; 0 if it is not running. */
    public long pid(final int nodeId) {
        return processes.node(nodeId).pid();
    }

    /** Kills a node with SIGKILL and waits until its process has ended. */
    public void kill(final int nodeId) {
        processes.node(nodeId).kill();
    }

    /** Starts a killed node again and waits until it follows the leader. */
    public void restart(final int nodeId) {
        processes.node(nodeId).start();
        processes.awaitLeader(START_TIMEOUT);
    }

    /**
     * Kills all nodes, saves their output and deletes their data. After Ctrl-C, two threads may call this method at the same time. The
     * second thread waits for the first.
     */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        processes.close();
        try {
            for (final NodeProcess node : processes.nodes()) {
                if (Files.exists(node.logFile()) && Files.isDirectory(logs)) {
                    final Path target = logs.resolve("node-" + node.member().nodeId() + ".log");
                    Files.copy(node.logFile(), target, StandardCopyOption.REPLACE_EXISTING);
                }
            }
            folder.close();
        } catch (final IOException e) {
            throw new ClusterException("cannot delete the nodes' data: folder=" + folder.path() + ", cause=" + e, e);
        }
    }
}
