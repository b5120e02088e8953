package io.balsa.consensus.progress;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.quorum.JointQuorum;
import io.balsa.consensus.quorum.VoteResult;
import io.balsa.consensus.quorum.ZoneQuorum;

/**
 * Contains the {@link Progress} of all members and computes the index that a quorum has reached.
 *
 * <p>Members are identified by their slot, which is their position in {@link Membership#memberAt}. The slot is an array index, so a lookup
 * by slot needs no map and allocates nothing. Threading: the owner of the core.
 */
public final class ProgressTracker {
    private static final Progress[] NO_PROGRESS = {};
    private static final long[] NO_VALUES = {};
    private static final int[] NO_ZONES = {};

    private Membership membership;
    private Progress[] progressBySlot = NO_PROGRESS;
    private long[] valueBySlot = NO_VALUES;
    private long[] scratch = NO_VALUES;
    private int[] zoneBySlot = NO_ZONES;
    private int maxInflightAppends;
    private long maxInflightBytes;
    private boolean groupCommit;
    private boolean awaitsVotersWithoutZone;

    /**
     * Creates the progress of all members.
     *
     * @param maxInflightAppends maximum number of unacknowledged messages per member, at least 1
     * @param maxInflightBytes maximum number of unacknowledged bytes per member, at least 1
     */
    public ProgressTracker(final Membership membership, final int maxInflightAppends, final long maxInflightBytes) {
        this.membership = Membership.NONE;
        this.maxInflightAppends = maxInflightAppends;
        this.maxInflightBytes = maxInflightBytes;
        change(membership, 0);
    }

    /**
     * Changes the members. Remaining members keep their progress. For a new member, the leader starts to send from the end of the leader's
     * log. New members count as active at first, so they have time to answer.
     *
     * @param lastIndex last index of this node's log
     */
    public void change(final Membership newMembership, final long lastIndex) {
        final int count = newMembership.memberCount();
        final Progress[] next = progressBySlot.length == 0 ? progressBySlot : new Progress[count];
        final int[] zones = zoneBySlot.length == 0 ? zoneBySlot : new int[count];
        for (int slot = 0; slot < count; slot++) {
            final int oldSlot = membership.slotOf(newMembership.memberAt(slot));
            if (next.length > 0) {
                next[slot] = oldSlot >= 0 ? progressBySlot[oldSlot] : newProgress(Math.max(lastIndex, 1));
            }
            if (zones.length > 0 && oldSlot >= 0) {
                zones[slot] = zoneBySlot[oldSlot];
            }
        }
        if (newMembership.needsTwoZones() != membership.needsTwoZones()) {
            groupCommit = newMembership.needsTwoZones();
        }
        membership = newMembership;
        progressBySlot = next;
        zoneBySlot = zones.length == 0 && newMembership.needsTwoZones() ? new int[count] : zones;
        if (next.length > 0) {
            valueBySlot = new long[count];
            scratch = new long[count];
        }
    }

    private Progress newProgress(final long nextIndex) {
        final Progress progress = new Progress(nextIndex, maxInflightAppends, maxInflightBytes);
        progress.onHeard();
        return progress;
    }

    /** Changes the limits for all members. */
    public void configure(final int newMaxInflightAppends, final long newMaxInflightBytes) {
        if (newMaxInflightAppends == maxInflightAppends && newMaxInflightBytes == maxInflightBytes) {
            return;
        }
        maxInflightAppends = newMaxInflightAppends;
        maxInflightBytes = newMaxInflightBytes;
        for (final Progress progress : progressBySlot) {
            progress.configure(newMaxInflightAppends, newMaxInflightBytes);
        }
    }

    /** Changes the limit of messages for the member in a slot. */
    public void limitInflightAppends(final int slot, final int maxAppends) {
        if (progressBySlot.length == 0) {
            reset(0);
        }
        progressBySlot[slot].configure(maxAppends, maxInflightBytes);
    }

    /** Enables or disables "group commit", which here means that a commit needs voters in two zones, in addition to a majority. */
    public void groupCommit(final boolean on) {
        groupCommit = on;
    }

    /** See {@code Raft.awaitVotersWithoutZone}. */
    public void awaitVotersWithoutZone() {
        awaitsVotersWithoutZone = true;
    }

    /** Returns whether a commit needs voters in two zones. {@code ZoneQuorum} describes this rule and its exceptions. */
    public boolean groupCommit() {
        return groupCommit;
    }

    /**
     * Sets the zone of the member in a slot, 0 for none. The zone is kept until the member is removed.
     *
     * <p>If the membership needs two zones, a member whose zone has changed must acknowledge its entries again. The member may have moved
     * to the new zone without its disk.
     */
    public void zone(final int slot, final int zone) {
        if (zone != zones()[slot] && membership.needsTwoZones() && progressBySlot.length > 0) {
            progressBySlot[slot].onForgotten();
        }
        zoneBySlot[slot] = zone;
    }

