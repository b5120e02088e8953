package io.balsa.consensus;

import io.balsa.consensus.membership.Membership;

/**
 * Stores answers to peers until they are sent. Only a few kinds of answers are stored, because the others can be computed from the state of
 * the node. The class keeps one answer of each kind per peer.
 *
 * <p>A newer answer replaces an older one of the same kind that was not sent yet. For the peer, the older answer is like a lost message.
 * Each peer has a slot for its answers, even a peer that was removed or is not a member yet. A linear search finds the slot, because a node
 * has few peers.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class PeerReplies {
    /**
     * A special hint index, sent in an append reply that rejects index 0. It tells the leader that this node is still receiving a long
     * message, and expects to have room for it. Leaders that run an older release ignore the hint.
     */
    static final long RECEIVING_HINT = 1;

    private static final Slot[] NONE = {};

    private static final int VOTE = 1;
    private static final int VOTE_GRANTED = 1 << 1;
    private static final int PRE_VOTE = 1 << 2;
    private static final int PRE_VOTE_GRANTED = 1 << 3;
    private static final int STALE_TERM = 1 << 4;
    private static final int RECEIVING = 1 << 5;

    private final RaftState state;
    private final LostEntries lostEntries;
    private Slot[] slots = NONE;
    private int pendingCount;

    PeerReplies(final RaftState state, final LostEntries lostEntries) {
        this.state = state;
        this.lostEntries = lostEntries;
    }

    /** Stores the answer to a vote request of the current term, to be sent later. */
    void oweVoteReply(final int peerId, final boolean granted) {
        owe(slotOf(peerId), VOTE | VOTE_GRANTED, VOTE | (granted ? VOTE_GRANTED : 0));
    }

    /**
     * Stores the answer to a pre-vote. A granted pre-vote contains the term that the candidate would start. A rejection contains the
     * current term of this node.
     */
    void owePreVoteReply(final int peerId, final long term, final boolean granted) {
        final Slot slot = slotOf(peerId);
        owe(slot, PRE_VOTE | PRE_VOTE_GRANTED, PRE_VOTE | (granted ? PRE_VOTE_GRANTED : 0));
        slot.preVoteTerm = term;
    }

    /**
     * Stores an answer that reports this node's term to a leader or candidate of an older term. Without this answer, a node with a higher
     * term could stay isolated while its peers follow the old leader. A candidate could also stay in an old term forever. The answer is
     * sent as an append reply that rejects index 0. It has no effect if the receiver has become leader of the newer term in the meantime.
     */
    void oweStaleTermReply(final int peerId) {
        owe(slotOf(peerId), STALE_TERM | RECEIVING, STALE_TERM);
    }

    /**
     * Stores a reply whose purpose is to tell the leader that this node is still its follower. The reply has the form of an append reply
     * that rejects index 0. The leader does not treat it as a real rejection.
     *
     * @param hasRoom true if this node is still receiving a long message from the leader, and expects to have space for that message
     */
    void owePresenceReply(final int peerId, final boolean hasRoom) {
        owe(slotOf(peerId), STALE_TERM | RECEIVING, STALE_TERM | (hasRoom ? RECEIVING : 0));
    }

    /** Removes all answers, because they belong to an older term. */
    void onTermRaised() {
        for (final Slot slot : slots) {
            slot.kinds = 0;
        }
        pendingCount = 0;
    }

    /**
     * Sends the stored answers that may be sent. If the node has lost entries, it sends a rejection instead of a granted vote.
     *
     * @param durable whether the term and vote of this node are durable
     */
    boolean drain(final RaftOutput output, final boolean durable) {
        if (pendingCount == 0) {
            return false;
        }
        boolean sent = false;
        for (final Slot slot : slots) {
            final int before = slot.kinds;
            if (before != 0) {
                slot.kinds = send(output, slot, durable);
                sent |= slot.kinds != before;
                pendingCount -= slot.kinds == 0 ? 1 : 0;
            }
        }
        return sent;
    }

    /** @return the kinds of answers that were not sent */
    private int send(final RaftOutput output, final Slot slot, final boolean durable) {
        int left = slot.kinds;
        // Pre-vote replies also wait for the sync, although they promise nothing. Otherwise, the pre-vote could lead to
        // a new term, and that term would cancel a vote that is still being written to disk. With slow syncs, there
        // would never be a leader.
        if (!durable) {
            return left;
        }
        final long term = state.term();
        // Do not send a granted vote if the node has since learned that it lost log entries.
        final int valid = lostEntries.mayVote() ? left : left & ~(VOTE_GRANTED | PRE_VOTE_GRANTED);
        if ((left & VOTE) != 0 && sendVote(output, slot.peerId, term, false, (valid & VOTE_GRANTED) != 0)) {
            left &= ~(VOTE | VOTE_GRANTED);
        }
        final boolean preVoteGranted = (valid & PRE_VOTE_GRANTED) != 0;
        final long preVoteTerm = preVoteGranted ? slot.preVoteTerm : term;
        if ((left & PRE_VOTE) != 0 && sendVote(output, slot.peerId, preVoteTerm, true, preVoteGranted)) {
            left &= ~(PRE_VOTE | PRE_VOTE_GRANTED);
        }
        final long hintIndex = (left & RECEIVING) != 0 ? RECEIVING_HINT : 0;
        if ((left & STALE_TERM) != 0 && output.sendAppendReply(slot.peerId, term, true, 0, hintIndex, 0, 0)) {
            left &= ~(STALE_TERM | RECEIVING);
        }
        return left;
    }

    private boolean sendVote(
            final RaftOutput output, final int peerId, final long term, final boolean preVote, final boolean granted) {
        return output.sendVoteReply(peerId, term, preVote, granted, state.commitIndex(), state.commitTerm());
    }

    private void owe(final Slot slot, final int clear, final int add) {
        pendingCount += slot.kinds == 0 ? 1 : 0;
        slot.kinds = (slot.kinds & ~clear) | add;
    }

    private Slot slotOf(final int peerId) {
        for (final Slot slot : slots) {
            if (slot.peerId == peerId) {
                return slot;
            }
        }
        // Reuse a slot if there are many, because members come and go.
        for (int i = Membership.MAX_MEMBERS; i < slots.length; i++) {
            if (slots[i].kinds == 0) {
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

    /** The stored answers for one peer. */
    private static final class Slot {
        private int peerId;
        private int kinds;
        private long preVoteTerm;

        Slot(final int peerId) {
            this.peerId = peerId;
        }
    }
}
