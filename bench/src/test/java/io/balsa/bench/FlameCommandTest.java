package io.balsa.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.ComparisonRecord.ArmRecord;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.SampleEnvironment;
import io.balsa.compare.flames.ProfileEvent;
import io.balsa.compare.flames.RegressionFlames;
import io.balsa.compare.flames.Stacks;
import io.balsa.compare.verdict.Margin;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Verdict;
import io.balsa.testing.Slow;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests invalid options for flame graphs, and the flame graphs of a comparison. */
class FlameCommandTest {
    @Slow
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        flame --tail 100               | --tail must be above 0 and below 100: found=100.0
        flame --tail 0                 | --tail must be above 0 and below 100: found=0.0
        flame --tail 99 Log.append     | --load and --tail do not take benchmarks: found=Log.append
        flame --load Log.append        | --load and --tail do not take benchmarks: found=Log.append
        flame --load --outstanding 0   | --outstanding must be above 0: found=0
        flame appendd                  | no such benchmark: appendd; similar names: LogAppendBenchmark.append
        flame append --event gpu       | --event: no such event: found=gpu, expected=cpu, wall, alloc, lock
        flame append --seconds 0       | --seconds must be above 0 and at most 3600: found=0.0
        flame --into none              | --into must be the directory of a run or a comparison: found=none
        diff-flame A B appendd         | no such benchmark: appendd; similar names: LogAppendBenchmark.append
        diff-flame A B Log.a --forks 0 | --forks must be above 0: found=0
        """)
    void shouldExplainTheErrorWhenArgumentsAreInvalid(final String arguments, final String expected) {
        final StringWriter errors = new StringWriter();

        final int code =
                Main.commandLine().setErr(new PrintWriter(errors, true)).execute(arguments.split(" +", -1));

        assertThat(errors.toString()).contains(expected).contains("--help");
        assertThat(errors.toString().lines()).hasSize(1);
        assertThat(code).isEqualTo(Main.EXIT_USAGE);
    }

    @Test
    void shouldWarnOnlyOfTheSideWhoseCodeWasCold() throws Exception {
        final Stacks warm = Stacks.parse("io/balsa/Log.append 99\nCompileBroker::compiler_thread_loop 1\n");
        final Stacks cold = Stacks.parse("io/balsa/Log.append 60\nCompileBroker::compiler_thread_loop 40\n");

        assertThat(DiffFlameCommand.summarize(warm, cold, ProfileEvent.CPU))
                .singleElement()
                .asString()
                .startsWith("new: COLD CODE: the JIT compiler used 40.0%");
    }

    @Test
    void shouldDrawFlameGraphsWhenBenchmarksRegressed() {
        final ComparisonRecord found = comparison(
                List.of(
                        verdict("Log.slow{size=1}", Outcome.REGRESSED),
                        verdict("Log.slow{size=16}", Outcome.INCONCLUSIVE),
                        verdict("Log.tail", Outcome.EQUIVALENT),
                        verdict("Log.tail p99", Outcome.REGRESSED)),
                List.of(
                        new AllocationChange("Log.slow{size=1}", 0, 24, Outcome.REGRESSED),
                        new AllocationChange("Log.slow{size=16}", 0, 24, Outcome.REGRESSED),
                        new AllocationChange("Log.tail", 24, 0, Outcome.IMPROVED)));

        assertThat(RegressionFlames.worse(found, "Log.slow{size=1}"))
                .containsExactly(ProfileEvent.CPU, ProfileEvent.ALLOC);
        assertThat(RegressionFlames.worse(found, "Log.slow{size=16}")).containsExactly(ProfileEvent.ALLOC);
        assertThat(RegressionFlames.worse(found, "Log.tail")).containsExactly(ProfileEvent.CPU);
        assertThat(RegressionFlames.worse(found, "Log.other")).isEmpty();
    }

    private static Verdict verdict(final String key, final Outcome outcome) {
        return new Verdict(key, outcome, Metric.WALL_TIME, null, null, Margin.of(Question.DEFAULT), null, List.of());
    }

    private static ComparisonRecord comparison(final List<Verdict> verdicts, final List<AllocationChange> allocations) {
        final Environment environment = SampleEnvironment.of("cpu", "17");
        return new ComparisonRecord(
                ComparisonRecord.SCHEMA_VERSION,
                "id",
                ComparisonRecord.Kind.BRANCHES,
                "2026-11-25T12:00:00Z",
                Question.DEFAULT,
                1,
                20,
                Map.of(),
                new ArmRecord("A", "main", environment),
                new ArmRecord("B", "branch", environment),
                verdicts,
                allocations,
                List.of(),
                List.of(),
                false);
    }
}
