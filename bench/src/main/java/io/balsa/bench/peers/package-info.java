/**
 * Compares Balsa with other replicated systems, on one machine. The systems take turns. A <em>trial</em> starts and measures one system
 * once.
 *
 * <pre>
 *   {@link io.balsa.bench.peers.PeersRun}          the rounds; each one starts and measures every system once
 *     {@link io.balsa.bench.peers.PeersPlan}       the plan of a run
 *     {@link io.balsa.bench.peers.PeerModules}     adapters of other systems in the folder peers/, built when needed
 *     TrialProcess                                 one system in one round
 *       trial/                                     its process: starts the nodes, sends the loads, measures
 *         system/                                  interfaces of an adapter
 *         balsa/                                   the adapter for Balsa
 *   {@link io.balsa.bench.peers.PeersDirectory}    the files of a run
 *     {@link io.balsa.bench.peers.PeersRecord}
 * </pre>
 *
 * <p>The adapters are separate modules, because they have many dependencies that no other module should need. This package does not depend
 * on them.
 */
@NullMarked
package io.balsa.bench.peers;

import org.jspecify.annotations.NullMarked;
