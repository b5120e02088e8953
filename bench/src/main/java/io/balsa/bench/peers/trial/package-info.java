/**
 * Measures one system on request. {@link io.balsa.bench.peers.trial.Trial} starts the nodes and sends the loads. It runs in a separate
 * process, whose class path contains the system's adapter.
 *
 * <pre>
 *   {@link io.balsa.bench.peers.trial.TrialPlan}    the plan of a trial, a file written by the run
 *     {@link io.balsa.bench.peers.trial.PeerLoad}
 *   NodeProcesses                                   the nodes, and their processor time
 *   NodeLinks                                       the delay between the nodes
 *   LoadMeter                                       runs one load and measures it
 *     OpenClients                                   the clients of a load
 *     ClientGroup                                   the clients that share a thread
 *     ClientProcesses, ClientProcess                several processes that share a load of transfers
 *   FailoverMeter, RecoveryMeter                    kill the leader, or all nodes, and measure the time until the next answer
 *   {@link io.balsa.bench.peers.trial.PeerTrial}  the results of one round
 *     {@link io.balsa.bench.peers.trial.LoadFigures}
 * </pre>
 */
@NullMarked
package io.balsa.bench.peers.trial;

import org.jspecify.annotations.NullMarked;
