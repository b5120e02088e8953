package io.balsa.consensus;

import java.util.ArrayList;
import java.util.List;

/**
 * Transfers leadership to a given follower (dissertation, section 3.10). The leader accepts no proposals meanwhile.
 *
 * <p>Each {@link Phase} lasts at most an election timeout. The first request also sets one <em>deadline</em>, at which the leader accepts
 * proposals again. No later request moves it, not even a request for another target. Otherwise a caller that repeats its request could
 * block all writes.
 *
 * <p>If too few disks have room for the leader's last entries, these entries can never be committed. In that case, the caller may allow a
 * transfer to a follower that lacks these entries.
 *
 * <p>The end of each transfer is reported once.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class LeadershipTransfer {
    private enum Phase {
        NONE,
        /** The leader waits until the target has the whole log. */
        CATCHING_UP,
        /** The leader asks the target to start an election, and repeats the request with each heartbeat. */
        ASKING,
        /**
         * The leader no longer asks, and waits for the answer to a round of heartbeats. That answer shows that the target has ignored all
         * requests. A new entry would make a target that has just started its election lose it, and leave the group without a leader.
         */
        LAST_ROUND,
        /** This node has lost its leadership, and waits to learn the next leader. */
        DEPOSED
    }

    private record End(int targetId, TransferResult result) {}

    /** The number of phases in which the leader accepts no proposals. */
    private static final int BLOCKING_PHASES = 3;

    private static final long NEVER = Long.MAX_VALUE;

    private final RaftState state;
    private final TickClock clock;
    private Phase phase = Phase.NONE;
    private long phaseEndTick = NEVER;
    private long deadlineTick = NEVER;
    private int targetId;
    private boolean isWithoutTail;
    private boolean isRequestOwed;
    private long lastRound;
    /** The transfers that have ended but were not reported yet, in order. */
    private List<End> ended = List.of();

    LeadershipTransfer(final RaftState state, final TickClock clock) {
        this.state = state;
        this.clock = clock;
    }

    boolean isUnderWay() {
        return phase != Phase.NONE && phase != Phase.DEPOSED;
    }

    int targetId() {
        return isUnderWay() ? targetId : 0;
    }

    /** Returns whether the target may take over without the last entries of the leader's log. */
    boolean isWithoutTail() {
        return isWithoutTail;
    }

    /**
     * Starts a transfer, or joins the same one. A transfer in its last round asks its target again.
     *
     * @param withoutTail whether the target may take over without the last entries of the leader's log
     */
    void start(final int target, final boolean withoutTail) {
        if (target != targetId() || withoutTail != isWithoutTail) {
            end(TransferResult.REPLACED);
        } else if (phase != Phase.LAST_ROUND) {
            return;
        }
        if (deadlineTick == NEVER) {
            // Without a failover, a transfer has no last round, and ends after one timeout as in etcd.
            deadlineTick = clock.now() + (state.failover() == null ? 1 : BLOCKING_PHASES) * timeoutTicks();
        }
        targetId = target;
        isWithoutTail = withoutTail;
        isRequestOwed = true;
        enter(Phase.CATCHING_UP);
    }

    /** Handles a transfer whose target is this leader itself. The transfer succeeds immediately. */
    void succeedAtOnce() {
        end(TransferResult.REPLACED);
        remember(state.nodeId(), TransferResult.SUCCEEDED);
    }

    /**
     * As soon as the follower is ready, asks it to start an election.
     *
     * @return whether the request was sent now
     */
    boolean drain(final RaftOutput output, final boolean isReady) {
        if (phase == Phase.LAST_ROUND || !isRequestOwed || !isReady || !output.sendTimeoutNow(targetId, state.term())) {
            return false;
        }
        isRequestOwed = false;
        if (phase == Phase.CATCHING_UP) {
            enter(Phase.ASKING);
        }
        return true;
    }

    /**
     * Asks the target again to start an election. The first request may be lost. Or the target may have ignored the request, because the
     * target still had to apply a membership change.
     */
    void askAgain() {
        isRequestOwed = true;
    }

    /** Returns whether the leader has asked for a whole timeout, and the deadline leaves time for a last round. */
    boolean isLastRoundDue() {
        return phase == Phase.ASKING && clock.now() >= phaseEndTick && clock.now() < deadlineTick;
    }

    void onLastRoundBegun(final long round) {
        lastRound = round;
        enter(Phase.LAST_ROUND);
    }

    /** Handles an answer to a heartbeat in the term of this leader. */
    void onAnswer(final int peerId, final long round) {
        if (phase == Phase.LAST_ROUND && peerId == targetId && round >= lastRound) {
            end(TransferResult.DECLINED);
        }
    }

    void onUnreachable(final int peerId) {
        if (phase == Phase.LAST_ROUND && peerId == targetId) {
            end(TransferResult.UNREACHABLE);
        }
    }

    void onTargetRemoved() {
        end(TransferResult.REMOVED);
    }

    /** Returns the tick at which the current phase ends, or the maximum value if there is no transfer. */
    long dueAtTick() {
        return phaseEndTick;
    }

    void tick() {
        if (clock.now() >= phaseEndTick) {
            end(
                    switch (phase) {
                        case CATCHING_UP -> TransferResult.NOT_CAUGHT_UP;
                        case ASKING, LAST_ROUND -> TransferResult.NO_ANSWER;
                        case DEPOSED, NONE -> TransferResult.NOT_ELECTED;
                    });
        }
    }

    /** Handles the loss of leadership. The id of the next leader will later show whether the transfer was successful. */
    void onDeposed() {
        deadlineTick = NEVER;
        if (isUnderWay()) {
            enter(Phase.DEPOSED);
        }
    }

    /** Ends the transfer for which this node gave up leadership. */
    void onLeaderKnown(final int leaderId) {
        if (phase == Phase.DEPOSED) {
            end(leaderId == targetId ? TransferResult.SUCCEEDED : TransferResult.NOT_ELECTED);
        }
    }

    /** Reports the results of transfers. */
    boolean drainEnds(final RaftOutput output) {
        if (ended.isEmpty()) {
            return false;
        }
        final List<End> reported = ended;
        ended = List.of();
        deadlineTick = isUnderWay() ? deadlineTick : NEVER;
        reported.forEach(end -> output.onTransferResult(end.targetId, end.result));
        return true;
    }

    private long timeoutTicks() {
        return state.config().electionTicks();
    }

    private void enter(final Phase next) {
        phase = next;
        phaseEndTick = Math.min(clock.now() + timeoutTicks(), deadlineTick);
        clock.wake();
    }

    private void end(final TransferResult result) {
        if (phase != Phase.NONE) {
            remember(targetId, result);
        }
        phase = Phase.NONE;
        phaseEndTick = NEVER;
        // A request has ended the transfer, and the next request may come before any proposal.
        deadlineTick = result == TransferResult.REPLACED ? deadlineTick : NEVER;
    }

    private void remember(final int target, final TransferResult result) {
        ended = ended.isEmpty() ? new ArrayList<>() : ended;
        ended.add(new End(target, result));
    }
}
