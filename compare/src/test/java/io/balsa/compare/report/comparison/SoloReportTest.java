package io.balsa.compare.report.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.SampleForks;
import io.balsa.compare.fork.ForkRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SoloReportTest {
    private static final String KEY = "Sum.of{name=<b>}";

    private String console = "";
    private String page = "";

    @TempDir
    private Path directory;

    @Test
    void shouldShowAnIntervalOverTheForksAndTheirDistribution() throws IOException {
        assertThat(tell(List.of(KEY), fork(0, 90, 0), fork(1, 100, 0), fork(2, 10_000 / 90.0, 0)))
                .isEqualTo(Standing.PASS);

        // The logarithms have a standard deviation of ln(10 / 9), and t is 4.303 for three forks.
        assertThat(console)
                .containsPattern("100.4 ns/op +77.26 to 130.4 +24.00 +3")
                .doesNotContain("busy");
        assertThat(page)
                .contains("77.26 to 130.4", "Distribution of the iterations", ">fork 3<", "name=&lt;b&gt;")
                .doesNotContain(KEY, "<details", "=\"NaN");
    }

    @Test
    void shouldWarnAndShowTheScoreOfJmhWhenTheMachineWasBusy() throws IOException {
        tell(List.of(KEY), fork(0, 7, 150), fork(1, 7, 150));

        assertThat(console).contains(KEY + " (?)  157.0 ns/op", "WARNING: the machine was busy");
        assertThat(page).contains("<details class=\"notice busy\"><summary>", "during 96% of the time");
    }

    @Test
    void shouldBeInvalidWhenABenchmarkHasNoTime() throws IOException {
        assertThat(tell(List.of(KEY, "Log.append", "Late.one"), fork(0, 7, 0), SampleForks.fork(0, "B", 1, "it threw")))
                .isEqualTo(Standing.INVALID);

        assertThat(List.of(console, page))
                .allSatisfy(
                        text -> assertThat(text).contains("too few forks", "FAILED: it threw", "the time was over"));
    }

    @Test
    void shouldShowThePercentilesOfSampledOperations() throws IOException {
        SampleComparison.write(directory);
        final ForkRecord[] forks = SavedComparison.read(directory).benchmarks().stream()
                .flatMap(benchmark -> benchmark.armB().stream())
                .toArray(ForkRecord[]::new);

        tell(List.of(SampleComparison.SAMPLED), forks);

        assertThat(console).containsPattern(" p99.9 +[\\d,]+ ns/op +[\\d,]+ to ");
        assertThat(page).contains("Latency by percentile");
    }

    private Standing tell(final List<String> keys, final ForkRecord... forks) throws IOException {
        final ByteArrayOutputStream out = new ByteArrayOutputStream();
        final Standing standing = new SoloReport("main", keys, List.of(forks))
                .tell(directory, new PrintStream(out, true, StandardCharsets.UTF_8));
        console = out.toString(StandardCharsets.UTF_8);
        page = Files.readString(directory.resolve("index.html"));
        return standing;
    }

    private static ForkRecord fork(final int block, final double cpu, final double queued) {
        final ForkRecord.Iteration iteration =
                new ForkRecord.Iteration(cpu + queued, cpu, 24, 0, null, null, 0.0, 0.0, queued);
        return new ForkRecord(
                ForkRecord.SCHEMA_VERSION,
                block,
                block,
                "B",
                "Sum.of",
                Map.of("name", "<b>"),
                "ns/op",
                100,
                "",
                1,
                List.of(),
                List.of(iteration),
                Map.of(),
                null,
                null);
    }
}
