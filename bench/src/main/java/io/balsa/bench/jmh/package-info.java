/**
 * JMH benchmarks of single stages of the commit path, in one process.
 *
 * <p>The report shows them in the order in which a command passes the stages:
 *
 * <pre>
 *   RingBenchmark            writes a command to the ring and reads it                     io.balsa.client
 *   SharedRingBenchmark      does the same with three producers and a consumer
 *   ProposeCommitBenchmark   proposes entries until all cores have committed them          io.balsa.consensus
 *   QuorumBenchmark          computes the commit index of 1, 3, 5 or 7 voters              io.balsa.consensus.quorum
 *   CodecBenchmark           writes and checks the frame of an entry                       io.balsa.codec
 *   LogAppendBenchmark       copies a payload into the log's append buffer                 io.balsa.log
 *   SyncBenchmark            makes a batch of entries durable
 *   WriteWayBenchmark        compares memory mapping, plain writes and direct writes
 *   PeerMessageBenchmark     encodes, checks and decodes an AppendEntries message          io.balsa.node.replica.peers
 *   TransportBenchmark       sends that message and its answer, in process and over TCP
 *   LogReadBenchmark         reads and checks entries from the mapped log                  io.balsa.log
 *   SessionTableBenchmark    checks a command for duplicates, and stores its reply         io.balsa.apply
 *   ApplyBenchmark           runs the apply stage, without log and state machine
 *   KvPutBenchmark           applies a put to the key-value store, also during a snapshot  io.balsa.kv
 *   RingBenchmark.egress     writes a reply to the ring and reads it                       io.balsa.client
 *   WholeClusterBenchmark    runs all stages, from the ring to the answer                  io.balsa.node
 *   SubmitBenchmark          runs all stages with a client, through memory or a socket
 *   GroupsBenchmark          runs all stages for many groups, with their shared log
 * </pre>
 *
 * <p>Benchmarks outside the path of a command, and counterparts of other projects' benchmarks:
 *
 * <pre>
 *   ReadIndexBenchmark       confirms a round of reads, for several cluster sizes          io.balsa.consensus
 *   ReadModeBenchmark        measures the work for queries in each mode, and for writes    io.balsa.node
 *   DurableRequestBenchmark  sends the same requests, with sockets and a disk
 *   TimerBenchmark           lets timers expire, cancels them or renews them               io.balsa.apply
 *   EventBenchmark           sends events of the state machine to 1,000 clients
 *   ElectionBenchmark        elects a leader, for several cluster sizes and log lengths
 *   IdleGroupBenchmark       runs the ticks and heartbeats of an idle group
 *   KvRequestBenchmark       applies reads, watches, transactions and leases               io.balsa.kv
 *   KvHistoryBenchmark       compares puts with and without revisions and history          io.balsa.kv
 *   KvSnapshotBenchmark      reads, writes and loads a snapshot of the store               io.balsa.kv, io.balsa.snapshot
 *   LogRecoveryBenchmark     opens logs of several lengths                                 io.balsa.log
 *   ReplicatedEntryBenchmark replicates an entry, with the setups of other libraries' benchmarks
 *   RawNodeBenchmark         replicates an entry through RawNode                           io.balsa.consensus.raw
 *   RaftRs*Benchmark         do the same as raft-rs's own benchmarks, through RawNode
 * </pre>
 *
 * <p>The benchmarks of raft-rs, and their counterparts in this package:
 *
 * <pre>
 *   Progress::default        RaftRsBenchmark.progressDefault
 *   Raft::new                RaftRsBenchmark.raftNew
 *   Raft::campaign           RaftRsBenchmark.raftCampaign, for a pre-vote, an election or a leadership transfer
 *   RawNode::new             RaftRsBenchmark.rawNodeNew
 *   RawNode::leader_propose  RaftRsProposeBenchmark.leaderPropose
 *   RawNode::ready           RaftRsReadyBenchmark.ready
 * </pre>
 *
 * <p>Payloads have 16 bytes to 64 KiB, and clusters have one to seven members. The profile {@code full} measures all
 * combinations. The other profiles use {@code jmh.parameters} to limit each parameter to one or two values.
 *
 * <p>All benchmarks run with the allocation profiler. The profiler's metric {@code gc.alloc.rate.norm} checks the project's claim that the
 * commit path allocates nothing. The value is never exactly zero, because it includes the profiler's own objects. Less than 0.01 B/op means
 * no allocation.
 */
@NullMarked
package io.balsa.bench.jmh;

import org.jspecify.annotations.NullMarked;
