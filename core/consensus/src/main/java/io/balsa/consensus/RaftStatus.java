package io.balsa.consensus;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.progress.Progress;
import io.balsa.consensus.progress.ProgressTracker;

/**
 * The visible state of a node. The methods read the current values directly, without copies and without allocation.
 *
 * <p>Threading: the owner of the {@link Raft}. Each method returns the value at the time of the call.
 */
public final class RaftStatus {
    private final RaftState state;
    private final ProgressTracker tracker;
    private final LeadershipTransfer transfer;
    private final Roles roles;

    RaftStatus(
            final RaftState state,
            final ProgressTracker tracker,
            final LeadershipTransfer transfer,
            final Roles roles) {
        this.state = state;
        this.tracker = tracker;
        this.transfer = transfer;
        this.roles = roles;
    }

    /**
     * Returns whether this node has no data, and waits before its first election.
     *
     * @hidden only nodes use it
     */
    public boolean isFirstElectionDelayed() {
        return roles.isFirstElectionDelayed();
    }

    /** Returns the current settings. */
    public RaftConfig config() {
        return state.config();
    }

    /** Returns the role. */
    public Role role() {
        return state.role();
    }

    /** Returns the current term. */
    public long term() {
        return state.term();
    }

    /** Returns the id of the node that this node voted for in the current term, 0 for none. */
    public int votedFor() {
        return state.votedFor();
    }

    /** Returns the leader of the current term, 0 if not known. */
    public int leaderId() {
        return state.leaderId();
    }

    /**
     * Returns how many of the next ticks cause no output if no input arrives. The result is 0 without a leader, and if the leader's
     * heartbeat is overdue.
     *
     * <p>The owner may sleep through these ticks, but must run those that have passed <em>before</em> the next input. Otherwise a message of
     * the leader would seem older than it is, and this node could vote during the leader's lease.
     */
    public long quietTicks() {
        return roles.quietTicks();
    }

    /** Returns the index before the first entry of the log. */
    public long baseIndex() {
        return state.terms().baseIndex();
    }

    /** Returns the index of the last entry. */
    public long lastIndex() {
        return state.lastIndex();
    }

    /** Returns the term of the last entry. */
    public long lastTerm() {
        return state.lastTerm();
    }

    /** Returns the term of an entry from {@link #baseIndex} to {@link #lastIndex}, inclusive. */
    public long termAt(final long index) {
        return state.terms().termAt(index);
    }

    /**
     * Returns the index of the first entry of {@code term}. Returns 0 if the entry at {@code index} does not have this term, or if the
     * term's first entry is no longer in the log.
     */
    public long termStartIndex(final long index, final long term) {
        return state.terms().matches(index, term) ? state.terms().firstIndexOfTerm(index) : 0;
    }

    /** Returns the index up to which this node's log is durable. */
    public long persistedIndex() {
        return state.persistedIndex();
    }

    /**
     * Returns the index that this node may report to its peers, for {@link Raft#onCommittedElsewhere} and {@link Raft#onRecalled}. The log
     * is committed and durable up to that index. Earlier results stay valid.
     *
     * <p>The result is 0 while the current term is not durable. After a crash, a leader of an older term could otherwise replace reported
     * entries. This node would then be told that it has lost them, and would not vote. The result is also 0 during
     * {@link Raft#holdMessages}.
     */
    public long reportableIndex() {
        return state.isHardStateDurable() && !state.persistence().holdsMessages()
                ? Math.min(state.commitIndex(), state.persistedIndex())
                : 0;
    }

    /** Returns whether the current term and vote are durable. */
    public boolean isHardStateDurable() {
        return state.isHardStateDurable();
    }

    /** Returns the highest index known to be committed. */
    public long commitIndex() {
        return state.commitIndex();
    }

    /**
     * Returns the highest commit index that the current leader has reported, 0 for none. It is above {@link #commitIndex} while this node
     * lacks entries. On the leader, it equals the commit index.
     */
    public long leaderCommitIndex() {
        return roles.isLeader() ? state.commitIndex() : roles.follower().reportedCommitIndex();
    }

    /** Returns the bytes that count toward {@link RaftConfig#maxUncommittedBytes}, in any role. */
    public long uncommittedBytes() {
        return state.uncommittedBytes();
    }

