package io.balsa.consensus;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.progress.ProgressTracker;
import org.jspecify.annotations.Nullable;

/**
 * One member of one consensus group. The methods are the inputs of the algorithm, and {@link #drain} returns the outputs.
 *
 * <p>The owner passes any number of inputs in any order and then calls drain. The outputs have a fixed order and are combined if possible.
 * Nothing is sent between two drains. {@link RaftOutput} describes the fields of each message; {@code from} is its sender. Messages must be
 * complete, undamaged and free of negative numbers. Do not extend this class, except to record its inputs in a test.
 *
 * <p>Threading: one thread at a time. Ownership: no buffers. Errors: an expected rejection returns a {@link Refusal}. An
 * {@link InvariantViolation} means a bug or damaged memory; the object must not be used afterwards.
 *
 * <p>Source: Raft paper, figure 2; dissertation, chapters 3, 4, 6, 9 and 10.
 */
public class Raft {
    private final RaftState state;
    private final ProgressTracker tracker;
    private final ReadIndexQueue reads;
    private final LeadershipTransfer transfer;
    private final Roles roles;
    private final EntriesToApply toApply;
    /** Created at the first use, because a process can have many idle groups. */
    private @Nullable RaftStatus status;

    /**
     * Creates a follower with the recovered state. If the log has membership entries after {@link RecoveredState#appliedIndex}, report each
     * with {@link #onMembershipEntry} next.
     *
     * <p>The operating system may save the log before the hard state. After a crash, the log may then have a newer term than the hard
     * state. The node continues in that term and rejects older leaders. It has sent no vote in that term, because it syncs each vote first.
     */
    public Raft(final RaftConfig config, final RecoveredState recovered) {
        final TermTable terms = recovered.terms();
        final TickClock clock = new TickClock();
        state = new RaftState(config, recovered, new Persistence(terms.lastIndex()));
        transfer = new LeadershipTransfer(state, clock);
        if (terms.lastTerm() > recovered.term()) {
            state.raiseTerm(terms.lastTerm());
        }
        tracker = new ProgressTracker(recovered.membership(), config.maxInflightAppends(), config.maxInflightBytes());
        reads = new ReadIndexQueue(config.firstReadId());
        final LostEntries lostEntries = new LostEntries(state, reads, recovered.voteFromIndex());
        roles = new Roles(state, clock, tracker, reads, transfer, lostEntries);
        toApply = new EntriesToApply(state, recovered.appliedIndex());
    }

    // ---- Inputs: time and local requests

    /** Counts a tick. */
    public void tick() {
        roles.tick();
    }

    /**
     * Reports ticks that the owner could not run in time. They bring the next heartbeat nearer, but no timeout. Call this before {@link #tick}.
     *
     * @hidden only nodes and hosts use it
     */
    public void onTicksMissed(final long ticks) {
        if (ticks > 0 && isLeader()) {
            roles.leader().hastenHeartbeat(ticks);
        }
    }

    /**
     * Sets the time for leases. Necessary before each {@link #drain} if {@link #requestLeaseRead} is used.
     *
     * @param nowNs time of a monotonic clock that also runs while the process is paused
     */
    public void onClock(final long nowNs) {
        roles.leader().reads().rounds().onClock(nowNs);
    }

    /** Starts an election. Does nothing if this node is leader, cannot be a candidate, or must wait after a restart or for a lease. */
    public void campaign() {
        if (!isLeader() && roles.isPromotable() && !roles.isBound() && !roles.isFirstElectionDelayed()) {
            roles.campaign(state.config().preVote(), false);
        }
    }

    /**
     * Makes a node without data wait before its first election, because it may have lost its disk. Call it whenever the node learns of a
     * <em>later member</em>, which is not in the initial membership. Once a later member has a committed {@link Origins origin}, the
     * node starts no election until it has heard from a leader, and votes only for nodes with entries. Does nothing on a node that has
     * entries or a leader.
     *
     * @param ticks time that the later members need to connect, at least 1
     */
    public void delayFirstElection(final int ticks) {
        if (ticks < 1) {
            throw new IllegalArgumentException("a delay must be at least one tick: ticks=" + ticks);
        }
        roles.delayFirstElection(ticks);
    }

