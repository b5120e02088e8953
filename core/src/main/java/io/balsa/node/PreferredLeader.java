package io.balsa.node;

import io.balsa.consensus.Raft;
import io.balsa.consensus.progress.Progress;
import io.balsa.consensus.progress.ProgressState;
import java.util.function.IntPredicate;

/**
 * Transfers leadership to the preferred node; see {@link NodeSetting#LEADER_PREFERRED}.
 *
 * <p>Elections do not depend on this setting. Any node can become leader. The leader transfers the leadership after the preferred node has
 * been connected and up to date for some time. Short delays do not matter, because under load there are always some.
 *
 * <p>If the preferred node soon loses the leadership again, for example because of its disk, the other nodes wait longer before the next
 * attempt. So a faulty preferred node cannot disturb the cluster for long.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class PreferredLeader {
    /**
     * Time before the first transfer, in election timeouts. The leader waits because a node that has just started may soon be stopped
     * again.
     */
    static final int FIRST_WAIT = 10;
    /** Maximum time between two transfers, in election timeouts. */
    static final int LONGEST_WAIT = 1_000;

    private static final int GROWTH = 4;

    private final int nodeId;
    private final int preferredId;
    private final int electionTicks;
    private final int stallTicks;
    private final IntPredicate isConnected;
    private long waitTicks;
    /** Number of ticks for which the preferred node has been ready, or has been leader. */
    private long steadyTicks;

    private boolean wasLeading;
    /** Commit index at the last tick. */
    private long lastCommitIndex;

    /**
     * Creates the check.
     *
     * @param preferredId id of the node that should be leader, 0 for none
     * @param stallTicks number of ticks after which a leader with a blocked disk steps down, 0 for no limit
     * @param isConnected returns whether a node is connected
     */
    PreferredLeader(
            final int nodeId,
            final int preferredId,
            final int electionTicks,
            final int stallTicks,
            final IntPredicate isConnected) {
        this.nodeId = nodeId;
        this.preferredId = preferredId;
        this.electionTicks = electionTicks;
        this.stallTicks = stallTicks;
        this.isConnected = isConnected;
        waitTicks = (long) FIRST_WAIT * electionTicks;
    }

    /** Handles a tick. */
    void tick(final Raft raft) {
        if (preferredId == 0 || preferredId == nodeId) {
            return;
        }
        final boolean isLeading = raft.isLeader();
        final boolean isSteady = isLeading ? isReplicating(raft) : raft.leaderId() == preferredId;
        if (!isSteady || isLeading != wasLeading) {
            steadyTicks = 0;
        } else if (!isLeading || hasAllEntries(raft)) {
            steadyTicks++;
        }
        wasLeading = isLeading;
        lastCommitIndex = raft.commitIndex();
        // A leader whose disk is blocked or full may seem to be steady for some time.
        if (steadyTicks < waitTicks || (!isLeading && steadyTicks < 2L * stallTicks)) {
            return;
        }
        steadyTicks = 0;
        if (isLeading) {
            waitTicks = Math.min(GROWTH * waitTicks, (long) LONGEST_WAIT * electionTicks);
            raft.transferLeadership(preferredId);
        } else {
            waitTicks = (long) FIRST_WAIT * electionTicks;
        }
    }

    private boolean isReplicating(final Raft raft) {
        return raft.membership().isVoter(preferredId)
                && raft.status().transferTargetId() == 0
                && isConnected.test(preferredId)
                && progress(raft).state() == ProgressState.REPLICATE;
    }

    /** Returns whether the preferred node could take over at once. During a transfer, the leader accepts no commands. */
    private boolean hasAllEntries(final Raft raft) {
        return progress(raft).matchIndex() >= lastCommitIndex;
    }

    private Progress progress(final Raft raft) {
        return raft.status().progressAt(raft.membership().slotOf(preferredId));
    }
}
