package io.balsa.log.segment;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Parks the thread of an agent until there is work; it never spins.
 *
 * <p>Threading: one thread idles. Any thread may add work with a volatile write, and then call {@link #wake}. Such work is never missed:
 * the idle thread first marks itself as idle and then checks for work once more.
 */
final class ParkUntil implements IdleStrategy {
    /** Interval at which a parked thread checks whether the agent was closed. */
    private static final long LONGEST_PARK_NS = 100_000_000L;

    private final BooleanSupplier hasWork;
    private volatile @Nullable Thread parked;

    ParkUntil(final BooleanSupplier hasWork) {
        this.hasWork = hasWork;
    }

    /** Wakes the thread if it sleeps. Costs a volatile load, and a system call only if the thread sleeps. */
    void wake() {
        final Thread thread = parked;
        if (thread != null) {
            LockSupport.unpark(thread);
        }
    }

    @Override
    public void idle(final int workCount) {
        if (workCount == 0) {
            idle();
        }
    }

    @Override
    public void idle() {
        parked = Thread.currentThread();
        if (!hasWork.getAsBoolean()) {
            LockSupport.parkNanos(this, LONGEST_PARK_NS);
        }
        parked = null;
    }

    @Override
    public void reset() {
        // There is no state between idle periods.
    }

    @Override
    public String alias() {
        return "park-until-work";
    }
}
