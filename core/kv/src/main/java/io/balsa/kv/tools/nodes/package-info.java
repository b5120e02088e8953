/**
 * The nodes that the commands work on. A {@code ClusterFolder} holds the processes on this machine: {@code ClusterProcesses} for a
 * whole cluster, {@code JoinedNode} for one node.
 * {@code ClusterMembers} adds and removes members of any running cluster, and moves its leader.
 */
@NullMarked
package io.balsa.kv.tools.nodes;

import org.jspecify.annotations.NullMarked;
