package io.balsa.node.replica.peers;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftStatus;

/** Receives the request with which a {@linkplain Peers#chosenCandidate chosen} candidate begins an election. Threading: the loop. */
public interface VoteRequests {
    /** See {@link io.balsa.consensus.RaftOutput#sendVoteRequest} for the fields. */
    record PreVote(
            int from, long term, int priority, long lastIndex, long lastTerm, long commitIndex, long commitTerm) {
        public void deliverTo(final Raft raft) {
            raft.onVoteRequest(from, term, true, false, priority, lastIndex, lastTerm);
            raft.onCommitTold(commitIndex, commitTerm);
        }

        /** Returns whether the candidate's log is less up to date than a voter's (paper, 5.4.1). */
        public boolean isBehind(final RaftStatus voter) {
            return lastTerm == voter.lastTerm() ? lastIndex < voter.lastIndex() : lastTerm < voter.lastTerm();
        }
    }

    /** Tells the core how many entries the replica has not applied. Called before each vote request. */
    void reportBacklog();

    boolean isChosen(int memberId);

    void onRequestOfChosen(PreVote request);
}
