package io.balsa.kv.tools.cluster;

import io.balsa.disk.FileDisk;
import io.balsa.kv.tools.ClusterEtcd;
import io.balsa.kv.tools.NodeProfile;
import io.balsa.kv.tools.nodes.ClusterProcesses;
import io.balsa.kv.tools.nodes.NodeProcess;
import io.balsa.log.directory.StrayData;
import io.balsa.tools.ClusterException;
import io.balsa.tools.ClusterLock;
import io.balsa.tools.Polling;
import io.balsa.tools.ServerProcess;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Starts a cluster on this machine and waits for its leader. Prints where its nodes are.
 *
 * <p>Threading: one thread; blocks.
 */
final class ClusterStart {
    static final int DEFAULT_FIRST_PORT = 7400;

    private static final int DEFAULT_SIZE = 3;

    private final Path folder;
    private final Duration timeout;
    private final PrintStream out;
    /** True while this program starts the nodes, until it has reported success or failure. */
    private volatile boolean isStarting;

    ClusterStart(final Path folder, final Duration timeout, final PrintStream out) {
        this.folder = folder;
        this.timeout = timeout;
        this.out = out;
    }

    /**
     * Starts all nodes. If an argument is null, the cluster keeps the value from its previous start, or gets a default.
     *
     * @param tls true to encrypt all connections
     * @param etcd true to serve clients of etcd
     */
    void start(
            final @Nullable Integer size,
            final @Nullable Integer firstPort,
            final @Nullable NodeProfile profile,
            final boolean tls,
            final boolean etcd) {
        Runtime.getRuntime().addShutdownHook(new Thread(this::onExit, "balsa-start"));
        final long startNs = System.nanoTime();
        try {
            final ClusterProcesses cluster = startNodes(size, firstPort, profile, tls, etcd);
            out.println("waiting for a leader ...");
            final int leaderId = awaitLeader(cluster);
            awaitEtcd(cluster, startNs + timeout.toNanos());
            out.println(String.format(
                    Locale.ROOT, "node %d leads after %.1f s", leaderId, (System.nanoTime() - startNs) / 1e9));
        } finally {
            isStarting = false;
        }
    }

    private ClusterProcesses startNodes(
            final @Nullable Integer size,
            final @Nullable Integer firstPort,
            final @Nullable NodeProfile profile,
            final boolean tls,
            final boolean etcd) {
        final ClusterLock lock = ClusterLock.take(folder);
        try (lock) {
            final Optional<ClusterProcesses> existing = ClusterProcesses.find(folder);
            if (etcd) {
                ClusterEtcd.create(folder);
            }
            final ClusterProcesses described = describe(existing, size, firstPort, profile);
            final ClusterProcesses cluster = tls ? described.withTls() : described;
            cluster.nodes().forEach(this::printPlace);
            isStarting = true;
            cluster.start();
            return cluster;
        }
    }

    /** Warns the user if Ctrl-C interrupts the start, because the nodes keep running. */
    private void onExit() {
        if (isStarting) {
            System.err.println("cluster start: interrupted, but the nodes keep running: dir=" + folder
                    + "; show them with: cluster status, or stop them with: cluster stop");
        }
    }

    private int awaitLeader(final ClusterProcesses cluster) {
        try {
            return cluster.awaitLeader(timeout);
        } catch (final ClusterException e) {
            // Do not stop the running nodes: they may need more time, or may form a majority without the failed node.
            final List<Integer> running = cluster.nodes().stream()
                    .filter(NodeProcess::isRunning)
                    .map(node -> node.member().nodeId())
                    .toList();
            throw running.isEmpty()
                    ? e
                    : new ClusterException(
                            e.getMessage() + System.lineSeparator() + "these nodes are still running: " + running
                                    + ". To show them, run 'cluster status'. To start another node, run"
                                    + " 'cluster restart' with its id. To stop all nodes, run 'cluster stop'.",
                            e);
        }
    }

    /**
     * Waits until clients of etcd can connect. A node opens the etcd port after its other ports, and then prints its addresses. So this
     * method waits for that line in the node's log.
     */
    private void awaitEtcd(final ClusterProcesses cluster, final long deadlineNs) {
        for (final NodeProcess node : cluster.nodes()) {
            final String line = ServerProcess.servesLine(node.member());
            while (!ClusterEtcd.address(folder, node.member()).isEmpty()
                    && node.isRunning()
                    && node.logTail(Integer.MAX_VALUE).stream().noneMatch(printed -> printed.startsWith(line))
                    && System.nanoTime() - deadlineNs < 0) {
                Polling.pause();
            }
        }
    }

    private ClusterProcesses describe(
            final Optional<ClusterProcesses> existing,
            final @Nullable Integer size,
            final @Nullable Integer wantedPort,
            final @Nullable NodeProfile wantedProfile) {
        final NodeProfile profile = wantedProfile != null
                ? wantedProfile
                : existing.map(ClusterProcesses::profile).orElseGet(NodeProfile::ofDefaults);
        final int nodes = size != null
                ? size
                : existing.map(cluster -> cluster.nodes().size()).orElse(DEFAULT_SIZE);
        final int firstPort = wantedPort != null
                ? wantedPort
                : existing.map(cluster -> cluster.nodes().get(0).member().peerPort())
                        .orElse(DEFAULT_FIRST_PORT);
        if (existing.isEmpty()) {
            StrayData.refuse(new FileDisk(), folder);
        }
        return ClusterProcesses.create(folder, nodes, firstPort, profile);
    }

    private void printPlace(final NodeProcess node) {
        final String etcd = ClusterEtcd.address(folder, node.member());
        out.println("node " + node.member().nodeId()
                + "  clients " + node.member().clientAddress()
                + "  peers " + node.member().host() + ":" + node.member().peerPort()
                + (etcd.isEmpty() ? "" : "  etcd " + etcd)
                + (node.monitoringPort() == 0
                        ? ""
                        : "  metrics http://" + node.member().host() + ":" + node.monitoringPort() + "/metrics")
                + "  data " + node.dataDirectory());
        if (node.growthMark().isSet() && !Files.exists(node.dataDirectory())) {
            out.println("node " + node.member().nodeId()
                    + " has no data, and waits for the other members: cluster.exists=1;"
                    + " for a new cluster, use another folder with --dir");
        }
    }
}
