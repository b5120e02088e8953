/**
 * Runs a node of a cluster in the process of an application.
 *
 * <p>{@link io.balsa.node.RaftNode} starts a node from a {@link io.balsa.node.NodeConfig} and a
 * {@link io.balsa.statemachine.StateMachine}. The settings name each {@link io.balsa.node.Member} of the cluster, and
 * {@link io.balsa.node.NodeSetting} lists the limits that can be changed.
 *
 * <p>{@link io.balsa.node.NodeStatus} shows what a running node does. A {@link io.balsa.node.LeadershipListener} is notified when its node
 * becomes leader, and when the node may lose leadership. {@link io.balsa.node.NodeRestore} creates the nodes of a new cluster from a backup.
 *
 * <p>{@link io.balsa.node.RaftHost} runs replicas of many groups in one process.
 */
package io.balsa.node;
