package io.balsa.testing;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Repeats a step until it succeeds.
 *
 * <p>The tests have more threads than a small machine has processors. So there are pauses, in which the threads that the test waits for can
 * run. They are short if the steps do work themselves, such as duty cycles. If the steps only check a condition, they take little time, and
 * most of the wait is pauses.
 */
public final class Spin {
    private static final int STEPS_PER_PAUSE = 64;
    private static final long SHORTEST_PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(50);
    /** Minimum time for these steps and a pause. */
    private static final long PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private Spin() {}

    /** Repeats a step until it returns true. If this never happens, the timeout of the tests ends the wait. */
    public static void until(final BooleanSupplier step) {
        long startNs = System.nanoTime();
        for (int steps = 1; !step.getAsBoolean(); steps++) {
            if (steps % STEPS_PER_PAUSE == 0) {
                final long workNs = System.nanoTime() - startNs;
                LockSupport.parkNanos(Math.max(SHORTEST_PAUSE_NS, PERIOD_NS - workNs));
                startNs = System.nanoTime();
            } else {
                Thread.yield();
            }
        }
    }
}
