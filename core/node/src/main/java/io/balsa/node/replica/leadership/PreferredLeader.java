package io.balsa.node.replica.leadership;

import io.balsa.consensus.Raft;
import io.balsa.consensus.progress.Progress;
import io.balsa.consensus.progress.ProgressState;
import io.balsa.node.settings.ReplicaConfig;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Transfers leadership to the voter with the highest priority that is ready for it; see {@link ReplicaConfig#preferredLeaders}.
 *
 * <p>Elections do not depend on priorities, so priorities cannot leave a cluster without a leader. This class does not use
 * {@link io.balsa.consensus.RaftConfig#priority}. With that option, a voter that cannot reach a majority could block the only candidate
 * that can win.
 *
 * <p>A node is ready when it has been connected for some time, and is almost up to date. A small lag is allowed, because under load
 * all followers are slightly behind. Every node, even a follower, measures how long the preferred nodes have been connected. So after a
 * failure, the newly elected leader can transfer leadership almost at once.
 *
 * <p>A preferred node may soon lose the leadership again, for example because of its disk. The leader then waits longer before the next
 * transfer to that node. So a faulty node cannot disturb the cluster for long. The longer wait also limits the harm if the nodes have
 * contradicting lists of preferred leaders.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class PreferredLeader {
    /**
     * Time for which a preferred node must be a healthy follower before the first transfer to it, in election timeouts. The leader waits
     * because a node that has just started may soon be stopped again.
     */
    private static final int FIRST_WAIT = 10;
    /** Maximum time that the leader waits before it repeats a transfer to a node, in election timeouts. */
    private static final int LONGEST_WAIT = 1_000;

    private static final int GROWTH = 4;

    private final int electionTicks;
    private final int stallTicks;
    private final IntPredicate isFit;
    /** The nodes with a higher priority than this node, the highest first. */
    private final Successor[] successors;
    /** Number of ticks for which this node has been leader. */
    private long ownTicks;
    /** Commit index at the last tick. */
    private long lastCommitIndex;

    /**
     * Reads the priorities from the node's settings.
     *
     * @param stallTicks number of ticks after which a leader with a blocked disk steps down, 0 for no limit
     * @param isFit returns whether a node is connected, and not {@linkplain Fitness impaired}
     */
    public PreferredLeader(final ReplicaConfig config, final int stallTicks, final IntPredicate isFit) {
        electionTicks = config.timing().electionTicks();
        this.stallTicks = stallTicks;
        this.isFit = isFit;
        successors = IntStream.of(config.preferredLeaderIds())
                .takeWhile(nodeId -> nodeId != config.nodeId())
                .mapToObj(Successor::new)
                .toArray(Successor[]::new);
    }

    /** Handles a tick. */
    public void tick(final HandOver handOver) {
        final Raft raft = handOver.raft();
        ownTicks = raft.isLeader() ? ownTicks + 1 : 0;
        boolean isLedWell = false;
        for (final Successor successor : successors) {
            isLedWell |= raft.leaderId() == successor.nodeId;
            successor.judgeLastTransfer(isLedWell);
            successor.watch(handOver);
            if (successor.isReady(raft) && raft.status().transferTargetId() == 0) {
                successor.takeOver(handOver);
            }
        }
        lastCommitIndex = raft.commitIndex();
    }

    /** Returns whether this leader counts the ticks until a transfer. */
    public boolean isWaiting(final HandOver handOver) {
        for (final Successor successor : successors) {
            if (handOver.raft().isLeader() && handOver.canLead(successor.nodeId) && isFit.test(successor.nodeId)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether this node has been leader long enough to have an answer from each running follower. */
    private boolean knowsFollowers() {
        return ownTicks > electionTicks;
    }

    /** A node that should lead instead of this one. */
    private final class Successor {
        private final int nodeId;
        private long waitTicks = (long) FIRST_WAIT * electionTicks;
        /** Number of ticks for which this preferred node has been a healthy follower. */
        private long steadyTicks;
        /** Number of consecutive ticks in which the leader had at least the priority of this preferred node. */
        private long ledTicks;

        Successor(final int nodeId) {
            this.nodeId = nodeId;
        }

        /**
         * Resets {@code waitTicks} to its initial value when the preferred node has been leader for long enough. A short time as leader
         * proves nothing, because a leader with a blocked or full disk may seem healthy at first.
         */
        void judgeLastTransfer(final boolean isLedWell) {
            ledTicks = isLedWell ? ledTicks + 1 : 0;
            if (ledTicks >= Math.max(waitTicks, 2L * stallTicks)) {
                waitTicks = (long) FIRST_WAIT * electionTicks;
            }
        }

        void watch(final HandOver handOver) {
            final Raft raft = handOver.raft();
            if (raft.leaderId() == nodeId || !isFit.test(nodeId) || (knowsFollowers() && !isReplicating(handOver))) {
                steadyTicks = 0;
            } else if (!knowsFollowers() || hasAllEntries(raft)) {
                steadyTicks++;
            }
        }

        /**
         * Returns whether this successor could become leader at once. A transfer must be short, because the leader accepts no commands
         * during it.
         */
        boolean isReady(final Raft raft) {
            return knowsFollowers()
                    && steadyTicks >= waitTicks
                    && hasAllEntries(raft)
                    && progress(raft).isActive();
        }

        void takeOver(final HandOver handOver) {
            steadyTicks = 0;
            waitTicks = Math.min(GROWTH * waitTicks, (long) LONGEST_WAIT * electionTicks);
            handOver.start(HandOver.Reason.PREFERENCE, nodeId);
        }

        private boolean isReplicating(final HandOver handOver) {
            return handOver.canLead(nodeId) && progress(handOver.raft()).state() == ProgressState.REPLICATE;
        }

        private boolean hasAllEntries(final Raft raft) {
            return progress(raft).matchIndex() >= lastCommitIndex;
        }

        private Progress progress(final Raft raft) {
            return raft.status().progressAt(raft.membership().slotOf(nodeId));
        }
    }
}
