package io.balsa.compare.comparison;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.compare.build.SameBytes;
import io.balsa.compare.comparison.ComparisonRecord.Kind;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.Stretch;
import io.balsa.compare.report.comparison.Standing;
import io.balsa.compare.verdict.NoiseHistory;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which forks run when a comparison is continued. */
class ContinuationTest {
    private static final ComparisonRecord BEGUN = SampleForks.begun(Kind.BRANCHES, 6);

    static ComparisonPlan plan(final String... benchmarks) {
        return new ComparisonPlan(
                Stream.of(benchmarks).map(ContinuationTest::benchmark).toList(), 60, Question.DEFAULT, Map.of());
    }

    @Test
    void shouldRunABenchmarkWhenTheComparisonWasKilledBeforeItsFirstFork() throws IOException {
        final Continuation next = new Continuation(BEGUN, SampleForks.pairs(1, 1), plan("Log.append", "Log.read"));

        assertThat(next.open(List.of())).extracting(ForkPlan::key).containsExactly("Log.append", "Log.read");
    }

    @Test
    void shouldRunEnoughBlocksForAResultWhenTheComparisonWasKilledEarly() throws IOException {
        assertThat(new Continuation(BEGUN, SampleForks.pairs(2, 1), plan("Log.append"))
                        .of(benchmark("Log.append"), List.of())
                        .missingPairs())
                .isEqualTo(2);
        assertThat(new Continuation(BEGUN, SampleForks.pairs(9, 1), plan("Log.append"))
                        .of(benchmark("Log.append"), List.of())
                        .missingPairs())
                .isZero();
    }

    @Test
    void shouldNotRunABenchmarkWhenItsResultIsPreciseAndClear() throws IOException {
        final List<ForkRecord> forks = around(1, 0, 12);

        assertThat(new Continuation(judged(forks), forks, plan("Log.append")).open(List.of()))
                .isEmpty();
    }

    @Test
    void shouldRunTheAdvisedForksWhenAPreciseResultIsCloseToTheMargin() throws IOException {
        final List<ForkRecord> forks = around(1.045, 0, 12);
        final Verdict verdict = judged(forks).verdicts().get(0);
        final int more = Objects.requireNonNull(verdict.morePairs());

        final Continuation next = new Continuation(judged(forks), forks, plan("Log.append"));

        assertThat(verdict.outcome()).isEqualTo(Outcome.INCONCLUSIVE);

        assertThat(next.open(List.of())).hasSize(1);
        assertThat(next.of(benchmark("Log.append"), around(1.045, 12, more - 1)).isKnown())
                .isFalse();
        assertThat(next.of(benchmark("Log.append"), around(1.045, 12, more)).isKnown())
                .isTrue();
    }

    @Test
    void shouldRefuseWhenAForkHasFailed() {
        final List<ForkRecord> forks = SampleForks.pairs(6, 1);
        forks.add(SampleForks.fork(6, "A", 100, "the fork ended with 137"));

        assertThatThrownBy(() -> new Continuation(BEGUN, forks, plan("Log.append")))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("the fork ended with 137", "compare again without --resume");
    }

