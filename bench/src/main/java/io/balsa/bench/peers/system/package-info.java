/**
 * The interfaces that a replicated system implements to be measured: a command that runs a node, and a client.
 *
 * <pre>
 *   {@link io.balsa.bench.peers.system.PeerSystem}         one for each system, found by java.util.ServiceLoader
 *     {@link io.balsa.bench.peers.system.PeerSetup}        the cluster to start: its size, durability, folders, ports
 *     {@link io.balsa.bench.peers.system.PeerClient}       takes commands from the load generator and returns the answers
 *       {@link io.balsa.bench.peers.system.CallbackClient} for clients that answer on threads of their own
 *     {@link io.balsa.bench.peers.system.EventSystem}      for a system with events of its own
 * </pre>
 *
 * <p>Adapters of other systems depend only on this package and on {@code io.balsa.bench.load}.
 */
@NullMarked
package io.balsa.bench.peers.system;

import org.jspecify.annotations.NullMarked;
