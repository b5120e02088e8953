package io.balsa.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.build.BuildStore;
import io.balsa.compare.comparison.ComparisonDirectory;
import io.balsa.compare.platform.FileTree;
import io.balsa.compare.verdict.ForkPairs;
import io.balsa.testing.Spin;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Ends a real comparison as a terminal does: the forks get the signal, too. */
@EnabledIfSystemProperty(named = "balsa.thorough", matches = "true")
@Timeout(300)
class InterruptedComparisonTest {
    @Test
    void shouldReportWhatIsKnownAndRecordNoFailure(@TempDir final Path folder) throws Exception {
        final String classPath = System.getProperty("java.class.path");
        final List<Path> elements = Stream.of(classPath.split(File.pathSeparator, -1))
                .filter(name -> name.matches(".*(test-classes|jmh-core|jopt-simple|commons-math3).*"))
                .map(Path::of)
                .toList();
        final String jar = new BuildStore(folder)
                .keep("build", elements, "build", "", false)
                .jar()
                .toString();
        final Path log = folder.resolve("log");
        final Process versus = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        classPath,
                        Main.class.getName(),
                        jar,
                        jar,
                        "FeaturesBenchmark.both",
                        "--warmup-iterations=0",
                        "--iterations=2",
                        "--margin=0.001")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Spin.until(() ->
                    !versus.isAlive() || Assertions.contentOf(log.toFile()).contains("2 pairs: "));
            final List<ProcessHandle> forks = versus.descendants().toList();
            versus.destroy();
            forks.forEach(ProcessHandle::destroy);
            versus.waitFor();
        } finally {
            versus.destroyForcibly();
        }

        assertThat(log)
                .content(StandardCharsets.UTF_8)
                .contains("ops/s", "INVALID: interrupted", "--resume")
                .doesNotContain("FAILED");
        final Path directory =
                FileTree.list(folder.resolve(".versus/comparisons")).get(0);
        assertThat(directory.resolve("report/index.html")).content().contains("Interrupted");
        assertThat(ComparisonDirectory.open(directory).readForks())
                .hasSizeGreaterThanOrEqualTo(4)
                .allMatch(ForkPairs::measured);
    }
}
