/**
 * Measures one system on request: a load, and the event that happens during it. {@link io.balsa.bench.peers.trial.Trial} runs in a separate
 * process, whose class path contains the system's adapter.
 *
 * <pre>
 *   {@link io.balsa.bench.peers.trial.TrialPlan}    the plan of one start
 *     {@link io.balsa.bench.peers.trial.PeerLoad}   a load and its event
 *   TrialNodes                                      the ports and folders of the nodes, and the delay between them
 *   Events, GroupEvents                             what happens to the cluster
 *   TrialClients                                    the clients, which {@link io.balsa.bench.measure} drives
 *     ClientGroup                                   the clients that share a thread
 *     TransferSender                                one of several processes that share the transfers
 *   {@link io.balsa.bench.peers.trial.PeerTrial}    the results of one round
 *     {@link io.balsa.bench.peers.trial.LoadFigures}
 * </pre>
 */
@NullMarked
package io.balsa.bench.peers.trial;

import org.jspecify.annotations.NullMarked;
