/**
 * The cluster to measure. It has one of three forms ({@link io.balsa.bench.cluster.ClusterForm}): node processes on any machines,
 * three nodes in this JVM, or a running cluster at given addresses. When a benchmark run ends, it stops the nodes that it started, and
 * deletes their data.
 *
 * <p>{@link io.balsa.bench.cluster.NodeProcesses} starts and ends the processes, also those of other systems.
 *
 * <p>During a load, {@link io.balsa.bench.cluster.ClusterWatch} queries the nodes for their resource usage. {@link
 * io.balsa.bench.cluster.ClusterEvents} derives events such as elections from the answers.
 */
@NullMarked
package io.balsa.bench.cluster;

import org.jspecify.annotations.NullMarked;
