package io.balsa.consensus;

import org.jspecify.annotations.Nullable;

/**
 * The state that all roles share: term, vote, leader, terms of the log and commit index (paper, figure 2, "State").
 *
 * <p>Invariants: the term never decreases, and there is one vote per term. The commit index never decreases and is never above the last
 * index. Committed entries are never removed. Each invariant is checked where it could be violated.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class RaftState {
    private final TermTable terms;
    private final Persistence persistence;
    private final Origins origins = new Origins(this);
    private final UnappliedMemberships memberships = new UnappliedMemberships();
    private RaftConfig config;

    private Role role = Role.FOLLOWER;
    private long term;
    private int votedFor;
    private int leaderId;
    private long commitIndex;
    private long bindingCommitIndex;
    private long pendingSnapshotIndex;
    private @Nullable Failover failover;
    /** Created at the first use, because a process can have many idle groups. */
    private @Nullable History history;
    /** Created at the first use, because nodes and hosts count no bytes. */
    private @Nullable UncommittedBytes uncommitted;

    RaftState(final RaftConfig config, final RecoveredState recovered, final Persistence persistence) {
        this.config = config;
        this.term = recovered.term();
        this.votedFor = recovered.votedFor();
        this.terms = recovered.terms();
        this.commitIndex = recovered.commitIndex();
        this.persistence = persistence;
    }

    /** Returns null unless the owner reports peers that are down. */
    @Nullable
    Failover failover() {
        return failover;
    }

    void use(final Failover rules) {
        failover = rules;
    }

    RaftConfig config() {
        return config;
    }

    void configure(final RaftConfig newConfig) {
        if (newConfig.nodeId() != nodeId()) {
            throw new IllegalArgumentException(
                    "the id of a node cannot change: nodeId=" + newConfig.nodeId() + ", expected=" + nodeId());
        }
        config = newConfig;
    }

    int nodeId() {
        return config.nodeId();
    }

    Role role() {
        return role;
    }

    long term() {
        return term;
    }

    int votedFor() {
        return votedFor;
    }

    /** Returns the leader of this term, 0 if not known. */
    int leaderId() {
        return leaderId;
    }

    long commitIndex() {
        return commitIndex;
    }

    /**
     * Returns the highest index that is known to have been committed in the current term or an earlier one. Every leader that this node
     * still accepts must have the entries up to this index (paper, 5.4.3).
     *
     * <p>The commit index may be higher. A snapshot does not say in which term its entries were committed, and its sender may already be in
     * a later term than this node. A commit index from a snapshot can also reach this node indirectly, in a vote message or from a leader.
     */
    long bindingCommitIndex() {
        return bindingCommitIndex;
    }

    long commitTerm() {
        return terms.termAt(commitIndex);
    }

    /** Returns the index up to which this node's log is durable. */
    long persistedIndex() {
        return persistence.persistedIndex();
    }

    /** Returns whether the current term and vote are durable. */
    boolean isHardStateDurable() {
        return persistence.isHardStateDurable();
    }

    void onPersisted(final long sequence) {
        persistence.onPersisted(sequence);
    }

    /** Returns the index after which entries count as uncommitted. Followers can commit without this disk; the entries then stay in memory. */
    long releasedIndex() {
        return Math.min(commitIndex, persistedIndex());
    }

    /** Returns the bytes that count toward {@link RaftConfig#maxUncommittedBytes}. */
    long uncommittedBytes() {
        if (uncommitted == null) {
            return 0;
        }
        uncommitted.onCommitted(releasedIndex());
        return uncommitted.total();
    }

    /** Counts the bytes of new entries, unless they are already committed. */
    void countBytes(final long firstIndex, final long lastIndex, final long bytes) {
        if (bytes > 0 && lastIndex > commitIndex) {
            final UncommittedBytes counted = uncommitted();
            if (counted.isFull()) {
                counted.onCommitted(releasedIndex());
            }
            counted.add(firstIndex, lastIndex, bytes);
        }
    }

    /** See {@link Raft#onApplied}. */
    void onApplied(final long index) {
        final UncommittedBytes counted = uncommitted();
        counted.onApplied(index);
        counted.onCommitted(releasedIndex());
    }

    private UncommittedBytes uncommitted() {
        if (uncommitted == null) {
            uncommitted = new UncommittedBytes();
        }
        return uncommitted;
    }

    long lastIndex() {
        return terms.lastIndex();
    }

    long lastTerm() {
        return terms.lastTerm();
    }

    Persistence persistence() {
        return persistence;
    }

    Origins origins() {
        return origins;
    }

    History history() {
        if (history == null) {
            history = new History(this);
        }
        return history;
    }

    /** Makes a leader send its history again where it is needed, because the term, a connection or the members have changed. */
    void retellHistory() {
        if (history != null) {
            history.forgetTold();
        }
    }

    TermTable terms() {
        return terms;
    }

    UnappliedMemberships memberships() {
        return memberships;
    }

    /**
     * Returns the last index of the snapshot that this node is receiving, 0 for none. While this index is above the commit index, the node
     * does not start an election.
     */
    long pendingSnapshotIndex() {
        return pendingSnapshotIndex;
    }

    void awaitSnapshot(final long index) {
        pendingSnapshotIndex = index;
        history().onSnapshotAwaited(index);
    }

    /**
     * Stops waiting for snapshots up to {@code index}, because they have arrived or will not arrive. This node may still be receiving a
     * newer snapshot.
     */
    void endSnapshot(final long index) {
        if (pendingSnapshotIndex <= index) {
            pendingSnapshotIndex = 0;
        }
    }

    void become(final Role newRole, final int newLeaderId) {
        role = newRole;
        leaderId = newLeaderId;
    }

    /** Starts a higher term, in which this node has not voted yet (paper, 5.1). */
    void raiseTerm(final long newTerm) {
        if (newTerm <= term) {
            throw new InvariantViolation("a term must increase: term=" + term + ", newTerm=" + newTerm);
        }
        term = newTerm;
        votedFor = 0;
        leaderId = 0;
        persistence.onHardStateChanged();
    }

    /** Records this node's vote. A node votes only once per term (paper, 5.2). */
    void voteFor(final int candidateId) {
        if (votedFor == candidateId) {
            return;
        }
        if (votedFor != 0) {
            throw new InvariantViolation(
                    "one vote per term: term=" + term + ", votedFor=" + votedFor + ", candidateId=" + candidateId);
        }
        votedFor = candidateId;
        persistence.onHardStateChanged();
    }

    /** Increases the commit index. A lower index, for example from a late message, has no effect. */
    void commitTo(final long index) {
        if (index <= commitIndex) {
            return;
        }
        if (index > terms.lastIndex()) {
            throw new InvariantViolation("an entry cannot be committed on a node that does not have it: index=" + index
                    + ", lastIndex=" + terms.lastIndex() + ", term=" + term + ", leaderId=" + leaderId);
        }
        commitIndex = index;
    }

    /**
     * Like {@link #commitTo}, for an index that the leader of the current term has committed. If the entry has the current term, it was
     * committed in this term, so {@code bindingCommitIndex} advances too.
     */
    void onLeaderCommitted(final long index) {
        commitTo(index);
        if (index > bindingCommitIndex && terms.matches(index, term)) {
            bindingCommitIndex = index;
        }
    }

    /** Removes entries that conflict with the leader's log (paper, 5.3). */
    void truncate(final long fromIndex) {
        if (fromIndex <= commitIndex) {
            throw new InvariantViolation("a committed entry must not be removed: fromIndex=" + fromIndex
                    + ", commitIndex=" + commitIndex + ", term=" + term + ", leaderId=" + leaderId);
        }
        terms.truncate(fromIndex);
        history().onTruncated(fromIndex);
        memberships.truncate(fromIndex);
        persistence.onTruncated(fromIndex);
        if (uncommitted != null) {
            uncommitted.truncate(fromIndex);
        }
    }

    /**
     * Handles a new membership entry in the log. A leader proposes a membership entry only after it has applied all earlier membership
     * entries. So all earlier membership entries are committed.
     */
    void onMembershipEntry(final long index) {
        onMembershipEntry(index, memberships.newest());
    }

    /** Handles a new membership entry that proves a commit only up to {@code committedIndex}. */
    void onMembershipEntry(final long index, final long committedIndex) {
        if (!terms.contains(index)) {
            throw new InvariantViolation("the reported membership entry is not in the log: index=" + index
                    + ", baseIndex=" + terms.baseIndex() + ", lastIndex=" + terms.lastIndex());
        }
        commitTo(committedIndex);
        memberships.add(index);
    }

    /** Handles a membership entry that was applied. Checks that the entry is committed. */
    void onMembershipApplied(final long index) {
        memberships.onApplied(index);
        if (index > commitIndex) {
            throw new InvariantViolation("a membership was applied before it was committed: index=" + index
                    + ", commitIndex=" + commitIndex + ", lastIndex=" + lastIndex());
        }
    }

    /**
     * Handles a durable snapshot up to {@code index}. The log then starts after the snapshot. Later entries are kept if the log's entry at
     * {@code index} has the term {@code snapshotTerm}.
     */
    void installSnapshot(final long index, final long snapshotTerm) {
        if (terms.matches(index, snapshotTerm)) {
            terms.compact(index);
            persistence.onSnapshotDurable(index);
            memberships.dropUpTo(index);
        } else {
            terms.reset(index, snapshotTerm);
            history().onLogReplaced(index);
            persistence.onLogReplaced(index);
            memberships.clear();
        }
        if (uncommitted != null) {
            uncommitted.removeUpTo(index);
            uncommitted.truncate(lastIndex() + 1);
        }
        commitIndex = Math.max(commitIndex, index);
        endSnapshot(index);
    }

    /** If the log has {@code entryTerm} at {@code index}, but with another stamp, returns the first index of that term; otherwise 0. */
    long startOfOtherTerm(final long index, final long entryTerm, final int stamp, final Stamps own) {
        final long start = stamp != Stamps.NONE && terms.matches(index, entryTerm) ? terms.firstIndexOfTerm(index) : 0;
        final int held = start == 0 ? Stamps.UNKNOWN : own.stampAt(start);
        return held != Stamps.UNKNOWN && held != stamp ? start : 0;
    }

    /** Returns whether another log is at least as up to date as this node's log (paper, 5.4.1). */
    boolean isUpToDate(final long candidateLastIndex, final long candidateLastTerm) {
        return candidateLastTerm > lastTerm() || (candidateLastTerm == lastTerm() && candidateLastIndex >= lastIndex());
    }
}
