package io.balsa.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.ComparisonPlan;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRunner;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.verdict.Question;
import io.balsa.testing.Thorough;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs real forks of one build. */
@Thorough
class SoloRunTest {
    private static final Path CLASSES = Path.of(System.getProperty("java.class.path"));

    @TempDir
    private Path directory;

    @Test
    void shouldRunSeveralForksOfEachBenchmarkUnlessItFails() throws Exception {
        final List<ForkPlan> plans = Stream.of("TurnsBenchmark.add", "FeaturesBenchmark.both")
                .map(name -> ForkPlan.parse(name, 0, 2, 10))
                .toList();
        final List<String> flags =
                List.of("-XX:TieredStopAtLevel=1", "-Dturns.fails=true", "-Dturns.notes=" + directory.resolve("notes"));

        final SoloRun run = SoloRun.measure(
                new ForkRunner(CLASSES, directory),
                new Arm("B", "main", "unknown", CLASSES, flags, false),
                new ComparisonPlan(plans, 600, Question.DEFAULT, Map.of()),
                directory.resolve("runs"));

        assertThat(run.standing()).isEqualTo(Standing.INVALID);
        assertThat(run.forks())
                .hasSize(1 + 6)
                .filteredOn(fork -> fork.failure() != null)
                .hasSize(1);
        try (Stream<Path> runs = Files.list(directory.resolve("runs"))) {
            final Path saved = runs.findFirst().orElseThrow();
            assertThat(ForkFile.read(saved.resolve(ForkFile.NAME))).hasSize(1 + 6);
            assertThat(saved.resolve("index.html")).content().contains("FAILED: ", " read</td>", ">fork 6<");
        }
    }
}
