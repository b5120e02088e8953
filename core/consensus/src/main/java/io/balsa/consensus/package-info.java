/**
 * The Raft algorithm. This package has no I/O, clock or thread, and all random numbers come from a seed. It depends only on
 * {@code java.lang} and itself.
 *
 * <p>{@link io.balsa.consensus.Raft} is the entry point. Inputs change its state: a tick, a proposal, the end of a disk write, or a message.
 * {@link io.balsa.consensus.Raft#drain} then reports to a {@link io.balsa.consensus.RaftOutput} what must happen.
 *
 * <p>Each drain computes the output from the current state. So several changes result in one output, and there is no queue that could
 * overflow. A message that reports the node's state is sent only after that state is durable. For example, the node syncs its vote before
 * it sends the vote, and syncs entries before it acknowledges them.
 *
 * <p>A program that uses this package must provide a log, a way to send messages, and a timer. Most programs do so through the simpler
 * {@code io.balsa.consensus.raw.RawNode}, which allocates memory. Without it, {@code io.balsa.example.EmbeddedCore} in the
 * tests builds a whole cluster in two hundred lines. Each iteration of its loop passes the inputs to {@code Raft}, and writes the entries
 * that {@code onAppendRequest} asks for. Then it drains, syncs, and reports the sequence number of the synced writes with
 * {@code onPersisted}.
 *
 * <p>This package knows only the indexes and terms of entries ({@link io.balsa.consensus.TermTable}), not their payloads.
 *
 * <p>Reading order: {@code Raft} (inputs and outputs), {@code Roles} (the changes between roles), {@code RaftState} (the state of all
 * roles). Then read the work of each role: {@code Voter}, {@code Follower}, {@code Candidate}, and {@code Leader} with {@code Replication}
 * and {@code LeaderReads}. Continue with the helper classes: {@code LostEntries}, {@code Origins},
 * {@code Persistence}, {@code ReadIndexQueue}, {@code UnappliedMemberships}, {@code EntriesToApply} and {@code PeerReplies}. Finally,
 * read the packages {@code quorum}, {@code membership} and {@code progress}.
 *
 * <p>A membership takes effect when its entry is applied, as in etcd. A majority of the old voters must keep running until a majority of
 * the new voters knows that this entry is committed. Otherwise the new voters would wait for the votes of the old ones forever.
 *
 * <p>The old voters are no longer needed after the leader has applied another membership entry, even one that changes nothing. A node with
 * both entries in its log knows that the first is committed, because a leader accepts only one change at a time.
 *
 * <p>In comments, "paper" means Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (extended version).
 * "Dissertation" means Ongaro, Consensus: Bridging Theory and Practice.
 */
@NullMarked
package io.balsa.consensus;

import org.jspecify.annotations.NullMarked;
