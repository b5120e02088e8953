package io.balsa.counters;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/**
 * Counts the memory that agents allocate and copy, and how often they sleep. It runs only while an agent runs. It stops during calls into
 * the simulated environment, because the memory and copies there do not belong to Balsa.
 *
 * <p>Threading: one thread. The methods are static because the code that {@link CountingLoader} adds calls them. Each class loader has its
 * own meter.
 */
public final class Meter {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private static boolean running;
    private static long allocatedBefore;
    private static long allocatedBytes;
    private static long copies;
    private static long copiedBytes;
    private static long waits;

    private Meter() {}

    /** Starts to count, because an agent starts to run. */
    static void start() {
        running = true;
        allocatedBefore = THREADS.getCurrentThreadAllocatedBytes();
    }

    /**
     * Stops counting, because the agent ends or calls the simulated environment. Returns whether the meter was running, for {@link #goOn}.
     */
    static boolean stop() {
        final boolean wasRunning = running;
        if (running) {
            allocatedBytes += THREADS.getCurrentThreadAllocatedBytes() - allocatedBefore;
            running = false;
        }
        return wasRunning;
    }

    /** Continues to count after a call into the simulated environment, if the meter was running before. */
    static void goOn(final boolean wasRunning) {
        if (wasRunning) {
            start();
        }
    }

    /** Counts a copy. Called by the added code. */
    public static void onCopy(final long lengthBytes) {
        if (running) {
            copies++;
            copiedBytes += lengthBytes;
        }
    }

    /** Counts a sleep. Called by the added code. */
    public static void onWait() {
        if (running) {
            waits++;
        }
    }

    static long allocatedBytes() {
        return allocatedBytes;
    }

    static long copies() {
        return copies;
    }

    static long copiedBytes() {
        return copiedBytes;
    }

    static long waits() {
        return waits;
    }
}
