package io.balsa.compare.fork;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** One reading of counters that each thread has, and that only increase. */
final class ThreadCounts {
    private final Map<Long, long[]> byThread = new HashMap<>();

    /** Adds the counters of a thread. All threads must have the same counters, in the same order. */
    void put(final long thread, final long... counts) {
        byThread.put(thread, counts);
    }

    /**
     * Returns for each thread how much its counters have increased. A new thread started at 0. A thread that has ended counts nothing,
     * even if it ended during the reading and so reported lower values.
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
