package io.balsa.counters;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The counts of one replay. Only events between {@link #begin} and {@link #end} are counted.
 *
 * <p>Threading: one thread.
 */
final class Counts {
    private final long[] values = new long[Counter.values().length];
    private boolean counting;

    /** Adds to a counter. Allocates no memory, because an agent may be running. */
    void add(final Counter counter, final long count) {
        if (counting) {
            values[counter.ordinal()] += count;
        }
    }

    void begin() {
        counting = true;
        addMeter(-1);
    }

    void end() {
        addMeter(1);
        counting = false;
    }

    private void addMeter(final int sign) {
        add(Counter.ALLOCATED_BYTES, sign * Meter.allocatedBytes());
        add(Counter.COPIES, sign * Meter.copies());
        add(Counter.COPIED_BYTES, sign * Meter.copiedBytes());
        add(Counter.WAITS, sign * Meter.waits());
    }

    /** Returns the counts by the names of the counters. */
    Map<String, Long> values() {
        final Map<String, Long> named = new LinkedHashMap<>();
        for (final Counter counter : Counter.values()) {
            named.put(counter.key(), values[counter.ordinal()]);
        }
        return named;
    }
}
