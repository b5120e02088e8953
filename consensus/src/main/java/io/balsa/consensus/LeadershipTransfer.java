package io.balsa.consensus;

/**
 * Transfers leadership to a given follower (dissertation, section 3.10). The leader stops accepting proposals and waits until the follower
 * has the whole log. It then asks the follower to start an election immediately, and repeats the request with each heartbeat. If the
 * transfer does not succeed within an election timeout, the leader cancels the transfer and accepts proposals again.
 *
 * <p>A new entry makes a target that has just started its election lose it, which leaves the group without a leader. So on nodes and hosts,
 * the timeout starts again with the first request. If the leader still replicates to the target after that timeout, it stops asking and
 * starts a <em>last round</em> of heartbeats. An answer of the target shows that it has ignored all requests, and cancels the transfer. So
 * does a broken connection to the target, or one more timeout.
 *
 * <p>If too few disks have room for the leader's last entries, these entries can never be committed. In that case, the caller may allow a
 * transfer to a follower that lacks these entries.
 *
 * <p>The end of each transfer is reported once. The transfer was successful if the given follower is the next leader, and this node hears
 * from that leader within an election timeout.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class LeadershipTransfer {
    private static final int[] NONE = {};

    private final TickClock clock;
    private int targetId;
    private long startedAtTick;
    private boolean told;
    private boolean isProlonged;
    /** The last round, or 0 before it has begun. */
    private long lastRound;

    private boolean isWithoutTail;
    /** Whether this node has lost its leadership during the transfer, and waits to learn the next leader. */
    private boolean isDeposed;
    /** Target ids of the transfers that have ended but were not reported yet, in order. An id is negated if its transfer failed. */
    private int[] ended = NONE;

    private int endedCount;

    LeadershipTransfer(final TickClock clock) {
        this.clock = clock;
    }

    boolean isUnderWay() {
        return targetId() != 0;
    }

    int targetId() {
        return isDeposed ? 0 : targetId;
    }

    /** Returns whether the target may take over without the last entries of the leader's log. */
    boolean isWithoutTail() {
        return isWithoutTail;
    }

    /**
     * Starts a transfer, or joins the same one. A transfer in its last round starts again, because it no longer asks its target.
     *
     * @param withoutTail whether the target may take over without the last entries of the leader's log
     */
    void start(final int target, final boolean withoutTail) {
        if (target != targetId() || withoutTail != isWithoutTail) {
            giveUp();
        } else if (lastRound == 0) {
            return;
        }
        targetId = target;
        isWithoutTail = withoutTail;
        startedAtTick = clock.now();
        clock.wake();
        told = false;
        isProlonged = false;
        lastRound = 0;
    }

    /** Starts the timeout again, but only once per transfer. */
    void prolong() {
        if (!isProlonged) {
            isProlonged = true;
            startedAtTick = clock.now();
        }
    }

    /** Returns whether the timeout that started with the first request has passed, and the last round has not begun. */
    boolean isLastRoundDue(final int timeoutTicks) {
        return isUnderWay() && isProlonged && lastRound == 0 && clock.now() >= dueAtTick(timeoutTicks);
    }

    void onLastRoundBegun(final long round) {
        lastRound = round;
        startedAtTick = clock.now();
    }

    /** Handles an answer to a heartbeat in the term of this leader. */
    void onAnswer(final int peerId, final long round) {
        if (peerId == targetId() && lastRound != 0 && round >= lastRound) {
            giveUp();
        }
    }

    void onUnreachable(final int peerId) {
        onAnswer(peerId, Long.MAX_VALUE);
    }

    /**
     * Asks the target again to start an election. The first request may be lost. Or the target may have ignored the request, because the
     * target still had to apply a membership change.
     */
    void askAgain() {
        told = false;
    }

    /** Cancels the current transfer, also one that waits for the next leader: its target may never win the election. */
    void giveUp() {
        end(false);
    }

    /** Handles a transfer whose target is this leader itself. The transfer succeeds immediately. */
    void succeedAtOnce(final int ownId) {
        giveUp();
        remember(ownId, true);
    }

    /** Returns the tick at which the transfer is cancelled, or the maximum value if there is no transfer. */
    long dueAtTick(final int timeoutTicks) {
        return targetId != 0 ? startedAtTick + timeoutTicks : Long.MAX_VALUE;
    }

    void tick(final int timeoutTicks) {
        if (clock.now() >= dueAtTick(timeoutTicks)) {
            giveUp();
        }
    }

    /** Handles the loss of leadership. The id of the next leader will later show whether the transfer was successful. */
    void onDeposed() {
        isDeposed = targetId != 0;
        startedAtTick = clock.now();
    }

    /** Ends the transfer for which this node gave up leadership. The transfer succeeded if the new leader is the target of the transfer. */
    void onLeaderKnown(final int leaderId) {
        if (isDeposed) {
            end(leaderId == targetId);
        }
    }

    /**
     * As soon as the follower is ready, asks it to start an election.
     *
     * @return whether the request was sent now
     */
    boolean drain(final RaftOutput output, final long term, final boolean isReady) {
        if (!isUnderWay() || told || lastRound != 0 || !isReady) {
            return false;
        }
        told = output.sendTimeoutNow(targetId, term);
        return told;
    }

    /** Reports the results of transfers. */
    boolean drainEnds(final RaftOutput output) {
        if (endedCount == 0) {
            return false;
        }
        for (int i = 0; i < endedCount; i++) {
            output.onTransferEnded(Math.abs(ended[i]), ended[i] > 0);
        }
        endedCount = 0;
        return true;
    }

    private void end(final boolean succeeded) {
        if (targetId != 0) {
            remember(targetId, succeeded);
        }
        targetId = 0;
        isDeposed = false;
    }

    private void remember(final int target, final boolean succeeded) {
        if (endedCount == ended.length) {
            final int[] longer = new int[endedCount + 2];
            System.arraycopy(ended, 0, longer, 0, endedCount);
            ended = longer;
        }
        ended[endedCount++] = succeeded ? target : -target;
    }
}
