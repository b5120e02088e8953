package io.balsa.simulation.fault;

import io.balsa.simulation.SimScheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Ends faults that have a duration: each one after its time, or all remaining ones at once.
 *
 * <p>Threading: one thread.
 */
public final class LastingFaults {
    /** The object affected by a kind of fault. */
    private record Grip(FaultKind kind, Object held) {}

    private final SimScheduler scheduler;
    private final Set<Runnable> endings = new LinkedHashSet<>();
    private final Map<Grip, List<Runnable>> grips = new HashMap<>();

    public LastingFaults(final SimScheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Runs an action once, after a time or when all faults end. */
    public void later(final long ns, final Runnable ending) {
        endings.add(ending);
        scheduler.after(ns, () -> {
            if (endings.remove(ending)) {
                ending.run();
            }
        });
    }

    /**
     * Starts a fault that may overlap with others of its kind; the latest active one takes effect.
     *
     * @param held object affected by the fault
     * @param begin starts the effect; called again when a later fault ends
     * @param end ends the effect when no such fault is left
     * @return action to run at the end of the fault
     */
    public Runnable hold(final FaultKind kind, final Object held, final Runnable begin, final Runnable end) {
        final List<Runnable> all = grips.computeIfAbsent(new Grip(kind, held), unused -> new ArrayList<>(List.of(end)));
        all.add(begin);
        begin.run();
        return () -> {
            all.remove(begin);
            all.get(all.size() - 1).run();
        };
    }

    /** Ends all remaining faults. */
    public void endAll() {
        while (!endings.isEmpty()) {
            final Runnable ending = endings.iterator().next();
            endings.remove(ending);
            ending.run();
        }
    }
}
