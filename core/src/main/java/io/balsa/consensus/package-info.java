/**
 * The Raft algorithm. This package has no I/O, clock or thread, and all random numbers come from a seed. It depends only on
 * {@code java.lang} and itself.
 *
 * <p>{@link io.balsa.consensus.Raft} is the interface. Inputs change its state: a tick, a proposal, the end of a disk write, or a message
 * ({@link io.balsa.consensus.RaftInput}). {@link io.balsa.consensus.Raft#drain} then reports to a {@link io.balsa.consensus.RaftOutput} what
 * must happen.
 *
 * <p>The output is computed from the current state at that time. There is no queue, so several changes automatically become one output, and
 * no queue can overflow. A message is sent only after the state that it reports is durable. A vote waits for the sync of the vote, and an
 * acknowledgement waits for the sync of the entries.
 *
 * <p>A program that uses this package must provide a log, a way to send messages, and a timer. {@code io.balsa.example.EmbeddedCore} in the
 * tests builds a whole cluster in two hundred lines. Each turn of its loop has these steps: pass the inputs, write the entries that
 * {@code onAppendRequest} asks for, drain, sync, and report the sequence with {@code onPersisted}.
 *
 * <p>This package knows only the indexes and terms of entries ({@link io.balsa.consensus.TermTable}), not their payloads.
 *
 * <p>Reading order: {@code Raft} (inputs and outputs), {@code Roles} (the changes between roles), {@code RaftState} (the state of all
 * roles). Then read the work of each role: {@code Voter}, {@code Follower}, {@code Candidate}, and {@code Leader} with {@code Replication}
 * and {@code LeaderReads}. After that {@code LostEntries}, {@code Persistence}, {@code ReadIndexQueue}, {@code UnappliedMemberships},
 * {@code EntriesToApply} and {@code PeerReplies}, which each explain one idea, and the packages {@code quorum}, {@code membership} and
 * {@code progress}.
 *
 * <p>A membership takes effect when its entry is applied, as in etcd. Until a majority of the new voters knows that this entry is
 * committed, a majority of the old voters must keep running. Otherwise the new voters would wait for the votes of the old ones forever.
 *
 * <p>This period ends when the leader has applied another membership entry, even one that changes nothing. A log with two membership
 * entries proves that the first one is committed.
 *
 * <p>In comments, "paper" means Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm (extended version).
 * "Dissertation" means Ongaro, Consensus: Bridging Theory and Practice.
 */
@NullMarked
package io.balsa.consensus;

import org.jspecify.annotations.NullMarked;
