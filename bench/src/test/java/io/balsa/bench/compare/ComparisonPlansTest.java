package io.balsa.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.ProfileException;
import io.balsa.compare.fork.ForkPlan;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ComparisonPlansTest {
    private static final String BENCHMARKS = "LogAppendBenchmark.append; WholeClusterBenchmark.commit{size=3}@sample";

    @Test
    void shouldWarmUpNamedBenchmarksLonger() throws ProfileException {
        assertThat(warmUps(Map.of("compare.benchmarks", BENCHMARKS, "compare.warmup.long", "^Whole")))
                .containsExactly(6, 24);
    }

    @Test
    void shouldWarmUpAllBenchmarksEquallyWhenThePatternIsEmpty() throws ProfileException {
        assertThat(warmUps(Map.of("compare.benchmarks", BENCHMARKS, "compare.warmup.long", "")))
                .containsExactly(6, 6);
    }

    @Test
    void shouldRunABenchmarkOnceWhenItIsNamedSeveralTimes() throws ProfileException {
        final BenchSettings settings = BenchSettings.of(Map.of("compare.benchmarks", "A.a; B.b; A.a@sample; B.b; A.a"));

        assertThat(ComparisonPlans.of(settings).benchmarks())
                .extracting(ForkPlan::text)
                .containsExactly("A.a@sample", "B.b");
    }

    private static List<Integer> warmUps(final Map<String, String> settings) throws ProfileException {
        return ComparisonPlans.of(BenchSettings.of(settings)).benchmarks().stream()
                .map(ForkPlan::warmupIterations)
                .toList();
    }
}
