/**
 * Moves bytes between the members of a cluster. This package knows neither the consensus core nor the log.
 *
 * <p>A {@link io.balsa.network.Transport} delivers messages to a {@link io.balsa.network.FrameHandler}, and does not interpret them. There
 * are two transports: {@code tcp}, and {@code inprocess} for tests and benchmarks. The package {@code node.replica.peers} encodes and
 * decodes the messages.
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
