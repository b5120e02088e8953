package io.balsa.consensus;

/**
 * Receives entries from the leader and acknowledges them when they are durable (paper, 5.3).
 *
 * <p>The acknowledged index is the highest index that matches the leader's log and is durable on this node. So one answer covers all
 * appends since the previous answer, and an answer is sent only after the sync.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class Follower {
    private static final long NONE = -1;

    private final RaftState state;
    private final TickClock clock;
    private final ReadIndexQueue reads;
    private final LostEntries lostEntries;

    private long matchedIndex;
    /**
     * Highest index that is known to be in the leader's log. The node must not acknowledge a higher index: a leader stops if it gets an
     * acknowledgement for entries that it does not have. This node's snapshot can have a higher index if it contains entries that a later
     * leader has committed.
     */
    private long leaderIndex;

    /** Highest commit index that the leader has reported, 0 for none. This node may not have these entries yet. */
    private long reportedCommitIndex;

    private long ackedIndex;
    private boolean ackOwed;
    /** The {@code prevIndex} of the append request whose rejection is not sent yet, {@link #NONE} if there is none. */
    private long rejectedPrevIndex = NONE;

    private long rejectionHintIndex;
    private long rejectionHintTerm;
    private long seenReadRound;
    private boolean heartbeatReplyOwed;
    private long wantedSnapshotIndex = NONE;
    private boolean snapshotRequestOwed;
    private long askedAtTick;
    /** Set when the log has no room for the entries of an append. Cleared when the log stores an entry again. */
    private boolean lacksRoom;

    Follower(final RaftState state, final TickClock clock, final ReadIndexQueue reads, final LostEntries lostEntries) {
        this.state = state;
        this.clock = clock;
        this.reads = reads;
        this.lostEntries = lostEntries;
    }

    /** Starts to follow a new leader, whose log is still unknown. */
    void start() {
        reportedCommitIndex = 0;
        forgetAnswers();
        snapshotRequestOwed = wantedSnapshotIndex != NONE;
        lostEntries.askAgain();
    }

    /**
     * Forgets the read round, and the index up to which this log matches the leader's log. This is also needed when the connection to the
     * leader breaks. While disconnected, the leader may lose its disk and be elected again in the same term. The leader would then mistake
     * old answers for answers to its new entries and rounds.
     */
    void forgetAnswers() {
        matchedIndex = 0;
        leaderIndex = 0;
        ackedIndex = 0;
        ackOwed = false;
        rejectedPrevIndex = NONE;
        seenReadRound = 0;
        heartbeatReplyOwed = false;
        lostEntries.resetWait();
    }

    /** Repeats requests that the leader may not have received. */
    void tick() {
        if (clock.now() >= dueAtTick()) {
            askedAtTick = clock.now();
            reads.askAgain();
            lostEntries.onTimeout();
            snapshotRequestOwed = wantedSnapshotIndex != NONE && state.pendingSnapshotIndex() == 0;
        }
    }

    /** Returns the tick at which {@code tick()} next checks which requests to the leader it must repeat. */
    long dueAtTick() {
        return askedAtTick + state.config().electionTicks();
    }

    /**
     * Handles an append from the current leader.
     *
     * @return index of the first entry to write, or 0 for none
     */
    long onAppend(
            final long prevIndex,
            final long prevTerm,
            final long entriesTerm,
            final int entryCount,
            final long leaderCommitIndex,
            final long readRound) {
        noteReadRound(readRound);
        final long lastNewIndex = prevIndex + entryCount;
        leaderIndex = Math.max(leaderIndex, Math.max(lastNewIndex, leaderCommitIndex));
        reportedCommitIndex = Math.max(reportedCommitIndex, leaderCommitIndex);
        final TermTable terms = state.terms();
        if (prevIndex < terms.baseIndex()) {
            // The append starts before this node's snapshot. Committed entries match those of every leader that is
            // admitted, so acknowledge the commit index.
            if (admits(prevIndex, prevTerm) && (entryCount == 0 || admits(prevIndex + 1, entriesTerm))) {
                acknowledge(state.commitIndex());
            }
            return 0;
        }
        if (!terms.matches(prevIndex, prevTerm)) {
            reject(prevIndex, prevTerm);
            if (!lostEntries.mayVote()) {
                // This node has lost entries. It may have acknowledged any entry up to the leader's commit index, so it
                // must get all of them again before it votes.
                lostEntries.onReported(leaderCommitIndex);
            }
            return 0;
        }
        final long firstMissing = firstMissing(prevIndex + 1, lastNewIndex, entriesTerm);
        if (firstMissing != 0) {
            if (firstMissing <= state.lastIndex() && !admits(firstMissing, entriesTerm)) {
                // Do not answer: the leader would send the same entries again at once.
                return 0;
            }
            store(firstMissing, lastNewIndex, entriesTerm);
        }
        acknowledge(lastNewIndex);
        state.onLeaderCommitted(Math.min(leaderCommitIndex, lastNewIndex));
        return firstMissing;
    }

    private boolean admits(final long index, final long term) {
        return state.history().admits(index, term, reportedCommitIndex);
    }

    /**
     * Handles an append from the current leader if the log has no room for its entries. The node still learns from the append how far the
     * logs match, and what is committed.
     *
     * <p>The node sends an acknowledgement only for entries that it has not acknowledged yet. Each acknowledgement makes the leader send
     * more entries at once, and those entries would not fit.
     */
    void onAppendWithoutRoom(
            final long prevIndex, final long prevTerm, final long leaderCommitIndex, final long readRound) {
        final boolean wasAckOwed = ackOwed;
        onAppend(prevIndex, prevTerm, prevTerm, 0, leaderCommitIndex, readRound);
        ackOwed = wasAckOwed;
        lacksRoom = true;
    }

    /**
     * Removes entries that another leader wrote in the same term as the current leader. A term can have two leaders after a disk has lost
     * data. The current leader has different entries with the same indexes and terms.
     */
    void discard(final long fromIndex) {
        state.history().checkDiscard(fromIndex);
        state.truncate(fromIndex);
        forgetAnswers();
    }

    /** Returns whether the log will probably accept the next entries. */
    boolean hasRoom() {
        return !lacksRoom;
    }

    /** Handles a heartbeat from the current leader. */
    void onHeartbeat(final long leaderCommitIndex, final long readRound) {
        noteReadRound(readRound);
        heartbeatReplyOwed = true;
        reportedCommitIndex = Math.max(reportedCommitIndex, leaderCommitIndex);
        // The commit index in a heartbeat is never above an index that this node has acknowledged. So if the log ends
        // before that commit index, this node has lost entries.
        lostEntries.onReported(leaderCommitIndex);
        final long index = Math.min(leaderCommitIndex, state.lastIndex());
        // Commit beyond matchedIndex only if the entry at this index has the current term. The log then matches the
        // leader's log up to this index (paper, 5.3). If this node has lost entries, an entry of an older term may
        // differ from the leader's entry.
        final boolean isLeadersOwn =
                index > state.commitIndex() && state.terms().matches(index, state.term());
        state.onLeaderCommitted(isLeadersOwn ? index : Math.min(index, matchedIndex));
    }

    /** A node that has the whole log, for example from a snapshot, no longer lacks room for it. */
    void onLeaderLogEnd(final long index) {
        lacksRoom &= state.lastIndex() < index;
    }

    void skipHeartbeatReply() {
        heartbeatReplyOwed = false;
    }

    /** Requests a snapshot because the node's own state is lost or may be damaged. The node's log may still match the leader's log. */
    void requestSnapshot() {
        if (wantedSnapshotIndex == NONE) {
            wantedSnapshotIndex = state.commitIndex();
        }
        snapshotRequestOwed = true;
    }

    /**
     * Handles the offer of a snapshot from the current leader.
     *
     * @param snapshotTerm term of the entry at {@code index}
     */
    SnapshotVerdict onSnapshotOffer(final long index, final long snapshotTerm) {
        state.history().checkSnapshot(index, snapshotTerm);
        leaderIndex = Math.max(leaderIndex, index);
        reportedCommitIndex = Math.max(reportedCommitIndex, index);
        if (wantedSnapshotIndex != NONE && index >= wantedSnapshotIndex) {
            state.awaitSnapshot(index);
            return SnapshotVerdict.WANTED;
        }
        if (index <= state.commitIndex()) {
            acknowledge(state.commitIndex());
            return SnapshotVerdict.UNNEEDED;
        }
        if (state.terms().matches(index, snapshotTerm)) {
            state.commitTo(index);
            acknowledge(index);
            return SnapshotVerdict.UNNEEDED;
        }
        state.awaitSnapshot(index);
        return SnapshotVerdict.WANTED;
    }

    /** Handles the current leader's confirmation of all reads up to the given id. */
    void onReadConfirmed(final long readId, final long index) {
        if (reads.onLeaderConfirmed(readId, index)) {
            lostEntries.onReadConfirmed(readId, index, reportedCommitIndex);
        }
    }

    long reportedCommitIndex() {
        return reportedCommitIndex;
    }

    boolean isSnapshotWanted() {
        return wantedSnapshotIndex != NONE;
    }

    /** Returns whether a snapshot is useful: its index is above the commit index, or it satisfies this node's request for a snapshot. */
    boolean wantsSnapshot(final long index) {
        return index > state.commitIndex() || (wantedSnapshotIndex != NONE && index >= wantedSnapshotIndex);
    }

    void cancelSnapshotRequest() {
        wantedSnapshotIndex = NONE;
        snapshotRequestOwed = false;
    }

    void onSnapshotInstalled(final long index) {
        cancelSnapshotRequest();
        acknowledge(index);
    }

    /** Sends the leader all answers that may be sent now. */
    boolean drain(final RaftOutput output) {
        // The term must be durable first. Otherwise the node could answer, crash, and forget this term.
        if (state.leaderId() == 0 || !state.isHardStateDurable()) {
            return false;
        }
        if (!lostEntries.mayAnswer()) {
            return lostEntries.drainRequest(output);
        }
        return drainRejection(output)
                | drainAcknowledgement(output)
                | drainHeartbeatReply(output)
                | drainReadRequest(output)
                | drainSnapshotRequest(output);
    }

    private boolean drainReadRequest(final RaftOutput output) {
        // Do not ask the leader if this node is about to reject the reads. In that case, unansweredReadId() is 0.
        final long readId = reads.isUnasked() ? reads.unansweredReadId() : 0;
        if (readId == 0 || !output.sendReadRequest(state.leaderId(), state.term(), readId, false)) {
            return false;
        }
        reads.onAsked();
        return true;
    }

    private boolean drainSnapshotRequest(final RaftOutput output) {
        if (!snapshotRequestOwed || !output.sendSnapshotRequest(state.leaderId(), state.term(), wantedSnapshotIndex)) {
            return false;
        }
        snapshotRequestOwed = false;
        return true;
    }

    private boolean drainRejection(final RaftOutput output) {
        if (rejectedPrevIndex == NONE
                || !output.sendAppendReply(
                        state.leaderId(),
                        state.term(),
                        true,
                        rejectedPrevIndex,
                        rejectionHintIndex,
                        rejectionHintTerm,
                        seenReadRound)) {
            return false;
        }
        rejectedPrevIndex = NONE;
        return true;
    }

    private boolean drainAcknowledgement(final RaftOutput output) {
        final long sharedIndex = Math.min(matchedIndex, leaderIndex);
        final long durableIndex = Math.min(sharedIndex, state.persistedIndex());
        final boolean complete = durableIndex == sharedIndex;
        if (durableIndex <= ackedIndex && !(ackOwed && complete)) {
            return false;
        }
        if (!output.sendAppendReply(state.leaderId(), state.term(), false, durableIndex, 0, 0, seenReadRound)) {
            return false;
        }
        ackedIndex = durableIndex;
        ackOwed = ackOwed && !complete;
        return true;
    }

    private boolean drainHeartbeatReply(final RaftOutput output) {
        if (!heartbeatReplyOwed || !output.sendHeartbeatReply(state.leaderId(), state.term(), seenReadRound)) {
            return false;
        }
        heartbeatReplyOwed = false;
        return true;
    }

    /**
     * Stores the read round of a message. The follower confirms a new round with a heartbeat reply, which does not wait for a disk
     * sync.
     */
    private void noteReadRound(final long readRound) {
        if (readRound > seenReadRound) {
            seenReadRound = readRound;
            heartbeatReplyOwed = true;
            final Failover failover = state.failover();
            if (failover != null) {
                failover.onNewRound(readRound);
            }
        }
    }

    private void acknowledge(final long index) {
        matchedIndex = Math.max(matchedIndex, index);
        ackOwed = true;
    }

    /**
     * Prepares a rejection. The rejection contains the highest index at which the logs might match. This lets the leader skip
     * whole terms (paper, end of 5.3).
     */
    private void reject(final long prevIndex, final long prevTerm) {
        rejectedPrevIndex = prevIndex;
        rejectionHintIndex = state.terms().highestIndexNotAbove(prevIndex, prevTerm);
        rejectionHintTerm = state.terms().termAt(rejectionHintIndex);
    }

    /**
     * Compares an append with the log. Returns the index of the first entry that the log lacks, or 0 if the log has all entries. The log is
     * truncated only from there on (paper, figure 2, "Receiver implementation", 3). A late or repeated append must not remove later
     * entries, which may already be acknowledged.
     */
    private long firstMissing(final long firstIndex, final long lastIndex, final long entriesTerm) {
        final TermTable terms = state.terms();
        long firstMissing = firstIndex;
        if (firstIndex <= lastIndex && firstIndex <= terms.lastIndex() && terms.termAt(firstIndex) == entriesTerm) {
            firstMissing = terms.lastIndexOfRun(firstIndex) + 1;
        }
        return firstMissing > lastIndex ? 0 : firstMissing;
    }

    /** Adds entries, and removes the entries that conflict with them. */
    private void store(final long firstIndex, final long lastIndex, final long entriesTerm) {
        if (firstIndex <= state.lastIndex()) {
            state.truncate(firstIndex);
        }
        state.terms().append(lastIndex - firstIndex + 1, entriesTerm);
        lacksRoom = false;
    }
}
