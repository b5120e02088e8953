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
import java.util.stream.Stream;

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
        return new Survey(trials, request)
                .run(then, now, CodeChange.of(ChangedCode.between(then, now, edits), request.candidates()));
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
        traceLonger(then, Stream.concat(change.edited().stream(), change.removed().stream()), choice);
        traceLonger(now, change.added().stream(), choice);
        return choice.scope(request);
    }

    /** A short run can miss a method that runs once in many operations, such as a flush. */
    private void traceLonger(final Arm arm, final Stream<String> changed, final Choice choice)
            throws IOException, InterruptedException {
        final List<String> untimed = changed.filter(choice::isNeverTimed).toList();
        final Set<String> chosen = choice.scope(request).chosen().keySet();
        if (untimed.isEmpty() || chosen.size() == request.candidates().size()) {
            return;
        }
        final Set<String> near;
        try (ClassFiles files = new ClassFiles(BenchmarkModule.of(arm.jar()))) {
            near = Callers.in(files).of(untimed);
        }
        trace(
                arm,
                TrialRuns.Length.LONG,
                key -> !chosen.contains(key)
                        && !Collections.disjoint(near, traceOf(key).rates().keySet()));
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