    /**
     * Lets a new log begin only with a proof that the cluster is new. The peers must report their {@link #origins}. Call this before any input.
     *
     * @hidden only nodes use it
     */
    public FoundingProof demandFoundingProof() {
        return roles.demandFoundingProof();
    }

    /**
     * Reports that this node has never run before, although it starts from a snapshot. It has confirmed no lease, so it may vote at once. Call
     * this before any input.
     */
    public void onFirstStart() {
        roles.onFirstStart();
    }

    /** Reports that all later members have sent their first messages. The delay of {@link #delayFirstElection} ends. */
    public void onLaterMembersHeard() {
        roles.onLaterMembersHeard();
    }

    /**
     * Assigns indexes to new entries. The caller must append the entries to its log, in order, before the next call on this object.
     *
     * @param entryCount number of entries, at least 1
     * @param bytes total length of the entries, which counts toward {@link RaftConfig#maxUncommittedBytes}
     * @return index of the first entry, or {@link Refusal#NOT_LEADER}, {@link Refusal#BACK_PRESSURED}, {@link Refusal#TERM_STARTING},
     *     {@link Refusal#TRANSFERRING}, {@link Refusal#NOT_A_MEMBER}
     */
    public long propose(final int entryCount, final long bytes) {
        return isLeader() ? roles.leader().propose(entryCount, bytes) : Refusal.NOT_LEADER;
    }

    /** Same as {@link #propose(int, long)}, for entries that do not count toward {@code maxUncommittedBytes}. */
    public long propose(final int entryCount) {
        return propose(entryCount, 0);
    }

    /**
     * Checks a membership change and assigns an index to its entry. The caller must append the entry before the next call on this object.
     * It must not call {@link #onMembershipEntry} for this entry.
     *
     * @return index of the entry, or {@link Refusal#NOT_LEADER}, {@link Refusal#TRANSFERRING}, {@link Refusal#NOT_A_MEMBER},
     *     {@link Refusal#MEMBERSHIP_PENDING}, {@link Refusal#NO_OWN_TERM_COMMIT}, {@link Refusal#JOINT}, {@link Refusal#NOT_JOINT},
     *     {@link Refusal#NO_VOTERS}, {@link Refusal#MORE_THAN_ONE_VOTER}, {@link Refusal#TOO_MANY_MEMBERS}, {@link Refusal#WITNESS},
     *     {@link Refusal#TOO_MANY_WITNESSES}
     */
    public long proposeMembership(final MembershipChange change, final long bytes) {
        return isLeader() ? roles.leader().proposeMembership(change, bytes) : Refusal.NOT_LEADER;
    }

    /**
     * Requests a linearizable read (dissertation, 6.4). A follower asks its leader. A later drain calls {@link RaftOutput#onReadReady} or
     * {@link RaftOutput#onReadRefused}. Both report a read number, and apply to all pending reads up to that number.
     *
     * @return number of the read, which increases with each read, or {@link Refusal#NO_LEADER}
     */
    public long requestRead() {
        return isLeader() || state.leaderId() != 0 ? reads.add() : Refusal.NO_LEADER;
    }

    /**
     * Requests a read. A leader with a valid lease confirms it immediately, without messages (dissertation, 6.4.1). Without a valid lease,
     * this is a normal read.
     *
     * @param nowNs current time of the clock of {@link #onClock}
     * @return same as {@link #requestRead}
     */
    public long requestLeaseRead(final long nowNs) {
        roles.onLeaseUsed();
        return isLeader() ? roles.leader().requestLeaseRead(nowNs) : requestRead();
    }

    /** Sets whether this node keeps a lease as leader. A lease costs extra messages. A node always respects the leases of other leaders. */
    public void wantLease(final boolean isWanted) {
        roles.leader().reads().wantLease(isWanted);
    }

