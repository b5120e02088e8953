/**
 * Sends peer messages over TCP.
 *
 * <pre>
 *   TcpTransport
 *     |-- PeerAcceptor ---- InboundHandshake (one of a few) -- HelloJudge --+
 *     |                                                                     |  an established connection
 *     |-- PeerDialer (per member) ------------------------------------------+
 *     |                                                                     v
 *     +-- PeerLink (per member): SendQueue out, ReceiveQueue in, FrameHandler
 * </pre>
 *
 * <p>A connection starts with a handshake, in which both sides check each other's identity ({@code Handshake}). Then the {@code PeerLink}
 * of that member takes over the connection. The link and its buffers exist as long as that node is a peer. They are reused for each new
 * connection.
 *
 * <p>If a message is damaged or too long, its connection is closed and the error is counted in {@link io.balsa.network.NetworkCounters}. A
 * node with nothing to send sends keep-alives. So if a connection is silent for too long, the node treats it as broken.
 */
@NullMarked
package io.balsa.network.tcp;

import org.jspecify.annotations.NullMarked;
