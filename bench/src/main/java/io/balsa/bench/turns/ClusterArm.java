package io.balsa.bench.turns;

import io.balsa.bench.cluster.ClusterSpec;
import java.nio.file.Path;
import java.util.List;

/**
 * One side of a comparison of clusters. The client runs on the JDK and the class path of the nodes, so that a change in the client shows.
 *
 * @param name unique name, for messages
 * @param clientFlags further JVM flags of the client
 * @param logs directory for the output of nodes and client
 */
public record ClusterArm(String name, ClusterSpec cluster, List<String> clientFlags, Path logs) {}
