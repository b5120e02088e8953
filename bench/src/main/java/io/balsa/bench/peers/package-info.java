/**
 * Compares Balsa with other replicated systems. The systems take turns. A <em>trial</em> measures one system
 * in one round.
 *
 * <pre>
 *   scenario/                                      makes a plan from the options
 *   {@link io.balsa.bench.peers.PeersRun}          builds the adapters, probes the machine, saves the results
 *     {@link io.balsa.bench.peers.PeersPlan}       the plan of a run
 *     {@link io.balsa.bench.peers.PeerModules}     adapters of other systems in the folder bench/peers/, built when needed
 *     {@link io.balsa.bench.peers.PeerRounds}      starts, warm-ups and rounds, on {@link io.balsa.bench.turns.TurnEngine}
 *     TrialProcess                                 one start of a system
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
