package io.balsa.ranges.simulation;

import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Reports violations. A future would swallow an exception, so the next event of the run throws it. */
record Judge(SimScheduler scheduler) {
    void require(final boolean holds, final Invariant invariant, final Supplier<String> details) {
        if (!holds) {
            final SimViolation violation = new SimViolation(invariant.text, details.get());
            scheduler.after(0, () -> {
                throw violation;
            });
        }
    }

    /** Runs the simulation until nothing is awaited any more. */
    void await(final long seconds, final Supplier<String> awaited) {
        await(seconds, Invariant.CALM, awaited);
    }

    void await(final long seconds, final Invariant invariant, final Supplier<String> awaited) {
        final long deadlineNs = scheduler.nowNs() + TimeUnit.SECONDS.toNanos(seconds);
        for (String left = awaited.get(); left != null; left = awaited.get()) {
            if (scheduler.nowNs() > deadlineNs) {
                throw new SimViolation(invariant.text, left);
            }
            scheduler.runUntil(scheduler.nowNs() + TimeUnit.MILLISECONDS.toNanos(100));
        }
        scheduler.runUntil(scheduler.nowNs());
    }
}
