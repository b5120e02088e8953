package io.balsa.consensus;

import io.balsa.consensus.progress.ProgressTracker;
import io.balsa.consensus.quorum.JointQuorum;
import io.balsa.consensus.quorum.VoteResult;
import org.jspecify.annotations.Nullable;

/**
 * Lets a group <em>rest</em>: its members count no ticks, and send no heartbeats. A heartbeat between their hosts replaces the group's own.
 *
 * <p>When a heartbeat is due and all <em>present</em> members have the whole log, the leader sends them {@code Rest} instead. A member is
 * present while it is connected and its host's heartbeats arrive. Then each node rests until one of these happens:
 *
 * <pre>
 *   the leader     has any output, such as a new entry or a read; is asked for its lease; or a member comes or goes
 *   a follower     needs its leader; is behind; or the leader is no longer present
 *   either one     gets Wake, or changes its role or term
 * </pre>
 *
 * <p>Between two nodes that {@linkplain #allowLasting allow it}, a rest is <em>lasting</em>: the follower stores and acknowledges entries
 * without waking up. The leader counts ticks only until all present members have answered, and then rests again without a message. The next
 * append carries the commit index, or else {@link #announceCommit} does. Any other follower wakes up with the next message of a leader.
 *
 * <p>In all other cases, a node sends {@code Wake} to each peer that may still rely on it. So messages must arrive in order, and any loss must
 * be reported to both sides with {@link Raft#onPeerUnreachable}.
 *
 * <p>Leases stay safe: a follower's wait for the end of a lease only gets longer, and the leader's lease runs out by the clock.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
public final class Rest {
    /** The outputs of a group that may rest. The methods return false if the message was not accepted. */
    public interface Output extends RaftOutput {
        /** Asks a follower to rest. The leader's log ends at {@code index}, and is committed. */
        boolean sendRest(int peerId, long term, long index);

        /** Tells a peer that it must not rest because of an earlier {@code Rest} between the two nodes. */
        boolean sendWake(int peerId);
    }

    /** A peer with which this node has exchanged {@code Rest}, or may rest lastingly. */
    private static final class Partner {
        private final int id;
        private final @Nullable Partner next;
        private boolean relies;
        private boolean isWakeOwed;
        private boolean isLasting;
        /** Whether this leader has asked the peer for a lasting rest, and has got no {@code Wake} since. */
        private boolean isAsleep;
        /** The index in this leader's last {@code Rest} to the peer. */
        private long toldIndex;

        Partner(final int id, final @Nullable Partner next) {
            this.id = id;
            this.next = next;
        }
    }

    private final Raft raft;
    private final RaftState state;
    private final Roles roles;
    private final ProgressTracker tracker;
    private final ReadIndexQueue reads;

    private @Nullable Partner first;
    /** False until the first drain, which is the only way out of a rest if the leader is gone. */
    private boolean isDrained;

    private boolean isResting;
    private boolean isLeaseUsed;
    /** Whether a part of a message has arrived since the leader's last whole one. */
    private boolean hasPart;

    // The term, leader and present members at the last Rest.
    private long term;
    private int leaderId;
    private long restingMask;

    Rest(
            final Raft raft,
            final RaftState state,
            final Roles roles,
            final ProgressTracker tracker,
            final ReadIndexQueue reads) {
        this.raft = raft;
        this.state = state;
        this.roles = roles;
        this.tracker = tracker;
        this.reads = reads;
    }

    /** Allows a lasting rest with a peer, until {@link Raft#onPeerUnreachable}. Both nodes must call this before their first message. */
    public void allowLasting(final int peerId) {
        partner(peerId).isLasting = true;
    }

    /** Returns whether this node ignores ticks, and has no message left to send. Valid after {@link #drain}. */
    public boolean isResting() {
        boolean isDone = isResting;
        for (Partner partner = first; partner != null; partner = partner.next) {
            isDone &= !partner.isWakeOwed;
        }
        return isDone;
    }

    /** Returns whether this node leads, and no present follower waits for its heartbeats. */
    public boolean areFollowersAsleep(final long presentMask) {
        boolean areAsleep = roles.isLeader() && isSameLeader();
        for (long left = presentMask; left != 0 && areAsleep; left &= left - 1) {
            final Partner partner = find(lowestIdIn(left));
            areAsleep = partner != null && partner.isAsleep;
        }
        return areAsleep;
    }

    /** Returns whether this node leads, or its leader is present. */
    public boolean isLed(final long presentMask) {
        return roles.isLeader()
                || isLeaderIn(presentMask)
                || (state.leaderId() != 0 && tracker.slotOf(state.leaderId()) < 0);
    }

    /** Returns whether this node is led, has lost no entries, and waits for no read. */
    public boolean isSteady(final long presentMask) {
        return isLed(presentMask) && roles.lostEntries().mayVote() && reads.unansweredReadId() == 0;
    }

    /**
     * Returns how many ticks an awake node only waits for its next heartbeat or its election timeout. As with {@link RaftStatus#quietTicks},
     * the owner may run these ticks later, but before the next input.
     */
    public long quietTicks() {
        final ElectionTimer timer = roles.timer();
        return Math.max(0, (roles.isLeader() ? roles.leader().dueAtTick() : timer.dueAtTick()) - timer.now() - 1);
    }

    /** Handles {@link Output#sendRest}. It also counts as a heartbeat. */
    public void onRest(final int from, final long leaderTerm, final long index) {
        raft.onHeartbeat(from, leaderTerm, index, 0);
        roles.follower().onLeaderLogEnd(index);
        final boolean agrees = isDrained
                && state.term() == leaderTerm
                && state.leaderId() == from
                && state.commitIndex() == index
                && state.lastIndex() == index
                && canFollowerRest();
        if (agrees) {
            releasePartners();
            roles.follower().skipHeartbeatReply();
            term = leaderTerm;
            leaderId = from;
        }
        isResting = agrees || (isResting && from != leaderId);
        set(from, agrees, !agrees);
    }

    /** Handles {@link Output#sendWake}. */
    public void onWake(final int from) {
        if (roles.isLeader()) {
            isResting = false;
            partner(from).isAsleep = false;
        } else if (from == leaderId) {
            onLeaderAwake(from);
        }
    }

    /**
     * Replaces {@link Raft#drain}. Call it also whenever a member comes or goes.
     *
     * @param presentMask one bit for the slot of each other member that is present
     * @param mayBegin false if the owner still needs the heartbeats of this leader
     */
    public boolean drain(final Output output, final long presentMask, final boolean mayBegin) {
        isDrained = true;
        final boolean leads = roles.isLeader();
        boolean told = false;
        if (leads && !isResting && roles.leader().isHeartbeatDue()) {
            told = mayBegin && !isLeaseUsed && canLeaderRest(presentMask) && begin(output, presentMask);
            isLeaseUsed = false;
        }
        final boolean hasOutput = raft.drain(output);
        if (isResting) {
            isResting = isSameLeader()
                    && (leads
                            ? !hasOutput && presentMask == restingMask && canLeaderRest(presentMask)
                            : isLeaderIn(presentMask) && canFollowerRest());
        }
        releasePartners();
        if (!isResting && mayBegin && !isLeaseUsed && areFollowersAsleep(presentMask) && canLeaderRest(presentMask)) {
            begin(output, presentMask);
        }
        return drainWakes(output) || told || hasOutput;
    }

    /** After a {@link #drain}, lets a leader rest as if its heartbeat were due. Returns whether it has sent a message. */
    public boolean beginEarly(final Output output, final long presentMask) {
        if (!roles.isLeader() || isResting || isLeaseUsed || !canLeaderRest(presentMask)) {
            return false;
        }
        // A resting follower would not answer the round that renews the lease.
        final long round = roles.leader().reads().rounds().newest();
        return (round == 0 || tracker.confirmedReadRound(tracker.slotOf(state.nodeId()), round) >= round)
                && begin(output, presentMask);
    }

    /** Returns whether this leader rests, and a follower may not know the commit index. */
    public boolean owesCommit() {
        boolean owes = false;
        for (Partner partner = first; partner != null && isResting; partner = partner.next) {
            owes |= lacksCommit(partner);
        }
        return owes;
    }

    /**
     * After a {@link #drain}, repeats {@code Rest} if this leader {@link #owesCommit}. The owner may delay this call for as long as the
     * followers may lag. Then one message covers several commands, and the messages of many groups can travel together.
     */
    public void announceCommit(final Output output) {
        // An entry was added since the drain. The followers would take its index as proof that they have lost it.
        if (state.lastIndex() > state.commitIndex()) {
            return;
        }
        for (Partner partner = first; partner != null && isResting; partner = partner.next) {
            if (lacksCommit(partner) && output.sendRest(partner.id, term, state.lastIndex())) {
                partner.toldIndex = state.lastIndex();
            }
        }
    }

    private boolean lacksCommit(final Partner partner) {
        return partner.isAsleep && partner.toldIndex < state.commitIndex() && isIn(restingMask, partner.id);
    }

    /** Returns whether {@link Raft#tick} has no effect. */
    public boolean ignoresTicks() {
        return isResting;
    }

    void onLeaderHeard(final int from) {
        hasPart = false;
        final Partner partner = isResting && from == leaderId ? find(from) : null;
        if (partner == null || !partner.isLasting) {
            onLeaderAwake(from);
        }
    }

    /** While a long message arrives, the follower needs its clock to answer the leader once per heartbeat interval. */
    void onPartReceived() {
        isResting &= !hasPart;
        hasPart = true;
    }

    /** The sender is awake, so it needs no {@code Wake}. */
    private void onLeaderAwake(final int from) {
        if (isResting && from == leaderId) {
            set(from, false, false);
        }
        isResting = false;
    }

    void onUnreachable(final int peerId) {
        isResting &= !roles.isLeader() && peerId != leaderId;
        set(peerId, false, false);
        final Partner partner = find(peerId);
        if (partner != null) {
            partner.isLasting = false;
        }
    }

    /** A lease needs heartbeats, so the leader stays awake as long as each heartbeat interval has a use of the lease. */
    void onLeaseUsed() {
        isLeaseUsed = true;
        isResting = false;
    }

    private boolean canFollowerRest() {
        return roles.follower().hasRoom()
                && roles.follower().reportedCommitIndex() <= state.commitIndex()
                && state.isHardStateDurable()
                && roles.lostEntries().mayVote()
                && !roles.follower().isSnapshotWanted()
                && reads.unansweredReadId() == 0;
    }

    private boolean canLeaderRest(final long presentMask) {
        final int ownSlot = tracker.slotOf(state.nodeId());
        if (ownSlot < 0 || !roles.leader().isIdle()) {
            return false;
        }
        for (long left = presentMask; left != 0; left &= left - 1) {
            if (!tracker.progressAt(Long.numberOfTrailingZeros(left)).hasAll(state.lastIndex())) {
                return false;
            }
        }
        return JointQuorum.vote(tracker.membership(), presentMask | 1L << ownSlot, 0) == VoteResult.WON;
    }

    private boolean isSameLeader() {
        return state.term() == term && state.leaderId() == leaderId;
    }

    private boolean isLeaderIn(final long presentMask) {
        return isIn(presentMask, state.leaderId());
    }

    private boolean isIn(final long presentMask, final int memberId) {
        final int slot = tracker.slotOf(memberId);
        return slot >= 0 && (presentMask >>> slot & 1) != 0;
    }

    private int lowestIdIn(final long mask) {
        return tracker.memberAt(Long.numberOfTrailingZeros(mask));
    }

    /** Returns whether any message was sent. If one is refused, the heartbeats go out as usual. */
    private boolean begin(final Output output, final long presentMask) {
        releasePartners();
        term = state.term();
        leaderId = state.nodeId();
        restingMask = presentMask;
        boolean sent = false;
        for (long left = presentMask; left != 0; left &= left - 1) {
            final Partner partner = partner(lowestIdIn(left));
            if (!partner.isAsleep) {
                if (!output.sendRest(partner.id, term, state.lastIndex())) {
                    return sent;
                }
                set(partner.id, true, false);
                partner.isAsleep = partner.isLasting;
                partner.toldIndex = state.lastIndex();
                sent = true;
            }
        }
        roles.leader().onRest(presentMask);
        isResting = true;
        return sent;
    }

    /** A partner may keep resting only while this node leads it, or rests as its follower. Any other partner must be woken. */
    private void releasePartners() {
        for (Partner partner = first; partner != null; partner = partner.next) {
            if (partner.relies
                    && !(isSameLeader() && (roles.isLeader() ? tracker.slotOf(partner.id) >= 0 : isResting))) {
                partner.relies = false;
                partner.isAsleep = false;
                partner.isWakeOwed = true;
            }
        }
    }

    private boolean drainWakes(final Output output) {
        boolean sent = false;
        for (Partner partner = first; partner != null; partner = partner.next) {
            if (partner.isWakeOwed && output.sendWake(partner.id)) {
                partner.isWakeOwed = false;
                sent = true;
            }
        }
        return sent;
    }

    private void set(final int peerId, final boolean relies, final boolean isWakeOwed) {
        final Partner partner = relies || isWakeOwed ? partner(peerId) : find(peerId);
        if (partner != null) {
            partner.relies = relies;
            partner.isWakeOwed = isWakeOwed;
            partner.isAsleep = false;
        }
    }

    private Partner partner(final int peerId) {
        Partner partner = find(peerId);
        if (partner == null) {
            partner = new Partner(peerId, first);
            first = partner;
        }
        return partner;
    }

    private @Nullable Partner find(final int peerId) {
        Partner partner = first;
        while (partner != null && partner.id != peerId) {
            partner = partner.next;
        }
        return partner;
    }
}