    /** Returns the zone of the member in a slot, 0 for none. */
    public int zoneAt(final int slot) {
        return zoneBySlot.length == 0 ? 0 : zoneBySlot[slot];
    }

    /** Returns the membership. */
    public Membership membership() {
        return membership;
    }

    /** Returns the number of members. */
    public int memberCount() {
        return membership.memberCount();
    }

    /** Returns the node id in a slot. */
    public int memberAt(final int slot) {
        return membership.memberAt(slot);
    }

    /** Returns the slot of a member, or a negative number if the node is not a member. */
    public int slotOf(final int nodeId) {
        return membership.slotOf(nodeId);
    }

    /** Returns the progress of the member in a slot. Must not be called if this node has never been leader. */
    public Progress progressAt(final int slot) {
        return progressBySlot[slot];
    }

    /** Returns whether {@link #progressAt} has a result for a slot. */
    public boolean hasProgressAt(final int slot) {
        return slot >= 0 && slot < progressBySlot.length;
    }

    /**
     * Resets all progress for a new leader. The progress objects are allocated here and not in the constructor, because in a process with
     * many groups, most nodes never become leader.
     */
    public void reset(final long lastIndex) {
        groupCommit |= membership.needsTwoZones();
        if (progressBySlot.length == 0) {
            final int count = membership.memberCount();
            progressBySlot = new Progress[count];
            valueBySlot = new long[count];
            scratch = new long[count];
            for (int slot = 0; slot < count; slot++) {
                progressBySlot[slot] = newProgress(lastIndex + 1);
            }
        }
        for (final Progress progress : progressBySlot) {
            progress.reset(lastIndex + 1);
        }
    }

    /**
     * Returns the highest index that is durable on a quorum. With {@code groupCommit}, the entry must also be durable in two zones, see
     * {@code ZoneQuorum}.
     */
    public long committedIndex() {
        final long quorumIndex = JointQuorum.committedIndex(membership, matchBySlot(), scratch);
        if (!groupCommit) {
            return quorumIndex;
        }
        if (awaitsVotersWithoutZone) {
            return Math.min(quorumIndex, ZoneQuorum.provenIndex(membership, valueBySlot, zones()));
        }
        return Math.min(quorumIndex, ZoneQuorum.committedIndex(membership, valueBySlot, zones()));
    }

    /** Returns the highest index that is known to be durable in two zones, 0 for none. */
    public long indexInTwoZones() {
        return ZoneQuorum.indexInTwoZones(membership, matchBySlot(), zones());
    }

    private long[] matchBySlot() {
        for (int slot = 0; slot < valueBySlot.length; slot++) {
            valueBySlot[slot] = progressBySlot[slot].matchIndex();
        }
        return valueBySlot;
    }

    private int[] zones() {
        if (zoneBySlot.length == 0) {
            zoneBySlot = new int[membership.memberCount()];
        }
        return zoneBySlot;
    }

    /**
     * Returns the newest read round that a quorum has confirmed.
     *
     * @param ownSlot slot of this node, which always confirms; negative if it is not a member
     * @param newestRound the newest started round
     */
    public long confirmedReadRound(final int ownSlot, final long newestRound) {
        for (int slot = 0; slot < valueBySlot.length; slot++) {
            valueBySlot[slot] = slot == ownSlot ? newestRound : progressBySlot[slot].ackedReadRound();
        }
        return JointQuorum.committedIndex(membership, valueBySlot, scratch);
    }

    /**
     * Returns whether all voters except the given ones have confirmed a read round.
     *
     * @param exceptMask the excluded voters, one bit per slot
     * @param ownSlot slot of this node, which always confirms; negative if it is not a member
     */
    public boolean isReadRoundConfirmedByAllBut(final long exceptMask, final long readRound, final int ownSlot) {
        for (int slot = 0; slot < progressBySlot.length; slot++) {
            if (slot != ownSlot
                    && (exceptMask >>> slot & 1) == 0
                    && membership.isVoter(membership.memberAt(slot))
                    && progressBySlot[slot].ackedReadRound() < readRound) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether a quorum has sent messages since the last call, and starts the next period. */
    public boolean takeQuorumActive() {
        long activeMask = 0;
        for (int slot = 0; slot < progressBySlot.length; slot++) {
            if (progressBySlot[slot].isActive()) {
                activeMask |= 1L << slot;
            }
            progressBySlot[slot].beginActivityCheck();
        }
        return JointQuorum.vote(membership, activeMask, 0) == VoteResult.WON;
    }
}
