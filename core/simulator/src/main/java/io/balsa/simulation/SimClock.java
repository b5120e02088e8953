package io.balsa.simulation;

import org.agrona.concurrent.NanoClock;

/**
 * The clock of one machine. It starts at any value, and runs faster or slower than simulated time.
 *
 * <p>Threading: one thread.
 */
public final class SimClock implements NanoClock {
    private final SimScheduler scheduler;
    private long baseNs;
    private long sinceNs;
    private double rate = 1;
    private long spentNs;

    public SimClock(final SimScheduler scheduler, final long startNs) {
        this.scheduler = scheduler;
        baseNs = startNs;
        sinceNs = scheduler.nowNs();
    }

    @Override
    public long nanoTime() {
        return baseNs + (long) ((scheduler.nowNs() + spentNs - sinceNs) * rate);
    }

    /** The current event takes time. The clock shows this at once, although other events still happen at the time of this one. */
    public void spend(final long ns) {
        spentNs += ns;
    }

    public boolean hasSpent() {
        return spentNs > 0;
    }

    /** The current event ends. Returns the time that it took. */
    public long takeSpent() {
        final long taken = spentNs;
        spentNs = 0;
        return taken;
    }

    /** Sets the rate of the clock; 1 is the rate of simulated time. */
    public void rate(final double newRate) {
        baseNs = nanoTime();
        sinceNs = scheduler.nowNs();
        rate = newRate;
    }

    /** Returns the simulated time until the clock has advanced by {@code ns}. */
    public long untilPassed(final long ns) {
        return (long) Math.ceil(ns / rate) + 1;
    }
}
