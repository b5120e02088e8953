package io.balsa.node.replica.requests;

import io.balsa.apply.ApplyAgent;
import io.balsa.consensus.RaftStatus;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.status.PublishedStatus;

/**
 * Decides when the state of a started replica is <em>rebuilt</em>: it contains everything that the replica can have served before.
 *
 * <p>The replica's own disk cannot prove that. It may be empty or an old copy, and a leader may apply entries before it stores them. So
 * the replica notes the first commit index that a leader reports, and that leader's term. The index covers what this leader has committed.
 * An entry of the term covers what earlier leaders have committed. The state is rebuilt when both are applied.
 *
 * <p>The proof costs no message. It stays valid when the leader is gone.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class Rebuild implements Part {
    private final RaftStatus raft;
    private final ApplyAgent apply;
    private final PublishedStatus status;

    /** The term in which {@link #awaitedIndex} was reported, 0 for none. */
    private long awaitedTerm;

    private long awaitedIndex;
    private boolean isDone;

    public Rebuild(final RaftStatus raft, final ApplyAgent apply, final PublishedStatus status) {
        this.raft = raft;
        this.apply = apply;
        this.status = status;
        status.onRebuilt(false);
    }

    /** Returns whether the state is rebuilt. */
    boolean isDone() {
        if (!raft.mayVote()) {
            // A replica that has lost entries may also have lost the newest term, and may follow a replaced leader.
            awaitedTerm = 0;
            publish(false);
        } else if (!isDone) {
            if (awaitedTerm != raft.term() && raft.leaderCommitIndex() > 0) {
                awaitedTerm = raft.term();
                awaitedIndex = raft.leaderCommitIndex();
            }
            publish(awaitedTerm != 0
                    && apply.tryState() != null
                    && apply.appliedTerm() >= awaitedTerm
                    && apply.appliedIndex() >= awaitedIndex);
        }
        return isDone;
    }

    private void publish(final boolean isRebuilt) {
        if (isRebuilt != isDone) {
            isDone = isRebuilt;
            status.onRebuilt(isRebuilt);
        }
    }

    /** Looks for the proof even if no query asks. The first query may come when the leader is gone. */
    @Override
    public int afterApply() {
        isDone();
        return 0;
    }

    @Override
    public boolean watchesCore() {
        return !isDone;
    }
}
