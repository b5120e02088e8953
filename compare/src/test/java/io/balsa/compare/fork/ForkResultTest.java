package io.balsa.compare.fork;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForkResultTest {
    private static final TurnOrder LONG = new TurnOrder(100, true, true, false);

    private final ForkResult result = new ForkResult();

    private void add(final double ns, final Map<String, Double> figures, final Map<String, Map<Long, Long>> samples) {
        result.add(LONG, new TurnReport(ns, 100, figures, samples, Map.of("threads", "4")));
    }

    @Test
    void shouldKeepEachIterationWhenTheMeanIsMeasured() {
        add(832.312, Map.of(), Map.of());
        add(52.5, Map.of("measured", 1.0, "cpu", 50.0, "cpuPressure", 0.25, "allocated", 0.001), Map.of());
        add(53.5, Map.of("measured", 1.0, "cpu", 51.0, "allocated", 16.0, "collections", 3.0), Map.of());

        assertThat(result.warmup()).containsExactly(832.312);
        assertThat(result.iterations())
                .containsExactly(
                        new ForkRecord.Iteration(52.5, 50, 0.001, 0, 0.25, null, null, null, null),
                        new ForkRecord.Iteration(53.5, 51, 16, 3, null, null, null, null, null));
        assertThat(result.histogram()).isNull();
        assertThat(result.details(Map.of("working folder", "jmh"), List.of()).settings())
                .isEqualTo(Map.of("threads", "4", "working folder", "jmh"));
    }

    @Test
    void shouldCountABurstInOneShortTurnInFull() {
        result.add(new TurnOrder(10, true, false, false), new TurnReport(9_100, 1, Map.of(), Map.of(), Map.of()));
        add(10, Map.of("measured", 1.0), Map.of());

        assertThat(result.iterations()).extracting(ForkRecord.Iteration::time).containsExactly(100.0);
        assertThat(result.details(Map.of(), List.of()).operations()).containsExactly(101.0);
    }

    @Test
    void shouldKeepOnlyTheMeasuredSamples() {
        add(9e6, Map.of(), Map.of("", Map.of(9_000_000L, 1L)));
        add(4980, Map.of("measured", 1.0), Map.of("", Map.of(1_000L, 98L, 200_000L, 2L)));
        add(1000, Map.of("measured", 1.0), Map.of("", Map.of(1_000L, 100L)));

        assertThat(result.percentiles()).containsOnlyKeys("p50", "p99", "p99.9", "max");
        assertThat(result.percentiles().get("p50")).isBetween(999.0, 1001.0);
        assertThat(result.percentiles().get("max")).isBetween(199_000.0, 201_000.0);
        assertThat(result.histogram()).isNotNull();
    }

    @Test
    void shouldCountSlowCallsButNoSetupAsWarmUp() {
        add(10, Map.of("length", 5_000.0), Map.of());
        add(10, Map.of("length", 5_000.0, "fixtures", 1.0), Map.of());
        add(7e8, Map.of("length", 700.0), Map.of());

        assertThat(result.warmedMs()).isEqualTo(900);
    }

    @ParameterizedTest
    @CsvSource({"ops/s, 500", "ops/min, 30000", "ops/us, 0.0005", "ms/op, 2", "s/op, 0.002"})
    void shouldConvertAScoreOfAnyUnitToTimePerOperation(final String unit, final double score) {
        assertThat(new ScoreUnit(unit).toNs(score)).isEqualTo(2e6);
        assertThat(new ScoreUnit(unit).fromNs(2e6)).isEqualTo(score);
    }
}
