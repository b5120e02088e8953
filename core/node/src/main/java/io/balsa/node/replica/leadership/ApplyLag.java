package io.balsa.node.replica.leadership;

import io.balsa.apply.ApplyAgent;
import io.balsa.client.Impairment;
import io.balsa.consensus.Raft;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.settings.ReplicaConfig;
import java.util.function.IntPredicate;

/**
 * Hands the leadership over if this leader does not apply its entries.
 *
 * <p>An {@linkplain Fitness impaired} node can still win an election. It hands over if its state machine hangs, if a split pauses it, or if it
 * is slow to apply the entries of earlier leaders. A leader that is only slow with its own entries stays, and slows its clients down.
 *
 * <p>The successor must be fit, and a node reports its lag after half the time at which it would hand over. So a state machine that is
 * slow on all nodes causes no election. The leader must know this before it asks, because even a failed transfer ends its lease.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class ApplyLag {

    private final int nodeId;
    private final int electionTicks;

    private final long stallTicks;
    private final ApplyAgent apply;
    private final IntPredicate isSuccessor;
    private final Fitness fitness;

    private boolean isLogged;
    private int askedId;
    private int restTicks;

    /** @param isSuccessor returns whether a peer is connected, and known to be fit */
    public ApplyLag(
            final ReplicaConfig config, final ApplyAgent apply, final IntPredicate isSuccessor, final Fitness fitness) {
        nodeId = config.nodeId();
        electionTicks = config.timing().electionTicks();

        stallTicks = config.timing().applyStallTicks();
        this.apply = apply;
        this.isSuccessor = isSuccessor;
        this.fitness = fitness;
        askedId = nodeId;
    }

    /** Handles a tick. */
    public void tick(final HandOver handOver) {
        final Raft raft = handOver.raft();
        final int patienceTicks = Fitness.PATIENCE * electionTicks;
        restTicks = raft.isLeader() ? Math.max(0, restTicks - 1) : 0;
        final boolean isSlow = fitness.cause() == Impairment.Cause.SLOW_STATE_MACHINE;
        final boolean isLate = raft.isLeader() && apply.behindTicks() > patienceTicks && isInEarlierTerm(raft);
        isLogged &= isSlow;
        if (isSlow && !isLogged && (isLate || fitness.isHanging() || apply.behindTicks() > stallTicks)) {
            isLogged = true;
            NodeEvents.lagging(nodeId, apply.appliedIndex(), raft.commitIndex());
        }
        final boolean isPaused = fitness.cause() == Impairment.Cause.SPLIT && fitness.ticks() > patienceTicks;
        if ((isLate || isPaused || fitness.isHanging())
                && raft.isLeader()
                && restTicks == 0
                && raft.status().transferTargetId() == 0) {
            askNext(handOver);
        }
    }

    /** Returns whether the next entry to apply is from an earlier leader. */
    private boolean isInEarlierTerm(final Raft raft) {
        final long index = apply.appliedIndex() + 1;
        return index <= raft.status().baseIndex()
                || (index <= raft.commitIndex() && raft.status().termAt(index) < raft.term());
    }

    private void askNext(final HandOver handOver) {
        final int successorId = handOver.nextAfter(askedId, handOver.slotsWhere(isSuccessor));
        if (successorId != 0) {
            askedId = successorId;
            restTicks = 2 * electionTicks;
            handOver.start(HandOver.Reason.IMPAIRED, successorId);
        }
    }
}
