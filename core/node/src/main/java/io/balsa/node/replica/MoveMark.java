package io.balsa.node.replica;

import io.balsa.consensus.RaftStatus;
import io.balsa.log.state.ReplicaState;
import io.balsa.node.replica.turn.Part;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Records that a move has chosen this replica as a voter, until it is one. That tells its learner from the learner of an operator, even after
 * the planner and this host have both restarted. The mark is stored like those of {@link PastSplits}.
 *
 * <p>Threading: the loop. Any thread may call {@link #isSet} and {@link #covers}.
 */
public final class MoveMark implements Part {
    private static final int ID = -2;

    private @Nullable ReplicaState state;
    private @Nullable RaftStatus raft;
    private volatile boolean isSet;
    /** The commit index at which the move has ended, 0 if none has since the start of the host. */
    private volatile long endIndex;

    private boolean wasCleared;
    private Runnable onCleared = () -> {};

    /** Reads the mark, also for a replica that then fails to start. */
    public void load(final ReplicaState stored) {
        state = stored;
        isSet = stored.readPeers(damaged -> {}).getOrDefault(ID, 0L) != 0;
    }

    void watch(final RaftStatus running) {
        raft = running;
    }

    public boolean isSet() {
        return isSet;
    }

    /** Returns whether a move ends after a split. The child's invitation may come when this replica already is a voter. */
    public boolean covers(final long splitIndex) {
        return isSet || splitIndex <= endIndex;
    }

    public void set() {
        store(true);
    }

    /** Takes back a mark that was lost with the disk, unless it has been cleared since. It is not stored, because the inventory has it. */
    public void recall() {
        isSet = isSet || (state != null && !wasCleared);
    }

    public void clear() {
        wasCleared = true;
        if (isSet) {
            store(false);
            onCleared.run();
        }
    }

    public void whenCleared(final Runnable action) {
        onCleared = action;
    }

    /** Sets the mark in a group that is not loaded yet. */
    public static void setIn(final ReplicaState state) {
        PastSplits.write(state, ID, 1);
    }

    @Override
    public int afterApply() {
        if (isSet && isVoter(Objects.requireNonNull(raft))) {
            endIndex = raft.commitIndex();
            clear();
        }
        return 0;
    }

    /** A replica that catches up may pass through earlier members, of which it was a voter. */
    private static boolean isVoter(final RaftStatus raft) {
        return raft.membership().isVoter(raft.config().nodeId())
                && raft.unappliedMembershipIndex() == 0
                && raft.mayVote()
                && raft.leaderId() != 0
                && raft.commitIndex() >= raft.leaderCommitIndex();
    }

    private void store(final boolean value) {
        isSet = value;
        PastSplits.write(Objects.requireNonNull(state), ID, value ? 1 : 0);
    }
}
