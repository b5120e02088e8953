package io.balsa.node.replica.requests;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.NanoClock;

/**
 * Measures for how long a leader's clients wait beyond the usual time. A client that waits cannot renew its leases, so a steady clock
 * stands still for that time. This class returns how far the clock then lags.
 *
 * <p>The leader measures in <em>rounds</em>. A round begins when a command waits, in the log or before it. It ends when all commands that
 * were in the log at its beginning are applied. The first {@link #USUAL_MS} of each round do not count. So the clock advances under any
 * load, and leases without renewals end.
 *
 * <p>The lag ends with one jump of the clock, which the state machine treats like an outage. Such a jump gives work to all timers that it
 * passes, and extends leases by up to a second. So it is rare, and waits until the lag is long enough to be noticed as a jump.
 *
 * <p>Threading: the consensus duty cycle. Allocates nothing.
 */
final class CommandWaits {
    static final long USUAL_MS = 250;

    /** The clock runs for this long before it makes up a lag. */
    static final long RUN_MS = 10_000;

    private static final long NO_ROUND = -1;
    /** The round waits for a request that is not in the log yet. */
    private static final long HELD = Long.MAX_VALUE;

    private final NanoClock clock;
    private long lastCommandIndex;
    private boolean isHeld;
    private long awaitedIndex = NO_ROUND;
    private long roundStartNs;
    /** The lag from the rounds that have ended. */
    private long lagMs;

    private long lagSinceNs;

    CommandWaits(final NanoClock clock) {
        this.clock = clock;
    }

    void onAppended(final long index) {
        lastCommandIndex = index;
    }

    /**
     * Called after the leader has looked at the waiting requests.
     *
     * @param hasTaken whether it has taken a request
     * @param isHolding whether it has left a request waiting
     */
    void onRequests(final boolean hasTaken, final boolean isHolding, final long appliedIndex) {
        isHeld = isHolding;
        if (awaitedIndex == HELD && (hasTaken || !isHolding)) {
            awaitedIndex = lastCommandIndex;
        }
        onApplied(appliedIndex);
    }

    void onApplied(final long appliedIndex) {
        if (awaitedIndex != NO_ROUND && appliedIndex >= awaitedIndex) {
            endRound();
        }
        if (awaitedIndex == NO_ROUND && (isHeld || lastCommandIndex > appliedIndex)) {
            awaitedIndex = lastCommandIndex > appliedIndex ? lastCommandIndex : HELD;
            roundStartNs = clock.nanoTime();
        }
    }

    private void endRound() {
        final long nowNs = clock.nanoTime();
        lagSinceNs = lagMs == 0 ? roundStartNs : lagSinceNs;
        lagMs += overdueMs(nowNs);
        awaitedIndex = NO_ROUND;
    }

    /** Forgets the commands and the lag, because the leadership has changed. The state machine takes that for an outage, too. */
    void reset() {
        lastCommandIndex = 0;
        isHeld = false;
        awaitedIndex = NO_ROUND;
        lagMs = 0;
    }

    /** Returns how far the clock is behind the time of day. */
    long lagMs() {
        if (awaitedIndex == NO_ROUND && lagMs == 0) {
            return 0;
        }
        final long nowNs = clock.nanoTime();
        final long overdueMs = overdueMs(nowNs);
        if (overdueMs == 0
                && lagMs >= SteadyClock.LEAST_JUMP_MS
                && TimeUnit.NANOSECONDS.toMillis(nowNs - lagSinceNs) - lagMs >= RUN_MS) {
            lagMs = 0;
        }
        return lagMs + overdueMs;
    }

    private long overdueMs(final long nowNs) {
        return awaitedIndex == NO_ROUND
                ? 0
                : Math.max(0, TimeUnit.NANOSECONDS.toMillis(nowNs - roundStartNs) - USUAL_MS);
    }
}