    /** Returns the current membership. */
    public Membership membership() {
        return tracker.membership();
    }

    /** Returns the index of the newest membership entry that is not applied yet, 0 for none. */
    public long unappliedMembershipIndex() {
        return state.memberships().newest();
    }

    /**
     * Returns the commit index that this node may put into its answers, for {@link Raft#onFollowerCommit}. It stays below a membership
     * entry until that entry is applied. So the leader also learns which members this node would use after a crash.
     */
    public long commitIndexForLeader() {
        return Math.min(state.commitIndex(), state.memberships().firstAfter(0) - 1);
    }

    /** Returns the last index of the snapshot that this node is receiving, 0 for none. */
    public long pendingSnapshotIndex() {
        return state.pendingSnapshotIndex();
    }

    /** Returns whether this node can become a candidate. */
    public boolean isPromotable() {
        return roles.isPromotable();
    }

    /**
     * Returns whether this node must not take part in elections yet. The reason is a leader's lease that may still be valid, or a recent
     * restart of this node.
     */
    public boolean isBound() {
        return roles.isBound();
    }

    /**
     * Returns whether this node may vote. It must not vote while it lacks entries that it may have acknowledged, see
     * {@link RaftOutput#onEntriesLost}.
     */
    public boolean mayVote() {
        return roles.lostEntries().mayVote();
    }

    /**
     * Returns whether this node may answer its leader and can request reads. A node that has lost entries first waits until all other
     * voters have confirmed that they follow this leader. This may take long, because one of those voters may not be running.
     */
    public boolean mayAnswer() {
        return roles.lostEntries().mayAnswer();
    }

    /** Returns whether a leader asked this node to start its latest election. */
    public boolean campaignedByTransfer() {
        return roles.candidate().isByTransfer();
    }

    /** Returns the target of the current leadership transfer, 0 for none. */
    public int transferTargetId() {
        return transfer.targetId();
    }

    /**
     * Returns whether this node is the leader and its lease allows reads at {@code nowNs}. That time must come from the same clock as the
     * times that are passed to {@link Raft#onClock}.
     */
    public boolean holdsLease(final long nowNs) {
        return roles.isLeader() && roles.leader().holdsLease(nowNs);
    }

    /**
     * Returns whether this leader cannot have a lease for the rest of its term. This happens if it asked another node to take over
     * leadership, and that node did not become leader.
     */
    public boolean hasForfeitedLease() {
        return roles.isLeader() && roles.leader().hasForfeitedLease();
    }

    /** Returns whether "group commit" is enabled: a commit then needs copies in two zones. {@code ZoneQuorum} lists the exceptions. */
    public boolean groupCommit() {
        return tracker.groupCommit();
    }

    /** Returns whether this node leads, has committed an entry of its term, and knows that two zones have all committed entries. */
    public boolean isCommittedInTwoZones() {
        return roles.isLeader() && state.commitTerm() == term() && tracker.indexInTwoZones() >= commitIndex();
    }

    /** Returns the zone of the member in a slot of {@link #membership}, 0 for none. */
    public int zoneAt(final int slot) {
        return tracker.zoneAt(slot);
    }

    /**
     * Returns what the leader knows about the member in a slot of {@link #membership}. The result is valid only on a leader, and
     * must not be changed.
     *
     * @throws IllegalStateException if this node has never been leader, or if no member has this slot
     */
    public Progress progressAt(final int slot) {
        if (!tracker.hasProgressAt(slot)) {
            throw new IllegalStateException("only a leader knows the progress, and only of its members: slot=" + slot
                    + ", role=" + role() + ", leaderId=" + leaderId() + ", " + membership()
                    + "; ask the leader about a member");
        }
        return tracker.progressAt(slot);
    }

    @Override
    public String toString() {
        return "RaftStatus[nodeId=" + state.nodeId() + ", role=" + role() + ", term=" + term() + ", leaderId="
                + leaderId() + ", commitIndex=" + commitIndex() + ", lastIndex=" + lastIndex() + ", " + membership()
                + "]";
    }

    /** Returns the election timer, so that tests can control the start of elections. */
    ElectionTimer electionTimer() {
        return roles.timer();
    }
}
