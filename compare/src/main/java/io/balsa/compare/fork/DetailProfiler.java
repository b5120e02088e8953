package io.balsa.compare.fork;

import io.balsa.compare.fork.ForkDetails.Fixtures;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.AverageTimeResult;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ScalarResult;
import org.openjdk.jmh.util.ClassUtils;

/**
 * Adds the {@link ForkDetails} to JMH's results. JMH's own file lacks the numbers of operations, and does not tell methods from counters.
 *
 * <p>Threading: runs on JMH's own thread, between iterations.
 */
public final class DetailProfiler implements InternalProfiler {
    /** Prefix of the results of all profilers in a fork. No counter of a benchmark can have such a name. */
    static final String OWN = "versus.";

    static final String OPERATIONS = "operations";
    static final String FIXTURES = "fixtures";
    static final String METHOD = "method.";
    static final String COUNTER = "counter.";

    /** The fixtures of a trial run in its first and last iteration. The median of this many iterations is free of them. */
    private static final int MANY_ITERATIONS = 5;

    private static final double NS_PER_SECOND = 1e9;

    private @Nullable Fixtures fixtures;

    @Override
    public String getDescription() {
        return "reports the operations, methods, counters and fixtures of each iteration";
    }

    @Override
    public void beforeIteration(final BenchmarkParams benchmark, final IterationParams iteration) {}

    @Override
    public Collection<? extends Result<?>> afterIteration(
            final BenchmarkParams benchmark, final IterationParams iteration, final IterationResult result) {
        if (fixtures == null) {
            fixtures = fixturesOf(benchmark);
        }
        final List<ScalarResult> results = new ArrayList<>();
        results.add(own(FIXTURES, List.of(Fixtures.values()).indexOf(fixtures)));
        results.add(own(OPERATIONS, (double) Math.max(1, result.getMetadata().getMeasuredOps())));
        final Collection<String> methods = benchmark.getThreadGroupLabels();
        for (final String name : result.getRawSecondaryResults().keys()) {
            final var threads = result.getRawSecondaryResults().get(name);
            final DoubleStream scores = threads.stream().mapToDouble(thread -> thread.getScore());
            final ScoreUnit unit = new ScoreUnit(threads.iterator().next().getScoreUnit());
            if (methods.size() > 1 && methods.contains(name)) {
                results.add(own(
                        METHOD + name,
                        unit.toNs(
                                unit.isRate() ? scores.sum() : scores.average().orElse(0))));
            } else if (unit.isRate() || threads.iterator().next() instanceof AverageTimeResult) {
                // The time per count is infinite for a thread that counted nothing. Rates can be added.
                results.add(own(
                        COUNTER + name + " per second",
                        scores.map(score -> NS_PER_SECOND / unit.toNs(score)).sum()));
            } else if (!name.startsWith(OWN)) {
                results.add(own(COUNTER + name + " per iteration", scores.sum()));
            }
        }
        return results;
    }

    static ScalarResult own(final String name, final double value) {
        return new ScalarResult(OWN + name, value, "", AggregationPolicy.AVG);
    }

    /** Finds the fixtures. For each state that a benchmark uses, the class that JMH generated has a method that returns this state. */
    private static Fixtures fixturesOf(final BenchmarkParams benchmark) {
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