    /**
     * Reports whether all members respect leases, which is the default. A member without {@link RaftConfig#leaseDurationNs} may help to
     * elect another leader during a lease. So while there is such a member, this node has no lease, even if it wants one.
     */
    public void allowLease(final boolean isAllowed) {
        roles.leader().reads().allowLease(isAllowed);
    }

    /** Returns {@link RaftStatus#holdsLease}. From this call on, the node wants a lease, and renews it with each heartbeat if allowed. */
    public boolean tryLease(final long nowNs) {
        wantLease(true);
        roles.onLeaseUsed();
        return isLeader() && roles.leader().holdsLease(nowNs);
    }

    /**
     * Transfers leadership to another voter (dissertation, 3.10). Proposals are rejected during the transfer, at most for an election
     * timeout, or for three with a {@link #failover}. Further requests do not extend that time. {@link RaftOutput#onTransferResult} reports
     * the end.
     *
     * @return 0, or {@link Refusal#NOT_LEADER}, {@link Refusal#NOT_A_VOTER}, {@link Refusal#WITNESS}
     */
    public int transferLeadership(final int targetId) {
        return isLeader() ? roles.leader().transferTo(targetId, false) : Refusal.NOT_LEADER;
    }

    /** Like {@link #transferLeadership}, but does not wait for the target to get the uncommitted entries, which may then be lost. */
    public int transferWithoutTail(final int targetId) {
        return isLeader() ? roles.leader().transferTo(targetId, true) : Refusal.NOT_LEADER;
    }

    /** If this node is the leader, the next drain sends a heartbeat to each member. */
    public void ping() {
        if (isLeader()) {
            roles.leader().ping();
        }
    }

    /** If this node is the leader, it becomes a follower. Used, for example, when its disk is too slow. */
    public void stepDown() {
        if (isLeader()) {
            roles.becomeFollower(state.term(), 0);
        }
    }

    /**
     * Sets whether this node leads only as a last resort, for example because its state is wrong. Such a node votes and stores entries as
     * usual, and ignores a transfer. It campaigns only after some election timeouts without a leader, because it may be the only voter
     * whose log is long enough. A leader stays leader, and should then transfer its leadership.
     */
    public void leadAsLastResort(final boolean isLastResort) {
        roles.leadAsLastResort(isLastResort);
    }

    /** Makes a follower forget its leader, so that it can vote for another node. Returns false if it has no leader, or leases are on. */
    public boolean forgetLeader() {
        return roles.forgetLeader();
    }

    /** Changes settings while the node runs. {@code nodeId} must stay the same. {@code seed} and {@code firstReadId} are ignored. */
    public void configure(final RaftConfig config) {
        state.configure(config);
        roles.timer().configure(config.electionTicks(), config.maxElectionTicks());
        tracker.configure(config.maxInflightAppends(), config.maxInflightBytes());
    }

    /**
     * Gives one member its own {@link RaftConfig#maxInflightAppends}, for example because it is far away. The limit holds whenever this node
     * leads, until the member is removed or {@link #configure} changes a limit of appends in flight.
     *
     * @param maxAppends at least 0. With 0, the member gets heartbeats, but no entries and no snapshot
     * @return false if the node is not a member
     */
    public boolean limitInflightAppends(final int peerId, final int maxAppends) {
        if (maxAppends < 0) {
            throw new IllegalArgumentException("maxAppends must be at least 0: found=" + maxAppends);
        }
        final int slot = tracker.slotOf(peerId);
        if (slot >= 0) {
            tracker.limitInflightAppends(slot, maxAppends);
        }
        return slot >= 0;
    }

    /**
     * Enables or disables "group commit", which here means that a commit needs a majority, and also copies of the entry in two zones.
     *
     * <p>While only one zone has running voters, nothing is committed. The same holds if all voters of the other zones have lost entries.
     * These voters count for commits again only after a new leader has committed an entry. Disable group commit to allow that commit.
     *
     * <p>If {@link Membership#needsTwoZones} is true, each new leader enables group commit. A change that removes this rule also needs a
     * commit. So while no second zone is available, disable group commit on the leader before that change.
     */
    public void groupCommit(final boolean on) {
        tracker.groupCommit(on);
        roles.leader().onQuorumMoved();
    }

