package io.balsa.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.build.BuildStore;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.fork.ForkFile;
import io.balsa.compare.platform.FileTree;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.testing.EndToEnd;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs Versus as a process, with real forks. An interruption comes as from a terminal: the forks get the signal, too. */
@Timeout(300)
class RealComparisonTest {
    @TempDir
    private Path folder;

    /** The allocated bytes decide, so a busy machine gives the same verdict. */
    @EndToEnd("Versus")
    @Test
    void shouldFailABuildThatAllocatesMore() throws Exception {
        final List<String> arguments = new ArrayList<>(List.of(
                "TurnsBenchmark.allocate",
                "--warmup-iterations=0",
                "--iterations=2",
                "--iteration-ms=10",
                "--minutes=4"));
        for (final String flag : List.of(
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx32m", "-Dturns.notes=" + folder.resolve("notes"))) {
            arguments.addAll(List.of("--old-jvm-arg=" + flag, "--new-jvm-arg=" + flag));
        }
        arguments.add("--new-jvm-arg=-Dturns.bytes=4000000");

        final Process versus = start(2, arguments);
        try {
            assertThat(versus.waitFor())
                    .as(() -> Assertions.contentOf(folder.resolve("log").toFile()))
                    .isOne();
        } finally {
            versus.destroy();
        }

        final Path directory =
                FileTree.list(folder.resolve(".versus/comparisons")).get(0);
        assertThat(folder.resolve("log")).content(StandardCharsets.UTF_8).contains("REGRESSED", "1 allocates more");
        assertThat(directory.resolve("report/index.html")).content().contains("TurnsBenchmark.allocate");
    }

    @Thorough
    @Test
    void shouldReportWhatIsKnownAndRecordNoFailure() throws Exception {
        final Path log = interrupt(2, "2 pairs: ");

        assertThat(log)
                .content(StandardCharsets.UTF_8)
                .contains("ops/s", "INVALID: interrupted", "--resume")
                .containsSubsequence("both builds have the same bytes", "starting the first forks")
                .doesNotContain("FAILED");
        final Path directory =
                FileTree.list(folder.resolve(".versus/comparisons")).get(0);
        assertThat(directory.resolve("report/index.html")).content().contains("Interrupted");
        assertThat(ComparisonDirectory.open(directory).readForks())
                .hasSizeGreaterThanOrEqualTo(4)
                .allMatch(ForkPairs::measured);
    }

    @Thorough
    @Test
    void shouldReportTheForksOfOneBuild() throws Exception {
        final Path log = interrupt(1, "ops/s");

        assertThat(log).content(StandardCharsets.UTF_8).contains("index.html").doesNotContain("FAILED");
        final Path directory = FileTree.list(folder.resolve(".versus/runs")).get(0);
        assertThat(directory.resolve("index.html")).content().contains("FeaturesBenchmark.both");
        assertThat(ForkFile.read(directory.resolve(ForkFile.NAME)))
                .hasSizeBetween(1, 5)
                .allMatch(ForkPairs::measured);
    }

    /** Starts Versus on this many copies of one build. */
    private Process start(final int builds, final List<String> arguments) throws Exception {
        final String classPath = System.getProperty("java.class.path");
        final List<Path> elements = Stream.of(classPath.split(File.pathSeparator, -1))
                .filter(name -> name.matches(".*(test-classes|jmh-core|jopt-simple|commons-math3).*"))
                .map(Path::of)
                .toList();
        final String jar = new BuildStore(folder)
                .keep("build", elements, "build", "", false)
                .jar()
                .toString();
        final List<String> command = new ArrayList<>(List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                Main.class.getName()));
        command.add(builds == 1 ? "run" : "compare");
        command.addAll(Collections.nCopies(builds, jar));
        command.addAll(arguments);
        return new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    /** Runs Versus on this many builds until it has printed a text. Returns the file with its output. */
    private Path interrupt(final int builds, final String awaited) throws Exception {
        final Path log = folder.resolve("log");
        final Process versus = start(
                builds, List.of("FeaturesBenchmark.both", "--warmup-iterations=0", "--iterations=2", "--margin=0.001"));
        try {
            Spin.until(() ->
                    !versus.isAlive() || Assertions.contentOf(log.toFile()).contains(awaited));
            final List<ProcessHandle> forks = versus.descendants().toList();
            versus.destroy();
            forks.forEach(ProcessHandle::destroy);
            versus.waitFor();
        } finally {
            versus.destroyForcibly();
        }
        return log;
    }
}
