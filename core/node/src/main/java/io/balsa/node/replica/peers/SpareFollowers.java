package io.balsa.node.replica.peers;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.progress.Progress;
import io.balsa.consensus.progress.ProgressState;

/**
 * Lets a leader batch the entries for <em>spare</em> followers: the voters that a majority does not need. Such a follower then wakes up and
 * syncs once per batch.
 *
 * <p>Two phases alternate. In a <em>race</em>, all followers get all entries, until one new entry is committed. The members that stored it
 * first form the majority. In the following <em>hold</em>, the other voters get no entries. A hold ends after a fixed time, or as soon as a
 * commit is late. So a slow or dead member of the majority delays commits only briefly, and loses the next race.
 *
 * <p>Safety does not depend on this class: to the core, a hold looks like a full send queue. Threading: the consensus duty cycle.
 */
public final class SpareFollowers {
    /** A commit is late after twice the time of the race, plus this allowance for the scheduler. */
    private static final long LATE_NS = 1_000_000;

    /** No hold begins for this time after a read on a follower, because such reads wait for the newest entries. */
    private static final long AFTER_READ_NS = 1_000_000_000;

    /** A hold ends when the other followers have got this much. A longer backlog would delay the commits that come to need it. */
    private static final long MOST_BYTES = 512 << 10;

    private final RaftStatus raft;
    private final long holdNs;

    private Membership membership = Membership.NONE;
    private long term;
    /** The spare followers of the latest hold, one bit per slot. */
    private long spareMask;

    private boolean isAllowed;
    private boolean isHolding;
    private long holdEndNs;
    private long lateAfterNs;
    private long sentBytes;
    /** The entry whose commit is being timed, 0 for none. */
    private long timedIndex;

    private long timedSinceNs;
    private long nowNs;
    private long readsEndNs;

    /** @param holdNs longest time for which entries are held back, 0 for never */
    public SpareFollowers(final RaftStatus raft, final long holdNs, final long nowNs) {
        this.raft = raft;
        this.holdNs = holdNs;
        readsEndNs = nowNs;
    }

    /** Ends a hold that is over. The entries that were held back then share a message with those of this cycle. */
    public void beforeDrain(final long cycleNs, final boolean mayHoldNow) {
        isAllowed = mayHoldNow;
        nowNs = cycleNs;
        if (raft.term() != term || !raft.membership().equals(membership)) {
            term = raft.term();
            membership = raft.membership();
            startRace();
        } else if (isHolding && (nowNs - holdEndNs >= 0 || sentBytes >= MOST_BYTES || !mayHold())) {
            startRace();
        }
    }

    /** Returns whether the entries for a member must wait. */
    public boolean holds(final int peerId) {
        return isHolding && (spareMask >>> membership.slotOf(peerId) & 1) != 0;
    }

    /** Records that entries of this length were sent to a follower. */
    public void onSent(final long bytes) {
        sentBytes += bytes;
    }

    /** Records that the leader has confirmed a read of a follower. */
    public void onFollowerRead() {
        readsEndNs = nowNs + AFTER_READ_NS;
    }

    /** Returns whether a follower has recently asked the leader to confirm a read. */
    public boolean hasFollowerReads() {
        return nowNs - readsEndNs < 0;
    }

    /** Times the commits. Returns 1 if a commit is late, so that the core must be drained again, otherwise 0. */
    public int afterDrain() {
        if (!mayHold()) {
            timedIndex = 0;
            return 0;
        }
        if (raft.commitIndex() >= timedIndex) {
            // The first entry of a term is no fair race: some followers must first sync the term.
            if (timedIndex != 0 && !isHolding && timedIndex != raft.termStartIndex(timedIndex, term)) {
                endRace();
            }
            timedIndex = raft.lastIndex() > raft.commitIndex() ? raft.lastIndex() : 0;
            timedSinceNs = nowNs;
        } else if (isHolding && nowNs - timedSinceNs >= lateAfterNs) {
            startRace();
            return 1;
        }
        return 0;
    }

    /** Returns the nanoseconds from the last drain until the next one is due, {@link Long#MAX_VALUE} for never. */
    public long dueInNs() {
        if (!isHolding) {
            return Long.MAX_VALUE;
        }
        final long leftNs = holdEndNs - nowNs;
        return timedIndex == 0 ? leftNs : Math.min(leftNs, timedSinceNs + lateAfterNs - nowNs);
    }

    /**
     * Returns whether any simple majority can commit, and no follower waits for entries. Beside a witness, a full voter is never spare: it
     * could not take over if only the witness had acknowledged the last entries.
     */
    private boolean mayHold() {
        return holdNs > 0
                && isAllowed
                && raft.role() == Role.LEADER
                && !hasFollowerReads()
                && !raft.config().eagerCommit()
                && raft.transferTargetId() == 0
                && raft.unappliedMembershipIndex() == 0
                && !raft.groupCommit()
                && !membership.isJoint()
                && membership.witnessMask() == 0;
    }

    private void startRace() {
        isHolding = false;
        timedIndex = 0;
    }

    private void endRace() {
        final long voters = membership.incomingMask();
        long stored = 0;
        long followers = 0;
        for (int slot = 0; slot < membership.memberCount(); slot++) {
            final Progress progress = raft.progressAt(slot);
            stored |= progress.matchIndex() >= timedIndex ? 1L << slot : 0;
            // A follower that is catching up needs its entries at full speed.
            final boolean isCurrent = progress.state() == ProgressState.REPLICATE && progress.nextIndex() > timedIndex;
            followers |= isCurrent && membership.memberAt(slot) != raft.leaderId() ? 1L << slot : 0;
        }
        long needed = stored & voters;
        while (Long.bitCount(needed) > Long.bitCount(voters) / 2 + 1 && (needed & followers) != 0) {
            // In a tie, the same followers stay spare.
            final long tied = needed & followers;
            needed ^= Long.highestOneBit((tied & spareMask) != 0 ? tied & spareMask : tied);
        }
        spareMask = followers & voters & ~needed;
        lateAfterNs = 2 * (nowNs - timedSinceNs) + LATE_NS;
        holdEndNs = nowNs + holdNs;
        sentBytes = 0;
        // With slow disks or distant followers, a hold would save hardly any syncs.
        isHolding = spareMask != 0 && lateAfterNs < holdNs;
    }
}
