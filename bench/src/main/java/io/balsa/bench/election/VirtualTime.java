package io.balsa.bench.election;

import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * A simulated clock with scheduled events.
 *
 * <p>A tick is {@value #TICK_MS} ms. That is short enough to distinguish timeouts that differ by only one millisecond. Threading: one
 * thread.
 */
final class VirtualTime {
    /** Length of a tick. */
    static final double TICK_MS = 0.1;

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atTick).thenComparingLong(Event::number));
    private long nowTick;
    private long count;

    /** Events at the same tick run in the order in which they were scheduled. */
    private record Event(long atTick, long number, Runnable action) {}

    /** Converts milliseconds to ticks, rounded to the nearest tick. */
    static long ticks(final double ms) {
        return Math.round(ms / TICK_MS);
    }

    /** Returns the number of ticks so far. */
    long now() {
        return nowTick;
    }

    /** Schedules an event. */
    void after(final long ticks, final Runnable action) {
        events.add(new Event(nowTick + ticks, count++, action));
    }

    /** Lets one tick pass and runs the events that are due. */
    void tick() {
        nowTick++;
        Event next = events.peek();
        while (next != null && next.atTick() <= nowTick) {
            events.remove();
            next.action().run();
            next = events.peek();
        }
    }
}
