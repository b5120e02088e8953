package io.balsa.log.segment;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Parks the thread of an agent until there is work; it never spins.
 *
 * <p>Threading: one thread idles. Any thread may add work with a volatile write, and then call {@link #wake}. Such work is never missed:
 * the idle thread first marks itself as idle and then checks for work once more.
 */
public final class ParkUntil implements IdleStrategy {
    /** Usual interval at which a parked thread does periodic work, and checks whether the agent was closed. */
    public static final long USUAL_NS = 100_000_000L;

    private static final long ENDING_NS = 2_000_000L;
    private static final long RESTING_NS = 1_000_000_000L;

    private final BooleanSupplier hasWork;
    private final LongSupplier intervalNs;
    private volatile @Nullable Thread parked;
    private volatile boolean isResting;
    private volatile boolean isEnding;
    private boolean waitsForTime;

    ParkUntil(final BooleanSupplier hasWork) {
        this(hasWork, () -> USUAL_NS);
    }

    /** @param intervalNs returns the longest time for which the thread parks, unless it rests */
    public ParkUntil(final BooleanSupplier hasWork, final LongSupplier intervalNs) {
        this.hasWork = hasWork;
        this.intervalNs = intervalNs;
    }

    /** Sets whether the node is idle. The thread then parks for a second at a time, but {@link #wake} still wakes it at once. */
    public void rest(final boolean isIdle) {
        isResting = isIdle;
        wake();
    }

    /** Sets whether the thread has work that goes on by the clock. It then keeps its interval while the node rests. Only for that thread. */
    public void waitForTime(final boolean waits) {
        waitsForTime = waits;
    }

    /** Makes the thread notice quickly that its agent is closed. A host closes its threads one after the other. */
    public void prepareToEnd() {
        isEnding = true;
        wake();
    }

    /** Wakes the thread if it sleeps. Costs a volatile load, and a system call only if the thread sleeps. */
    public void wake() {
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
            LockSupport.parkNanos(
                    this, isEnding ? ENDING_NS : isResting && !waitsForTime ? RESTING_NS : intervalNs.getAsLong());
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
