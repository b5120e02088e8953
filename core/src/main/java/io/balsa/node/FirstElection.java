package io.balsa.node;

import io.balsa.consensus.Raft;
import java.util.Arrays;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/**
 * Makes a node without data wait before it starts its first election. The delay gives the <em>later members</em> time to connect. These are
 * the members that were added after the cluster was created.
 *
 * <p>A node without data may belong to a new cluster, or it may have lost its disk. Suppose that a cluster has grown, and its initial
 * members lose their disks. They could elect a leader among themselves, and start again without the data. The first message from a later
 * member prevents this: it tells the node that data was lost, see {@link PeerIndexes}. The node knows the later members because they are in
 * its settings, or because they introduce themselves.
 *
 * <p>The delay has a time limit, because the cluster may indeed be new, and the other nodes may not be running yet. But if a later member
 * has reported that its log has committed entries, this node never starts the first election. In that case, this node has lost its disk or
 * has started late, so it waits for the leader of that log. It can still vote for other nodes.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class FirstElection {
    /**
     * Maximum delay in milliseconds. If the election timeout is longer than this value, the election timeout is used instead. A running
     * member may need four seconds to reconnect to this node. In that time, the member notices that its connection is dead, lets one
     * connection attempt time out, and connects again.
     */
    static final int MAX_WAIT_MS = 4_500;

    /** A delay that never ends in practice. */
    private static final int ENDLESS_TICKS = 1 << 28;

    private final int electionTicks;
    private final int heartbeatTicks;
    private final int waitTicks;
    private final int[] firstIds;
    private final Supplier<int[]> nodeIds;
    private final IntPredicate isConnected;
    private final IntPredicate hasLog;
    private int[] seenIds = {};
    private int[] laterIds = {};
    private int ticksLeft;
    private boolean isLeaderAwaited;

    /**
     * Creates the delay for a starting node.
     *
     * @param nodeIds returns the ids of this node and its peers, sorted; returns a new array after each change
     * @param isConnected returns whether a node is connected and has sent its first message
     * @param hasLog returns whether a node has said that its log has committed entries
     */
    FirstElection(
            final NodeConfig config,
            final Raft raft,
            final Supplier<int[]> nodeIds,
            final IntPredicate isConnected,
            final IntPredicate hasLog) {
        electionTicks = config.getInt(NodeSetting.ELECTION_TICKS);
        heartbeatTicks = config.getInt(NodeSetting.HEARTBEAT_TICKS);
        this.isConnected = isConnected;
        this.hasLog = hasLog;
        this.nodeIds = nodeIds;
        waitTicks = Math.max(MAX_WAIT_MS / config.getInt(NodeSetting.TICK_MS), electionTicks);
        firstIds = config.firstMembers();
        lookForLaterMembers(raft);
    }

    /** Starts the delay again whenever this node learns of a new member that is not one of the initial members. */
    private void lookForLaterMembers(final Raft raft) {
        if (nodeIds.get() == seenIds) {
            return;
        }
        final int[] before = laterIds;
        seenIds = nodeIds.get();
        laterIds = Arrays.stream(seenIds)
                .filter(memberId -> Arrays.binarySearch(firstIds, memberId) < 0)
                .toArray();
        final boolean isAnyNew = Arrays.stream(laterIds).anyMatch(laterId -> Arrays.binarySearch(before, laterId) < 0);
        final boolean mayElectItself = raft.status().isPromotable() && raft.term() == 0 && raft.lastIndex() == 0;
        if (mayElectItself && isAnyNew && !isLeaderAwaited) {
            ticksLeft = waitTicks;
            // The timeout is one tick longer than the wait, so that tick() first checks whether a member has a log.
            setTimeout(raft, ticksLeft + 1);
        }
    }

    /** Handles a tick. */
    void tick(final Raft raft) {
        lookForLaterMembers(raft);
        if (isLeaderAwaited) {
            if (hasHeardLeader(raft)) {
                isLeaderAwaited = false;
                setTimeout(raft, electionTicks);
            }
        } else if (ticksLeft > 0 && (--ticksLeft == 0 || hasHeardLeader(raft) || areAllConnected())) {
            ticksLeft = 0;
            isLeaderAwaited = !hasHeardLeader(raft) && Arrays.stream(laterIds).anyMatch(hasLog);
            setTimeout(raft, isLeaderAwaited ? ENDLESS_TICKS : electionTicks);
        }
    }

    /**
     * Returns whether this node has heard from a leader, in the current term or an earlier one. The delay must then end. A node that has
     * heard from a leader does not vote until its election timeout has passed, and the delay extends this timeout. So with an endless
     * delay, the node would never vote again.
     */
    private static boolean hasHeardLeader(final Raft raft) {
        return raft.leaderId() != 0 || raft.status().isBound();
    }

    private boolean areAllConnected() {
        return Arrays.stream(laterIds).allMatch(isConnected);
    }

    private void setTimeout(final Raft raft, final int ticks) {
        raft.configure(
                raft.status().config().toBuilder().ticks(ticks, heartbeatTicks).build());
    }
}
