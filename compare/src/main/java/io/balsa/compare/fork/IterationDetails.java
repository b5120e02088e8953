package io.balsa.compare.fork;

import io.balsa.compare.fork.ForkDetails.Fixtures;
import java.lang.reflect.Method;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.DoubleStream;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.results.AverageTimeResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.util.ClassUtils;

/** Reads the {@link ForkDetails} and the samples from JMH's result of an iteration. It runs in the fork. */
final class IterationDetails {
    static final String FIXTURES = "fixtures";
    static final String METHOD = "method.";
    static final String COUNTER = "counter.";

    /** The fixtures of a trial run in its first and last iteration. The median of this many iterations is free of them. */
    private static final int MANY_ITERATIONS = 5;

    private static final double NS_PER_SECOND = 1e9;

    private IterationDetails() {}

    /** Adds the times of a group's methods, and the counters. JMH has counted each operation of a method {@code scale} times. */
    static void addSecondary(
            final BenchmarkParams benchmark,
            final IterationResult result,
            final double scale,
            final Map<String, Double> figures) {
        for (final String name : result.getRawSecondaryResults().keys()) {
            final var threads = result.getRawSecondaryResults().get(name);
            final DoubleStream scores = threads.stream().mapToDouble(thread -> thread.getScore());
            final ScoreUnit unit = new ScoreUnit(threads.iterator().next().getScoreUnit());
            if (isMethod(benchmark, name)) {
                figures.put(
                        METHOD + name,
                        scale
                                * unit.toNs(
                                        unit.isRate()
                                                ? scores.sum()
                                                : scores.average().orElse(0)));
            } else if (unit.isRate() || threads.iterator().next() instanceof AverageTimeResult) {
                // The time per count is infinite for a thread that counted nothing. Rates can be added.
                figures.put(
                        COUNTER + name + " per second",
                        scores.map(score -> NS_PER_SECOND / unit.toNs(score)).sum());
            } else {
                figures.put(COUNTER + name + " per iteration", scores.sum());
            }
        }
    }

    /** Returns the times of single operations; see {@link TurnReport#samples}. */
    static Map<String, Map<Long, Long>> samples(final BenchmarkParams benchmark, final IterationResult result) {
        final Map<String, Map<Long, Long>> samples = new HashMap<>();
        if (benchmark.getMode() == Mode.SampleTime) {
            result.getRawPrimaryResults().forEach(thread -> addSamples(thread, "", samples));
            for (final String method : result.getRawSecondaryResults().keys()) {
                if (isMethod(benchmark, method)) {
                    result.getRawSecondaryResults().get(method).forEach(thread -> addSamples(thread, method, samples));
                }
            }
        }
        return samples;
    }

    private static void addSamples(
            final Result<?> thread, final String method, final Map<String, Map<Long, Long>> samples) {
        final Map<Long, Long> counts = samples.computeIfAbsent(method, none -> new HashMap<>());
        final double unitNs = new ScoreUnit(thread.getScoreUnit()).toNs(1);
        thread.getStatistics()
                .getRawData()
                .forEachRemaining(
                        sample -> counts.merge(Math.round(unitNs * sample.getKey()), sample.getValue(), Long::sum));
    }

    private static boolean isMethod(final BenchmarkParams benchmark, final String name) {
        return benchmark.getThreadGroupLabels().size() > 1
                && benchmark.getThreadGroupLabels().contains(name);
    }

    /** Finds the fixtures. For each state that a benchmark uses, the class that JMH generated has a method that returns this state. */
    static Fixtures fixturesOf(final BenchmarkParams benchmark) {
        final String target = benchmark.generatedBenchmark();
        final Set<Level> levels = EnumSet.noneOf(Level.class);
        for (final Method getter : ClassUtils.loadClass(target.substring(0, target.lastIndexOf('.')))
                .getDeclaredMethods()) {
            for (Class<?> state = getter.getReturnType(); state != null; state = state.getSuperclass()) {
                addLevels(state, levels);
            }
        }
        if (benchmark.getMeasurement().getCount() >= MANY_ITERATIONS) {
            levels.remove(Level.Trial);
        } else if (benchmark.getWarmup().getCount() == 0) {
            levels.add(Level.Trial); // The first iteration constructs the states, which JMH does not time either.
        }
        if (levels.isEmpty()) {
            return Fixtures.NONE;
        }
        return levels.contains(Level.Invocation) ? Fixtures.PER_CALL : Fixtures.PER_ITERATION;
    }

    private static void addLevels(final Class<?> state, final Set<Level> levels) {
        try {
            for (final Method method : state.getDeclaredMethods()) {
                List.of(method.getAnnotationsByType(Setup.class)).forEach(setup -> levels.add(setup.value()));
                List.of(method.getAnnotationsByType(TearDown.class)).forEach(end -> levels.add(end.value()));
            }
        } catch (final NoClassDefFoundError e) {
            // An unused method names an absent library. The benchmark still runs, so assume the worst case.
            levels.add(Level.Invocation);
        }
    }
}
