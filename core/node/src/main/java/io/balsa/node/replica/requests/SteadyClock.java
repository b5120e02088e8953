package io.balsa.node.replica.requests;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * A {@link SlewedClock} that makes no short jumps. A state machine cannot tell a short jump from time that has passed, so its leases would end
 * early. If the time of day is set forward a little, this clock jumps further, and then runs slower until the machine has caught up.
 *
 * <p>Threading: one owner.
 */
final class SteadyClock {
    /** The key-value store notices a jump of this length at any moment between two pulses of its leases. */
    static final long LEAST_JUMP_MS = 1_500;

    /** On some systems, the time of day advances in steps of 16 ms. */
    private static final long TOLERANCE_MS = 20;

    private final SlewedClock slewed = new SlewedClock();
    private final LongSupplier machineTimeMs;
    private final NanoClock monotonic;
    private long timeMs;
    private long readNs;

    SteadyClock(final LongSupplier machineTimeMs, final NanoClock monotonic) {
        this.machineTimeMs = machineTimeMs;
        this.monotonic = monotonic;
    }

    /**
     * @param reachedMs time that the cluster has already reached; the result is never earlier
     * @param lagMs how far this clock must be behind the time of day, see {@link CommandWaits}
     */
    long timeMs(final long reachedMs, final long lagMs) {
        // The measured span encloses both readings of the time of day, so a pause of this thread is no jump.
        final long beforeNs = monotonic.nanoTime();
        final long machineMs = machineTimeMs.getAsLong() - lagMs;
        final long passedMs = TimeUnit.NANOSECONDS.toMillis(monotonic.nanoTime() - readNs);
        readNs = beforeNs;

        final long fromMs = Math.max(timeMs, reachedMs);
        final long nowMs = slewed.timeMs(machineMs, fromMs);
        final boolean hasJumped = timeMs != 0 && nowMs - fromMs > passedMs + TOLERANCE_MS;
        timeMs = hasJumped ? slewed.timeMs(machineMs, fromMs + LEAST_JUMP_MS) : nowMs;
        return timeMs;
    }
}
