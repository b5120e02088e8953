package io.balsa.ranges.range;

import java.util.ArrayDeque;

/** Limits the {@link RecentValues} of all ranges of a host. The oldest values go first. Threading: any thread. */
public final class HeapLimit {
    private final long maxBytes;
    private final ArrayDeque<RecentValues.Replaced> values = new ArrayDeque<>();
    private long bytes;

    public HeapLimit(final long maxBytes) {
        this.maxBytes = maxBytes;
    }

    synchronized void add(final RecentValues.Replaced value) {
        values.add(value);
        bytes += value.bytes;
        while (bytes > maxBytes) {
            final RecentValues.Replaced oldest = values.remove();
            bytes -= oldest.bytes;
            oldest.forget();
        }
    }
}
