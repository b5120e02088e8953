/**
 * Sends messages between the members of a cluster.
 *
 * <pre>
 *   Raft.drain --> PeerPublisher --> Transport  ~~~ the other member ~~~>  Transport --> PeerDispatcher --> Raft
 *                      ^             offer                                  FrameHandler      |
 *                  LogStore.map                                                               v
 *                  unchanged entries                                                LogStore.appendFrames
 * </pre>
 *
 * <p>{@link io.balsa.network.PeerPublisher} and {@link io.balsa.network.PeerDispatcher} encode and decode the messages of {@code peer.xml},
 * and use no sockets. A {@link io.balsa.network.Transport} moves the bytes between members, and does not interpret them. There are two
 * transports: {@code tcp}, and {@code inprocess} for tests and benchmarks.
 *
 * <p>Members of different releases use the newest protocol version that both support
 * ({@link io.balsa.network.ProtocolVersions}). The transport knows this version for each connection. A message that
 * needs a newer version is not sent. The sender then gets the same result as if the peer's queue were full.
 *
 * <p>Sending never blocks. A message is either accepted as a whole or rejected. The core has no queue of unsent messages; it offers a
 * message again if it is still useful. A received message is used only after its checksums and lengths have been verified.
 */
@NullMarked
package io.balsa.network;

import org.jspecify.annotations.NullMarked;
