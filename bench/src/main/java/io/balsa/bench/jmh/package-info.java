/**
 * JMH benchmarks of single stages of the commit path, in one process.
 *
 * <p>The report shows them in the order in which a command passes the stages:
 *
 * <pre>
 *   RingBenchmark            a command onto the ring and off               io.balsa.client
 *   ProposeCommitBenchmark   cores: propose until all have committed       io.balsa.consensus
 *   QuorumBenchmark          commit index of 1, 3, 5, 7 voters             io.balsa.consensus.quorum
 *   CodecBenchmark           entry frames: seal, check                     io.balsa.codec
 *   LogAppendBenchmark       a payload into the log's append buffer        io.balsa.log
 *   SyncBenchmark            a batch of entries made durable
 *   WriteWayBenchmark        mapping, write, direct: which is durable first
 *   PeerMessageBenchmark     AppendEntries: encode and seal, check and decode io.balsa.network
 *   TransportBenchmark       an append and its answer, in process and over TCP
 *   LogReadBenchmark         entries out of the mapped log, checked        io.balsa.log
 *   SessionTableBenchmark    exactly once: admit a command, keep its reply io.balsa.statemachine
 *   ApplyBenchmark           the apply stage beside log and state machine
 *   KvPutBenchmark           a put into the key-value store, also while a snapshot is taken io.balsa.kv
 *   RingBenchmark.egress     a reply onto the ring and off                 io.balsa.client
 *   WholeClusterBenchmark    all of it: nodes from the ring to the answer  io.balsa.node
 *   SubmitBenchmark          all of it, with a client: through memory, and through a socket
 * </pre>
 *
 * <p>Benchmarks outside the path of a command, and counterparts of other projects' benchmarks:
 *
 * <pre>
 *   ReadIndexBenchmark       a round of reads, by cluster size             io.balsa.consensus
 *   ReadModeBenchmark        queries in each mode, and writes: the work    io.balsa.node
 *   DurableRequestBenchmark  the same requests, with sockets and a disk
 *   TimerBenchmark           timers that expire, end early or are renewed  io.balsa.statemachine
 *   EventBenchmark           events of the state machine to 1,000 clients
 *   ElectionBenchmark        campaign until all have committed, by cluster size and log length
 *   IdleGroupBenchmark       ticks and heartbeats of a group at rest
 *   KvHistoryBenchmark       revisions and history beside a plain put      io.balsa.kv
 *   KvSnapshotBenchmark      a snapshot of the store: walk, write, load    io.balsa.kv, io.balsa.snapshot
 *   LogRecoveryBenchmark     opening a log, by its length                  io.balsa.log
 *   ReplicatedEntryBenchmark an entry through cores, in the shapes others are measured in
 *   RaftRs*Benchmark         what raft-rs's own benchmarks do
 * </pre>
 *
 * <p>Benchmarks of raft-rs, by name:
 *
 * <pre>
 *   Progress::default        RaftRsBenchmark.progressDefault
 *   Raft::new                RaftRsBenchmark.raftNew
 *   Raft::campaign           RaftRsBenchmark.raftCampaign, before an election, for one, for a transfer
 *   RawNode::new             RaftRsBenchmark.rawNodeNew
 *   RawNode::leader_propose  RaftRsProposeBenchmark.leaderPropose
 *   RawNode::ready           RaftRsReadyBenchmark.ready
 * </pre>
 *
 * <p>Payloads have 16 bytes to 64 KiB, and clusters have one to seven members. The profile {@code full} measures all combinations. The
 * other profiles limit each parameter to one or two values, with {@code jmh.parameters}.
 *
 * <p>All benchmarks run with the allocation profiler. Its value {@code gc.alloc.rate.norm} checks the project's claim that the commit path
 * allocates nothing. The value is never exactly zero, because it includes the profiler's own objects. Less than 0.01 B/op means no
 * allocation.
 */
@NullMarked
package io.balsa.bench.jmh;

import org.jspecify.annotations.NullMarked;
