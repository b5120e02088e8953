package io.balsa.consensus;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.progress.Progress;
import io.balsa.consensus.progress.ProgressState;
import io.balsa.consensus.progress.ProgressTracker;

/**
 * Sends each member what it needs: missing entries, a snapshot if the log no longer contains them, or a heartbeat (paper, 5.3 and 7).
 *
 * <p>There is no queue. The messages are computed from each {@link Progress}, so a slow or unreachable member does not delay the others.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class Replication {
    private final RaftState state;
    private final ProgressTracker tracker;
    private final ReadRounds rounds;
    private boolean heartbeatsOwed;
    private boolean isLeaving;

    Replication(final RaftState state, final ProgressTracker tracker, final ReadRounds rounds) {
        this.state = state;
        this.tracker = tracker;
        this.rounds = rounds;
    }

    /** Records that a heartbeat must be sent to each member. */
    void oweHeartbeats() {
        heartbeatsOwed = true;
    }

    boolean areHeartbeatsOwed() {
        return heartbeatsOwed;
    }

    void skipHeartbeats() {
        heartbeatsOwed = false;
    }

    /** Sets whether this leader has proposed its own removal from the voters, and has not applied that change yet. */
    void leaving(final boolean isProposed) {
        isLeaving = isProposed;
    }

    private boolean tellHistory(final RaftOutput output, final int slot) {
        return !(output instanceof History.Output peers) || state.history().tell(peers, slot, tracker.memberAt(slot));
    }

    boolean drain(final RaftOutput output, final int ownSlot) {
        if (heartbeatsOwed) {
            heartbeatsOwed = false;
            for (int slot = 0; slot < tracker.memberCount(); slot++) {
                tracker.progressAt(slot).oweHeartbeat();
            }
        }
        // Removed members may be stopped as soon as their removal is committed. So send the commit index at once: the
        // remaining members must learn that they no longer need the removed members.
        final boolean isUrgent = state.memberships().isAnyCommitted(state.commitIndex());
        final long commitToCarry = isUrgent || state.config().eagerCommit() ? state.commitIndex() : 0;
        boolean sent = false;
        for (int slot = 0; slot < tracker.memberCount(); slot++) {
            if (slot != ownSlot) {
                if (tracker.progressAt(slot).hasLostEntries()) {
                    // The heartbeat reports the loss. After an append, the member might lack nothing and notice
                    // nothing.
                    sent |= heartbeat(output, slot);
                }
                sent |= replicate(output, slot, commitToCarry) | heartbeat(output, slot);
            }
        }
        return sent;
    }

    private boolean replicate(final RaftOutput output, final int slot, final long commitToCarry) {
        final Progress progress = tracker.progressAt(slot);
        // If no snapshot can be offered yet, continue with appends instead of waiting. Waiting could deadlock: the next
        // snapshot may need a commit, and that commit may need this member's acknowledgement.
        if (progress.needsSnapshot(state.terms().baseIndex()) && offerSnapshot(output, slot, progress)) {
            return true;
        }
        final boolean isWitness = (tracker.membership().witnessMask() >>> slot & 1) != 0;
        final long lastIndex = isWitness ? lastIndexForWitnesses() : state.lastIndex();
        boolean sent = false;
        while (progress.needsAppend(lastIndex, commitToCarry)) {
            final long taken = sendAppend(output, slot, progress, lastIndex);
            if (taken < 0) {
                return sent;
            }
            progress.onAppendSent(Taken.entries(taken), Taken.bytes(taken), state.commitIndex(), rounds.newest());
            sent = true;
        }
        return sent;
    }

    /**
     * Returns the last index that a witness may receive. This index is durable on a voter that can be the next leader. Without this limit,
     * a witness could have more entries than every full voter, and would reject every candidate. If a majority needed the vote of that
     * witness, the group could never elect a leader again.
     */
    private long lastIndexForWitnesses() {
        final Membership membership = tracker.membership();
        final int ownSlot = membership.slotOf(state.nodeId());
        if (ownSlot >= 0 && membership.incoming(ownSlot) && !isLeaving) {
            return state.persistedIndex();
        }
        long index = 0;
        for (int slot = 0; slot < membership.memberCount(); slot++) {
            if (slot != ownSlot && membership.incoming(slot) && !membership.isWitness(membership.memberAt(slot))) {
                index = Math.max(index, tracker.progressAt(slot).matchIndex());
            }
        }
        return index;
    }

    /** @return how much of the append the output has accepted, encoded by {@link Taken} */
    private long sendAppend(final RaftOutput output, final int slot, final Progress progress, final long lastIndex) {
        final TermTable terms = state.terms();
        final long nextIndex = progress.nextIndex();
        final long prevIndex = nextIndex - 1;
        if (prevIndex < terms.baseIndex()) {
            return Taken.NOTHING;
        }
        int entryCount = 0;
        long entriesTerm = 0;
        if (nextIndex <= lastIndex && progress.mayCarryEntries()) {
            final long available = Math.min(terms.lastIndexOfRun(nextIndex), lastIndex) - prevIndex;
            entryCount = (int) Math.min(available, state.config().maxEntriesPerAppend());
            entriesTerm = terms.termAt(nextIndex);
        }
        // The first entry of this term has the stamps that its receiver needs. So a plain election sends no history.
        if (progress.state() == ProgressState.PROBE
                && (entriesTerm != state.term() || terms.termAt(prevIndex) == entriesTerm)
                && !tellHistory(output, slot)) {
            return Taken.NOTHING;
        }
        final long taken = output.sendAppendRequest(
                tracker.memberAt(slot),
                state.term(),
                prevIndex,
                terms.termAt(prevIndex),
                entriesTerm,
                entryCount,
                state.commitIndex(),
                rounds.newest());
        if (taken > 0 && Taken.entries(taken) > entryCount) {
            throw new InvariantViolation("the output accepted more entries than it was offered: taken="
                    + Taken.entries(taken) + ", entryCount=" + entryCount + ", peerId=" + tracker.memberAt(slot));
        }
        return Taken.entries(taken) == 0 && entryCount > 0 ? Taken.NOTHING : taken;
    }

    private boolean offerSnapshot(final RaftOutput output, final int slot, final Progress progress) {
        if (!tellHistory(output, slot)) {
            return false;
        }
        final long minIndex =
                Math.max(progress.minSnapshotIndex(), state.terms().baseIndex());
        final long index = output.sendSnapshotOffer(tracker.memberAt(slot), state.term(), minIndex);
        if (index == 0) {
            return false;
        }
        if (index < minIndex) {
            throw new InvariantViolation("the offered snapshot is too old for the follower: index=" + index
                    + ", minIndex=" + minIndex + ", peerId=" + tracker.memberAt(slot));
        }
        state.retellHistory();
        progress.onSnapshotOffered(index);
        return true;
    }

    private boolean heartbeat(final RaftOutput output, final int slot) {
        final Progress progress = tracker.progressAt(slot);
        if (!progress.needsHeartbeat(rounds.newest())) {
            return false;
        }
        final long commitIndex = Math.min(progress.acknowledgedIndex(), state.commitIndex());
        if (!output.sendHeartbeat(tracker.memberAt(slot), state.term(), commitIndex, rounds.newest())) {
            return false;
        }
        progress.onHeartbeatSent(commitIndex, rounds.newest());
        return true;
    }
}
