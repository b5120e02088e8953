package io.balsa.consensus;

/**
 * Decides which candidates get the vote of this node (paper, 5.2 and 5.4.1; pre-vote: dissertation, 9.6).
 *
 * <p>This class does not check whether the sender or this node is a voter. This node may have become a voter without knowing it yet, and
 * the other members may need its vote (dissertation, 4.1).
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class Voter {
    private final RaftState state;
    private final LostEntries lostEntries;
    private final PeerReplies replies;
    private final ElectionTimer timer;

    Voter(final RaftState state, final LostEntries lostEntries, final PeerReplies replies, final ElectionTimer timer) {
        this.state = state;
        this.lostEntries = lostEntries;
        this.replies = replies;
        this.timer = timer;
    }

    /**
     * Answers a vote request of the current term, or a pre-vote request of the current or a later term.
     *
     * @param outranked whether this node has a higher priority than the candidate. The node then grants its vote only if the candidate's
     *     log is longer
     * @return whether the request is granted
     */
    boolean onRequest(
            final int from,
            final long term,
            final boolean preVote,
            final boolean outranked,
            final long lastIndex,
            final long lastTerm) {
        final boolean acceptable = lostEntries.mayVoteFor(lastIndex)
                && !state.origins().isBehind(from)
                && state.isUpToDate(lastIndex, lastTerm)
                && (!outranked || lastTerm > state.lastTerm() || lastIndex > state.lastIndex());
        final boolean free = state.votedFor() == 0 && state.leaderId() == 0;
        if (preVote) {
            // A candidate that has lost its data may ask for a pre-vote for a term in which it already got this node's
            // vote. Reject such a request, because the candidate must not be leader twice in one term.
            final boolean granted = acceptable && (free || term > state.term());
            replies.owePreVoteReply(from, granted ? term : state.term(), granted);
            return granted;
        }
        final boolean granted = acceptable && (free || state.votedFor() == from);
        if (granted) {
            state.voteFor(from);
            timer.onHeard();
        }
        replies.oweVoteReply(from, granted);
        return granted;
    }

    /** Rejects a pre-vote request of an older term. The sender learns about the newer term. */
    void refusePreVote(final int from) {
        replies.owePreVoteReply(from, state.term(), false);
    }
}
