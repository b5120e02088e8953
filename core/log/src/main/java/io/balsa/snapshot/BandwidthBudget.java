package io.balsa.snapshot;

import java.util.concurrent.TimeUnit;

/**
 * Limits the number of bytes sent per second. The budget of available bytes grows with time, but never exceeds the amount for one tick. So
 * there is no burst after a pause.
 *
 * <p>A part of a snapshot may be sent if at least one byte is available. If the part is longer than the available bytes, the excess is
 * subtracted from the bytes of later ticks. So the average rate is exact for all part lengths.
 *
 * <p>Threading: one owner.
 */
public final class BandwidthBudget {
    private final long bytesPerTick;
    private long available;

    /**
     * Creates a budget in which the bytes for one tick are already available.
     *
     * @param bytesPerSecond bandwidth
     * @param tickNs time between ticks in nanoseconds, at least 1
     */
    public BandwidthBudget(final long bytesPerSecond, final long tickNs) {
        if (tickNs < 1) {
            throw new IllegalArgumentException("time between ticks must be positive: tickNs=" + tickNs + ", min=1");
        }
        final double seconds = (double) tickNs / TimeUnit.SECONDS.toNanos(1);
        bytesPerTick = Math.max(1, (long) (bytesPerSecond * seconds));
        available = bytesPerTick;
    }

    /** Adds the bytes of the ticks that have passed. */
    public void tick(final int ticks) {
        for (int i = 0; i < ticks && available < bytesPerTick; i++) {
            available = Math.min(bytesPerTick, available + bytesPerTick);
        }
    }

    boolean isSpent() {
        return available <= 0;
    }

    void spend(final int bytes) {
        available -= bytes;
    }
}
