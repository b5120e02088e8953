package io.balsa.node.replica.leadership;

import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.events.NodeEvents;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Logs a warning when this voter has had no leader for some time. Without the warning, the node would seem to do nothing while it waits for
 * a majority of the voters.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class MissingLeader {
    private final int nodeId;
    private final int patienceTicks;
    private final IntPredicate isConnected;
    private int ticks;

    /**
     * Creates the check.
     *
     * @param patienceTicks number of ticks without a leader before the warning; longer than an election
     * @param isConnected returns whether the node with this id is connected
     */
    public MissingLeader(final int nodeId, final int patienceTicks, final IntPredicate isConnected) {
        this.nodeId = nodeId;
        this.patienceTicks = patienceTicks;
        this.isConnected = isConnected;
    }

    /** Handles a tick. */
    public void tick(final Raft raft) {
        // A node without data logs what it waits for.
        if (raft.leaderId() != 0
                || !raft.membership().isVoter(nodeId)
                || raft.status().isFirstElectionDelayed()) {
            ticks = 0;
        } else if (ticks <= patienceTicks && ++ticks > patienceTicks) {
            NodeEvents.leaderMissing(nodeId, raft.membership(), disconnected(raft.membership()));
        }
    }

    private List<Integer> disconnected(final Membership membership) {
        return IntStream.of(membership.members())
                .filter(memberId -> memberId != nodeId && membership.isVoter(memberId) && !isConnected.test(memberId))
                .boxed()
                .toList();
    }
}
