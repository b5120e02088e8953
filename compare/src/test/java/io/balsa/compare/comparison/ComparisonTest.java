package io.balsa.compare.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.build.Edits;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.environment.SampleEnvironment;
import io.balsa.compare.fork.Arm;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the duration of comparisons, and comparisons with a baseline. */
class ComparisonTest {
    private static ComparisonPlan plan(final String benchmarks, final double seconds) {
        return new ComparisonPlan(
                Stream.of(benchmarks.split(";", -1))
                        .map(text -> ForkPlan.parse(text, 14, 10, 100))
                        .toList(),
                seconds,
                Question.DEFAULT,
                Map.of());
    }

    /** Four pairs give p = 2/70 at best, and five 2/252. The benchmarks share an error rate of 0.05. */
    @ParameterizedTest
    @CsvSource({"A.a, 4", "A.a;B.b, 5", "A.a@sample, 4", "A.a;B.b;C.c;D.d;E.e;F.f;G.g, 6"})
    void shouldExceedTheLimitOnlyWhenTheFewestBlocksFitIntoAMinute(final String benchmarks, final int blocks) {
        final ComparisonPlan plan = plan(benchmarks, 0.6);

        assertThat(plan.fewestForAllocation(Question.DEFAULT)).isEqualTo(blocks);
        assertThat(plan.fewestSeconds()).isEqualTo(plan.secondsOf(2 * 6));
        assertThat(plan.secondsAtMost()).isEqualTo(plan.benchmarks().size() == 1 ? 60 : 0.6);
        assertThat(plan(benchmarks, 600).secondsAtMost()).isEqualTo(600);
    }

    @Test
    void shouldSaveTheForksOfBothArmsWhenComparedWithABaseline(@TempDir final Path results) throws IOException {
        final Environment here = SampleEnvironment.of("AMD EPYC", "17");
        final List<ForkRecord> kept = alone(100);
        final Instant startedAt = Instant.parse("2026-11-25T12:00:00Z");
        final ComparisonDirectory directory = ComparisonDirectory.create(results, startedAt, "baseline-master");
        final Comparison comparison = new Comparison(
                directory,
                new Suite(results, results, here),
                startedAt,
                NoiseHistory.NONE,
                plan("Log.append", 60),
                Edits.UNKNOWN);
        final Arm arm = new Arm("B", "this work tree", here.commit(), results, List.of(), false);

        final ComparisonRecord begun = comparison.begin(new Baseline("master", here, kept), arm, 8);
        final List<ForkRecord> before = directory.readForks();
        final ComparisonRecord found = comparison.judge(begun, alone(150));

        assertThat(before).hasSameSizeAs(kept).allMatch(fork -> fork.arm().equals("A"));
        assertThat(directory.read()).isEqualTo(found);
        assertThat(found.problems()).isEmpty();
        assertThat(found.verdicts())
                .singleElement()
                .extracting(Verdict::outcome)
                .isEqualTo(Outcome.REGRESSED);
    }

    private static List<ForkRecord> alone(final double time) {
        return IntStream.range(0, 8)
                .mapToObj(block -> SampleForks.fork(block, "B", time, null))
                .toList();
    }
}
