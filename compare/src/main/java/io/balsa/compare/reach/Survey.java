package io.balsa.compare.reach;

import io.balsa.compare.build.ChangedCode;
import io.balsa.compare.build.ClassFiles;
import io.balsa.compare.build.Edits;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.BenchmarkModule;
import io.balsa.compare.fork.ForkPlan;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Runs the trials that a change needs, and returns the scope of its comparison.
 *
 * <p>Threading: one thread.
 */
public final class Survey {
    private final TrialRuns trials;
    private final Request request;
    private final Map<String, Trace> traces = new HashMap<>();

    private Survey(final TrialRuns trials, final Request request) {
        this.trials = trials;
        this.request = request;
    }

    /** Returns what a comparison of two builds must measure. A change without code needs no trial run. */
    public static Scope of(
            final Arm then, final Arm now, final Edits edits, final Request request, final TrialRuns trials)
            throws IOException, InterruptedException {
        return new Survey(trials, request).run(then, now, CodeChange.of(ChangedCode.between(then, now, edits)));
    }

    private Scope run(final Arm then, final Arm now, final CodeChange change) throws IOException, InterruptedException {
        final Choice choice = new Choice(change, traces);
        if (!change.hasCode()) {
            return choice.scope(request);
        }
        trace(then, TrialRuns.Length.SHORT, key -> true);
        if (!change.added().isEmpty()) {
            final List<String> classes = change.classes().toList();
            trace(
                    now,
                    TrialRuns.Length.SHORT,
                    key -> !change.strays().isEmpty() || classes.stream().anyMatch(traceOf(key)::loads));
        }
        // A short run can miss a method that runs once in many operations, such as a flush.
        final List<String> uncalled = choice.uncalledEdits();
        final Set<String> chosen = choice.scope(request).chosen().keySet();
        if (!uncalled.isEmpty() && chosen.size() < request.candidates().size()) {
            final Set<String> near;
            try (ClassFiles files = new ClassFiles(BenchmarkModule.of(then.jar()))) {
                near = Callers.in(files).of(uncalled);
            }
            trace(
                    then,
                    TrialRuns.Length.LONG,
                    key -> !chosen.contains(key)
                            && !Collections.disjoint(near, traceOf(key).rates().keySet()));
        }
        return choice.scope(request);
    }

    private Trace traceOf(final String key) {
        return traces.getOrDefault(key, Trace.EMPTY);
    }

    private void trace(final Arm arm, final TrialRuns.Length length, final Predicate<String> isWanted)
            throws IOException, InterruptedException {
        final List<ForkPlan> plans = request.candidates().stream()
                .filter(plan -> isWanted.test(plan.key()))
                .toList();
        trials.of(arm, plans, length).forEach((key, trace) -> traces.merge(key, trace, Trace::and));
    }
}