    /**
     * Makes {@link #groupCommit} wait for all voters while some have no zone, and the others are in fewer than two zones.
     *
     * @hidden only {@code RawNode} uses it
     */
    public void awaitVotersWithoutZone() {
        tracker.awaitVotersWithoutZone();
    }

    /** Sets the zone of a member: a positive number, or 0 for none. Returns false if the node is not a member. */
    public boolean zone(final int nodeId, final int zone) {
        final int slot = tracker.slotOf(nodeId);
        if (slot < 0) {
            return false;
        }
        tracker.zone(slot, zone);
        roles.leader().onQuorumMoved();
        return true;
    }

    // ---- Inputs: disk and state machine

    /** Reports that all requested writes up to this sequence number are durable. */
    public void onPersisted(final long sequence) {
        roles.onPersisted(sequence);
    }

    /**
     * Reports a write of the caller that must be durable before the next message, such as the new start of a log after
     * {@link #installSnapshot}.
     *
     * @return sequence number of the write, for {@link #onPersisted}
     */
    public long holdMessages() {
        return state.persistence().issueBeforeMessages();
    }

    /**
     * Reports a membership entry that the caller has appended after {@link #onAppendRequest}, or has found in the log at the start. Must be
     * called in log order, before the next input or drain.
     */
    public void onMembershipEntry(final long index) {
        state.onMembershipEntry(index);
    }

    /**
     * Like {@link #onMembershipEntry(long)}, for a leader of another library that does not always wait for the previous membership entry.
     *
     * @param committedIndex index that must be committed because this entry exists, 0 for none
     * @hidden only {@code RawNode} uses it
     */
    public void onMembershipEntry(final long index, final long committedIndex) {
        state.onMembershipEntry(index, committedIndex);
    }

    /**
     * Reports how far the state machine has applied the log. From the first call on, a proposal counts toward
     * {@link RaftConfig#maxUncommittedBytes} until it is applied.
     */
    public void onApplied(final long index) {
        state.onApplied(index);
    }

    /**
     * Reports the length of entries that the caller has appended after {@link #onAppendRequest}, or has found in the log at the start. If
     * this node becomes leader, they count toward {@link RaftConfig#maxUncommittedBytes} like one proposal of its own. Optional; call it in
     * log order, before the next input or drain.
     */
    public void onEntryBytes(final long firstIndex, final long lastIndex, final long bytes) {
        state.countBytes(firstIndex, lastIndex, bytes);
    }

    /**
     * Applies a membership entry. The new membership takes effect now.
     *
     * @param index index of the entry, from {@link #onMembershipEntry}, {@link #proposeMembership} or {@link RaftOutput#onLeaveJoint}
     * @param membership new membership, or the current one if the change was not possible
     */
    public void applyMembership(final long index, final Membership membership) {
        state.onMembershipApplied(index);
        roles.changeMembership(membership);
    }

    /**
     * Reports whether the owner applies nothing until a leader has committed a further entry. A committed membership change then no longer
     * keeps this node from campaigning, or the group could never get that leader. This is safe while it is the only unapplied change: a node
     * that has not heard of the commit campaigns with the same members. Pass false before the next entry is applied.
     */
    public void onApplyAwaitsLeader(final boolean awaits) {
        roles.onApplyAwaitsLeader(awaits);
    }

    /** Reports that the log has deleted its entries up to {@code index}. They were applied, and a snapshot contains them. */
    public void onCompacted(final long index) {
        toApply.onCompacted(index);
        if (index > state.terms().baseIndex()) {
            state.terms().compact(index);
        }
    }

    /**
     * Requests a snapshot from the leader, because the state of this node is lost or may be damaged. Until the snapshot arrives, the node
     * is neither leader nor candidate, and passes no entries to the state machine. So the state cannot become newer than the snapshot.
     */
    public void requestSnapshot() {
        if (state.role() != Role.FOLLOWER) {
            roles.becomeFollower(state.term(), 0);
        }
        roles.follower().requestSnapshot();
    }

