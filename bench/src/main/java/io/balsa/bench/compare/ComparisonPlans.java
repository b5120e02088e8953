package io.balsa.bench.compare;

import io.balsa.bench.profile.BenchSetting;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.compare.comparison.ComparisonPlan;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.verdict.Question;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Creates the plan of a comparison from the settings of a profile. */
public final class ComparisonPlans {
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
        return new ComparisonPlan(
                ForkPlan.distinct(
                        Stream.of(settings.text(BenchSetting.COMPARE_BENCHMARKS).split(";", -1))
                                .map(text -> forkPlan(text.strip(), settings))
                                .toList()),
                SECONDS_PER_MINUTE * settings.seconds(BenchSetting.COMPARE_MINUTES),
                Question.ofPercent(settings.seconds(BenchSetting.COMPARE_MARGIN)),
                settings.of("compare"));
    }

    private static ForkPlan forkPlan(final String benchmark, final BenchSettings settings) {
        final String pattern = settings.text(BenchSetting.COMPARE_WARMUP_LONG);
        final boolean isLong = !pattern.isEmpty()
                && Pattern.compile(pattern).matcher(benchmark).find();
        return ForkPlan.parse(
                benchmark,
                settings.integer(BenchSetting.COMPARE_WARMUP_ITERATIONS) * (isLong ? LONG_WARMUP_FACTOR : 1),
                settings.integer(BenchSetting.COMPARE_ITERATIONS),
                settings.integer(BenchSetting.COMPARE_ITERATION_MS));
    }
}
