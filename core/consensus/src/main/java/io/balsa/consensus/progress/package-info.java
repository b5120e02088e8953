/**
 * Tracks what a leader knows about each member, and the index that a quorum of them has reached (Raft paper, section 5.3; dissertation,
 * section 10.2).
 *
 * <p>{@link io.balsa.consensus.progress.Progress} is a small state machine for one member. The leader first finds the last entry on which
 * both logs agree. It then sends entries without waiting for each reply, or waits until the member has received a snapshot.
 * {@link io.balsa.consensus.progress.ProgressTracker} contains the progress of all members and computes quorums.
 */
@NullMarked
package io.balsa.consensus.progress;

import org.jspecify.annotations.NullMarked;
