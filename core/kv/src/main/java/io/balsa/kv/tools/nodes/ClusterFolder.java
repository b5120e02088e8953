package io.balsa.kv.tools.nodes;

import io.balsa.client.StatusReport;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The node processes in a folder: a whole cluster on this machine, or one node of a cluster whose other nodes are elsewhere.
 *
 * <p>The nodes keep running after the current JVM has exited, unless {@link #close} is called.
 *
 * <p>Threading: one thread.
 */
public abstract sealed class ClusterFolder implements AutoCloseable permits ClusterProcesses, JoinedNode {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(10);

    private final Path folder;
    private final long clusterId;
    private final List<NodeProcess> nodes;

    ClusterFolder(final Path folder, final long clusterId, final List<NodeProcess> nodes) {
        this.folder = folder;
        this.clusterId = clusterId;
        this.nodes = nodes;
    }

    /**
     * Finds the nodes in a folder, whether they are running or not.
     *
     * @throws ClusterException when the file that describes the nodes cannot be read
     */
    public static Optional<ClusterFolder> in(final Path folder) {
        return ClusterProcesses.findWhole(folder).map(ClusterFolder.class::cast).or(() -> JoinedNode.find(folder));
    }

    /** Returns whether a folder contains the description file of a cluster or of a single node. Does not read the file. */
    public static boolean existsIn(final Path folder) {
        return Files.exists(folder.resolve(ClusterProcesses.FILE)) || Files.exists(folder.resolve(JoinedNode.FILE));
    }

    /** Returns the path of a node's folder, which is inside the given cluster folder. */
    public static Path nodeFolder(final Path folder, final int nodeId) {
        return folder.resolve("node-" + nodeId);
    }

    /** Returns the path of the folder. */
    public final Path folder() {
        return folder;
    }

    /** Returns the cluster id. A node rejects other nodes and clients with a different cluster id. */
    public final long clusterId() {
        return clusterId;
    }

    /** Returns the nodes in this folder, sorted by id. */
    public final List<NodeProcess> nodes() {
        return nodes;
    }

    /** Returns whether a node is in this folder. */
    public final boolean contains(final int nodeId) {
        return nodes.stream().anyMatch(node -> node.member().nodeId() == nodeId);
    }

    /**
     * Returns one node.
     *
     * @throws IllegalArgumentException when no node in this folder has this id
     */
    public final NodeProcess node(final int nodeId) {
        return nodes.stream()
                .filter(node -> node.member().nodeId() == nodeId)
                .findFirst()
                .orElseThrow(() -> noSuchNode(
                        nodeId,
                        nodes.stream().map(node -> node.member().nodeId()).toList()));
    }

    static IllegalArgumentException noSuchNode(final int nodeId, final List<Integer> known) {
        return new IllegalArgumentException("no such node: node=" + nodeId + "; use one of "
                + known.stream().map(String::valueOf).collect(Collectors.joining(",")));
    }

    /** Returns client addresses at which a client finds the cluster: {@code host:port,host:port}. */
    public abstract String clientAddresses();

    /** @throws ClusterException when it is certain that no member would answer a request */
    public abstract void checkReachable();

    /** @throws ClusterException when this folder contains only a single node, not the whole cluster */
    public abstract ClusterProcesses whole();

    /** Stops a node if it is running, starts it with its current settings, and waits until it answers. */
    public abstract NodeProcess restart(int nodeId, Duration timeout);

    /** Records that a node of this folder is no longer a member. Keeps its data. */
    public abstract void onRemoved(int nodeId);

    /** Returns the status of a node; empty if the node does not answer. */
    public final Optional<StatusReport> status(final NodeProcess node) {
        return answers().status(node);
    }

    /**
     * Waits until a node answers.
     *
     * @throws ClusterException on timeout, or when the node stops; the message includes the last lines of its log
     */
    public final void awaitAnswer(final NodeProcess node, final Duration timeout) {
        answers().await(node, timeout);
    }

    /**
     * Asks nodes to shut down and waits for them. Kills the nodes that take too long.
     *
     * @return the nodes that had to be killed
     */
    public final List<NodeProcess> stop(final List<NodeProcess> stopped) {
        stopped.forEach(NodeProcess::terminate);
        final long deadlineNs = System.nanoTime() + STOP_TIMEOUT.toNanos();
        final List<NodeProcess> killed = new ArrayList<>();
        for (final NodeProcess node : stopped) {
            if (!node.awaitEnd(Duration.ofNanos(Math.max(0, deadlineNs - System.nanoTime())))) {
                node.kill();
                killed.add(node);
            }
        }
        return killed;
    }

    /** Kills all nodes that are still running. */
    @Override
    public final void close() {
        nodes.forEach(NodeProcess::kill);
    }

    final NodeAnswers answers() {
        return new NodeAnswers(clusterId);
    }
}
