/**
 * Measures how long a group has no leader after a crash. This package reproduces figure 16 of the Raft paper (Ongaro and Ousterhout 2014,
 * 9.3; dissertation, 9.4) with Balsa's core. The results are compared with the curves published by the paper's authors, and with those in
 * "Raft Refloated" (Howard et al. 2015).
 *
 * <pre>
 *   0 ms             the leader of five nodes sends heartbeats to all followers at the same moment
 *   0 to T/2         the leader crashes; T is the shortest timeout, T/2 the heartbeat interval
 *   T and later      a follower campaigns; only two of the four followers can win, because their logs differ in length
 *   ...              split votes, other timeouts
 *   end              all other nodes know the new leader
 * </pre>
 *
 * <p>{@link io.balsa.bench.election.ElectionTrial} runs this sequence once in simulated time, with ticks of 0.1 ms. Each
 * message and each disk write lasts a random time, within the bounds of a {@link io.balsa.bench.election.Span}.
 * {@link io.balsa.bench.election.ElectionSweep} runs thousands of trials. The same seed gives the same results on every
 * machine.
 */
@NullMarked
package io.balsa.bench.election;

import org.jspecify.annotations.NullMarked;
