package io.balsa.compare.fork;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Iterations that a build has run in a row, while nothing else of the comparison ran. They check the iterations that it has run in turns.
 *
 * @param isSameFork whether they ran in the fork whose record holds them, or else in a fork of their own
 * @param times the wall time per operation in each iteration, in ns. With one thread, the waits for a processor are left out
 * @param operations the number of operations in each iteration
 * @param parts the time of each method of a {@code @Group}, and each of {@link ForkRecord#percentiles}, by name
 */
public record Stretch(boolean isSameFork, List<Double> times, List<Double> operations, Map<String, Double> parts) {
    /** Returns the stretch that a successful fork has run alone. */
    public static Stretch of(final ForkRecord fork) {
        return of(false, fork.iterations(), fork.details(), fork.percentiles());
    }

    static Stretch of(
            final boolean isSameFork,
            final List<ForkRecord.Iteration> iterations,
            final ForkDetails details,
            final Map<String, Double> percentiles) {
        final Map<String, Double> parts = new TreeMap<>(percentiles);
        details.methods()
                .forEach((name, times) -> parts.put(
                        name,
                        times.stream()
                                .mapToDouble(Double::doubleValue)
                                .average()
                                .orElse(0)));
        final boolean hasOneThread =
                details.settings().getOrDefault(ForkNotes.THREADS, "1").equals("1");
        return new Stretch(
                isSameFork,
                iterations.stream()
                        .map(one -> hasOneThread ? withoutWaits(one) : one.time())
                        .toList(),
                details.operations(),
                parts);
    }

    /** The counter of the waits also covers the fixtures. So the processor time is the lower bound. */
    private static double withoutWaits(final ForkRecord.Iteration one) {
        final double queued = Objects.requireNonNullElse(one.queued(), 0.0);
        return Math.max(Math.min(one.cpu(), one.time()), one.time() - queued);
    }

    /** Returns the time per operation over all iterations from one on. */
    public double timeFrom(final int first) {
        double time = 0;
        double count = 0;
        for (int i = first; i < times.size(); i++) {
            time += times.get(i) * operations.get(i);
            count += operations.get(i);
        }
        return time / count;
    }
}
