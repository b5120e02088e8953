package io.balsa.consensus;

import org.jspecify.annotations.Nullable;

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

    /** The transfer to one target. */
    private static final class Attempt {
        private final int targetId;
        private final boolean isWithoutTail;
        private Phase phase = Phase.CATCHING_UP;
        private long phaseEndTick;
        private boolean isRequestOwed = true;
        private long lastRound;

        Attempt(final int targetId, final boolean isWithoutTail) {
            this.targetId = targetId;
            this.isWithoutTail = isWithoutTail;
        }
    }

    /** A result that was not reported yet. */
    private static final class End {
        private final int targetId;
        private final TransferResult result;
        private @Nullable End next;

        End(final int targetId, final TransferResult result) {
            this.targetId = targetId;
            this.result = result;
        }
    }

    /** The number of phases in which the leader accepts no proposals. */
    private static final int BLOCKING_PHASES = 3;

    private static final long NEVER = Long.MAX_VALUE;

    private final RaftState state;
    private final TickClock clock;
    /** Null without a transfer. */
    private @Nullable Attempt attempt;

    private long deadlineTick = NEVER;
    private @Nullable End firstEnd;
    private @Nullable End lastEnd;

    LeadershipTransfer(final RaftState state, final TickClock clock) {
        this.state = state;
        this.clock = clock;
    }

    boolean isUnderWay() {
        return targetId() != 0;
    }

    int targetId() {
        return attempt == null || attempt.phase == Phase.DEPOSED ? 0 : attempt.targetId;
    }

    /** Returns whether the target may take over without the last entries of the leader's log. */
    boolean isWithoutTail() {
        return attempt != null && attempt.isWithoutTail;
    }

    /**
     * Starts a transfer, or joins the same one. A transfer in its last round asks its target again.
     *
     * @param withoutTail whether the target may take over without the last entries of the leader's log
     */
    void start(final int target, final boolean withoutTail) {
        if (target != targetId() || withoutTail != isWithoutTail()) {
            end(TransferResult.REPLACED);
        } else if (!isIn(Phase.LAST_ROUND)) {
            return;
        }
        if (deadlineTick == NEVER) {
            // Without a failover, a transfer has no last round, and ends after one timeout as in etcd.
            deadlineTick = clock.now() + (state.failover() == null ? 1 : BLOCKING_PHASES) * timeoutTicks();
        }
        attempt = new Attempt(target, withoutTail);
        enter(attempt, Phase.CATCHING_UP);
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
        final Attempt open = attempt;
        if (open == null || open.phase == Phase.LAST_ROUND || !open.isRequestOwed || !isReady) {
            return false;
        }
        open.isRequestOwed = !output.sendTimeoutNow(open.targetId, state.term());
        if (!open.isRequestOwed && open.phase == Phase.CATCHING_UP) {
            enter(open, Phase.ASKING);
        }
        return !open.isRequestOwed;
    }

    /**
     * Asks the target again to start an election. The first request may be lost. Or the target may have ignored the request, because the
     * target still had to apply a membership change.
     */
    void askAgain() {
        if (attempt != null) {
            attempt.isRequestOwed = true;
        }
    }

    /** Returns whether the leader has asked for a whole timeout, and the deadline leaves time for a last round. */
    boolean isLastRoundDue() {
        return isIn(Phase.ASKING) && clock.now() >= dueAtTick() && clock.now() < deadlineTick;
    }

    void onLastRoundBegun(final long round) {
        if (attempt != null) {
            attempt.lastRound = round;
            enter(attempt, Phase.LAST_ROUND);
        }
    }

    /** Handles an answer to a heartbeat in the term of this leader. */
    void onAnswer(final int peerId, final long round) {
        if (attempt != null && isIn(Phase.LAST_ROUND) && peerId == attempt.targetId && round >= attempt.lastRound) {
            end(TransferResult.DECLINED);
        }
    }

    void onUnreachable(final int peerId) {
        if (isIn(Phase.LAST_ROUND) && peerId == targetId()) {
            end(TransferResult.UNREACHABLE);
        }
    }

    void onTargetRemoved() {
        end(TransferResult.REMOVED);
    }

    /** Returns the tick at which the current phase ends, or the maximum value if there is no transfer. */
    long dueAtTick() {
        return attempt == null ? NEVER : attempt.phaseEndTick;
    }

    void tick() {
        if (attempt != null && clock.now() >= attempt.phaseEndTick) {
            end(
                    switch (attempt.phase) {
                        case CATCHING_UP -> TransferResult.NOT_CAUGHT_UP;
                        case ASKING, LAST_ROUND -> TransferResult.NO_ANSWER;
                        case DEPOSED -> TransferResult.NOT_ELECTED;
                    });
        }
    }

    /** Handles the loss of leadership. The id of the next leader will later show whether the transfer was successful. */
    void onDeposed() {
        deadlineTick = NEVER;
        if (attempt != null) {
            enter(attempt, Phase.DEPOSED);
        }
    }

    /** Ends the transfer for which this node gave up leadership. */
    void onLeaderKnown(final int leaderId) {
        if (attempt != null && attempt.phase == Phase.DEPOSED) {
            end(leaderId == attempt.targetId ? TransferResult.SUCCEEDED : TransferResult.NOT_ELECTED);
        }
    }

    /** Reports the results of transfers. */
    boolean drainEnds(final RaftOutput output) {
        final End first = firstEnd;
        if (first == null) {
            return false;
        }
        firstEnd = null;
        lastEnd = null;
        deadlineTick = isUnderWay() ? deadlineTick : NEVER;
        for (End end = first; end != null; end = end.next) {
            output.onTransferResult(end.targetId, end.result);
        }
        return true;
    }

    private long timeoutTicks() {
        return state.config().electionTicks();
    }

    private boolean isIn(final Phase phase) {
        return attempt != null && attempt.phase == phase;
    }

    private void enter(final Attempt open, final Phase next) {
        open.phase = next;
        open.phaseEndTick = Math.min(clock.now() + timeoutTicks(), deadlineTick);
        clock.wake();
    }

    private void end(final TransferResult result) {
        if (attempt != null) {
            remember(attempt.targetId, result);
            attempt = null;
        }
        // A request has ended the transfer, and the next request may come before any proposal.
        deadlineTick = result == TransferResult.REPLACED ? deadlineTick : NEVER;
    }

    private void remember(final int target, final TransferResult result) {
        final End end = new End(target, result);
        if (lastEnd == null) {
            firstEnd = end;
        } else {
            lastEnd.next = end;
        }
        lastEnd = end;
    }
}
