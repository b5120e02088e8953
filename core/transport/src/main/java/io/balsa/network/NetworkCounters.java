package io.balsa.network;

import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The counter values of a transport.
 *
 * <p>Threading: only the transport's thread writes. Any thread may read, and may see a slightly outdated value.
 * Allocates nothing after construction.
 */
public final class NetworkCounters {
    private final AtomicLongArray values = new AtomicLongArray(NetworkCounter.values().length);

    /** Returns the value of a counter. */
    public long get(final NetworkCounter counter) {
        return values.getOpaque(counter.ordinal());
    }

    /** Adds 1 to a counter. */
    public void increment(final NetworkCounter counter) {
        add(counter, 1);
    }

    /** Adds a number to a counter, 0 or more. */
    public void add(final NetworkCounter counter, final long count) {
        final int index = counter.ordinal();
        // There is only one writer, so the addition need not be atomic. The opaque write makes complete values visible
        // to other threads soon.
        values.setOpaque(index, values.getPlain(index) + count);
    }
}
