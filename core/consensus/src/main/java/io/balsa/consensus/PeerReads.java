package io.balsa.consensus;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.progress.ProgressTracker;

/**
 * The reads that followers have asked the leader to confirm (dissertation, 6.4). One slot per follower is sufficient, because the
 * confirmation of a read also confirms all earlier reads of that follower.
 *
 * <p>The leader confirms reads in rounds: in each round, the voters confirm that it is still the leader. Each slot holds the reads of the
 * current round, and the reads that wait for the next round. A request that arrives during a round waits for the next round, because the
 * commit index of the current round may be too old for that read.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class PeerReads {
    private static final Slot[] NONE = {};

    private Slot[] slots = NONE;
    private int waitingCount;
    private int begunCount;

    /**
     * Handles a follower that asks for the confirmation of its reads up to {@code readId}.
     *
     * @param unanimous whether all other voters must confirm them
     */
    void onRequest(final int peerId, final long readId, final boolean unanimous) {
        final Slot slot = slotOf(peerId);
        if (!unanimous) {
            // The follower no longer needs confirmation by all voters, for example because it restarted with an intact
            // directory. Its old request would block its reads while any voter is down.
            discardRecoveryRequest(slot);
        }
        if (slot.begunReadId == readId) {
            return;
        }
        waitingCount += slot.waitingReadId == 0 ? 1 : 0;
        slot.waitingReadId = readId;
        slot.isWaitingForAll = unanimous;
    }

    /**
     * Handles a broken connection. The follower may restart with its intact directory and then win an election, so it must no longer count
     * as silent. A follower that is still silent repeats its request.
     */
    void onUnreachable(final int peerId) {
        for (final Slot slot : slots) {
            if (slot.peerId == peerId) {
                discardRecoveryRequest(slot);
            }
        }
    }

    private void discardRecoveryRequest(final Slot slot) {
        if (slot.begunReadId != 0 && slot.isUnanimous) {
            slot.begunReadId = 0;
            begunCount--;
        }
        if (slot.waitingReadId != 0 && slot.isWaitingForAll) {
            slot.waitingReadId = 0;
            waitingCount--;
        }
    }

    /** Returns whether any follower's reads are ready for the next round of confirmation. */
    boolean isWaiting() {
        if (waitingCount == 0) {
            return false;
        }
        for (final Slot slot : slots) {
            if (slot.mayBegin()) {
                return true;
            }
        }
        return false;
    }

    void onRoundBegun(final long round, final long commitIndex) {
        if (waitingCount == 0) {
            return;
        }
        for (final Slot slot : slots) {
            if (slot.mayBegin()) {
                slot.begunReadId = slot.waitingReadId;
                slot.waitingReadId = 0;
                slot.isUnanimous = slot.isWaitingForAll;
                slot.round = round;
                slot.index = commitIndex;
                waitingCount--;
                begunCount++;
            }
        }
    }

    boolean hasUnconfirmedRound() {
        return begunCount > 0;
    }

    /**
     * Answers the reads that were confirmed, by a quorum or by all other voters.
     *
     * <p>A removed member gets no answer. It receives no more entries, so it might never reach the index of a confirmed read. Each answer
     * would also make the member believe that it still has a leader.
     */
    boolean drain(
            final RaftOutput output,
            final long term,
            final long confirmedRound,
            final ProgressTracker tracker,
            final int ownSlot) {
        boolean sent = false;
        for (final Slot slot : slots) {
            if (slot.begunReadId != 0 && tracker.slotOf(slot.peerId) < 0) {
                slot.begunReadId = 0;
                begunCount--;
            } else if (slot.begunReadId != 0
                    && (slot.isUnanimous
                            ? isConfirmedByOthers(slot.round, confirmedRound, tracker, ownSlot)
                            : slot.round <= confirmedRound)
                    && output.sendReadReply(slot.peerId, term, slot.begunReadId, slot.index)) {
                slot.begunReadId = 0;
                begunCount--;
                sent = true;
            }
        }
        return sent;
    }

    /**
     * Returns whether all voters have confirmed a round, except the silent ones (see {@link #silentMask}). With only one silent voter, this
     * is sufficient: a later leader needs the vote of at least one voter that has confirmed. With several silent voters, a majority must
     * also have confirmed, because the silent ones might elect a leader among themselves.
     */
    private boolean isConfirmedByOthers(
            final long round, final long confirmedRound, final ProgressTracker tracker, final int ownSlot) {
        final long silentMask = silentMask(tracker);
        final Membership membership = tracker.membership();
        final long silentVoters = silentMask & (membership.incomingMask() | membership.outgoingMask());
        return (round <= confirmedRound || Long.bitCount(silentVoters) <= 1)
                && tracker.isReadRoundConfirmedByAllBut(silentMask, round, ownSlot);
    }

    /**
     * Returns a bit mask of the silent members. A silent member has lost entries, and is waiting for the other voters to confirm the leader
     * (see {@link LostEntries}). It answers no requests, and cannot win an election with votes that it received earlier.
     */
    private long silentMask(final ProgressTracker tracker) {
        long mask = 0;
        for (final Slot slot : slots) {
            final int member = tracker.slotOf(slot.peerId);
            if (slot.isSilent() && member >= 0) {
                mask |= 1L << member;
            }
        }
        return mask;
    }

    /** Removes all reads, because this node is no longer the leader. The followers ask the next leader. */
    void clear() {
        slots = NONE;
        waitingCount = 0;
        begunCount = 0;
    }

    private Slot slotOf(final int peerId) {
        for (final Slot slot : slots) {
            if (slot.peerId == peerId) {
                return slot;
            }
        }
        // Reuse a slot if there are many, because members come and go.
        for (int i = Membership.MAX_MEMBERS; i < slots.length; i++) {
            if (slots[i].waitingReadId == 0 && slots[i].begunReadId == 0) {
                slots[i].peerId = peerId;
                return slots[i];
            }
        }
        final Slot[] longer = new Slot[slots.length + 1];
        System.arraycopy(slots, 0, longer, 0, slots.length);
        longer[slots.length] = new Slot(peerId);
        slots = longer;
        return longer[longer.length - 1];
    }

    /** The reads of one follower. A read id of 0 means none. */
    private static final class Slot {
        private int peerId;
        private long waitingReadId;
        private long begunReadId;
        private long round;
        private long index;
        private boolean isWaitingForAll;
        private boolean isUnanimous;

        Slot(final int peerId) {
            this.peerId = peerId;
        }

        boolean isSilent() {
            return (waitingReadId != 0 && isWaitingForAll) || (begunReadId != 0 && isUnanimous);
        }

        boolean mayBegin() {
            return waitingReadId != 0 && begunReadId == 0;
        }
    }
}
