package io.balsa.consensus;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.quorum.JointQuorum;
import io.balsa.consensus.quorum.VoteResult;

/**
 * Tracks an election in progress: the nodes that were asked, and their answers (paper, 5.2; pre-vote: dissertation, 9.6).
 *
 * <p>This class is used for pre-votes and for votes. The node's own vote counts like any other. If a candidate has no majority when the
 * election timeout ends, it asks for pre-votes again. Meanwhile it still counts votes of the earlier election, because nodes with slow
 * disks answer late.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class Candidate {
    private final RaftState state;
    private Membership membership;
    private boolean preVote;
    private boolean leadershipTransfer;
    private long grantedMask;
    private long rejectedMask;
    private long unaskedMask;
    /**
     * Bit mask of the votes for this node in the current term, kept after the node has gone back to pre-votes. 0 if it was not a candidate.
     */
    private long lateMask;

    Candidate(final RaftState state, final Membership membership) {
        this.state = state;
        this.membership = membership;
    }

    /** Starts to ask all other voters for their votes or pre-votes. This node votes for itself. */
    void start(final Membership electorate, final boolean asPreVote, final boolean byTransfer) {
        lateMask = preVote ? lateMask : grantedMask;
        membership = electorate;
        preVote = asPreVote;
        leadershipTransfer = byTransfer;
        final long own = maskOf(state.nodeId());
        grantedMask = own;
        rejectedMask = 0;
        unaskedMask = (membership.incomingMask() | membership.outgoingMask()) & ~own;
    }

    /** Returns whether a leader asked this node to start its latest election. */
    boolean isByTransfer() {
        return leadershipTransfer;
    }

    /** Removes all votes, because this node is now leader or follower. */
    void end() {
        grantedMask = 0;
        lateMask = 0;
    }

    /**
     * Counts a vote for the current term while this node asks for pre-votes. The vote is ignored if the node has restarted or has been
     * leader since it asked for the vote. In these cases, the node may already have won that election, and must not win it a second time.
     */
    void onLateVote(final int voterId) {
        if (lateMask == 0) {
            return;
        }
        lateMask |= maskOf(voterId);
    }

    /** Returns whether this node has won the election of its current term. */
    boolean isElected() {
        return JointQuorum.vote(membership, preVote ? lateMask : grantedMask, 0) == VoteResult.WON;
    }

    /** Counts an answer. Only the first answer of each voter counts. */
    void onReply(final int voterId, final boolean granted) {
        final long voter = maskOf(voterId) & ~(grantedMask | rejectedMask);
        if (granted) {
            grantedMask |= voter;
        } else {
            rejectedMask |= voter;
        }
    }

    /** Returns the state of the current election or pre-vote. */
    VoteResult result() {
        return JointQuorum.vote(membership, grantedMask, rejectedMask);
    }

    int missingGrants() {
        return Long.bitCount((membership.incomingMask() | membership.outgoingMask()) & ~grantedMask);
    }

    /** Sends requests to all voters that were not asked yet. */
    boolean drain(final RaftOutput output) {
        return drain(output, state.config().priority());
    }

    boolean drain(final RaftOutput output, final int priority) {
        boolean sent = false;
        final long term = preVote ? state.term() + 1 : state.term();
        for (long rest = unaskedMask; rest != 0; rest &= rest - 1) {
            final int slot = Long.numberOfTrailingZeros(rest);
            if (output.sendVoteRequest(
                    membership.memberAt(slot),
                    term,
                    preVote,
                    leadershipTransfer,
                    priority,
                    state.lastIndex(),
                    state.lastTerm(),
                    state.commitIndex(),
                    state.commitTerm())) {
                unaskedMask &= ~(1L << slot);
                sent = true;
            }
        }
        return sent;
    }

    private long maskOf(final int id) {
        final int slot = membership.slotOf(id);
        return slot < 0 ? 0 : 1L << slot;
    }
}