    /**
     * Ends a {@link #requestSnapshot} without a snapshot.
     *
     * @hidden only {@code RawNode} uses it
     */
    public void cancelSnapshotRequest() {
        roles.follower().cancelSnapshotRequest();
    }

    /**
     * Installs a durable snapshot that was {@link SnapshotVerdict#WANTED}. If the result is true, the caller must load it into the state
     * machine and start its log after {@code index}. The log keeps the later entries up to {@link #lastIndex}.
     *
     * @param snapshotTerm term of the entry at {@code index}
     * @param membership membership at {@code index}
     * @return false if the node no longer needs the snapshot; nothing was changed
     */
    public boolean installSnapshot(final long index, final long snapshotTerm, final Membership membership) {
        if (!wantsSnapshot(index)) {
            state.endSnapshot(index);
            return false;
        }
        state.installSnapshot(index, snapshotTerm);
        roles.follower().onSnapshotInstalled(index);
        toApply.onSnapshotInstalled(index);
        roles.changeMembership(membership);
        return true;
    }

    /**
     * Like {@link #installSnapshot(long, long, Membership)}, for a node that uses {@link Origins}. The log keeps its later entries only if
     * {@link #holdsSnapshot} was true. Otherwise the caller must empty its log, durably.
     */
    public boolean installSnapshot(
            final long index, final long snapshotTerm, final long snapshotOrigin, final Membership membership) {
        if (wantsSnapshot(index) && index <= lastIndex() && isOfOtherLog(index, snapshotOrigin)) {
            roles.follower().discard(index);
        }
        return installSnapshot(index, snapshotTerm, membership);
    }

    /**
     * Returns whether this node's log contains the last entry of a snapshot, by index, term and origin.
     *
     * @param snapshotOrigin origin of the log from which the snapshot was taken, 0 if not known
     */
    public boolean holdsSnapshot(final long index, final long snapshotTerm, final long snapshotOrigin) {
        return state.terms().matches(index, snapshotTerm) && !isOfOtherLog(index, snapshotOrigin);
    }

    private boolean isOfOtherLog(final long index, final long snapshotOrigin) {
        return origins().of(state.nodeId()).rulesOutSnapshot(index, snapshotOrigin);
    }

    /** Returns whether {@link #installSnapshot} would now accept a snapshot with this index. */
    public boolean wantsSnapshot(final long index) {
        return !isLeader() && roles.follower().wantsSnapshot(index);
    }

    /** Reports that a wanted snapshot will not arrive. */
    public void abandonSnapshot() {
        state.endSnapshot(Long.MAX_VALUE);
    }

    /** Handles a member's report that {@code index} is committed. This node then rejects candidates whose log ends before that index. */
    public void onCommittedElsewhere(final long index) {
        roles.lostEntries().onCommittedElsewhere(index);
    }

    /** Handles a member's report that this node once had all committed entries up to {@code index}. This node may now lack some. */
    public void onRecalled(final long index) {
        if (roles.lostEntries().onRecalled(index) && state.role() != Role.FOLLOWER) {
            roles.becomeFollower(state.term(), 0);
        }
    }

    // ---- Inputs: connections and messages

    /** Returns the origins of this node's log and of the peers' logs. With origins, the core detects a cluster that was created twice. */
    public Origins origins() {
        return state.origins();
    }

    /**
     * Returns what protects the committed entries from a leader with another history.
     *
     * @hidden only nodes and hosts use it
     */
    public History history() {
        return state.history();
    }

    /** Returns the rules by which an idle group stops its heartbeats. Only a process with many groups needs them. */
    public Rest rest() {
        return roles.rest(this);
    }

    /**
     * Returns the rules by which a leader that is down is replaced at once. The first call turns them on, and must come before any message.
     *
     * @hidden only nodes and hosts use it
     */
    public Failover failover() {
        return roles.failover();
    }