    @Test
    void shouldEndAfterTheFewestPairsWhenASlowdownIsCertain() {
        final Continuation first = new Continuation(BEGUN, plan("Log.append"));

        assertThat(first.open(around(1.3, 0, 2))).hasSize(1);
        assertThat(first.open(around(1.3, 0, 3))).isEmpty();
        assertThat(first.open(around(1.055, 0, 6))).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "1.02, 1.2, 6, EQUIVALENT, 0",
        "1.2, 0.9, 6, INCONCLUSIVE, 1",
        "9.5, 9.5, 6, REGRESSED, 0",
        "1, 1, 3, INCONCLUSIVE, 1"
    })
    void shouldLetEqualBytesDecideOnlyWhatTheForksLeaveOpen(
            final double slowdown, final double disturbed, final int pairs, final Outcome expected, final int open) {
        final List<ForkRecord> forks = new ArrayList<>(around(slowdown, 3, pairs - 1));
        forks.addAll(around(disturbed, 17, 1));
        final Continuation same = new Continuation(BEGUN.remarking(List.of(SameBytes.UNAFFECTED)), plan("Log.append"));

        assertThat(same.open(forks)).hasSize(open);
        assertThat(same.completed(judged(forks), forks).verdicts())
                .extracting(Verdict::outcome)
                .containsExactly(expected);
    }

    @Test
    void shouldPassEarlyOnlyWhenABenchmarkLoadsNoChangedClass() {
        final Continuation needs = new Continuation(BEGUN, plan("Log.append"));
        assertThat(needs.open(around(1, 0, 6))).hasSize(1);

        needs.knowing("Log.append"::equals);

        assertThat(needs.open(around(1, 0, 6))).isEmpty();
        assertThat(needs.open(around(1.06, 0, 6))).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"100, true", "130, false", "70, false"})
    void shouldEndAtAProvenSlowdownUnlessAnotherBenchmarkLooksChanged(final double time, final boolean ends) {
        final Continuation needs = new Continuation(BEGUN, plan("Log.append", "Log.a", "Log.b", "Log.c"));
        final List<ForkRecord> forks = around(1.3, 0, 9);
        for (final String name : List.of("Log.a", "Log.b", "Log.c")) {
            forks.add(SampleForks.fork(
                    0, "A", name, new ForkRecord.Iteration(100, 100, 0, 0, null, null, 0, null), Map.of()));
            forks.add(SampleForks.fork(
                    0, "B", name, new ForkRecord.Iteration(time, time, 0, 0, null, null, 0, null), Map.of()));
        }

        assertThat(needs.open(forks).isEmpty()).isEqualTo(ends);
        assertThat(needs.of(benchmark("Log.a"), forks).isUrgent()).isEqualTo(!ends);
        assertThat(needs.completed(judged(forks), forks).verdicts())
                .extracting(Verdict::outcome)
                .containsExactly(Outcome.REGRESSED, Outcome.INCONCLUSIVE, Outcome.INCONCLUSIVE, Outcome.INCONCLUSIVE);
    }

    @Test
    void shouldEndAtAProvenSlowdownAlthoughManyBenchmarksHaveNotRun() {
        final Continuation needs = new Continuation(BEGUN, plan("Log.append", "Log.a", "Log.b", "Log.c"));

        assertThat(needs.open(around(1.3, 0, 2))).hasSize(4);
        assertThat(needs.open(around(1.3, 0, 4))).isEmpty();
    }

    @Test
    void shouldTellTheEstimateTheIntervalAndTheStateSoFar() {
        final Continuation needs = new Continuation(BEGUN, plan("Log.append"));

        assertThat(needs.of(benchmark("Log.append"), around(1.3, 0, 1)).state())
                .isEqualTo("100.0 to 128.6 ns/op, +28.6%, 1 pair: nothing is certain yet");
        assertThat(needs.of(benchmark("Log.append"), around(1, 0, 3)).state())
                .endsWith("-1.1%, 3 pairs: not slower by more than 0.3%");
        assertThat(List.of(4, 5))
                .as("no check is due after five pairs")
                .allSatisfy(pairs -> assertThat(needs.of(benchmark("Log.append"), around(1.02, 0, pairs))
                                .state())
                        .endsWith("not slower by more than 1.9%"));
        assertThat(needs.of(benchmark("Log.append"), around(1.3, 0, 3)).state())
                .endsWith("3 pairs: slower by at least 27.5%; REGRESSED");
    }

    @ParameterizedTest
    @CsvSource({"A, 2, CANNOT_TELL, 0", "A, 1, INVALID, 1", "B, 2, INVALID, 1", "AB, 2, INVALID, 1"})
    void shouldTreatARepairedBenchmarkAsANewOne(
            final String failing, final int pairs, final Standing alone, final int open) {
        final List<ForkRecord> forks = SampleForks.pairs(pairs, 1).stream()
                .map(fork ->
                        SampleForks.fork(fork.block(), fork.arm(), 100, failing.contains(fork.arm()) ? "a bug" : null))
                .toList();
        final Continuation needs = new Continuation(BEGUN, plan("Log.append"));

        assertThat(needs.open(forks)).hasSize(open);
        assertThat(Standing.of(needs.completed(judged(forks), forks))).isEqualTo(alone);
    }

    @Test
    void shouldGiveUpWhenAllPairsButTheFirstFail() {
        final List<ForkRecord> forks = SampleForks.pairs(6, 1).stream()
                .map(fork -> SampleForks.fork(
                        fork.block(),
                        fork.arm(),
                        100,
                        fork.block() > 0 && fork.arm().equals("B") ? "a bug" : null))
                .toList();
        final Continuation needs = new Continuation(BEGUN, plan("Log.append"));

        assertThat(needs.open(forks)).isEmpty();
        assertThat(Standing.of(needs.completed(judged(forks), forks))).isEqualTo(Standing.INVALID);
    }

    @Test
    void shouldWithholdABoundThatLaterPairsContradict() {
        final List<ForkRecord> forks = around(1, 0, 12);
        forks.addAll(around(1.3, 12, 11));

        assertThat(new Continuation(BEGUN, plan("Log.append"))
                        .of(benchmark("Log.append"), forks)
                        .state())
                .endsWith("+1.4%, 23 pairs: nothing is certain yet");
    }

    /** An iteration of A has 100 operations. So 10 bytes in each can be those of JMH, which half as many operations share in B. */
    @ParameterizedTest
    @CsvSource({"20, 0", "900, 1"})
    void shouldGoOnAfterAProvenSlowdownOnlyToProveMoreAllocation(final double bytes, final int open) {
        final List<ForkRecord> forks = SampleForks.pairs(3, 2).stream()
                .map(fork -> {
                    final double ns = 1e4 * fork.iterations().get(0).time();
                    return SampleForks.fork(
                            fork.block(),
                            fork.arm(),
                            fork.benchmark(),
                            new ForkRecord.Iteration(
                                    ns, ns, fork.arm().equals("A") ? 10 : bytes, 0, null, null, 0, null),
                            Map.of());
                })
                .toList();

        assertThat(new Continuation(BEGUN, plan("Log.append")).open(confirmed(forks)))
                .hasSize(open);
    }

    /** With this warm-up, no late turns are needed. */
    private static ForkPlan benchmark(final String text) {
        return ForkPlan.parse(text, 4, 20, 100);
    }

    private static ComparisonRecord judged(final List<ForkRecord> forks) {
        return Judgement.of(BEGUN, forks, NoiseHistory.NONE);
    }

    /** Returns pairs whose ratios differ from the slowdown by up to 1.4%. */
    private static List<ForkRecord> around(final double slowdown, final int firstBlock, final int blocks) {
        final List<ForkRecord> forks = new ArrayList<>();
        for (int block = firstBlock; block < firstBlock + blocks; block++) {
            forks.add(SampleForks.fork(block, "A", 100, null));
            forks.add(SampleForks.fork(block, "B", 100 * slowdown + 0.25 * (block % 12 - 5.5), null));
        }
        return confirmed(forks);
    }

    /** Gives each fork a stretch that agrees with its turns. */
    private static List<ForkRecord> confirmed(final List<ForkRecord> forks) {
        return new ArrayList<>(forks.stream()
                .map(fork -> fork.with(
                        new Stretch(false, List.of(fork.iterations().get(0).time()), List.of(1.0), Map.of())))
                .toList());
    }
}
