package io.balsa.simulation;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;

/**
 * Starts faults that wait for a {@link Moment}. The observers of the run report each moment.
 *
 * <p>A fault never starts within the step that causes its moment, but as the next event.
 *
 * <p>Threading: one thread.
 */
public final class Moments {
    private record Waiting(long lagNs, IntConsumer strike) {}

    private final SimScheduler scheduler;
    private final Map<Moment, List<Waiting>> waiting = new EnumMap<>(Moment.class);

    public Moments(final SimScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /**
     * Waits for the next occurrence of a moment.
     *
     * @param lagNs delay after the moment
     * @param strike starts the fault; gets the node of the moment
     */
    public void await(final Moment moment, final long lagNs, final IntConsumer strike) {
        waiting.computeIfAbsent(moment, unused -> new ArrayList<>()).add(new Waiting(lagNs, strike));
    }

    /** Returns whether a fault waits for a moment. */
    public boolean isAwaited(final Moment moment) {
        return waiting.containsKey(moment);
    }

    /** Reports a moment at a node. */
    public void on(final Moment moment, final int nodeId) {
        if (waiting.isEmpty()) {
            return;
        }
        final List<Waiting> struck = waiting.remove(moment);
        if (struck != null) {
            struck.forEach(
                    each -> scheduler.after(each.lagNs(), () -> each.strike().accept(nodeId)));
        }
    }
}
