package io.balsa.bench.store;

import io.balsa.statemachine.Timers;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import org.agrona.collections.LongLongConsumer;

/** Timers whose clock moves only on request. Threading: one thread. */
public final class SteppedTimers implements Timers {
    private final Map<Long, Long> expiries = new TreeMap<>();
    private final TreeSet<Long> queue =
            new TreeSet<>(Comparator.comparingLong(this::expiryMs).thenComparingLong(id -> id));
    private long nowMs = 1_700_000_000_000L;

    /** Moves the clock from timer to timer, and reports the id and the expiry time of each. */
    void advance(final long durationMs, final LongLongConsumer onTimer) {
        final long endMs = nowMs + durationMs;
        while (!queue.isEmpty() && expiryMs(queue.first()) <= endMs) {
            final long id = queue.first();
            nowMs = expiryMs(id);
            cancel(id);
            onTimer.accept(id, nowMs);
        }
        nowMs = endMs;
    }

    @Override
    public long timeMs() {
        return nowMs;
    }

    @Override
    public void schedule(final long timerId, final long timeMs) {
        cancel(timerId);
        expiries.put(timerId, Math.max(timeMs, nowMs + 1));
        queue.add(timerId);
    }

    @Override
    public boolean cancel(final long timerId) {
        queue.remove(timerId);
        return expiries.remove(timerId) != null;
    }

    @Override
    public long expiryMs(final long timerId) {
        return expiries.getOrDefault(timerId, NOT_SCHEDULED);
    }

    @Override
    public long expiryTerm() {
        return 1;
    }

    @Override
    public int count() {
        return expiries.size();
    }
}
