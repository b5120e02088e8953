package io.balsa.compare.fork;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The values of some counters for each thread, at one moment. The counters only increase. */
final class ThreadCounts {
    private final Map<Long, long[]> byThread = new HashMap<>();

    /** Adds the counters of a thread. All threads must have the same counters, in the same order. */
    void put(final long thread, final long... counts) {
        byThread.put(thread, counts);
    }

    /**
     * Returns for each thread how much its counters have increased. The counters of a new thread start at 0. A thread that has ended is not
     * in the result. A thread that ends while its counters are read may report lower values; its increase is then 0.
     */
    List<long[]> since(final ThreadCounts earlier) {
        final List<long[]> increases = new ArrayList<>();
        byThread.forEach((thread, now) -> {
            final long[] then = earlier.byThread.getOrDefault(thread, new long[now.length]);
            final long[] increase = new long[now.length];
            Arrays.setAll(increase, i -> Math.max(0, now[i] - then[i]));
            increases.add(increase);
        });
        return increases;
    }
}
