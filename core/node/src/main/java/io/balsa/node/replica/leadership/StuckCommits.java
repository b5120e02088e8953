package io.balsa.node.replica.leadership;

import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.progress.Progress;
import io.balsa.consensus.quorum.JointQuorum;
import io.balsa.consensus.quorum.VoteResult;
import io.balsa.node.events.NodeEvents;

/**
 * Detects a leader that cannot commit although a majority answers it. This happens if the other nodes cannot store its new entries, for
 * example because their disks are full.
 *
 * <p>One of these nodes should then be leader: it would reject writes because of its full disk, but still answer queries. The current
 * leader must not simply step down, because it may be elected again and would then be unable to answer queries. A leader answers queries
 * only after it has committed an entry of its own term. That is impossible while the others have no space for the leader's earlier entries.
 *
 * <p>So the next leader must have exactly the entries that a majority stores. A node with fewer entries gets too few votes. A node with
 * more entries cannot commit the additional ones. A normal election would often choose an unsuitable node. So this leader asks a suitable
 * node to take over.
 *
 * <p>If there is no suitable node, this node stays leader, rejects writes, and answers queries. If it cannot even answer queries, it steps
 * down, but only if the other nodes can form a majority without it.
 *
 * <p>Commits can also be stuck because a majority stores the entries, but not in two zones; see {@code ZoneRule}. This node then stays
 * leader, because no other leader could commit either.
 *
 * <p>Commits count as stuck only after a time limit. The leader extends this limit if a voter makes progress, or is receiving long
 * entries or a snapshot. It does not wait for a voter that rejects each snapshot, for example because of a full disk.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class StuckCommits {
    private static final long NONE = -1;

    private final int nodeId;
    /** Number of ticks to wait for the other voters to store this leader's entries, or 0 for no limit. */
    private final int patienceTicks;
    /** Number of ticks within which each running voter answers the leader at least once. */
    private final int hearingTicks;

    private long commitIndex = NONE;
    private long goalIndex;
    private long heldEntries;
    private long ticks;
    private long heardMask;
    private int askedId;
    private boolean neededZones;

    /** @param syncTicks maximum duration of a sync in ticks, because commits wait for syncs; 0 for no limit */
    public StuckCommits(final int nodeId, final int syncTicks, final int electionTicks) {
        this.nodeId = nodeId;
        patienceTicks = syncTicks == 0 ? 0 : syncTicks + electionTicks;
        hearingTicks = electionTicks;
    }

    /** Returns whether this node is leader, and the other voters have made no progress toward a commit within the time limit. */
    public boolean isStuck() {
        return patienceTicks > 0 && ticks > patienceTicks + hearingTicks;
    }

    /** Returns whether several ticks have found no progress toward a commit. */
    public boolean isCounting() {
        return ticks > hearingTicks / 4;
    }

    /** Handles a tick. */
    public void tick(final HandOver handOver) {
        final Raft raft = handOver.raft();
        if (!raft.isLeader() || raft.lastIndex() == raft.commitIndex()) {
            ticks = 0;
            commitIndex = NONE;
            return;
        }
        // Restart the time limit after a commit, and when the rule that commits need two zones is turned on or off.
        if (raft.commitIndex() != commitIndex || raft.status().groupCommit() != neededZones) {
            neededZones = raft.status().groupCommit();
            commitIndex = raft.commitIndex();
            goalIndex = raft.lastIndex();
            ticks = 0;
        }
        look(raft);
        if (!isStuck()) {
            return;
        }
        final boolean lacksZone = lacksOnlyAZone(raft);
        if (ticks == patienceTicks + hearingTicks + 1L) {
            NodeEvents.commitsStuck(nodeId, lacksZone, raft.commitIndex(), raft.lastIndex());
        }
        // Repeat the search for a successor regularly, because other nodes may have come back.
        if (!lacksZone && (ticks - patienceTicks - 1) % hearingTicks == 0) {
            final int successorId = handOver.nextAfter(askedId, suitableMask(raft));
            // A leader that has committed an entry of its term is still useful, because it can answer queries.
            final boolean isUseless = raft.status().termAt(raft.commitIndex()) != raft.term();
            final boolean isDispensable = isUseless && isQuorum(raft.membership(), heardMask);
            heardMask = 0;
            if (successorId != 0) {
                askedId = successorId;
                handOver.start(HandOver.Reason.STUCK_COMMITS, successorId);
            } else if (isDispensable) {
                raft.stepDown();
            }
        }
    }

    private boolean lacksOnlyAZone(final Raft raft) {
        final Membership membership = raft.membership();
        long holdingMask = 0;
        for (int slot = 0; slot < membership.memberCount(); slot++) {
            holdingMask |= raft.status().progressAt(slot).matchIndex() >= goalIndex ? 1L << slot : 0;
        }
        return membership.needsTwoZones() && isQuorum(membership, holdingMask);
    }

    /** Returns the slots of the voters that could win an election, and then commit all of their own entries. */
    private long suitableMask(final Raft raft) {
        long mask = 0;
        for (int slot = 0; slot < raft.membership().memberCount(); slot++) {
            mask |= canCommit(raft, slot) ? 1L << slot : 0;
        }
        return mask & heardMask;
    }

    private boolean canCommit(final Raft raft, final int candidateSlot) {
        final Membership membership = raft.membership();
        final long lastIndex = raft.status().progressAt(candidateSlot).matchIndex();
        long longerMask = 0;
        long shorterMask = 0;
        for (int slot = 0; slot < membership.memberCount(); slot++) {
            final boolean isHeard = (heardMask & 1L << slot) != 0;
            final long matchIndex = raft.status().progressAt(slot).matchIndex();
            longerMask |= membership.memberAt(slot) == nodeId || (isHeard && matchIndex >= lastIndex) ? 1L << slot : 0;
            shorterMask |= isHeard && matchIndex <= lastIndex ? 1L << slot : 0;
        }
        return lastIndex >= raft.commitIndex() && isQuorum(membership, longerMask) && isQuorum(membership, shorterMask);
    }

    private static boolean isQuorum(final Membership membership, final long mask) {
        return JointQuorum.vote(membership, mask, 0) == VoteResult.WON;
    }

    private void look(final Raft raft) {
        final Membership membership = raft.membership();
        long held = 0;
        boolean isLoading = false;
        heardMask = ticks <= patienceTicks ? 0 : heardMask;
        for (int slot = 0; slot < membership.memberCount(); slot++) {
            final int memberId = membership.memberAt(slot);
            if (memberId != nodeId && membership.isVoter(memberId)) {
                final Progress progress = raft.status().progressAt(slot);
                held += Math.min(progress.matchIndex(), goalIndex);
                isLoading |= progress.isActive() && progress.isLoading();
                isLoading |= progress.isActive() && progress.isReceiving() && progress.matchIndex() < goalIndex;
                heardMask |= progress.isActive() ? 1L << slot : 0;
            }
        }
        ticks = held != heldEntries || isLoading ? 0 : ticks + 1;
        heldEntries = held;
    }
}
