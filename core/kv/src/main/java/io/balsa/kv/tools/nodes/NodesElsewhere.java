package io.balsa.kv.tools.nodes;

import io.balsa.client.StatusReport;
import io.balsa.disk.PathText;
import io.balsa.tools.ClusterException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Finds nodes that answer at the addresses of a cluster, although no process of its folder is running.
 *
 * <p>There are two causes. The folder may be a copy with the same cluster id and addresses, while the nodes use the original folder. Or the
 * nodes belong to another user, container or machine, so their processes are not visible from here.
 *
 * <p>Threading: one thread; blocks while it asks the nodes.
 */
public final class NodesElsewhere {
    /** Status text of a node whose process is not visible. */
    public static final String INVISIBLE =
            "is running, but its process is not visible from here: it belongs to another user, container or machine;"
                    + " stop it there";

    private final ClusterFolder cluster;

    public NodesElsewhere(final ClusterFolder cluster) {
        this.cluster = cluster;
    }

    /**
     * Checks that the folder is not a copy of a running cluster's folder. A command could otherwise change the wrong cluster.
     *
     * @throws ClusterException if the folder is a copy
     */
    public void checkNoOriginal() {
        // Ignore reported paths that do not exist here. A node in a container may report this same folder under another
        // path.
        directories()
                .filter(directory -> Files.isDirectory(directory) && !isInThisFolder(directory))
                .findFirst()
                .ifPresent(directory -> {
                    throw new ClusterException("another copy of this folder is in use: folder=" + cluster.folder()
                            + ", running in=" + directory + "; select that copy with --dir, or stop its nodes first");
                });
    }

    /**
     * Checks that no node answers at the cluster's addresses. If one answers, its address is in use, and a node of this folder cannot start
     * there.
     *
     * @throws ClusterException if a node answers
     */
    void checkNone() {
        checkNoOriginal();
        directories().findFirst().ifPresent(directory -> {
            throw new ClusterException("a node of this cluster " + INVISIBLE + ": folder=" + cluster.folder()
                    + ", running in=" + directory);
        });
    }

    /** Returns the data directories of the nodes that answer. */
    private Stream<Path> directories() {
        return cluster.nodes().stream().anyMatch(NodeProcess::isRunning)
                ? Stream.empty()
                : cluster.nodes().stream()
                        .flatMap(node -> cluster.status(node).stream())
                        .map(StatusReport::dataDirectory)
                        .map(PathText::parse);
    }

    private boolean isInThisFolder(final Path directory) {
        return cluster.nodes().stream().anyMatch(node -> isSame(directory, node.dataDirectory()));
    }

    /** Returns whether two paths lead to the same directory. */
    private static boolean isSame(final Path one, final Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (final IOException e) {
            return false;
        }
    }
}
