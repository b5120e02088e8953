package io.balsa.consensus;

import io.balsa.consensus.membership.Membership;

/**
 * The stored state that a node loads when it starts.
 *
 * @param membership membership at {@code appliedIndex}; for a new node, the first membership of the group
 * @param term last stored term, 0 for a new node
 * @param votedFor id of the node that got the vote in that term, 0 for none
 * @param terms terms of the recovered log. The whole log must be durable. The core becomes the owner of this table
 * @param commitIndex highest index known to be committed, from {@code appliedIndex} to the last index. If the caller does not store it, use
 *     {@code appliedIndex}; a leader will report the current value
 * @param appliedIndex index of the last entry that the state machine has applied, at least the base of the log. Later entries are passed to
 *     the state machine again
 * @param voteFromIndex minimum commit index at which this node may vote and lead; 0 if it may do so immediately. If the node has lost
 *     entries, pass the highest index that it is known to have acknowledged. When it acknowledged the entries, the node promised not to
 *     vote for candidates that lack them. The node votes again after an entry of its current term is committed at this index or later, see
 *     {@link RaftOutput#onEntriesLost}. Once the node has moved to a term above {@code term}, reaching the leader's commit index is
 *     sufficient, even if that index is below {@code voteFromIndex}. Use {@link #NEVER} for a node that must never vote again. That node
 *     must be removed from the members and added again
 */
public record RecoveredState(
        Membership membership,
        long term,
        int votedFor,
        TermTable terms,
        long commitIndex,
        long appliedIndex,
        long voteFromIndex) {
    /** Value of {@code voteFromIndex} for a node that has forgotten its earlier votes. */
    public static final long NEVER = Long.MAX_VALUE;

    /** Creates the state of a node that has lost no entries, and so may vote immediately. */
    public RecoveredState(
            final Membership membership,
            final long term,
            final int votedFor,
            final TermTable terms,
            final long commitIndex,
            final long appliedIndex) {
        this(membership, term, votedFor, terms, commitIndex, appliedIndex, 0);
    }

    /** Checks the order of the indexes. */
    public RecoveredState {
        if (appliedIndex < terms.baseIndex() || appliedIndex > commitIndex || commitIndex > terms.lastIndex()) {
            throw new IllegalArgumentException(
                    "indexes must satisfy baseIndex <= appliedIndex <= commitIndex <= lastIndex: baseIndex="
                            + terms.baseIndex() + ", appliedIndex=" + appliedIndex + ", commitIndex=" + commitIndex
                            + ", lastIndex=" + terms.lastIndex());
        }
    }

    /**
     * Returns a copy of this state for a node that has lost entries up to {@code index}. The node does not vote until it has caught up
     * with its leader.
     */
    public RecoveredState votingFrom(final long index) {
        return new RecoveredState(membership, term, votedFor, terms, commitIndex, appliedIndex, index);
    }

    /**
     * Returns a copy of this state whose log is committed up to the mark from {@link RaftOutput#onMembershipMark}. Call this after
     * {@link #votingFrom}.
     *
     * <p>The mark is ignored if the node has lost entries, or if the log has another entry there. The log and the mark may then be copies
     * from different times, and the entry may be uncommitted.
     *
     * @param index stored index, 0 for none
     * @param entryTerm stored term, or 0 if only the index was stored. Such an index may be ahead of the log
     */
    public RecoveredState withMembershipMark(final long index, final long entryTerm) {
        if (voteFromIndex != 0 || (entryTerm != 0 && !terms.matches(index, entryTerm))) {
            return this;
        }
        final long committed = Math.max(commitIndex, Math.min(index, terms.lastIndex()));
        return new RecoveredState(membership, term, votedFor, terms, committed, appliedIndex, voteFromIndex);
    }

    /** Returns the state of a node in a new group. */
    public static RecoveredState empty(final Membership membership) {
        return of(membership, 0, 0, new TermTable());
    }

    /**
     * Returns the state of a node that stores neither commit index nor applied index. All entries are passed to the state machine again.
     */
    public static RecoveredState of(
            final Membership membership, final long term, final int votedFor, final TermTable terms) {
        return new RecoveredState(membership, term, votedFor, terms, terms.baseIndex(), terms.baseIndex());
    }
}
