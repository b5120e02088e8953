package io.balsa.compare.report.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.build.SameBytes;
import io.balsa.compare.comparison.AllocationChange;
import io.balsa.compare.comparison.ComparisonRecord;
import io.balsa.compare.comparison.ComparisonRecord.ArmRecord;
import io.balsa.compare.comparison.ComparisonRecord.Kind;
import io.balsa.compare.comparison.Judgement;
import io.balsa.compare.comparison.SampleForks;
import io.balsa.compare.environment.Environment;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Margin;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SummaryTest {
    private static final Environment ENVIRONMENT = new Environment(
            Environment.SCHEMA_VERSION,
            "cpu",
            "1-2",
            1,
            1,
            "os",
            "kernel",
            "none",
            "tsc",
            "never",
            0,
            new Environment.DataDisk("/", "ext4", "sda", "rw"),
            new Environment.Jvm("vm", "vendor", "17"),
            List.of(),
            List.of(),
            "c",
            false);

    @Test
    void shouldSayInTheVerdictAndTheTestResultsThatBenchmarksWereLeftOut(@TempDir final Path folder)
            throws IOException {
        final ComparisonRecord record = Judgement.of(
                SampleForks.begun(ComparisonRecord.Kind.BRANCHES, 3)
                        .remarking(List.of(ComparisonRecord.NOT_COMPARED + "it is new: One.b")),
                SampleForks.pairs(4, 1),
                NoiseHistory.NONE);
        final SavedComparison comparison = new SavedComparison(folder, record, List.of(), 8, List.of());

        assertThat(Summary.of(comparison).counts()).endsWith("of 1; other benchmarks were not compared");
        assertThat(ComparisonJUnit.write(comparison)).content().contains("skipped=\"1\"", "One.b");
    }

    @Test
    void shouldBeRegressedWhenAnyBenchmarkIsAndOthersAreUnknown() {
        final Summary summary = summary(
                List.of(
                        verdict("One.a", Outcome.REGRESSED, 0.05),
                        verdict("One.b", Outcome.REGRESSED, 0.2),
                        verdict("One.c", Outcome.UNSTABLE, 0.5)),
                List.of());

        assertThat(summary.standing()).isEqualTo(Standing.REGRESSED);
        assertThat(summary.answer()).isEqualTo("Slower");
        assertThat(summary.counts()).isEqualTo("2 regressed, 1 unstable of 3");
        assertThat(summary.worst()).isEqualTo("worst: One.b: +22.1%, interval +20.9% to +23.4%");
    }

    @Test
    void shouldBeRegressedWhenOnlyAllocationIs() {
        final Summary summary = summary(
                List.of(verdict("One.a", Outcome.IMPROVED, -0.1)),
                List.of(new AllocationChange("One.a", 0, 16, Outcome.REGRESSED)));

        assertThat(summary.standing()).isEqualTo(Standing.REGRESSED);
        assertThat(summary.answer()).isEqualTo("Allocates more");
        assertThat(summary.counts()).isEqualTo("1 improved of 1; 1 allocates more");
        assertThat(summary.worst()).isEqualTo("worst: One.a allocates more: 0.000 B/op to 16.00 B/op");
        assertThat(summary.next()).singleElement().asString().startsWith("Find the code that allocates");
    }

    @Test
    void shouldBeOpenWhenAVerdictIsInconclusive() {
        final Summary summary = summary(
                List.of(
                        verdict("One.a", Outcome.EQUIVALENT, 0),
                        open("One.b", 12),
                        open("One.c", 30),
                        open("One.d", null)),
                List.of());

        assertThat(summary.standing()).isEqualTo(Standing.CANNOT_TELL);
        assertThat(summary.standing()).hasToString("CANNOT TELL");
        assertThat(summary.answer()).isEqualTo("Cannot tell yet");
        assertThat(summary.next())
                .containsExactly(
                        "Continue with --resume --minutes 2: this would probably decide 2 of the inconclusive"
                                + " verdicts.",
                        "Use a quieter machine or a different margin: it would take too many forks to decide 1 of the"
                                + " inconclusive verdicts.");
    }

    @Test
    void shouldRecommendOnlyTheTimeForTheMissingPairs() {
        final ComparisonRecord record = record(
                List.of(verdict("One.a", Outcome.EQUIVALENT, 0), open("One.b", 100), open("One.c", 2)),
                List.of(),
                List.of());

        final Summary summary = summary(record, Map.of("One.a", 30.0, "One.b", 3.0, "One.c", 15.0));

        // The estimate is for 100 pairs of 6 s and 2 pairs of 30 s.
        assertThat(summary.next())
                .containsExactly("Continue with --resume --minutes 11: this would probably decide 2 of the inconclusive"
                        + " verdicts.");
    }

    @Test
    void shouldBeInvalidWhenNothingWasCompared() {
        final Summary summary = summary(List.of(), List.of());

        assertThat(summary.standing()).isEqualTo(Standing.INVALID);
        assertThat(summary.counts()).isEqualTo("nothing was compared");
    }

    @Test
    void shouldBeInvalidWhenForksFailedUnlessABenchmarkRegressed() {
        final List<String> problems = List.of("1 fork failed: benchmark=One.a, first of arm B: exit=134");

        final Summary invalid = summary(List.of(verdict("One.a", Outcome.EQUIVALENT, 0)), List.of(), problems);
        final Summary regressed = summary(List.of(verdict("One.a", Outcome.REGRESSED, 0.1)), List.of(), problems);

        assertThat(invalid.standing()).isEqualTo(Standing.INVALID);
        assertThat(invalid.worst()).isEqualTo("1 fork failed: benchmark=One.a");
        assertThat(invalid.next()).first().asString().startsWith("Solve the problems above");
        assertThat(regressed.standing()).isEqualTo(Standing.REGRESSED);
    }

    @Test
    void shouldPassWhenEverythingIsEqualOrBetter() {
        final Summary summary = summary(
                List.of(verdict("One.a", Outcome.EQUIVALENT, 0.001), verdict("One.b", Outcome.IMPROVED, -0.1)),
                List.of(new AllocationChange("One.a", 16, 0, Outcome.IMPROVED)));

        assertThat(summary.standing()).isEqualTo(Standing.PASS);
        assertThat(summary.counts()).isEqualTo("1 improved, 1 equivalent of 2; 1 allocates less");
        assertThat(summary.answer()).isEqualTo("Faster");
        assertThat(summary.worst()).isEqualTo("faster: One.b: -9.5%, interval -10.4% to -8.6%");
        assertThat(summary.next()).isEmpty();
    }

    @Test
    void shouldNameTheLargestGainsFirstAndCountTheOthers() {
        final List<Verdict> gains = Stream.of(1, 2, 3, 4, 5)
                .map(size -> verdict("One.by" + size, Outcome.IMPROVED, -0.1 * size))
                .toList();

        assertThat(summary(gains, List.of()).worst())
                .containsSubsequence("faster: One.by5: ", "; One.by4: ", "; One.by3: ", "; and 2 more");
    }

    @Test
    void shouldNameTheMarginWhenNothingIsSlower() {
        final Summary summary = summary(List.of(verdict("One.a", Outcome.EQUIVALENT, 0.001)), List.of());

        assertThat(summary.standing()).isEqualTo(Standing.PASS);
        assertThat(summary.answer()).isEqualTo("Not slower by more than 5%");
    }

    @Test
    void shouldAskForNoBenchmarkWhenTheUserHasInterruptedTheFirst() {
        assertThat(summary(List.of(), List.of()).next()).anyMatch(step -> step.contains("at least one benchmark"));
        assertThat(summary(record(List.of(), List.of(), List.of(), true), Map.of())
                        .next())
                .containsExactly("Continue with --resume.");
    }

    @Test
    void shouldNameEqualBytesAsTheReasonOfAPass() {
        final ComparisonRecord passed =
                record(List.of(verdict("One.a", Outcome.EQUIVALENT, 0.001)), List.of(), List.of());

        assertThat(summary(passed.remarking(List.of(SameBytes.UNAFFECTED)), Map.of())
                        .answer())
                .isEqualTo("The same classes and resources");
    }

    private static Summary summary(final List<Verdict> verdicts, final List<AllocationChange> allocations) {
        return summary(verdicts, allocations, List.of());
    }

    private static Summary summary(
            final List<Verdict> verdicts, final List<AllocationChange> allocations, final List<String> problems) {
        return summary(record(verdicts, allocations, problems), Map.of());
    }

    /** Returns the summary of a comparison with one pair of forks per benchmark. A fork takes the given number of seconds, or 1. */
    private static Summary summary(final ComparisonRecord record, final Map<String, Double> seconds) {
        final List<Benchmark> benchmarks = record.verdicts().stream()
                .map(verdict -> Benchmark.of(
                        verdict.key(),
                        List.of(verdict),
                        null,
                        Stream.of("A", "B")
                                .map(arm -> fork(verdict.key(), arm, seconds.getOrDefault(verdict.key(), 1.0)))
                                .toList(),
                        record))
                .toList();
        return Summary.of(new SavedComparison(Path.of(""), record, benchmarks, 2 * benchmarks.size(), List.of()));
    }

    private static ForkRecord fork(final String benchmark, final String arm, final double seconds) {
        return new ForkRecord(
                ForkRecord.SCHEMA_VERSION,
                0,
                0,
                arm,
                benchmark,
                Map.of(),
                "ns/op",
                100,
                "2026-11-25T14:00:00Z",
                seconds,
                List.of(),
                List.of(),
                Map.of(),
                null,
                null);
    }

    private static ComparisonRecord record(
            final List<Verdict> verdicts, final List<AllocationChange> allocations, final List<String> problems) {
        return record(verdicts, allocations, problems, false);
    }

    private static ComparisonRecord record(
            final List<Verdict> verdicts,
            final List<AllocationChange> allocations,
            final List<String> problems,
            final boolean cutShort) {
        return new ComparisonRecord(
                1,
                "id",
                Kind.BRANCHES,
                "2026-11-25T14:00:00Z",
                Question.DEFAULT,
                600,
                20,
                Map.of(),
                new ArmRecord("A", "main", ENVIRONMENT),
                new ArmRecord("B", "branch", ENVIRONMENT),
                verdicts,
                allocations,
                problems,
                List.of(),
                cutShort);
    }

    private static Verdict verdict(final String key, final Outcome outcome, final double effect) {
        return verdict(key, outcome, effect, null);
    }

    private static Verdict open(final String key, final @Nullable Integer more) {
        return verdict(key, Outcome.INCONCLUSIVE, 0.02, more);
    }

    private static Verdict verdict(
            final String key, final Outcome outcome, final double effect, final @Nullable Integer more) {
        final Estimate estimate = new Estimate(effect, effect - 0.01, effect + 0.01, 0.95, 0.01, 20);
        return new Verdict(
                key, outcome, Metric.WALL_TIME, estimate, null, Margin.of(Question.DEFAULT), more, List.of("a reason"));
    }
}
