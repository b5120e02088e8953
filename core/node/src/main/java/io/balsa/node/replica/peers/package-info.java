/**
 * Encodes and decodes the messages of {@code peer.xml} for one replica.
 *
 * <pre>
 *   Raft.drain --> PeerPublisher --> Transport  ~~~ the other member ~~~>  Transport --> PeerDispatcher --> Raft
 *                      ^             offer                                  FrameHandler      |
 *                  LogStore.map                                                               v
 *                  unchanged entries                                                LogStore.appendFrames
 * </pre>
 *
 * <p>On a host with many groups, a {@code PeerRouter} stands before the transport, and gives each replica {@code ReplicaLinks} instead.
 *
 * <p>These classes use no sockets and hold no rule of Raft. They check the bytes of a message and forward it. The core decides which
 * leader, candidate and entries to accept.
 */
@NullMarked
package io.balsa.node.replica.peers;

import org.jspecify.annotations.NullMarked;
