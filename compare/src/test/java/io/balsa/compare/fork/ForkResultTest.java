package io.balsa.compare.fork;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests with result files in the format of JMH 1.37. */
class ForkResultTest {
    private static final String LOG = """
        # Warmup Iteration   1: 832.312 ns/op
        # Warmup Iteration   2: 94.897 ns/op
        Iteration   1: 52.5 ns/op
        """;

    @TempDir
    Path folder;

    private ForkResult read(final String json, final String log) throws IOException {
        final Path result = folder.resolve("fork.json");
        final Path text = folder.resolve("fork.log");
        Files.writeString(result, json);
        Files.writeString(text, log);
        return ForkResult.read(result, text);
    }

    @Test
    void shouldKeepEachIterationWhenTheMeanIsMeasured() throws IOException {
        final ForkResult result = read("""
            [{"primaryMetric": {"rawData": [[52.5, 53.5]]},
              "secondaryMetrics": {
                "versus.cpu": {"rawData": [[50.0, 51.0]]},
                "versus.cpuPressure": {"rawData": [[0.25, 0.5]]},
                "versus.allocated": {"rawData": [[0.001, 16.0]]},
                "versus.collections": {"rawData": [[0.0, 3.0]]}}}]
            """, LOG);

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
            [{"primaryMetric": {"rawDataHistogram": [[[[1000, 98], [200000, 2]], [[1000, 100]]]]},
              "secondaryMetrics": {}}]
            """, """
            # Warmup Iteration   1: 144079.017 ±(99.9%) 72501.212 ns/op
            # Warmup Iteration   2: 121794.989 ns/op
            """);

        assertThat(result.warmup()).containsExactly(144_079.017, 121_794.989);
        assertThat(result.iterations()).extracting(ForkRecord.Iteration::time).containsExactly(4980.0, 1000.0);
        assertThat(result.percentiles()).containsOnlyKeys("p50", "p99", "p99.9", "max");
        assertThat(result.percentiles().get("p50")).isBetween(999.0, 1001.0);
        assertThat(result.percentiles().get("max")).isBetween(199_000.0, 201_000.0);
        assertThat(result.histogram()).isNotNull();
    }

    @Test
    void shouldReadTheWarmUpWhenTheLogIsNotUtf8() throws IOException {
        final Path json = Files.writeString(folder.resolve("json"), "[{\"primaryMetric\": {\"rawData\": [[1.0]]}}]");
        final Path log = Files.writeString(
                folder.resolve("log"), "# Warmup Iteration   1: 2.5 ±(99.9%) 0.1 ns/op\n", StandardCharsets.ISO_8859_1);

        assertThat(ForkResult.read(json, log).warmup()).containsExactly(2.5);
    }

    @Test
    void shouldReturnAFailureWhenNoBenchmarkMatched() throws IOException {
        assertThat(read("[]", "").failure()).contains("found=0").contains("name");
        assertThat(ForkResult.failed("x").iterations()).isEmpty();
        assertThat(ForkResult.failed("x").percentiles()).isEqualTo(Map.of());
    }
}