    /** Reports a broken connection to a peer. Sent messages may be lost. */
    public void onPeerUnreachable(final int peerId) {
        roles.onPeerUnreachable(peerId);
    }

    /** Reports that part of a long message has arrived, so the leader is alive. Needed only if long messages can delay heartbeats. */
    public void onPartReceived(final int peerId) {
        roles.onPartReceived(peerId);
    }

    /** Reports that a snapshot transfer to a peer has ended: the snapshot arrived, was not needed, or could not be sent. */
    public void onSnapshotReport(final int peerId, final boolean succeeded) {
        final int slot = tracker.slotOf(peerId);
        if (isLeader() && slot >= 0) {
            tracker.progressAt(slot).onSnapshotReport(succeeded);
        }
    }

    /** Reports a broken connection to a peer that was receiving a snapshot. The leader offers a snapshot again. */
    public void onSnapshotLost(final int peerId) {
        final int slot = tracker.slotOf(peerId);
        if (isLeader() && slot >= 0) {
            tracker.progressAt(slot).onSnapshotLost();
        }
    }

    /** Handles a vote request (paper, 5.2 and 5.4.1) or a pre-vote request (dissertation, 9.6). */
    public void onVoteRequest(
            final int from,
            final long term,
            final boolean preVote,
            final boolean leadershipTransfer,
            final int priority,
            final long lastIndex,
            final long lastTerm) {
        if (preVote && !leadershipTransfer && term == state.term() + 1 && state.failover() != null) {
            roles.failover().onPreVote(from, priority, lastIndex, lastTerm);
            return;
        }
        if (roles.hearCandidate(from, term, preVote, leadershipTransfer, lastIndex, lastTerm)) {
            // The request of a transfer has already deposed the leader. A rejection would leave the group without one.
            final boolean outranked = !leadershipTransfer && roles.outranks(priority);
            roles.voter().onRequest(from, term, preVote, outranked, lastIndex, lastTerm);
        }
    }

    /** Handles the answer of a voter. */
    public void onVoteReply(final int from, final long term, final boolean preVote, final boolean granted) {
        roles.onVoteReply(from, term, preVote, granted);
    }

    /** Handles the commit index in the vote request or reply that has just arrived. {@code term} is the term of that committed entry. */
    public void onCommitTold(final long index, final long term) {
        roles.onCommitTold(index, term);
    }

    /**
     * Handles an append with or without entries (paper, 5.3). The caller has checked the entries.
     *
     * @param entriesTerm term of all entries, at least {@code prevTerm} and at most {@code term}; ignored if there are no entries
     * @return index of the first entry that the caller must write, or 0 if there is nothing to write. The caller removes any entries from
     *     that index on, and appends the message's entries from that index on
     */
    public long onAppendRequest(
            final int from,
            final long term,
            final long prevIndex,
            final long prevTerm,
            final long entriesTerm,
            final int entryCount,
            final long commitIndex,
            final long readRound) {
        return mayAppend(from, term, prevIndex, prevTerm, entriesTerm, entryCount) && roles.hearLeader(from, term)
                ? roles.follower().onAppend(prevIndex, prevTerm, entriesTerm, entryCount, commitIndex, readRound)
                : 0;
    }

    private boolean mayAppend(
            final int from,
            final long term,
            final long prevIndex,
            final long prevTerm,
            final long entriesTerm,
            final int entryCount) {
        final Origins origins = state.origins();
        return origins.mayFollow(from, term, prevIndex, prevTerm)
                && origins.mayTake(from, prevIndex, entriesTerm, entryCount);
    }

    /** Handles an append whose entries the caller cannot store: its disk is full. The leader sends the entries again. */
    public void onAppendWithoutRoom(
            final int from,
            final long term,
            final long prevIndex,
            final long prevTerm,
            final long commitIndex,
            final long readRound) {
        if (origins().mayFollow(from, term, prevIndex, prevTerm) && roles.hearLeader(from, term)) {
            roles.follower().onAppendWithoutRoom(prevIndex, prevTerm, commitIndex, readRound);
        }
    }

