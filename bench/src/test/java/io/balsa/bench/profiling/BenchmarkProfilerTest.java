package io.balsa.bench.profiling;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.balsa.compare.comparison.Suite;
import io.balsa.compare.flames.BenchmarkProfiler;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.flames.Stacks;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import one.profiler.AsyncProfilerLoader;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs short real forks under the profiler. */
@Slow
class BenchmarkProfilerTest {
    private static final String ODD_FOLDER = "a%2Fb, c;d=%p";
    private static final Path CLASSES = Path.of(System.getProperty("java.class.path"));

    @TempDir
    private Path directory;

    private final Arm arm = new Arm("B", "this work tree", "unknown", CLASSES, Suite.jvmArguments(), false);

    @BeforeEach
    void needProfiler() {
        assumeThat(AsyncProfilerLoader.isSupported())
                .as("a profiler for this system")
                .isTrue();
    }

    private Stacks profile(final String benchmark) throws IOException, InterruptedException {
        final ForkPlan plan = ForkPlan.parse(benchmark, 1, 2, 300);
        return new BenchmarkProfiler(CLASSES, directory.resolve(ODD_FOLDER)).profile(arm, plan, ProfileEvent.CPU);
    }

    @Test
    void shouldShowOnlyFramesOfTheBenchmarkWhenItRuns() throws Exception {
        final List<Stacks> own = new ArrayList<>();

        // The samples count processor time, of which a fork gets little on a busy machine.
        Spin.stepUntil(
                () -> own.add(profile("QuorumBenchmark.committedIndex{voters=7}")
                        .having(stack -> stack.contains("QuorumBenchmark"))),
                () -> own.stream().mapToLong(Stacks::total).sum() > 50);

        assertThat(own)
                .flatMap(stacks -> stacks.weights().keySet())
                .allMatch(stack -> stack.startsWith("io/balsa/bench/jmh/jmh_generated/"));
        assertThat(directory.resolve(ODD_FOLDER)).isEmptyDirectory();
    }

    @Thorough
    @Test
    void shouldSayWhyInOneLineWhenTheBenchmarkThrows() {
        assertThatThrownBy(() -> profile("ThrowingBenchmark.fail"))
                .isInstanceOf(IOException.class)
                .hasMessage("a benchmark cannot be profiled: benchmark=ThrowingBenchmark.fail, build=this work tree,"
                        + " event=cpu, cause=java.lang.IllegalStateException: broken on purpose");
    }

    @Thorough
    @Test
    void shouldSayWhyInOneLineWhenThereIsNoSuchBenchmark() {
        assertThatThrownBy(() -> profile("QuorumBenchmark.none"))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("benchmark=QuorumBenchmark.none")
                .hasMessageContaining("cause=this build does not have the benchmark")
                .hasMessageNotContaining("\n");
    }

    @Thorough
    @Test
    void shouldNameFilesAfterBenchmarkAndParameters() {
        final ForkPlan plan = BenchmarkProfiler.plan("Log.append{shape=3x256 B, sync=no/yes}", 1.2);

        assertThat(BenchmarkProfiler.fileName(plan)).matches("Log.append-shape-3x256_B-sync-no_yes-\\p{XDigit}+");
        assertThat(Stream.of("a_", "a+", "a*", "a".repeat(300), "a".repeat(301))
                        .map(value -> BenchmarkProfiler.fileName(BenchmarkProfiler.plan("A.b{c=" + value + "}", 1))))
                .startsWith("A.b-c-a_")
                .doesNotHaveDuplicates()
                .allMatch(name -> name.length() < 200);
        assertThat(plan.iterations() * plan.iterationMs()).isEqualTo(1_500);
    }
}
