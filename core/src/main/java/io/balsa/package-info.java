/**
 * Balsa is a Raft library. Without TLS, it allocates no heap memory per command.
 *
 * <p>A write goes through the packages in these steps:
 *
 * <pre>
 *   1  bytes from a socket        gateway/ClientGateway.doWork
 *   2  request on the ring        gateway/RequestDispatcher -> gateway/ring/IngressRing.offerCommand
 *   3  duty cycle takes a batch   node/host/DutyCycle.doWork -> Replicas.drain -> Replica.submit -> ClientRequests
 *      on a host with groups      the request first moves from the ring to the queue of its group: node/groups/RequestQueues
 *   4  index and term assigned    consensus/Raft.propose -> Leader
 *   5  entry into the buffer      log/LogStore.append -> AppendBuffer
 *   6  effects leave the core     consensus/Raft.drain -> node/replica/OutputRouter
 *      6a write and sync          log/segment/LogSyncAgent, on a separate thread -> Raft.onPersisted
 *      6b the same bytes to peers node/replica/peers/PeerPublisher
 *   7  follower side              node/replica/peers/PeerDispatcher -> Raft.onAppendRequest -> LogStore.append -> sync -> answer
 *   8  quorum, commit index       Leader -> ProgressTracker -> JointQuorum
 *   9  apply                      apply/ApplyAgent -> StateMachine.apply
 *   10 response                   gateway/ring/EgressRing -> gateway/ReplyRouter -> ReplyWriter
 * </pre>
 *
 * <p>{@link io.balsa.node.CommandStage} names the points between these steps on the leader. A node can record when a command reaches each
 * point.
 *
 * <p>{@code docs/architecture.md} describes reads, threads and files, and says where each rule is decided.
 */
@NullMarked
package io.balsa;

import org.jspecify.annotations.NullMarked;