    /** Handles the answer to an append. If {@code rejected} is false, the follower has all entries up to {@code index}. */
    public void onAppendReply(
            final int from,
            final long term,
            final boolean rejected,
            final long index,
            final long hintIndex,
            final long hintTerm,
            final long readRound) {
        final int slot = roles.slotOfFollower(from, term);
        if (slot >= 0) {
            roles.leader().onAppendReply(slot, rejected, index, hintIndex, hintTerm, readRound);
        }
    }

    /** Records the {@link RaftStatus#commitIndexForLeader} in a follower's answer. Optional: only {@link RaftStatus#progressAt} shows it. */
    public void onFollowerCommit(final int from, final long term, final long commitIndex) {
        final int slot = roles.slotOfFollower(from, term);
        if (slot >= 0) {
            tracker.progressAt(slot).onCommitReported(commitIndex);
        }
    }

    /** Handles a heartbeat. */
    public void onHeartbeat(final int from, final long term, final long commitIndex, final long readRound) {
        // The follower commits its entry at commitIndex if that entry has the leader's term. So check that position.
        if (origins().mayFollow(from, term, commitIndex, term) && roles.hearLeader(from, term)) {
            roles.follower().onHeartbeat(commitIndex, readRound);
        }
    }

    /** Handles the answer to a heartbeat. */
    public void onHeartbeatReply(final int from, final long term, final long readRound) {
        final int slot = roles.slotOfFollower(from, term);
        if (slot >= 0) {
            roles.leader().onHeartbeatReply(slot, readRound);
        }
    }

    /** Starts an election immediately and without pre-votes, because the leader transfers its leadership (dissertation, 3.10). */
    public void onTimeoutNow(final int from, final long term) {
        roles.onTimeoutNow(from, term);
    }

    /**
     * Handles the {@link Stamps} of an append that starts with the first entry of a term. Call it before {@link #onAppendRequest}, with the
     * same first six arguments. If a term has a different stamp in this node's log, the core removes that term and all later entries.
     *
     * @param prevStamp stamp of {@code prevTerm} in the leader's log, or {@link Stamps#NONE}
     * @param stamp stamp of {@code entriesTerm} in the leader's log, or {@link Stamps#NONE}
     * @param own the stamps in this node's log
     * @return index from which the caller must remove its entries, and then drop the append; or 0
     */
    public long onTermStamps(
            final int from,
            final long term,
            final long prevIndex,
            final long prevTerm,
            final long entriesTerm,
            final int entryCount,
            final int prevStamp,
            final int stamp,
            final Stamps own) {
        if (!mayAppend(from, term, prevIndex, prevTerm, entriesTerm, entryCount)) {
            return 0;
        }
        long fromIndex = state.startOfOtherTerm(prevIndex, prevTerm, prevStamp, own);
        if (fromIndex == 0) {
            fromIndex = state.startOfOtherTerm(prevIndex + 1, entriesTerm, stamp, own);
        }
        if (fromIndex == 0 && origins().isSame(from)) {
            fromIndex = history().startOfOtherLeader(prevTerm, prevStamp);
            fromIndex = fromIndex == 0 ? history().startOfOtherLeader(entriesTerm, stamp) : fromIndex;
        }
        return fromIndex != 0 && discardEntries(from, term, fromIndex) ? fromIndex : 0;
    }

    /**
     * Handles the {@link History#starts} of a leader.
     *
     * @return index from which the caller must remove its entries, because their term had another leader; or 0
     * @hidden only nodes and hosts use it
     */
    public long onTermHistory(final int from, final long term, final long commitIndex, final byte[] starts) {
        if (term < state.term() || !origins().mayFollow(from, term, 0, 0)) {
            return 0;
        }
        final long fromIndex = history().onTold(from, term, commitIndex, starts);
        return fromIndex != 0 && discardEntries(from, term, fromIndex) ? fromIndex : 0;
    }

