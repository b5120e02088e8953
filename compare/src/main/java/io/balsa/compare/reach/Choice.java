package io.balsa.compare.reach;

import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Chooses the benchmarks that a change can affect. A benchmark is left out only if its trace is complete, and shows no changed code. */
final class Choice {
    private final CodeChange change;
    private final Map<String, Trace> traces;

    /** @param traces what each candidate did, by its key */
    Choice(final CodeChange change, final Map<String, Trace> traces) {
        this.change = change;
        this.traces = traces;
    }

    /** Returns why the changed code can affect a benchmark; empty if it cannot. */
    Optional<String> reason(final String benchmark) {
        final Trace trace = trace(benchmark);
        final List<String> called = called(trace);
        if (!called.isEmpty()) {
            return Optional.of((rate(trace) > 0 ? "it calls " : "its setup calls ")
                    + Methods.display(called.get(0))
                    + (called.size() > 1 ? " and " + (called.size() - 1) + " more" : ""));
        }
        return change.classes()
                .filter(type -> trace.opaque().contains(type)
                        || (trace.loads(type) && change.reshaped().contains(type)))
                .findFirst()
                .map(type -> "it loads " + type.replace('/', '.')
                        + (trace.opaque().contains(type)
                                ? ", whose calls are unknown"
                                : ", which has changed outside its methods"))
                .or(() -> Optional.of(trace.gap()).filter(gap -> !gap.isEmpty()));
    }

    /** Returns the changed methods that a benchmark has called, the most frequent one first. */
    private List<String> called(final Trace trace) {
        return change.methods()
                .filter(trace.rates()::containsKey)
                .sorted(Comparator.comparingDouble(method -> -trace.rates().getOrDefault(method, 0.0)))
                .toList();
    }

    /** A slower method shows most clearly in the benchmark that calls it most often. */
    private double rate(final Trace trace) {
        return change.methods()
                .mapToDouble(method -> trace.rates().getOrDefault(method, 0.0))
                .max()
                .orElse(0);
    }

    private Trace trace(final String benchmark) {
        return traces.getOrDefault(benchmark, Trace.EMPTY);
    }

    /** Returns whether no benchmark has called a method while its clock ran. */
    boolean isNeverTimed(final String method) {
        return traces.values().stream().noneMatch(trace -> trace.rates().getOrDefault(method, 0.0) > 0);
    }

    /** Returns the choice among the candidates of a request, and what it leaves unmeasured. */
    Scope scope(final Request request) {
        final Optional<String> unknown =
                change.unknowns().stream().findFirst().map(cause -> "any benchmark may be affected, because " + cause);
        final Map<String, Double> rates = new LinkedHashMap<>();
        request.candidates().forEach(plan -> rates.put(plan.key(), rate(trace(plan.key()))));
        final Map<String, String> chosen = new LinkedHashMap<>();
        rates.entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey)
                .forEach(key ->
                        reason(key).or(() -> unknown).or(request::demand).ifPresent(why -> chosen.put(key, why)));
        final Set<String> called = new HashSet<>();
        final Set<String> timed = new HashSet<>();
        final Set<String> opaque = new HashSet<>();
        for (final String key : chosen.keySet()) {
            trace(key).rates().forEach((method, rate) -> (rate > 0 ? timed : called).add(method));
            opaque.addAll(trace(key).opaque());
        }
        final Predicate<String> isUntimed =
                method -> !timed.contains(method) && !opaque.contains(Methods.owner(method));
        // A benchmark that only one build has may be the only one that calls an edited method, as after a renaming.
        final boolean isProven = request.isComplete() || change.edited().isEmpty();
        return new Scope(
                request.total(),
                chosen,
                request.demand().or(() -> unknown).orElse(basis(chosen.isEmpty())),
                names(isUntimed.and(method -> !called.contains(method))),
                names(isUntimed.and(called::contains)),
                chosen.isEmpty() && !request.candidates().isEmpty() && isProven);
    }

    private String basis(final boolean isNoneChosen) {
        if (!change.hasCode()) {
            return "the builds have the same code";
        }
        return isNoneChosen ? "none runs the changed code" : "chosen because they run the changed code";
    }

    private List<String> names(final Predicate<String> wanted) {
        return change.methods()
                .filter(method -> !change.unlisted().contains(Methods.owner(method)))
                .filter(wanted)
                .map(Methods::display)
                .distinct()
                .toList();
    }
}
