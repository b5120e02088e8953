package io.balsa.node.host;

import java.util.function.LongConsumer;

/**
 * Produces ticks from a monotonic clock.
 *
 * <p>After a pause of the process, this class produces only one tick, and skips the missed ones. With many ticks at once, the node would
 * conclude that the leader had been silent for a long time. In fact, the node itself was paused.
 *
 * <p>A planned sleep is no pause: its ticks are produced afterwards.
 *
 * <p>Threading: one owner.
 */
final class TickSource {
    private final long tickNs;
    private long nextTickNs;
    private long missedTicks;
    private long sleepTicks;

    TickSource(final long tickNs, final long nowNs) {
        this.tickNs = tickNs;
        this.nextTickNs = nowNs + tickNs;
    }

    /** Returns whether a tick is due. If so, schedules the next tick. */
    boolean take(final long nowNs) {
        if (nowNs - nextTickNs < 0) {
            return false;
        }
        missedTicks = (nowNs - nextTickNs) / tickNs;
        nextTickNs = missedTicks > 0 ? nowNs + tickNs : nextTickNs + tickNs;
        return true;
    }

    /** Plans to sleep through some ticks. Returns the nanoseconds from {@code nowNs} until the tick after them, at least 0. */
    long beginSleep(final long ticks, final long nowNs) {
        sleepTicks = ticks;
        return untilNextNs(nowNs - ticks * tickNs);
    }

    boolean isSleeping() {
        return sleepTicks > 0;
    }

    /** Produces the ticks of the sleep that have passed, each with its own time. Later ticks are left to {@link #take}. */
    void endSleep(final long nowNs, final LongConsumer tick) {
        for (; sleepTicks > 0 && nowNs - nextTickNs >= 0; sleepTicks--) {
            tick.accept(nextTickNs);
            nextTickNs += tickNs;
        }
        sleepTicks = 0;
    }

    /** Returns how many ticks were skipped before the last one, because the node was busy or paused. */
    long missedTicks() {
        return missedTicks;
    }

    /** Returns the nanoseconds from {@code nowNs} until the next tick, at least 0. */
    long untilNextNs(final long nowNs) {
        return Math.max(0, nextTickNs - nowNs);
    }
}
