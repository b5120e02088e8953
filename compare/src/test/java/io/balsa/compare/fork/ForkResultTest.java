package io.balsa.compare.fork;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests with result files in the format of JMH 1.37. */
class ForkResultTest {

    @TempDir
    Path folder;

    private ForkResult read(final String json, final String warmup) throws IOException {
        final Path result = Files.writeString(folder.resolve("fork.json"), json);
        Files.writeString(ForkNotes.beside(result), "threads=4\nwarmup=" + warmup);
        return ForkResult.read(result, Map.of("working folder", "jmh"), 0, List.of());
    }

    @Test
    void shouldKeepEachIterationWhenTheMeanIsMeasured() throws IOException {
        final ForkResult result = read("""
            [{"primaryMetric": {"scoreUnit": "ns/op", "rawData": [[52.5, 53.5]]},
              "secondaryMetrics": {
                "versus.cpu": {"rawData": [[50.0, 51.0]]},
                "versus.cpuPressure": {"rawData": [[0.25, 0.5]]},
                "versus.allocated": {"rawData": [[0.001, 16.0]]},
                "versus.collections": {"rawData": [[0.0, 3.0]]}}}]
            """, "832.312 94.897");

        assertThat(result.failure()).isNull();
        assertThat(result.warmup()).containsExactly(832.312, 94.897);
        assertThat(result.iterations())
                .containsExactly(
                        new ForkRecord.Iteration(52.5, 50, 0.001, 0, 0.25, null, null, null, null),
                        new ForkRecord.Iteration(53.5, 51, 16, 3, 0.5, null, null, null, null));
        assertThat(result.histogram()).isNull();
    }

    @Test
    void shouldKeepMeansAndPercentilesWhenOperationsAreSampled() throws IOException {
        final ForkResult result = read("""
            [{"primaryMetric": {"scoreUnit": "us/op", "rawDataHistogram": [[[[1, 98], [200, 2]], [[1, 100]]]]},
              "secondaryMetrics": {}}]
            """, "144079 121795");

        assertThat(result.warmup()).containsExactly(144_079.0, 121_795.0);
        assertThat(result.iterations()).extracting(ForkRecord.Iteration::time).containsExactly(4980.0, 1000.0);
        assertThat(result.percentiles()).containsOnlyKeys("p50", "p99", "p99.9", "max");
        assertThat(result.percentiles().get("p50")).isBetween(999.0, 1001.0);
        assertThat(result.percentiles().get("max")).isBetween(199_000.0, 201_000.0);
        assertThat(result.histogram()).isNotNull();
    }

    @ParameterizedTest
    @CsvSource({"ops/s, 500", "ops/min, 30000", "ops/us, 0.0005", "ms/op, 2", "s/op, 0.002"})
    void shouldRecordAScoreOfAnyUnitAsTimePerOperation(final String unit, final double score) throws IOException {
        final ForkResult result =
                read("[{\"primaryMetric\": {\"scoreUnit\": \"" + unit + "\", \"rawData\": [[" + score + "]]}}]", "");

        assertThat(result.iterations()).extracting(ForkRecord.Iteration::time).containsExactly(2e6);
        assertThat(new ScoreUnit(unit).fromNs(2e6)).isEqualTo(score);
        assertThat(result.details().settings()).isEqualTo(Map.of("threads", "4", "working folder", "jmh"));
    }

    @Test
    void shouldReturnAFailureWhenNoBenchmarkMatched() throws IOException {
        assertThat(read("[]", "").failure()).contains("found=0").contains("name");
        assertThat(ForkResult.failed("x").iterations()).isEmpty();
        assertThat(ForkResult.failed("x").percentiles()).isEqualTo(Map.of());
    }
}
