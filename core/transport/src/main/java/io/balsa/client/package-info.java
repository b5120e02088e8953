/**
 * Connects a program to a cluster.
 *
 * <p>Most users need only {@link io.balsa.client.BalsaClient}. It blocks, and threads can share it. Internally, it uses
 * a {@link io.balsa.client.PipelinedClient}, which a single thread polls. {@code PipelinedClient} keeps many requests
 * outstanding and allocates no memory for them.
 *
 * <p>A client in the same process as a node reaches that node through memory ({@link io.balsa.client.ClientConfig.LocalNode}). Two
 * in-memory pipes replace the socket; everything else is the same. If another node becomes leader, the client connects to that one over the
 * network.
 *
 * <p>Each command is applied exactly once (Raft dissertation, section 6.3). A client opens a session through the log and numbers its
 * commands. If the leader changes, the client sends the unanswered commands again, with the same session and numbers. The replicated
 * session table recognizes repeated commands and returns the earlier response. The result of a command is unknown if its deadline passes,
 * the client is closed, or the caller is interrupted. It is also unknown if the cluster has evicted the session, or if the next leader has
 * no room for the repeated command.
 *
 * <p>The commands of a session keep their order. A leader accepts commands only if there is no gap in their numbers
 * ({@link io.balsa.gateway.CommandOrder}), and only from the newest connection of the session.
 *
 * <p>Queries go to the leader, or to other nodes that the user has chosen. A follower first asks the leader for the commit index. It
 * answers when it has applied the log up to that index (section 6.4). So a read on any node reflects all commands that were acknowledged
 * before the read. If the caller chooses a {@link io.balsa.client.ReadMode} other than the default, a node may answer without asking other
 * nodes.
 *
 * <p>Three classes are for operators. {@link io.balsa.client.StatusProbe} requests the status of one node.
 * {@link io.balsa.client.ClusterChange} changes the members or the leader. {@link io.balsa.client.SnapshotRequest} requests a snapshot for
 * a backup.
 *
 * <p>{@link io.balsa.client.GroupClient} runs one such client for each group of a cluster of hosts, all on one thread. In place of a socket,
 * each gets a <em>channel</em> of the one connection to a host. {@link io.balsa.client.HostAdmin} administers these hosts.
 *
 * <p>A {@code MemberConnection} finds a suitable node. Its <em>line</em> carries the messages: a socket, a pipe or a channel.
 *
 * <p>The protocol is described in {@code client.xml}. The node's side is in {@code io.balsa.gateway}.
 */
@NullMarked
package io.balsa.client;

import org.jspecify.annotations.NullMarked;
