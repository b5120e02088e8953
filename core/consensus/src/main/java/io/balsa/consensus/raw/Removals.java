package io.balsa.consensus.raw;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChanger;
import io.balsa.consensus.progress.Progress;
import io.balsa.consensus.quorum.JointQuorum;
import io.balsa.consensus.quorum.VoteResult;

/**
 * Finds out when the group no longer needs a removed node. A voter that does not know that the removal is committed still asks the old
 * members for votes. So a change is <em>known</em> only when a quorum of the new voters has reported its commit to the leader. Each later
 * majority then contains a voter that can lead, or can tell the others.
 *
 * <p>A leader gets no reports after it has applied its own removal. So it <em>holds</em> that entry back until it is known, at most for an
 * election timeout. All ids here are those of the core.
 */
final class Removals {
    private final RaftStatus status;
    /** The current members have held since this index, or longer. */
    private long changeIndex;

    private long knownIndex = -1;
    /** Each append with an entry above this index has carried the commit of the newest change. */
    private long proofIndex;

    private long heldIndex;
    private Membership heldMembers = Membership.NONE;
    private long heldTicks;

    Removals(final RaftStatus status, final long appliedIndex) {
        this.status = status;
        changeIndex = appliedIndex;
    }

    void tick() {
        heldTicks++;
    }

    void onTermStart(final long index) {
        proofIndex = index - 1;
    }

    /** Handles a change or a snapshot that the core has applied. */
    void onApplied(final long index) {
        changeIndex = index;
        proofIndex = status.lastIndex();
    }

    /** Returns whether a committed change must be held back. */
    boolean tryHold(final long index, final MembershipChange change) {
        if (isLeader() && index != heldIndex) {
            final Membership next = MembershipChanger.applyIfAllowed(status.membership(), change);
            if (!next.isVoter(ownId()) && status.membership().isVoter(ownId())) {
                heldIndex = index;
                heldMembers = next;
                heldTicks = 0;
                proofIndex = status.lastIndex();
            }
        }
        return holds(index);
    }

    boolean holds(final long index) {
        return index == heldIndex
                && isLeader()
                && !isKnown(index, heldMembers)
                && heldTicks < status.config().electionTicks();
    }

    /** See {@link RawNode#mayStop}. */
    boolean mayStop(final int nodeId) {
        return (isLeader() || nodeId == ownId())
                && !status.membership().contains(nodeId)
                && status.unappliedMembershipIndex() == 0
                && isKnown(changeIndex, status.membership());
    }

    private boolean isKnown(final long index, final Membership members) {
        if (knownIndex < index && isLeader()) {
            long mask = 0;
            for (int slot = 0; slot < members.memberCount(); slot++) {
                mask |= knows(members.memberAt(slot), index) ? 1L << slot : 0;
            }
            knownIndex = JointQuorum.vote(members, mask, 0) == VoteResult.WON ? index : knownIndex;
        }
        return knownIndex >= index;
    }

    private boolean knows(final int nodeId, final long index) {
        final int slot = status.membership().slotOf(nodeId);
        if (slot < 0 || nodeId == ownId()) {
            return slot >= 0;
        }
        final Progress progress = status.progressAt(slot);
        // etcd's Raft reports no commit index, but stores it together with new entries.
        return progress.commitIndex() == 0 ? progress.matchIndex() > proofIndex : progress.commitIndex() >= index;
    }

    private boolean isLeader() {
        return status.role() == Role.LEADER;
    }

    private int ownId() {
        return status.config().nodeId();
    }
}
