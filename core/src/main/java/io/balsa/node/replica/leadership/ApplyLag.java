package io.balsa.node.replica.leadership;

import io.balsa.apply.ApplyAgent;
import io.balsa.consensus.Raft;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.events.NodeEvents;
import java.util.function.IntPredicate;

/**
 * Keeps the leadership away from a node whose state machine <em>lags</em>: it hangs, or committed entries wait long for the apply thread.
 * Such a node still stores entries and votes, so Raft cannot tell it from a healthy one.
 *
 * <p>A lagging node tells the other members. It can still win an election. As leader, it hands over if its state machine hangs, or if it
 * is slow to apply the entries of earlier leaders. A leader that is only slow with its own entries stays, and slows its clients down.
 *
 * <p>The successor must not lag, and a node reports its lag after half the time at which it would hand over. So a state machine that is
 * slow on all nodes causes no election. The leader must know this before it asks, because even a failed transfer ends its lease.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class ApplyLag {
    /** Time for which the entries of earlier leaders may wait on a new leader, in election timeouts. */
    private static final int PATIENCE = 5;

    private final int nodeId;
    private final int electionTicks;
    private final int heartbeatTicks;
    private final long stallTicks;
    private final ApplyAgent apply;
    private final IntPredicate isSuccessor;
    private final Runnable tellLagging;
    private long laggingTicks;
    private boolean isLogged;
    private int askedId;
    private int restTicks;

    /** @param isSuccessor returns whether a peer is connected, and known not to lag */
    public ApplyLag(
            final NodeConfig config,
            final ApplyAgent apply,
            final IntPredicate isSuccessor,
            final Runnable tellLagging) {
        nodeId = config.nodeId();
        electionTicks = config.getInt(NodeSetting.ELECTION_TICKS);
        heartbeatTicks = config.getInt(NodeSetting.HEARTBEAT_TICKS);
        stallTicks = config.get(NodeSetting.APPLY_STALL_MS) / config.get(NodeSetting.TICK_MS);
        this.apply = apply;
        this.isSuccessor = isSuccessor;
        this.tellLagging = tellLagging;
        askedId = nodeId;
    }

    /** Returns whether a turn of the apply thread, or all open late answers, have exceeded {@code apply.stall.ms}. */
    public boolean isHanging() {
        return apply.hangingTicks() > stallTicks;
    }

    /** Handles a tick. */
    public void tick(final HandOver handOver) {
        final Raft raft = handOver.raft();
        final int patienceTicks = PATIENCE * electionTicks;
        restTicks = raft.isLeader() ? Math.max(0, restTicks - 1) : 0;
        if (apply.hangingTicks() <= stallTicks / 2 && apply.behindTicks() <= Math.min(patienceTicks, stallTicks) / 2) {
            laggingTicks = 0;
            isLogged = false;
            return;
        }
        if (laggingTicks++ % heartbeatTicks == 0) {
            tellLagging.run();
        }
        final boolean isLate = apply.behindTicks() > patienceTicks && isInEarlierTerm(raft);
        final boolean shouldLeave = raft.isLeader() && (isLate || isHanging());
        if (!isLogged && (shouldLeave || isHanging() || apply.behindTicks() > stallTicks)) {
            isLogged = true;
            NodeEvents.lagging(nodeId, apply.appliedIndex(), raft.commitIndex());
        }
        if (shouldLeave && restTicks == 0 && raft.status().transferTargetId() == 0) {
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
