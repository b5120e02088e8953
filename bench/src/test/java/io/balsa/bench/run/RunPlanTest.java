package io.balsa.bench.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.bench.jmh.JmhSuite;
import io.balsa.bench.probe.Warmup;
import io.balsa.bench.profile.BenchSettings;
import io.balsa.bench.profile.ProfileException;
import io.balsa.bench.result.KneeRecord;
import io.balsa.rig.machine.ProcessUse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunPlanTest {
    private static final KneeRecord SEARCHING = new KneeRecord(99, 10_000_000, null, List.of());
    private static final KneeRecord FOUND = new KneeRecord(99, 10_000_000, 4_000, List.of());

    @ParameterizedTest
    @CsvSource({"ycsb-e, '1000,5000,10000,25000,50000', false", "ycsb-e, '1000?,50000?', true", "puts, 50000, false"})
    void shouldDemandEachRateThatIsNotMarkedAsOptional(
            final String workload, final String rates, final boolean isOptional) throws ProfileException {
        final BenchSettings settings =
                BenchSettings.of(Map.of("workload", workload, "open.rates", rates, "jmh.include", ""));

        final RunPlan plan = RunPlan.of(settings, new JmhSuite(settings));

        assertThat(plan.openLoops()).map(plan::isOptional).containsOnly(isOptional);
        assertThat(plan.closedLoops()).noneMatch(plan::isOptional);
    }

    @Test
    void shouldNameMissingPartsWhenARunIsInProgress() throws ProfileException {
        final RunPlan plan = plan("true");

        assertThat(plan.missing(List.of("closed-1"), null, 0, 0))
                .containsExactly(
                        "closed-16",
                        "open-1000",
                        "knee",
                        "3 of 3 kills",
                        "2 of 2 benchmarks",
                        "the allocation check of the benchmarks");
        assertThat(plan.missing(List.of("closed-1", "closed-16", "open-1000"), SEARCHING, 0, 0))
                .startsWith("knee", "3 of 3 kills");
        assertThat(plan.missing(List.of("closed-1", "closed-16", "open-1000"), FOUND, 1, 0))
                .startsWith("2 of 3 kills");
    }

    @Test
    void shouldMissTheVerdictAloneWhenAllBenchmarksRanThatAreGated() throws ProfileException {
        final List<String> loads = List.of("closed-1", "closed-16", "open-1000");

        assertThat(plan("true").missing(loads, FOUND, 3, 2)).containsExactly("the allocation check of the benchmarks");
        assertThat(plan("false").missing(loads, FOUND, 3, 2)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0, 120", "200, 200"})
    void shouldPlanTheWarmupUpToItsLimit(final String limit, final int expected) throws ProfileException {
        final BenchSettings settings = BenchSettings.of(Map.of("warmup.limit.seconds", limit));

        final Warmup warmup = Warmup.of(settings, ProcessUse.NONE);

        assertThat(warmup.spareSeconds()).isEqualTo(expected).isLessThan(warmup.plannedSeconds());
    }

    private static RunPlan plan(final String gate) throws ProfileException {
        final BenchSettings settings = BenchSettings.of(Map.of(
                "closed.outstanding", "1,16",
                "open.rates", "1000",
                "knee.objective.ms", "10",
                "failover.kills", "3",
                "jmh.include", "BrittleBenchmark",
                "jmh.parameters", "behaviour=works; size=1, 2",
                "jmh.gate", gate));
        return RunPlan.of(settings, new JmhSuite(settings));
    }
}
