package io.balsa.node.replica.leadership;

import io.balsa.consensus.Raft;
import io.balsa.consensus.Refusal;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.progress.Progress;
import java.util.function.IntPredicate;

/**
 * Starts each transfer of leadership, and knows which members can take over. Other classes decide when a {@link Reason} holds.
 *
 * <p>A new transfer cancels the running one, whose target may already campaign. The two targets could then split the votes. So a transfer is
 * not cancelled for a less urgent reason. Only an operator may cancel any transfer.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class HandOver {
    /** Why another node should lead, from the least to the most urgent. */
    public enum Reason {
        /** Another voter has a higher priority. */
        PREFERENCE,
        /** An operator has named the next leader. */
        OPERATOR,
        /** This node cannot serve, see {@link Fitness}. */
        IMPAIRED,
        /** A majority cannot store this leader's last entries. The successor takes over without them. */
        STUCK_COMMITS,
        /** This node is about to stop, or to be removed. */
        LEAVING
    }

    /** The mask with the slots of all members. */
    static final long ALL = -1;

    private final Raft raft;
    private final IntPredicate isLagging;
    private Reason running = Reason.PREFERENCE;

    /** @param isLagging returns whether a peer reports that it is {@linkplain Fitness impaired}; such a peer is the last choice */
    public HandOver(final Raft raft, final IntPredicate isLagging) {
        this.raft = raft;
        this.isLagging = isLagging;
    }

    public Raft raft() {
        return raft;
    }

    /** Starts a transfer. Returns 0 or a {@link Refusal}. */
    public int start(final Reason reason, final int targetId) {
        if (reason != Reason.OPERATOR && raft.status().transferTargetId() != 0 && reason.compareTo(running) < 0) {
            return Refusal.TRANSFERRING;
        }
        final int refusal =
                reason == Reason.STUCK_COMMITS ? raft.transferWithoutTail(targetId) : raft.transferLeadership(targetId);
        if (refusal == 0) {
            running = reason;
        }
        return refusal;
    }

    /**
     * Starts a transfer to the follower with the most entries, because this leader leaves.
     *
     * @return false if the transfer did not start, for example because no follower has recently sent a message
     */
    public boolean tryLeave() {
        return tryLeave(~slotsWhere(isLagging)) || tryLeave(ALL);
    }

    private boolean tryLeave(final long slotMask) {
        final Membership membership = raft.membership();
        int bestId = 0;
        long bestIndex = -1;
        for (int slot = 0; slot < membership.memberCount(); slot++) {
            final Progress progress = raft.status().progressAt(slot);
            if ((slotMask & 1L << slot) != 0
                    && canLead(membership.memberAt(slot))
                    && progress.isActive()
                    && progress.matchIndex() > bestIndex) {
                bestId = membership.memberAt(slot);
                bestIndex = progress.matchIndex();
            }
        }
        return bestId != 0 && start(Reason.LEAVING, bestId) == 0;
    }

    /** Returns whether another member can become leader. */
    public boolean hasSuccessor() {
        return nextAfter(0, ALL) != 0;
    }

    /**
     * Lets the possible successors take turns. Returns the next one after a member, or 0 if there is none.
     *
     * @param slotMask one bit for the slot of each member that may be chosen
     */
    int nextAfter(final int memberId, final long slotMask) {
        final int fitId = nextIn(memberId, slotMask & ~slotsWhere(isLagging));
        return fitId != 0 ? fitId : nextIn(memberId, slotMask);
    }

    /** Returns one bit for the slot of each member whose id passes a test. */
    long slotsWhere(final IntPredicate test) {
        final Membership membership = raft.membership();
        long mask = 0;
        for (int slot = 0; slot < membership.memberCount(); slot++) {
            mask |= test.test(membership.memberAt(slot)) ? 1L << slot : 0;
        }
        return mask;
    }

    private int nextIn(final int memberId, final long slotMask) {
        final Membership membership = raft.membership();
        final int count = membership.memberCount();
        final int lastSlot = Math.max(membership.slotOf(memberId), 0);
        for (int i = 1; i <= count; i++) {
            final int slot = (lastSlot + i) % count;
            if ((slotMask & 1L << slot) != 0 && canLead(membership.memberAt(slot))) {
                return membership.memberAt(slot);
            }
        }
        return 0;
    }

    /** Returns whether a member can take over from this leader. */
    public boolean canLead(final int memberId) {
        return memberId != raft.leaderId()
                && raft.membership().isVoter(memberId)
                && !raft.membership().isWitness(memberId);
    }
}
