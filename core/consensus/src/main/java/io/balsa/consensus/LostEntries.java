package io.balsa.consensus;

/**
 * Recovery of a node that has lost log entries after it acknowledged them. Its disk was emptied, replaced by an old copy, or repaired.
 *
 * <p>Raft requires that a voter keeps its term, its vote and all acknowledged entries (paper, 5.4.3). A node that has lost any of these
 * could help to elect a leader that lacks committed entries. So the node rejoins in steps:
 *
 * <pre>
 *   step             the node sends                                     until
 *   1  silent        only a request to confirm its leader               all other voters have confirmed this leader
 *   2  catching up   everything except votes; it cannot become leader   it has all committed entries again
 *   3  recovered     everything
 * </pre>
 *
 * <p>Step 1 is necessary because the node may also have lost the newest term, in which it had helped to commit entries. The node could then
 * follow an older leader that has not stepped down yet. That leader could commit other entries at the same indexes. Asking a majority would
 * prevent this. But all other voters must confirm the leader, because this node may have forgotten its vote in an even later term. The
 * candidate that got this vote could still win. Removed members are not asked, even if they do not know about their removal. Skipping them
 * is unsafe only if a removed member got the forgotten vote before its removal, and is still a candidate.
 *
 * <p>The request of step 1 is a linearizable read (dissertation, 6.4) that only the other voters confirm. {@link PeerReads} handles it on
 * the leader.
 *
 * <p>Step 2 ends when two things are committed and durable on this node. The first is an entry of its current term, because the leader of
 * that term has all entries committed in earlier terms. The second is the log up to the commit index that the leader had at the end of step
 * 1. The leader may have counted this node's acknowledgements when it committed those entries. Fetching only the entries that are known to
 * be lost is not sufficient, because the node may have acknowledged more.
 *
 * <p>Step 2 does not wait until the log reaches the index of the last lost entry, because the log of an idle cluster may never reach it.
 * The lost entries may have been uncommitted, or they may belong to an unrelated log that was created separately. There is one exception:
 * the node may have stored that index before a restart. Step 2 then waits for the stored index, but only while the node stays in the term
 * in which it started. The leader of that term may still receive an old acknowledgement.
 *
 * <p>A node cannot detect by itself that it has lost entries. After a repair, the caller reports the loss with
 * {@link RecoveredState#votingFrom}. In the other cases, a leader or another member reports how much of the log this node once had.
 *
 * <p>Suppose that a majority of the nodes has lost only the newest entries. Then perhaps no member knows that these nodes had those
 * entries. But a member may know that the entries are committed. So a node never votes for a candidate whose log ends before a commit index
 * that a member has reported. This rule also applies if the node itself is the candidate. If no node had lost entries, such a candidate
 * could not win anyway. A node with such a short log still asks for votes, because the requests carry its commit index. Another node may
 * need that index to learn that a membership change is committed.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class LostEntries {
    /** Longest wait for the answer to the request of step 1, in election timeouts. A power of two. */
    private static final int LONGEST_WAIT = 32;

    private final RaftState state;
    private final ReadIndexQueue reads;

    /** Index of the last lost entry, as read from disk at startup. It is 0 if none was stored, or if it no longer counts. */
    private long storedIndex;

    /** Minimum index that must be committed and durable here before this node may vote, 0 if it has lost nothing. */
    private long voteFromIndex;

    private boolean isLeaderConfirmed;
    /** Id of the read request that asks the other voters to confirm the leader (step 1); 0 if there is none. */
    private long requestId;

    private boolean isRequestOwed;
    /** Counts the election timeouts of step 1 on the current connection to the leader. The request is repeated at each power of two. */
    private int waitedTimeouts;
    /** Index of the last lost entry, until the loss is reported to the caller; otherwise 0. */
    private long unreportedIndex;
    /** Whether the caller has a loss mark, or is writing one; see {@link RaftOutput#onLossMark}. */
    private boolean isMarked;

    private long markSequence;

    /** Highest commit index that another member has reported since this node started. */
    private long committedElsewhereIndex;

    LostEntries(final RaftState state, final ReadIndexQueue reads, final long voteFromIndex) {
        this.state = state;
        this.reads = reads;
        this.voteFromIndex = voteFromIndex;
        storedIndex = voteFromIndex;
        isMarked = voteFromIndex != 0;
    }

    /** Returns whether this node may answer its leader. The result is false only during step 1 of the recovery. */
    boolean mayAnswer() {
        return voteFromIndex == 0 || isLeaderConfirmed;
    }

    /** Returns whether this node may vote and become leader. The result is false during steps 1 and 2 of the recovery. */
    boolean mayVote() {
        final long index = Math.min(state.commitIndex(), state.persistedIndex());
        return voteFromIndex == 0
                || (isLeaderConfirmed && index >= neededIndex() && state.terms().matches(index, state.term()));
    }

    private long neededIndex() {
        return Math.max(voteFromIndex, storedIndex);
    }

    /**
     * Handles a report from another member: this node once had the log up to {@code index}.
     *
     * @return true if the node no longer has these entries and did not know about the loss
     */
    boolean onReported(final long index) {
        if (index <= state.lastIndex() || index <= neededIndex()) {
            return false;
        }
        voteFromIndex = index;
        unreportedIndex = index;
        return true;
    }

    /**
     * Like {@link #onReported}, but the report is about committed entries, and any member may send it. Such a report is ignored after step
     * 1, because the confirmed commit index covers all committed entries that this node has lost. A higher index comes from an unrelated
     * log that was created separately. The log of an idle cluster would never reach that index.
     */
    boolean onRecalled(final long index) {
        return !isLeaderConfirmed && onReported(index);
    }

    void onCommittedElsewhere(final long index) {
        committedElsewhereIndex = Math.max(committedElsewhereIndex, index);
    }

    /** Returns whether this node may vote for a candidate whose log ends at {@code lastIndex}. The candidate may be this node. */
    boolean mayVoteFor(final long lastIndex) {
        return mayVote() && lastIndex >= committedElsewhereIndex;
    }

    /**
     * Ends the recovery if it is complete. Called before each change of the term, because a new term would require a new committed entry
     * (step 2).
     */
    void onTermEnd() {
        if (mayVote()) {
            voteFromIndex = 0;
        }
        if (storedIndex != RecoveredState.NEVER) {
            storedIndex = 0;
        }
    }

    /**
     * Handles the end of an election timeout, and repeats the request of step 1 at growing intervals. Only the answer to the last request
     * counts. So with a fixed interval, step 1 would never end while a voter needs longer than that interval to confirm the leader.
     */
    void onTimeout() {
        if (requestId != 0 && !isLeaderConfirmed && Integer.bitCount(++waitedTimeouts) == 1) {
            waitedTimeouts = Math.min(waitedTimeouts, LONGEST_WAIT);
            askAgain();
        }
    }

    /** Returns to the shortest interval between requests, because the leader has changed or the connection to it broke. */
    void resetWait() {
        waitedTimeouts = 0;
    }

    /** Repeats the request of step 1, because the leader has changed or may not have received the request. */
    void askAgain() {
        requestId = 0;
        isRequestOwed = false;
    }

    /**
     * Handles the confirmation of a read. Only the answer to this node's last request ends step 1 of the recovery. While that request is
     * pending, the leader does not wait for this node when it confirms the requests of other recovering nodes.
     *
     * @param index highest index that the leader may have committed by counting earlier acknowledgements from this node
     * @param leaderCommitIndex highest commit index that the leader has reported in other messages
     */
    void onReadConfirmed(final long readId, final long index, final long leaderCommitIndex) {
        if (readId == requestId) {
            isLeaderConfirmed = true;
            // Keep at least 1, because 0 would end the recovery.
            voteFromIndex = Math.max(Math.min(voteFromIndex, leaderCommitIndex), Math.max(index, 1));
        }
    }

    /**
     * Asks the caller to set, raise or clear the loss mark. The mark is cleared before the next message, which may tell the leader that this
     * node has all entries. The cluster may then need this node's vote, even after a crash.
     */
    boolean drainMark(final RaftOutput output) {
        final Persistence persistence = state.persistence();
        final boolean isCleared = isMarked && mayVote();
        final boolean isRaised = isMarked && !isCleared;
        if (!isCleared && (unreportedIndex == 0 || (isRaised && !persistence.isDurable(markSequence)))) {
            return false;
        }
        final long index = isCleared ? 0 : unreportedIndex;
        unreportedIndex = 0;
        isMarked = !isCleared;
        if (!output.onLossMark(persistence.nextSequence(), index)) {
            return isMarked;
        }
        // A busy leader can raise the index faster than a slow disk stores it. So messages do not wait for that.
        markSequence = isRaised ? persistence.issue() : persistence.issueBeforeMessages();
        return true;
    }

    /** Sends the request of step 1 to the leader. */
    boolean drainRequest(final RaftOutput output) {
        if (requestId == 0 && !reads.isRefusalDue()) {
            requestId = reads.add();
            isRequestOwed = true;
        }
        if (!isRequestOwed || !output.sendReadRequest(state.leaderId(), state.term(), requestId, true)) {
            return false;
        }
        isRequestOwed = false;
        return true;
    }
}