    /** Removes the entries from {@code fromIndex} on, even if their terms match the leader's. Returns false if {@code term} is outdated. */
    public boolean discardEntries(final int from, final long term, final long fromIndex) {
        return roles.onOtherEntries(from, term, fromIndex);
    }

    /** Handles the offer of a snapshot whose last entry has this index and term (paper, section 7). */
    public SnapshotVerdict onSnapshotOffer(final int from, final long term, final long index, final long snapshotTerm) {
        return origins().mayFollow(from, term, index, snapshotTerm) && roles.hearLeader(from, term)
                ? roles.follower().onSnapshotOffer(index, snapshotTerm)
                : SnapshotVerdict.STALE;
    }

    /** Handles the request of a follower for a snapshot whose last index is at least {@code minIndex}. */
    public void onSnapshotRequest(final int from, final long term, final long minIndex) {
        final int slot = roles.slotOfFollower(from, term);
        if (slot >= 0) {
            roles.leader().onSnapshotRequest(slot, minIndex);
        }
    }

    /** Handles a follower's request to confirm its reads up to {@code readId}; see {@link RaftOutput#sendReadRequest}. */
    public void onReadRequest(final int from, final long term, final long readId, final boolean unanimous) {
        if (roles.isLeaderFor(from, term)) {
            roles.leader().onReadRequest(from, readId, unanimous);
        }
    }

    /**
     * Like a unanimous {@link #onReadRequest}, but a majority is enough if the sender is a learner. Otherwise a host that once had a replica could
     * never replace a voter that is down.
     *
     * <p>Such a learner is as safe as a new node. No quorum counts what it has forgotten, and the voters commit its promotion without it.
     *
     * @hidden only nodes and hosts use it
     */
    public void onRejoinRequest(final int from, final long term, final long readId) {
        if (roles.isLeaderFor(from, term)) {
            roles.leader().onRejoinRequest(from, readId);
        }
    }

    /** Handles the confirmation of this follower's reads up to {@code readId}. They can be executed after {@code index} is applied. */
    public void onReadReply(final int from, final long term, final long readId, final long index) {
        if (origins().mayFollow(from, term, 0, 0) && roles.hearLeader(from, term)) {
            roles.follower().onReadConfirmed(readId, index);
        }
    }

    // ---- Output

    /**
     * Reports all pending actions to a {@link RaftOutput}. The output's methods are called in the order of their declaration.
     *
     * @return true if any method was called
     */
    public boolean drain(final RaftOutput output) {
        final Persistence persistence = state.persistence();
        final boolean leading = isLeader();
        boolean told = persistence.drainHardState(output, state.term(), state.votedFor());
        told |= leading && roles.leader().drainOwnEntries(output);
        told |= persistence.drainAppend(output, state.lastIndex());
        told |= roles.lostEntries().drainMark(output);
        told |= !persistence.holdsMessages() && roles.drainMessages(output);
        told |= !roles.follower().isSnapshotWanted() && toApply.drain(output);
        told |= leading && roles.leader().drainReads(output);
        told |= reads.drain(output);
        told |= transfer.drainEnds(output);
        return told | roles.drainRoleChange(output);
    }

    // ---- Visible state; the rest is in status()

    /** Returns the complete visible state of this node. The object always shows the current values. */
    public RaftStatus status() {
        if (status == null) {
            status = new RaftStatus(state, tracker, transfer, roles);
        }
        return status;
    }

    /** Returns the role of this node. */
    public Role role() {
        return state.role();
    }

    /** Returns whether this node is the leader. */
    public boolean isLeader() {
        return state.role() == Role.LEADER;
    }

    /** Returns the current term. */
    public long term() {
        return state.term();
    }

    /** Returns the leader of the current term, 0 if not known. */
    public int leaderId() {
        return state.leaderId();
    }

    /** Returns the highest index known to be committed. */
    public long commitIndex() {
        return state.commitIndex();
    }

    /** Returns the index of the last entry. */
    public long lastIndex() {
        return state.lastIndex();
    }

    /** Returns the current membership. */
    public Membership membership() {
        return tracker.membership();
    }
}
