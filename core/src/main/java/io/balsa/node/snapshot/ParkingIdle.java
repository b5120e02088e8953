package io.balsa.node.snapshot;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Parks a thread until another thread wakes it. This is for threads that rarely have work and should not use a core while they wait.
 *
 * <p>Threading: one thread waits, and any thread may call {@link #wake} after it has published work. After each wake, the waiting thread
 * checks for work at least once more. The order of the steps ensures this. The waiting thread sets {@code parked} and then reads
 * {@code signalled}. The other thread sets {@code signalled} and then reads {@code parked}.
 */
final class ParkingIdle implements IdleStrategy {
    private static final long LONG_NS = 100_000_000L;
    private static final long SHORT_NS = 1_000_000L;

    private final BooleanSupplier waitsForTime;
    private volatile boolean signalled;
    private volatile @Nullable Thread parked;

    /** @param waitsForTime returns whether the thread waits for a timer; the thread then checks for work every millisecond */
    ParkingIdle(final BooleanSupplier waitsForTime) {
        this.waitsForTime = waitsForTime;
    }

    void wake() {
        signalled = true;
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
        if (!signalled) {
            LockSupport.parkNanos(this, waitsForTime.getAsBoolean() ? SHORT_NS : LONG_NS);
        }
        parked = null;
        signalled = false;
    }

    @Override
    public void reset() {
        // There is no state to reset.
    }

    @Override
    public String alias() {
        return "park-until-woken";
    }
}
