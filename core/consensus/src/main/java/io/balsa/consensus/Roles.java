package io.balsa.consensus;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.progress.ProgressTracker;
import io.balsa.consensus.quorum.VoteResult;
import org.jspecify.annotations.Nullable;

/**
 * Manages the role of a node and the changes between roles (paper, figure 4).
 *
 * <p>All role changes happen in this class. It ends the unfinished work of the old role: reads, transfers and unsent answers.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class Roles {
    /** A tick so far in the past that any lease from that time has ended. */
    static final long NEVER = Long.MIN_VALUE / 2;
    /** Limit of the estimated sync time of another voter, in election timeouts. One very slow sync must not delay elections for long. */
    private static final long LONGEST_SYNC = 10;
    /** Number of election timeouts that a node of last resort leaves to the other voters. */
    private static final int LAST_RESORT_TIMEOUTS = 2;

    private final RaftState state;
    private final TickClock clock;
    private final ProgressTracker tracker;
    private final ReadIndexQueue reads;
    private final LeadershipTransfer transfer;
    private final LostEntries lostEntries;
    private final PeerReplies replies;
    private final ElectionTimer timer;
    private final Follower follower;
    private final Candidate candidate;
    private final Leader leader;
    private final Voter voter;
    private boolean everHeard;
    /** See {@link Raft#onApplyAwaitsLeader}. */
    private boolean applyAwaitsLeader;
    /** See {@link Raft#leadAsLastResort}. */
    private boolean isLastResort;
    /** Number of election timeouts that this node must still let pass without a leader. */
    private int timeoutsToSkip;
    /** Null if the first election was never delayed, or once this node has known a leader. */
    private @Nullable FirstElection firstElection;

    /** Null unless the owner demands it. */
    private @Nullable FoundingProof foundingProof;

    /** Null unless the owner lets the group rest. */
    private @Nullable Rest rest;

    private long heardAtTick;
    /** Tick at which this node last sent an answer while a long message was still arriving. */
    private long partAnsweredAtTick;
    /** Upper bound for the term of the node that sent the newest vote message. */
    private long tellerTerm;
    /** Highest index at which the origins allow that node and this node to have the same entry. */
    private long tellerSharedIndex = Long.MAX_VALUE;

    private Role toldRole = Role.FOLLOWER;
    private long toldTerm;
    private int toldLeaderId;

    Roles(
            final RaftState state,
            final TickClock clock,
            final ProgressTracker tracker,
            final ReadIndexQueue reads,
            final LeadershipTransfer transfer,
            final LostEntries lostEntries) {
        this.state = state;
        this.clock = clock;
        this.tracker = tracker;
        this.reads = reads;
        this.transfer = transfer;
        this.lostEntries = lostEntries;
        final RaftConfig config = state.config();
        timer = new ElectionTimer(clock, config.electionTicks(), config.maxElectionTicks(), config.seed());
        follower = new Follower(state, clock, reads, lostEntries);
        candidate = new Candidate(state, tracker.membership());
        leader = new Leader(state, clock, tracker, transfer, new LeaderReads(state, reads));
        replies = new PeerReplies(state, lostEntries);
        voter = new Voter(state, lostEntries, replies, timer);
        // A node with term 0 and an empty log has never heard from a leader, so it need not wait for a lease to end.
        everHeard = state.term() > 0 || state.lastTerm() > 0;
        heardAtTick = everHeard ? 0 : NEVER;
        toldTerm = state.term();
    }

    Follower follower() {
        return follower;
    }

    Candidate candidate() {
        return candidate;
    }

    Leader leader() {
        return leader;
    }

    LostEntries lostEntries() {
        return lostEntries;
    }

    Voter voter() {
        return voter;
    }

    ElectionTimer timer() {
        return timer;
    }

    Rest rest(final Raft raft) {
        if (rest == null) {
            rest = new Rest(raft, state, this, tracker, reads);
        }
        return rest;
    }

    Failover failover() {
        Failover failover = state.failover();
        if (failover == null) {
            failover = new Failover(state, this, everHeard ? 0 : NEVER);
            state.use(failover);
            leader.reads().rounds().forgetTimes();
        }
        return failover;
    }

    /** Forgets the leader, and frees this node for an election. {@link Failover} has shown that no lease or restart binds it. */
    void abandonLeader() {
        everHeard = false;
        heardAtTick = NEVER;
        becomeFollower(state.term(), 0);
    }

    void onLeaseUsed() {
        if (rest != null && isLeader()) {
            rest.onLeaseUsed();
        }
    }

    boolean isLeader() {
        return state.role() == Role.LEADER;
    }

    /**
     * Returns whether this node can become a candidate. It must be a voter, must not be a witness, and must not have lost entries. It must
     * also have no pending snapshot or membership change, because either could remove this node from the voters.
     */
    boolean isPromotable() {
        final Membership membership = tracker.membership();
        return membership.isVoter(state.nodeId())
                && timeoutsToSkip == 0
                && lostEntries.mayVote()
                && !membership.isWitness(state.nodeId())
                && state.pendingSnapshotIndex() <= state.commitIndex()
                && !follower.isSnapshotWanted()
                && (!state.memberships().isAnyCommitted(state.commitIndex())
                        || (applyAwaitsLeader && !state.memberships().hasSeveral()));
    }

    void leadAsLastResort(final boolean isOn) {
        if (isOn != isLastResort) {
            isLastResort = isOn;
            timeoutsToSkip = isOn ? LAST_RESORT_TIMEOUTS : 0;
            cancelOutdatedElection();
        }
    }

    void onApplyAwaitsLeader(final boolean awaits) {
        applyAwaitsLeader = awaits;
        cancelOutdatedElection();
    }

    /** The votes of an election were counted with a membership that may no longer be valid. */
    private void cancelOutdatedElection() {
        if (state.role() != Role.FOLLOWER && !isLeader() && !isPromotable()) {
            becomeFollower(state.term(), 0);
        }
    }

    /** Returns whether this node has recently heard from a leader. It should then not vote (dissertation, 4.2.3). */
    boolean isLeaderHeard() {
        return state.config().checkQuorum() && (isLeader() || (state.leaderId() != 0 && timer.isWithinLeastTimeout()));
    }

    /**
     * Returns whether a lease that this node has confirmed may still be valid (dissertation, 6.4.1). The lease is counted from the last
     * message from a leader, even if this node has a newer term by now. The old leader may not know the newer term yet, and may still
     * answer reads. A node that has just started may have confirmed a lease before it stopped.
     */
    private boolean keepsLease() {
        final RaftConfig config = state.config();
        return config.leaseDurationNs() > 0 && clock.now() - heardAtTick < config.electionTicks();
    }

    /** Returns whether this node restarted so recently that it may not have heard from an existing leader yet. */
    private boolean isStarting() {
        final RaftConfig config = state.config();
        return config.quietStart() && everHeard && clock.now() < config.electionTicks();
    }

    /** Returns whether this node must not take part in an election, because of a lease or a recent restart. */
    boolean isBound() {
        return keepsLease() || isStarting();
    }

    void onFirstStart() {
        everHeard = false;
        heardAtTick = NEVER;
        final Failover failover = state.failover();
        if (failover != null) {
            failover.onFirstStart();
        }
    }

    void delayFirstElection(final int ticks) {
        if (isPromotable() && state.leaderId() == 0 && state.lastIndex() == 0) {
            if (firstElection == null) {
                firstElection = new FirstElection();
            }
            firstElection.delay(ticks);
            checkFirstElection(firstElection);
        }
    }

    void onLaterMembersHeard() {
        if (firstElection != null) {
            firstElection.delay(0);
            checkFirstElection(firstElection);
        }
    }

    /** Looks for a later member with a log, and cancels an election that has started too early. */
    private void checkFirstElection(final FirstElection first) {
        if (state.origins().isAnyCommittedOutside(tracker.membership())) {
            first.awaitLeader();
            // Another emptied node may not know that member, and may ask for this node's vote.
            lostEntries.onCommittedElsewhere(1);
        }
        if (first.isDelayed() && state.role() != Role.FOLLOWER) {
            becomeFollower(state.term(), 0);
        }
    }

    FoundingProof demandFoundingProof() {
        foundingProof = new FoundingProof(state, tracker.membership(), lostEntries);
        return foundingProof;
    }

    boolean isFirstElectionDelayed() {
        return (firstElection != null && firstElection.isDelayed())
                || (foundingProof != null && foundingProof.isAwaited());
    }

    // ---- Time

    void tick() {
        if (rest != null && rest.ignoresTicks()) {
            return;
        }
        if (firstElection != null) {
            firstElection.tick();
            checkFirstElection(firstElection);
        }
        final boolean hasAwaitedRival = awaitsRival();
        if (clock.tick()) {
            tickAwaited();
        }
        if (hasAwaitedRival && state.role() == Role.PRE_CANDIDATE) {
            settleElection();
        }
    }

    /** See {@link RaftStatus#quietTicks}. */
    long quietTicks() {
        final RaftConfig config = state.config();
        final long dueAtTick =
                isLeader() ? dueAtTick() : Math.min(dueAtTick(), heardAtTick + config.heartbeatTicks() + 1);
        return state.leaderId() == 0 ? 0 : Math.max(0, dueAtTick - clock.now() - 1);
    }

    private void tickAwaited() {
        if (isLeader()) {
            if (!leader.tick()) {
                becomeFollower(state.term(), 0);
            }
        } else {
            transfer.tick();
            tickFollower();
        }
        clock.sleepUntil(dueAtTick());
    }

    private long dueAtTick() {
        final long roleDue = isLeader() ? leader.dueAtTick() : Math.min(timer.dueAtTick(), follower.dueAtTick());
        return Math.min(roleDue, transfer.dueAtTick());
    }

    private void tickFollower() {
        follower.tick();
        // Wait until this node's vote is durable. Otherwise, with slow disks, a new term could cancel every vote.
        if (timer.hasTimedOut() && !isVoteUnderWay()) {
            if (firstElection != null && firstElection.isDelayed()) {
                return;
            }
            // Without the proof, the timer starts again. Otherwise all members would campaign when the last one
            // answers.
            if (isPromotable() && !isFirstElectionDelayed()) {
                campaign(state.config().preVote(), false);
            } else {
                timeoutsToSkip = Math.max(0, timeoutsToSkip - 1);
                timer.restart();
                // Forget the leader, so that the waiting reads are rejected. Otherwise they could wait forever.
                becomeFollower(state.term(), 0);
            }
        }
    }

    /** Returns whether this node has voted, for itself or another node, and the vote is not durable yet. */
    private boolean isVoteUnderWay() {
        return state.votedFor() != 0 && !state.isHardStateDurable();
    }

    /**
     * Returns whether the vote of this node may still decide an election, because other voters may be waiting for their disks. Starting a
     * new term would not help: it would cancel the vote, and the syncs in that term would be just as slow.
     */
    private boolean mayVoteDecide() {
        return isVoteUnderWay()
                || (state.votedFor() != 0
                        && state.leaderId() == 0
                        && state.role() != Role.PRE_CANDIDATE
                        && timer.isInExtraTime());
    }

    /** Handles the report that all writes up to this sequence number are durable. */
    void onPersisted(final long sequence) {
        final boolean wasVoteUnderWay = isVoteUnderWay();
        state.onPersisted(sequence);
        if (isLeader()) {
            leader.onQuorumMoved();
        } else if (wasVoteUnderWay && !isVoteUnderWay()) {
            // The vote is durable only now, so restart the election timeout. Also extend it by twice the duration of
            // this sync. Another voter may be just as slow, and may have to finish another sync first.
            final long syncTicks =
                    Math.min(timer.elapsedTicks(), LONGEST_SYNC * state.config().electionTicks());
            timer.onHeard();
            timer.prolong(2 * (int) syncTicks);
            if (state.role() == Role.CANDIDATE) {
                settleElection();
            }
        }
    }

    // ---- Changes between roles

    void becomeFollower(final long term, final int leaderId) {
        if (isLeader()) {
            leader.stop();
        }
        // A higher term alone does not restart the election timeout (paper, figure 2, "Rules for Servers"). Otherwise a
        // candidate with an old log could block all elections. That candidate cannot win, but it retries quickly.
        if (state.role() != Role.FOLLOWER || leaderId != 0) {
            timer.restart();
        }
        if (term > state.term()) {
            raiseTerm(term);
        }
        enter(Role.FOLLOWER, leaderId);
        follower.start();
    }

    private void raiseTerm(final long newTerm) {
        lostEntries.onTermEnd();
        state.raiseTerm(newTerm);
        replies.onTermRaised();
        reads.refuseAll();
        final Failover failover = state.failover();
        if (failover != null) {
            failover.reset();
        }
    }

    void campaign(final boolean preVote, final boolean byTransfer) {
        if (preVote) {
            enter(Role.PRE_CANDIDATE, 0);
        } else {
            raiseTerm(state.term() + 1);
            state.voteFor(state.nodeId());
            enter(Role.CANDIDATE, 0);
        }
        timer.restart();
        candidate.start(tracker.membership(), preVote, byTransfer);
        settleElection();
    }

    private void settleElection() {
        if (!lostEntries.mayVoteFor(state.lastIndex())) {
            return;
        }
        if (candidate.isElected()) {
            if (state.isHardStateDurable()) {
                // The term must be durable first. Otherwise, after a crash, the node could win the same term again and
                // give two different entries the same index and term.
                enter(Role.LEADER, state.nodeId());
                leader.start();
            }
            return;
        }
        final VoteResult result = candidate.result();
        if (result == VoteResult.LOST) {
            becomeFollower(state.term(), 0);
        } else if (result == VoteResult.WON && !awaitsRival()) {
            campaign(false, false);
        }
    }

    private boolean awaitsRival() {
        final Failover failover = state.role() == Role.PRE_CANDIDATE ? state.failover() : null;
        return failover != null && failover.awaitsRival(candidate.missingGrants());
    }

    // ---- Messages between roles

    /**
     * Handles the term of a vote request. A higher term makes this node a follower, unless the node has recently heard from a leader.
     *
     * @return false if the request must not be handled. The candidate then gets no answer, or only this node's current term
     */
    boolean hearCandidate(
            final int from,
            final long term,
            final boolean preVote,
            final boolean leadershipTransfer,
            final long lastIndex,
            final long lastTerm) {
        // A pre-vote request contains the term that its sender would start, so the sender's current term is one lower.
        tellerTerm = preVote ? term - 1 : term;
        tellerSharedIndex = state.origins().lastSharedIndex(from);
        if (state.origins().isForeign(from) || (foundingProof != null && foundingProof.bars(from, lastIndex))) {
            return false;
        }
        if (term < state.term()) {
            if (preVote) {
                voter.refusePreVote(from);
            } else {
                // Reject the request (paper, figure 2, "RequestVote"). The answer tells the candidate the current term.
                // Without the answer, the candidate might stay in its old term forever.
                replies.oweStaleTermReply(from);
            }
            return false;
        }
        // A node that hears from a leader does not vote, because a removed server could otherwise replace that leader
        // (dissertation, 4.2.3). A node that has just restarted does not vote at all. That node may have lost entries,
        // and needs time to learn about the loss.
        if (isStarting() || (!leadershipTransfer && (keepsLease() || (term > state.term() && isLeaderHeard())))) {
            return false;
        }
        if (term > state.term() && isRemovedCandidate(from, leadershipTransfer, lastIndex, lastTerm)) {
            return false;
        }
        if (preVote && term > state.term() && from != state.votedFor() && mayVoteDecide()) {
            return false;
        }
        if (term > state.term() && !preVote) {
            becomeFollower(term, 0);
        }
        return true;
    }

    /**
     * Returns whether a candidate is no member, and would depose a working leader. This rule also holds without {@code checkQuorum}, and for
     * a late transfer. It spares a candidate that may have joined in an entry that this node does not know or has not applied.
     */
    private boolean isRemovedCandidate(
            final int from, final boolean leadershipTransfer, final long lastIndex, final long lastTerm) {
        if (tracker.slotOf(from) >= 0 || state.leaderId() == 0 || lastTerm > state.term()) {
            return false;
        }
        final boolean mayHaveJoined = lastTerm > state.lastTerm()
                || lastIndex > state.lastIndex()
                || !state.memberships().isEmpty();
        return isLeader() || (timer.isWithinLeastTimeout() && !(leadershipTransfer && mayHaveJoined));
    }

    /** Handles a higher term in an answer or a request to the leader. A removed node raises its term alone, so that term is ignored. */
    private void followTermOf(final int from, final long term) {
        if (tracker.slotOf(from) >= 0) {
            becomeFollower(term, 0);
        }
    }

    /** Returns whether this node can become leader and has a higher priority than a candidate. Otherwise its vote ignores priorities. */
    boolean outranks(final int priority) {
        return isPromotable() && priority < state.config().priority();
    }

    /** Handles an answer to a vote request. The answer is counted in the current election, or it reveals a higher term. */
    void onVoteReply(final int from, final long term, final boolean preVote, final boolean granted) {
        final boolean preVoteGranted = preVote && granted;
        // A granted pre-vote contains the term of the request. That term is an upper bound for the voter's own term.
        tellerTerm = term;
        tellerSharedIndex = state.origins().lastSharedIndex(from);
        if (state.origins().isForeign(from)) {
            return;
        }
        if (term > state.term() && !preVoteGranted) {
            followTermOf(from, term);
            return;
        }
        final Role asker = preVote ? Role.PRE_CANDIDATE : Role.CANDIDATE;
        final long expectedTerm = preVoteGranted ? state.term() + 1 : state.term();
        if (term != expectedTerm) {
            return;
        }
        if (state.role() == asker) {
            candidate.onReply(from, granted);
            settleElection();
        } else if (state.role() == Role.PRE_CANDIDATE && granted) {
            candidate.onLateVote(from);
            settleElection();
        }
    }

    /**
     * Handles the commit index and its term in a vote request or vote reply. If this node has an entry with that index and term, its log
     * matches the sender's log up to that entry (paper, 5.3). So the node commits up to that index.
     *
     * <p>Without this rule, a group could be blocked. A leader steps down after it has applied its own removal. The only remaining voter
     * may not know that the removal is committed. It then needs the vote of the removed node, which refuses if its own log is longer.
     *
     * <p>Messages of a later term are ignored, because the entry may have been committed in that term. Otherwise this node could report
     * the commit to a member that still follows a leader of an earlier term. That leader may have a different entry at that index. In older
     * releases, this conflict stops the member.
     */
    void onCommitTold(final long index, final long term) {
        if (isLeader()
                || tellerTerm > state.term()
                || index <= state.commitIndex()
                || index > tellerSharedIndex
                || !state.terms().matches(index, term)) {
            return;
        }
        state.commitTo(index);
        cancelOutdatedElection();
    }

    /** @return false if the message is from an older term; the sender then learns about the newer term */
    boolean hearLeader(final int from, final long term) {
        if (term < state.term()) {
            replies.oweStaleTermReply(from);
            return false;
        }
        final boolean sameTerm = term == state.term();
        if (sameTerm && (isLeader() || (state.leaderId() != 0 && state.leaderId() != from))) {
            final String finding = "two leaders in one term: term=" + term + ", leaderId=" + state.leaderId()
                    + ", from=" + from + ", nodeId=" + state.nodeId();
            throw state.commitTerm() == term ? state.history().conflict(finding) : new InvariantViolation(finding);
        }
        if (rest != null) {
            rest.onLeaderHeard(from);
        }
        if (!sameTerm || state.role() != Role.FOLLOWER || state.leaderId() == 0) {
            becomeFollower(term, from);
        }
        timer.onHeard();
        heardAtTick = clock.now();
        return true;
    }

    /**
     * Handles one received part of a long message from the leader. Such a message delays the leader's heartbeats. So each part counts as
     * a heartbeat, and the node answers once per heartbeat interval. Otherwise, on a slow network, followers would start an election
     * whenever the leader sends a long message.
     */
    void onPartReceived(final int from) {
        if (state.role() != Role.FOLLOWER
                || state.leaderId() != from
                || state.origins().isForeign(from)) {
            return;
        }
        if (rest != null) {
            rest.onPartReceived();
        }
        timer.onHeard();
        if (lostEntries.mayAnswer()
                && clock.now() - partAnsweredAtTick >= state.config().heartbeatTicks()) {
            partAnsweredAtTick = clock.now();
            replies.owePresenceReply(from, follower.hasRoom());
        }
    }

    boolean onOtherEntries(final int from, final long term, final long fromIndex) {
        final boolean isCurrent = hearLeader(from, term);
        if (isCurrent) {
            follower.discard(fromIndex);
        }
        return isCurrent;
    }

    void onTimeoutNow(final int from, final long term) {
        if (!state.origins().mayFollow(from, term, 0, 0)) {
            return;
        }
        if (term > state.term()) {
            becomeFollower(term, from);
        }
        if (term == state.term() && state.role() == Role.FOLLOWER && isPromotable()) {
            campaign(false, true);
        }
    }

    /** Handles a broken connection. The leader then asks the follower again how far their logs agree. */
    void onPeerUnreachable(final int peerId) {
        if (rest != null) {
            rest.onUnreachable(peerId);
        }
        final Failover failover = state.failover();
        if (failover != null) {
            failover.onUnreachable(peerId);
        }
        final int slot = tracker.slotOf(peerId);
        if (isLeader() && slot >= 0) {
            leader.onUnreachable(slot, peerId);
        } else if (peerId == state.leaderId()) {
            follower.forgetAnswers();
        }
    }

    /** Returns whether this node is the leader in the term of a message. If a member has a higher term, this node becomes a follower. */
    boolean isLeaderFor(final int from, final long term) {
        if (state.origins().isForeign(from)) {
            return false;
        }
        if (term > state.term()) {
            followTermOf(from, term);
        }
        return term == state.term() && isLeader();
    }

    /** @return slot of the sender; negative if the sender is not a member, or if this node is not the leader in {@code term} */
    int slotOfFollower(final int from, final long term) {
        return isLeaderFor(from, term) ? tracker.slotOf(from) : -1;
    }

    /** Forgets the leader, as if its messages had stopped. This node can then vote for another node. */
    boolean forgetLeader() {
        if (state.role() != Role.FOLLOWER
                || state.leaderId() == 0
                || state.config().leaseDurationNs() > 0) {
            return false;
        }
        enter(Role.FOLLOWER, 0);
        return true;
    }

    /** Applies a new membership from an entry or a snapshot. */
    void changeMembership(final Membership membership) {
        tracker.change(membership, state.lastIndex());
        switch (state.role()) {
            case LEADER -> {
                leader.onMembershipChanged();
                if (state.config().stepDownOnRemoval() && !membership.isVoter(state.nodeId())) {
                    becomeFollower(state.term(), 0);
                }
            }
            // Cancel the election: its votes were counted with the old membership.
            case PRE_CANDIDATE, CANDIDATE -> becomeFollower(state.term(), 0);
            case FOLLOWER -> {}
        }
    }

    // ---- Output

    boolean drainMessages(final RaftOutput output) {
        final Failover failover = state.failover();
        final boolean durable = state.isHardStateDurable();
        final boolean replied = replies.drain(output, durable);
        return replied
                | switch (state.role()) {
                    case FOLLOWER -> follower.drain(output);
                    case PRE_CANDIDATE ->
                        failover == null ? candidate.drain(output) : candidate.drain(output, failover.priority());
                    // The term must be durable first. Otherwise, after a crash, this node could campaign in the same
                    // term with a shorter log, and count a vote that was granted for its earlier, longer log.
                    case CANDIDATE -> durable && candidate.drain(output);
                    case LEADER -> leader.drainMessages(output);
                };
    }

    boolean drainRoleChange(final RaftOutput output) {
        if (toldRole == state.role() && toldTerm == state.term() && toldLeaderId == state.leaderId()) {
            return false;
        }
        toldRole = state.role();
        toldTerm = state.term();
        toldLeaderId = state.leaderId();
        output.onRoleChange(toldRole, toldTerm, toldLeaderId);
        return true;
    }

    /** Changes the role, and rejects the waiting reads. Only a follower whose leader stays the same keeps its reads. */
    private void enter(final Role role, final int leaderId) {
        if (state.role() != role || state.leaderId() != leaderId || role != Role.FOLLOWER) {
            reads.refuseAll();
        }
        if (role == Role.FOLLOWER || role == Role.LEADER) {
            candidate.end();
        }
        state.become(role, leaderId);
        clock.wake();
        if (leaderId != 0) {
            transfer.onLeaderKnown(leaderId);
            timeoutsToSkip = isLastResort ? LAST_RESORT_TIMEOUTS : 0;
            firstElection = null;
            final Failover failover = state.failover();
            if (failover != null) {
                failover.reset();
            }
        }
    }
}
