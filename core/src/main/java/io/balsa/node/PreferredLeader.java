package io.balsa.node;

import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.progress.Progress;
import io.balsa.consensus.progress.ProgressState;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Transfers leadership to the voter with the highest priority that is ready for it; see {@link NodeConfig#preferredLeaders}.
 *
 * <p>Elections do not depend on priorities, so priorities cannot leave a cluster without a leader. With {@link
 * io.balsa.consensus.RaftConfig#priority}, a voter that reaches no majority could block the only candidate that does.
 *
 * <p>A node is ready when it has been connected for some time, and is up to date. Short delays do not matter, because under load there are
 * always some. Followers count this time, too. So after a failure, the elected leader can hand over almost at once.
 *
 * <p>If a node soon loses the leadership again, for example because of its disk, it waits longer for the next attempt. So a faulty node
 * cannot disturb the cluster for long. The same holds for nodes with contradicting settings.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class PreferredLeader {
    /** Time before the first transfer, in election timeouts. A node that has just started may soon be stopped again. */
    private static final int FIRST_WAIT = 10;
    /** Maximum time between two transfers to a node, in election timeouts. */
    private static final int LONGEST_WAIT = 1_000;

    private static final int GROWTH = 4;

    private final int electionTicks;
    private final int stallTicks;
    private final IntPredicate isConnected;
    /** The nodes with a higher priority than this one, the highest first. */
    private final Successor[] successors;
    /** Number of ticks for which this node has been leader. */
    private long ownTicks;
    /** Commit index at the last tick. */
    private long lastCommitIndex;

    /**
     * Creates the check.
     *
     * @param stallTicks number of ticks after which a leader with a blocked disk steps down, 0 for no limit
     * @param isConnected returns whether a node is connected
     */
    PreferredLeader(final NodeConfig config, final int stallTicks, final IntPredicate isConnected) {
        electionTicks = config.getInt(NodeSetting.ELECTION_TICKS);
        this.stallTicks = stallTicks;
        this.isConnected = isConnected;
        successors = IntStream.of(config.preferredLeaders())
                .takeWhile(nodeId -> nodeId != config.nodeId())
                .mapToObj(Successor::new)
                .toArray(Successor[]::new);
    }

    /** Handles a tick. */
    void tick(final Raft raft) {
        ownTicks = raft.isLeader() ? ownTicks + 1 : 0;
        boolean isLedWell = false;
        for (final Successor successor : successors) {
            isLedWell |= raft.leaderId() == successor.nodeId;
            successor.judgeLastTransfer(isLedWell);
            successor.watch(raft);
            if (successor.isReady(raft) && raft.status().transferTargetId() == 0) {
                successor.takeOver(raft);
            }
        }
        lastCommitIndex = raft.commitIndex();
    }

    /** Returns whether this node has been leader for so long that all running followers have answered. */
    private boolean knowsFollowers() {
        return ownTicks > electionTicks;
    }

    /** A node that should lead instead of this one. */
    private final class Successor {
        private final int nodeId;
        private long waitTicks = (long) FIRST_WAIT * electionTicks;
        /** Number of ticks for which the node has been a healthy follower. */
        private long steadyTicks;
        /** Number of ticks for which the node, or one with a higher priority, has been leader. */
        private long ledTicks;

        Successor(final int nodeId) {
            this.nodeId = nodeId;
        }

        /** Forgets earlier failures. A leader whose disk is blocked or full may seem to be healthy for some time. */
        void judgeLastTransfer(final boolean isLedWell) {
            ledTicks = isLedWell ? ledTicks + 1 : 0;
            if (ledTicks >= Math.max(waitTicks, 2L * stallTicks)) {
                waitTicks = (long) FIRST_WAIT * electionTicks;
            }
        }

        void watch(final Raft raft) {
            if (raft.leaderId() == nodeId || !isConnected.test(nodeId) || (knowsFollowers() && !isReplicating(raft))) {
                steadyTicks = 0;
            } else if (!knowsFollowers() || hasAllEntries(raft)) {
                steadyTicks++;
            }
        }

        /** Returns whether the node could take over at once. During a transfer, the leader accepts no commands. */
        boolean isReady(final Raft raft) {
            return knowsFollowers()
                    && steadyTicks >= waitTicks
                    && hasAllEntries(raft)
                    && progress(raft).isActive();
        }

        void takeOver(final Raft raft) {
            steadyTicks = 0;
            waitTicks = Math.min(GROWTH * waitTicks, (long) LONGEST_WAIT * electionTicks);
            raft.transferLeadership(nodeId);
        }

        private boolean isReplicating(final Raft raft) {
            final Membership membership = raft.membership();
            return membership.isVoter(nodeId)
                    && !membership.isWitness(nodeId)
                    && progress(raft).state() == ProgressState.REPLICATE;
        }

        private boolean hasAllEntries(final Raft raft) {
            return progress(raft).matchIndex() >= lastCommitIndex;
        }

        private Progress progress(final Raft raft) {
            return raft.status().progressAt(raft.membership().slotOf(nodeId));
        }
    }
}
