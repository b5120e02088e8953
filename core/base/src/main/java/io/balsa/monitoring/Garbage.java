package io.balsa.monitoring;

import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Java counts garbage as used memory, also outside the heap. Only a collection proves that memory is short. */
public final class Garbage {
    /** Another thread frees the direct buffers, just after the collection. */
    private static final int MOST_PAUSES = 10;

    private static final long PAUSE_NS = 5_000_000;

    private Garbage() {}

    /** Collects the garbage, and returns whether there is enough memory then. This pauses the process, so it is a last resort. */
    public static boolean collect(final BooleanSupplier isEnough) {
        System.gc();
        for (int pauses = 0; pauses < MOST_PAUSES && !isEnough.getAsBoolean(); pauses++) {
            LockSupport.parkNanos(PAUSE_NS);
        }
        return isEnough.getAsBoolean();
    }
}
