package io.balsa.consensus;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChanger;
import io.balsa.consensus.membership.MembershipRefusedException;
import io.balsa.consensus.progress.Progress;
import io.balsa.consensus.progress.ProgressState;
import io.balsa.consensus.progress.ProgressTracker;

/**
 * Decides the order of the log. The leader assigns an index to each proposal and replicates the entry. It commits the entry when a quorum
 * has stored it durably (paper, 5.3 and 5.4).
 *
 * <p>The leader sends entries before its own sync has finished. The leader's own log counts for a commit only up to its durable index
 * (dissertation, section 10.2.1). Messages are not queued. Whenever the owner collects the outputs with {@code Raft.drain},
 * {@link Replication} computes the messages for each follower from that follower's {@link Progress}.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class Leader {
    private final RaftState state;
    private final TickClock clock;
    private final ProgressTracker tracker;
    private final LeadershipTransfer transfer;
    private final LeaderReads reads;
    private final Replication replication;

    private int ownSlot;
    private long termStartIndex;
    private boolean termStartOwed;
    private boolean quorumMoved;
    private long heartbeatAtTick;
    private long quorumAtTick;

    Leader(
            final RaftState state,
            final TickClock clock,
            final ProgressTracker tracker,
            final LeadershipTransfer transfer,
            final LeaderReads reads) {
        this.state = state;
        this.clock = clock;
        this.tracker = tracker;
        this.transfer = transfer;
        this.reads = reads;
        replication = new Replication(state, tracker, reads.rounds());
    }

    /**
     * Starts a term with an empty entry. Entries of earlier terms are committed only together with an entry of the leader's own term
     * (paper, 5.4.2 and figure 8). Reads also need such an entry (dissertation, 6.4).
     */
    void start() {
        ownSlot = tracker.slotOf(state.nodeId());
        tracker.reset(state.lastIndex());
        reads.start();
        state.retellHistory();
        replication.leaving(false);
        termStartIndex = state.terms().append(1, state.term());
        termStartOwed = true;
        quorumMoved = true;
        heartbeatAtTick = clock.now();
        quorumAtTick = clock.now();
    }

    /**
     * Ends the leadership of this node. Rejects all reads that can no longer be confirmed. Removes the first entry of the term if
     * {@code Raft.drain} has not reported it yet. In that case, the entry was never written to a log.
     */
    void stop() {
        if (termStartOwed) {
            termStartOwed = false;
            state.truncate(termStartIndex);
        }
        transfer.onDeposed();
        reads.stop();
    }

    LeaderReads reads() {
        return reads;
    }

    /**
     * @return false if the leader has not heard from a quorum for an election timeout; the leader must then step down (dissertation, 6.2)
     */
    boolean tick() {
        final RaftConfig config = state.config();
        final long now = clock.now();
        tickTransfer();
        if (now - heartbeatAtTick >= config.heartbeatTicks()) {
            heartbeatAtTick = now;
            reads.onHeartbeatDue();
            replication.oweHeartbeats();
            transfer.askAgain();
        }
        if (now - quorumAtTick < config.electionTicks()) {
            return true;
        }
        quorumAtTick = now;
        if (ownSlot >= 0) {
            tracker.progressAt(ownSlot).onHeard();
        }
        return !config.checkQuorum() || tracker.takeQuorumActive();
    }

    private void tickTransfer() {
        if (transfer.isLastRoundDue()
                && tracker.progressAt(tracker.slotOf(transfer.targetId())).state() == ProgressState.REPLICATE) {
            transfer.onLastRoundBegun(reads.rounds().begin(false));
            replication.oweHeartbeats();
        }
        transfer.tick();
    }

    /** Returns the tick of the next heartbeat or the next check of the quorum. */
    long dueAtTick() {
        final RaftConfig config = state.config();
        return Math.min(heartbeatAtTick + config.heartbeatTicks(), quorumAtTick + config.electionTicks());
    }

    void hastenHeartbeat(final long ticks) {
        heartbeatAtTick -= ticks;
        clock.wake();
    }

    void ping() {
        replication.oweHeartbeats();
    }

    boolean isHeartbeatDue() {
        return replication.areHeartbeatsOwed();
    }

    /** Returns whether the whole log is committed, and no read, transfer or membership change is open. */
    boolean isIdle() {
        return state.commitIndex() == state.lastIndex()
                && state.memberships().isEmpty()
                && !transfer.isUnderWay()
                && reads.isIdle();
    }

    /** Drops the due heartbeats. The resting members send no answers, so they count as heard, and the check of the quorum starts again. */
    void onRest(final long restingMask) {
        replication.skipHeartbeats();
        reads.skipLeaseRound();
        heartbeatAtTick = clock.now();
        quorumAtTick = clock.now();
        for (long left = restingMask; left != 0; left &= left - 1) {
            tracker.progressAt(Long.numberOfTrailingZeros(left)).onHeard();
        }
    }

    // ---- Proposals

    /**
     * Adds proposals. A leader that was removed from the membership accepts no proposals, and continues only until another leader is
     * elected (dissertation, 4.2.2).
     *
     * @return index of the first entry, or a {@link Refusal}
     */
    long propose(final int entryCount, final long bytes) {
        if (termStartOwed) {
            return Refusal.TERM_STARTING;
        }
        if (ownSlot < 0) {
            return Refusal.NOT_A_MEMBER;
        }
        if (transfer.isUnderWay()) {
            return Refusal.TRANSFERRING;
        }
        return isTooMuch(entryCount, bytes) ? Refusal.BACK_PRESSURED : append(entryCount, bytes);
    }

    private boolean isTooMuch(final int entryCount, final long bytes) {
        final RaftConfig config = state.config();
        if (state.lastIndex() - state.releasedIndex() + entryCount > config.maxUncommittedEntries()) {
            return true;
        }
        final long countedBytes =
                bytes > 0 && config.maxUncommittedBytes() != Long.MAX_VALUE ? state.uncommittedBytes() : 0;
        return countedBytes > 0 && bytes > config.maxUncommittedBytes() - countedBytes;
    }

    private long append(final int entryCount, final long bytes) {
        final long index = state.terms().append(entryCount, state.term());
        state.countBytes(index, state.lastIndex(), bytes);
        return index;
    }

    /**
     * Proposes a membership change. Only one change is allowed at a time, and only after an entry of this term is committed. Otherwise a
     * leader might not know of an earlier change, and commit a second change that is based on the same old membership. The majorities of
     * the two new memberships might then not share a voter (dissertation, 4.1, and its erratum).
     *
     * <p>The limits for uncommitted entries do not apply. Otherwise, the clients of a busy cluster could block the change forever.
     *
     * <p>A removed leader may still propose a change that has no effect. The entry of this change proves to the members that the leader's
     * removal is committed, because changes are made one at a time.
     *
     * @return index of the entry, or a {@link Refusal}
     */
    long proposeMembership(final MembershipChange change, final long bytes) {
        if (!state.memberships().isEmpty()) {
            return Refusal.MEMBERSHIP_PENDING;
        }
        if (!hasCommittedInTerm()) {
            return Refusal.NO_OWN_TERM_COMMIT;
        }
        final Membership next;
        try {
            next = MembershipChanger.apply(tracker.membership(), change);
        } catch (final MembershipRefusedException e) {
            return Refusal.of(e.reason());
        }
        if (ownSlot < 0 && !next.equals(tracker.membership())) {
            return Refusal.NOT_A_MEMBER;
        }
        if (transfer.isUnderWay()) {
            return Refusal.TRANSFERRING;
        }
        final long index = append(1, bytes);
        state.onMembershipEntry(index);
        replication.leaving(!next.isVoter(state.nodeId()));
        return index;
    }

    /**
     * Starts a leadership transfer.
     *
     * @param withoutTail whether the target may take over without the last entries of the leader's log
     * @return 0 or a {@link Refusal}
     */
    int transferTo(final int targetId, final boolean withoutTail) {
        if (!tracker.membership().isVoter(targetId)) {
            return Refusal.NOT_A_VOTER;
        }
        if (tracker.membership().isWitness(targetId)) {
            return Refusal.WITNESS;
        }
        if (targetId == state.nodeId()) {
            transfer.succeedAtOnce();
        } else {
            transfer.start(targetId, withoutTail);
            if (withoutTail) {
                tracker.progressAt(tracker.slotOf(targetId)).oweHeartbeat();
            }
        }
        return 0;
    }

    /** Handles a new membership. The leader now sends to new members, and no longer to removed ones. */
    void onMembershipChanged() {
        state.retellHistory();
        ownSlot = tracker.slotOf(state.nodeId());
        replication.leaving(false);
        quorumMoved = true;
        if (transfer.isUnderWay() && !tracker.membership().isVoter(transfer.targetId())) {
            transfer.onTargetRemoved();
        }
    }

    /** Requests a new computation of the commit index, because the quorum has changed or more of this node's log is durable. */
    void onQuorumMoved() {
        quorumMoved = true;
    }

    // ---- Answers

    void onAppendReply(
            final int slot,
            final boolean rejected,
            final long index,
            final long hintIndex,
            final long hintTerm,
            final long readRound) {
        final Progress progress = tracker.progressAt(slot);
        progress.onHeard();
        progress.onReadRoundAcked(readRound);
        if (rejected && index == 0 && hintIndex == PeerReplies.RECEIVING_HINT) {
            progress.onReceiving();
        }
        if (rejected && progress.contradictsMatch(index)) {
            if (progress.doubtRound() == 0) {
                progress.doubt(reads.rounds().begin(false));
            }
            if (readRound < progress.doubtRound()) {
                return;
            }
        }
        if (rejected) {
            progress.onAppendRejected(index, highestMatchIndex(hintIndex, hintTerm));
            return;
        }
        if (index > state.lastIndex()) {
            throw new InvariantViolation("a follower acknowledged an entry that was never sent: index=" + index
                    + ", lastIndex=" + state.lastIndex() + ", peerId=" + tracker.memberAt(slot) + ", term="
                    + state.term());
        }
        if (progress.onAppendAccepted(index, state.terms().baseIndex() + 1)) {
            quorumMoved = true;
        }
    }

    void onHeartbeatReply(final int slot, final long readRound) {
        final Progress progress = tracker.progressAt(slot);
        progress.onHeard();
        progress.onReadRoundAcked(readRound);
        progress.onHeartbeatAnswered(state.lastIndex());
        transfer.onAnswer(tracker.memberAt(slot), readRound);
    }

    void onUnreachable(final int slot, final int peerId) {
        tracker.progressAt(slot).onUnreachable();
        reads.onPeerUnreachable(peerId);
        transfer.onUnreachable(peerId);
        state.retellHistory();
    }

    void onSnapshotRequest(final int slot, final long minIndex) {
        final Progress progress = tracker.progressAt(slot);
        progress.onHeard();
        progress.onSnapshotRequested(minIndex);
    }

    /**
     * Handles a follower's request to confirm its reads.
     *
     * @param unanimous whether all other voters must confirm, because the follower has lost acknowledged entries. The earlier
     *     acknowledgements of this follower then no longer count
     */
    void onReadRequest(final int peerId, final long readId, final boolean unanimous) {
        final int slot = tracker.slotOf(peerId);
        if (unanimous && slot >= 0) {
            tracker.progressAt(slot).onForgotten();
        }
        reads.onPeerRequest(peerId, readId, unanimous);
    }

    /** See {@link Raft#onRejoinRequest}. */
    void onRejoinRequest(final int peerId, final long readId) {
        onReadRequest(peerId, readId, true);
        // An entry that is not applied here may already have made the peer a voter for other members.
        if (!tracker.membership().isVoter(peerId) && state.memberships().newest() == 0) {
            reads.onPeerRequest(peerId, readId, false);
        }
    }

    // ---- Output

    /**
     * Reports the entries that this leader creates itself: the first entry of its term, and the entry that ends a joint membership. They
     * are reported before any later entry.
     */
    boolean drainOwnEntries(final RaftOutput output) {
        boolean told = false;
        if (termStartOwed) {
            termStartOwed = false;
            output.onTermStart(termStartIndex, state.term());
            told = true;
        }
        return told | drainLeaveJoint(output);
    }

    /**
     * Ends a joint membership if it is marked to end automatically (dissertation, 4.3). The mark is part of the membership, so a new leader
     * also sees it.
     */
    private boolean drainLeaveJoint(final RaftOutput output) {
        if (!tracker.membership().autoLeave()
                || !state.memberships().isEmpty()
                || transfer.isUnderWay()
                || !hasCommittedInTerm()) {
            return false;
        }
        final long index = state.terms().append(1, state.term());
        state.onMembershipEntry(index);
        output.onLeaveJoint(index, state.term());
        return true;
    }

    /** Sends messages to the members. */
    boolean drainMessages(final RaftOutput output) {
        advanceCommit();
        if (hasCommittedInTerm()) {
            reads.beginRound();
        }
        boolean sent = replication.drain(output, ownSlot);
        if (transfer.isUnderWay() && transfer.drain(output, isReady(tracker.slotOf(transfer.targetId())))) {
            // From now on, the target of the transfer can win an election at any time, even if the voters have just
            // heard from this leader. So the lease is no longer safe.
            reads.forfeitLease();
            sent = true;
        }
        return sent;
    }

    /** Reports the reads that a quorum has confirmed. */
    boolean drainReads(final RaftOutput output) {
        return reads.drain(output, tracker, ownSlot);
    }

    /**
     * Requests a read. If this leader has a valid lease, the read needs no round of messages (dissertation, 6.4.1).
     *
     * @return number of the read
     */
    long requestLeaseRead(final long nowNs) {
        return reads.addLeaseRead(holdsLease(nowNs));
    }

    /** Returns whether another node was asked to take over leadership but did not. There is then no lease for the rest of the term. */
    boolean hasForfeitedLease() {
        return reads.isLeaseForfeited() && !transfer.isUnderWay();
    }

    boolean holdsLease(final long nowNs) {
        return hasCommittedInTerm() && !transfer.isUnderWay() && reads.holdsLease(tracker, ownSlot, nowNs);
    }

    /**
     * Commits the entries that are durable on a quorum. A quorum is not sufficient for entries of earlier terms (paper, 5.4.2, figure 8).
     * Those entries are committed together with the first entry of this term.
     */
    private void advanceCommit() {
        if (!quorumMoved) {
            return;
        }
        quorumMoved = false;
        if (ownSlot >= 0) {
            tracker.progressAt(ownSlot).onOwnLogPersisted(state.persistedIndex());
        }
        final long quorumIndex = tracker.committedIndex();
        if (quorumIndex >= termStartIndex) {
            state.onLeaderCommitted(quorumIndex);
        }
    }

    private boolean hasCommittedInTerm() {
        return state.commitIndex() >= termStartIndex;
    }

    /**
     * Returns whether the target of a transfer can start its election. Usually the target must have the whole log. After a broken
     * connection, the target must acknowledge its entries again, because it may have lost some.
     *
     * <p>Some transfers do not require the whole log. The target of such a transfer may have a full disk and be unable to acknowledge
     * entries. So the leader does not wait for an acknowledgement. It only sends the target a heartbeat before the request to start an
     * election. If the target has lost entries, it learns this from the heartbeat, and does not start an election.
     */
    private boolean isReady(final int targetSlot) {
        if (targetSlot < 0) {
            return false;
        }
        final Progress target = tracker.progressAt(targetSlot);
        return transfer.isWithoutTail()
                ? !target.needsHeartbeat(0)
                : target.state() == ProgressState.REPLICATE && target.matchIndex() == state.lastIndex();
    }

    /**
     * Returns the highest index at which the logs of leader and follower might match. It depends on the terms in this log and on the hint
     * of the follower (paper, end of 5.3).
     */
    private long highestMatchIndex(final long hintIndex, final long hintTerm) {
        return hintTerm == 0 ? hintIndex : state.terms().highestIndexNotAbove(hintIndex, hintTerm);
    }
}
