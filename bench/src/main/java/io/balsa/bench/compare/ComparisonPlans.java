package io.balsa.bench.compare;

import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.compare.comparison.ComparisonPlan;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.fork.BenchmarkLister;
import io.balsa.compare.fork.ForkEffort;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.JmhBenchmark;
import io.balsa.compare.verdict.Question;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Creates the plan of a comparison from the settings of a profile. */
public final class ComparisonPlans {
    /** The environment variable that says that Maven has started the suite. */
    public static final String BY_MAVEN = "BALSA_BENCH_BY_MAVEN";

    private static final double SECONDS_PER_MINUTE = 60;
    /** See {@link BenchSetting#COMPARE_WARMUP_LONG}. */
    private static final int LONG_WARMUP_FACTOR = 4;

    private ComparisonPlans() {}

    /**
     * Creates a plan.
     *
     * @throws IllegalArgumentException if the name of a benchmark is invalid
     */
    public static ComparisonPlan of(final BenchSettings settings) {
        return of(settings, Map.of());
    }

    /** Creates a plan with more settings, which a profile does not have. */
    public static ComparisonPlan of(final BenchSettings settings, final Map<String, String> more) {
        final List<JmhBenchmark> listed = BenchmarkLister.here();
        return new ComparisonPlan(
                ForkPlan.distinct(
                        Stream.of(settings.text(BenchSetting.COMPARE_BENCHMARKS).split(";", -1))
                                .map(text -> forkPlan(text.strip(), settings, listed))
                                .toList()),
                SECONDS_PER_MINUTE * settings.seconds(BenchSetting.COMPARE_MINUTES),
                Question.ofPercent(settings.seconds(BenchSetting.COMPARE_MARGIN)),
                recorded(settings.of("compare"), more));
    }

    /** Returns the settings to save with a comparison. Under Maven, they make the report advise properties instead of flags. */
    private static Map<String, String> recorded(final Map<String, String> settings, final Map<String, String> more) {
        final Map<String, String> all = new LinkedHashMap<>(settings);
        all.putAll(more);
        all.computeIfAbsent(ComparisonRecord.BY_MAVEN, key -> System.getenv(BY_MAVEN));
        return all;
    }

    private static ForkPlan forkPlan(
            final String benchmark, final BenchSettings settings, final List<JmhBenchmark> listed) {
        final String pattern = settings.text(BenchSetting.COMPARE_WARMUP_LONG);
        final boolean isLong = !pattern.isEmpty()
                && Pattern.compile(pattern).matcher(benchmark).find();
        final ForkPlan plan = ForkPlan.parse(
                benchmark,
                settings.integer(BenchSetting.COMPARE_WARMUP_ITERATIONS) * (isLong ? LONG_WARMUP_FACTOR : 1),
                settings.integer(BenchSetting.COMPARE_ITERATIONS),
                settings.integer(BenchSetting.COMPARE_ITERATION_MS));
        // Every profile has this setting. Only another value than the default is a choice of the user.
        return settings.integer(BenchSetting.COMPARE_WARMUP_ITERATIONS) == ForkEffort.USUAL_WARMUP
                ? plan.declaredIn(listed)
                : plan;
    }
}
