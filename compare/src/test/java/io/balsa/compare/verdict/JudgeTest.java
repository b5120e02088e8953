package io.balsa.compare.verdict;

import static io.balsa.compare.verdict.Outcome.EQUIVALENT;
import static io.balsa.compare.verdict.Outcome.IMPROVED;
import static io.balsa.compare.verdict.Outcome.INCONCLUSIVE;
import static io.balsa.compare.verdict.Outcome.REGRESSED;
import static io.balsa.compare.verdict.Outcome.UNSTABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ForkRecord.Iteration;
import io.balsa.compare.verdict.SyntheticForks.Habits;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class JudgeTest {
    private static final Habits NOISY = new Habits(0.02, 0, 0, 0, 0, 0);

    @Test
    void shouldGiveTheReasonsWhenABenchmarkRegressed() {
        final Verdict verdict = paired(forks(20, 1.1, NOISY, 1));

        assertThat(verdict.outcome()).isEqualTo(REGRESSED);
        assertThat(verdict.metric()).isEqualTo(Metric.PROCESSOR_TIME);
        assertThat(verdict.morePairs()).isNull();
        assertThat(verdict.reasons().get(0))
                .matches("processor time, new against old: \\+\\d+\\.\\d%, interval \\+.*% to \\+.*%, p .*, n 20");
        assertThat(verdict.reasons().get(1)).isEqualTo("margin: 5%");
    }

    @Test
    void shouldReturnTheOppositeVerdictWhenArmsAreSwapped() {
        final List<ForkRecord> forks = forks(20, 1.1, NOISY, 1);

        final Verdict verdict =
                Judge.paired(ForkPairs.of(forks, "B", "A").get(0), Question.DEFAULT, Question.CONFIDENCE);

        assertThat(verdict.outcome()).isEqualTo(IMPROVED);
    }

    @Test
    void shouldRecommendANumberOfForksWhenInconclusive() {
        final Verdict few = paired(scattered(10));
        assertThat(few.outcome()).isEqualTo(INCONCLUSIVE);
        final int more = few.morePairs() == null ? 0 : few.morePairs();
        assertThat(more).isBetween(1, 90);
        assertThat(few.reasons()).contains("about " + more + " more pairs of forks would decide this");

        final Verdict enough = paired(scattered(2 * (10 + more)));

        assertThat(enough.outcome()).isEqualTo(EQUIVALENT);
    }

    @Test
    void shouldBeUnstableWhenThereAreTooFewPairs() {
        final Verdict verdict = paired(forks(2, 2, NOISY, 1));

        assertThat(verdict.outcome()).isEqualTo(UNSTABLE);
        assertThat(verdict.estimate()).isNull();
        assertThat(verdict.reasons()).containsExactly("too few pairs of forks: found=2, expected=3");
    }

    @Test
    void shouldJudgeTheCompletePairsWhenForksFailed() {
        final List<ForkRecord> forks = changed(
                forks(20, 2, NOISY, 1), fork -> fork.block() < 5 && fork.arm().equals("B") ? failed(fork) : fork);

        final Verdict verdict = paired(forks);

        assertThat(verdict.outcome()).isEqualTo(REGRESSED);
        assertThat(verdict.reasons())
                .contains("5 forks without a partner are ignored")
                .anyMatch(reason -> reason.startsWith("5 of 40 forks failed"));
    }

    @Test
    void shouldBeUnstableWhenOneArmIsStillWarmingUp() {
        final List<ForkRecord> forks = changed(
                forks(20, 2, NOISY, 1), fork -> fork.arm().equals("B") ? withIterations(fork, slowFirst(fork)) : fork);

        final Verdict verdict = paired(forks);

        assertThat(verdict.outcome()).isEqualTo(UNSTABLE);
        assertThat(verdict.reasons().get(0))
                .matches(
                        "the difference between new and old changed by [\\d.]+× down during the measurement; warm up longer");
    }

    @Test
    void shouldBeRegressedWhenASlowdownOnlyGrows() {
        final List<ForkRecord> forks = changed(
                forks(20, 2, NOISY, 10), fork -> fork.arm().equals("A") ? withIterations(fork, slowFirst(fork)) : fork);

        assertThat(paired(forks).outcome()).isEqualTo(REGRESSED);
    }

    @Test
    void shouldReportTwoGroupsOfForks() {
        final Verdict verdict = paired(forks(20, 1, new Habits(0.002, 0, 0.5, 0.4, 0, 0), 1));

        assertThat(verdict.outcome()).isEqualTo(INCONCLUSIVE);
        assertThat(verdict.reasons()).anyMatch(reason -> reason.contains("form two groups"));
    }

    @Test
    void shouldUseWallTimeWhenAnArmWaits() {
        assertThat(paired(forks(20, 1.1, NOISY, 0.5)).metric()).isEqualTo(Metric.WALL_TIME);

        final List<ForkRecord> waiting =
                changed(forks(20, 1, NOISY, 1), fork -> fork.arm().equals("B") ? slower(fork, 1.5) : fork);
        final Verdict verdict = paired(waiting);

        assertThat(verdict.metric()).isEqualTo(Metric.WALL_TIME);
        assertThat(verdict.outcome()).isEqualTo(REGRESSED);
    }

    @Test
    void shouldUseProcessorTimeWhenOtherProcessesDelayTheBenchmark() {
        final Habits crowded = new Habits(0.02, 0, 0, 0, 0.3, 0.5);

        assertThat(paired(forks(20, 1, crowded, 1)).metric()).isEqualTo(Metric.PROCESSOR_TIME);
    }

    @Test
    void shouldUseWallTimeWhenOtherThreadsComputeToo() {
        assertThat(paired(forks(20, 1, NOISY, 1.6)).metric()).isEqualTo(Metric.WALL_TIME);
    }

    @Test
    void shouldHaveNoSecondMetricWhenProcessorTimeWasNotMeasured() {
        final Verdict verdict = paired(forks(20, 1.1, NOISY, 0));

        assertThat(verdict.outcome()).isEqualTo(REGRESSED);
        assertThat(verdict.metric()).isEqualTo(Metric.WALL_TIME);
        assertThat(verdict.twin()).isNull();
    }

    @Test
    void shouldCountAForkAsFailedWhenAnIterationHasNoTime() {
        final List<ForkRecord> forks = changed(
                forks(20, 1, NOISY, 1), fork -> fork.block() < 3 ? slower(fork, Double.POSITIVE_INFINITY) : fork);

        assertThat(paired(forks).reasons()).anyMatch(reason -> reason.startsWith("6 of 40 forks failed"));
    }

    @Test
    void shouldFailWhenOnlyWallTimeGotClearlyWorse() {
        final List<ForkRecord> forks = changed(
                forks(40, 1, SyntheticForks.CALM, 1), fork -> fork.arm().equals("B") ? slower(fork, 1.08) : fork);

        assertThat(paired(forks))
                .extracting(Verdict::metric, Verdict::outcome)
                .containsExactly(Metric.WALL_TIME, Outcome.REGRESSED);
    }

    @Test
    void shouldNotPassWhenOnlyWallTimeGotWorse() {
        final List<ForkRecord> forks = changed(
                forks(40, 1, SyntheticForks.CALM, 1),
                fork -> fork.arm().equals("B") ? slower(fork, fork.block() % 2 == 0 ? 1.01 : 1.1) : fork);

        final Verdict verdict = paired(forks);

        assertThat(verdict.metric()).isEqualTo(Metric.PROCESSOR_TIME);
        assertThat(verdict.outcome()).isEqualTo(INCONCLUSIVE);
        assertThat(verdict.reasons().get(0))
                .startsWith("the metrics disagree: processor time gives EQUIVALENT, but wall time gives REGRESSED");
        assertThat(verdict.reasons()).noneMatch(reason -> reason.contains("more forks"));
    }

    @Test
    void shouldWidenTheIntervalWhenForksAreFromTwoSessions() {
        final List<Session> sessions = IntStream.range(0, 12)
                .mapToObj(i -> {
                    // The commits differ greatly. Only the differences between sessions of the same commit count.
                    final double level = 100 * (1 + i / 3) * (1 + 0.01 * (i % 3));
                    return new Session("commit " + i / 3, Map.of("b.time", level, "b.cpu", level));
                })
                .toList();
        final NoiseHistory known = NoiseHistory.NONE.with(sessions);

        assertThat(unpaired(1.3, NoiseHistory.NONE).outcome()).isEqualTo(REGRESSED);
        assertThat(unpaired(1.15, NoiseHistory.NONE).outcome()).isEqualTo(INCONCLUSIVE);
        assertThat(unpaired(1.15, known).outcome()).isEqualTo(REGRESSED);
        assertThat(unpaired(1.04, known).outcome()).isEqualTo(INCONCLUSIVE);
        assertThat(unpaired(1.3, NoiseHistory.NONE).reasons())
                .anyMatch(reason -> reason.contains("estimated from a guess; to measure the noise"));
        assertThat(unpaired(1.3, known).reasons()).anyMatch(reason -> reason.contains("8 repetitions and a guess"));
        assertThat(Judge.unpaired("b", arm(forks(20, 1, NOISY, 1), "A"), List.of(), Question.DEFAULT, known)
                        .outcome())
                .isEqualTo(UNSTABLE);
    }

    @Test
    void shouldUseAMarginOfATenthWhenForksAreFromTwoSessions() {
        final List<List<ForkRecord>> recordings =
                List.of(new SyntheticForks(200, SyntheticForks.CALM, 1).run(120, Map.of("A", 1.0, "B", 1.0), "b"));

        final Verdict same = unpaired(1, NoiseHistory.of(recordings, "A"));

        assertThat(same.outcome()).isEqualTo(EQUIVALENT);
        assertThat(same.reasons()).contains("margin: 10%");
    }

    @Test
    void shouldFailWhenAnArmRanTwiceInABlock() {
        final List<ForkRecord> forks = new ArrayList<>(forks(1, 1, NOISY, 1));
        forks.addAll(forks(1, 1, NOISY, 1));

        assertThatThrownBy(() -> ForkPairs.of(forks, "A", "B"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("a build ran a benchmark twice in a pair: build=old, benchmark=b, pair=0");
    }

    private static List<ForkRecord> forks(
            final int blocks, final double slowdown, final Habits habits, final double processorShare) {
        return new SyntheticForks(111, habits, processorShare).run(blocks, Map.of("A", 1.0, "B", slowdown), "b");
    }

    /** Returns forks of identical code. The first pairs look slower by chance. */
    private static List<ForkRecord> scattered(final int blocks) {
        return new SyntheticForks(16, new Habits(0.05, 0, 0, 0, 0, 0), 1).run(blocks, Map.of("A", 1.0, "B", 1.0), "b");
    }

    private static Verdict paired(final List<ForkRecord> forks) {
        return Judge.paired(ForkPairs.of(forks, "A", "B").get(0), Question.DEFAULT, Question.CONFIDENCE);
    }

    private static Verdict unpaired(final double slowdown, final NoiseHistory history) {
        return Judge.unpaired(
                "b",
                arm(forks(20, 1, NOISY, 1), "A"),
                arm(forks(20, slowdown, NOISY, 1), "B"),
                Question.DEFAULT,
                history);
    }

    private static List<ForkRecord> arm(final List<ForkRecord> forks, final String arm) {
        return forks.stream().filter(fork -> fork.arm().equals(arm)).toList();
    }

    private static List<ForkRecord> changed(final List<ForkRecord> forks, final UnaryOperator<ForkRecord> change) {
        return forks.stream().map(change).toList();
    }

    /** Returns a copy of the fork that waits, so its wall time is longer. */
    private static ForkRecord slower(final ForkRecord fork, final double factor) {
        return withIterations(
                fork,
                fork.iterations().stream()
                        .map(i -> SyntheticForks.iteration(factor * i.time(), i.cpu(), 0))
                        .toList());
    }

    /** Returns the same iterations, but the first ones took longer. */
    private static List<Iteration> slowFirst(final ForkRecord fork) {
        return IntStream.range(0, fork.iterations().size())
                .mapToObj(i -> {
                    final Iteration same = fork.iterations().get(i);
                    return SyntheticForks.iteration((i < 2 ? 2 : 1) * same.time(), same.cpu(), 0);
                })
                .toList();
    }

    private static ForkRecord withIterations(final ForkRecord fork, final List<Iteration> iterations) {
        return SyntheticForks.measuredAs(fork, fork.warmup(), iterations);
    }

    private static ForkRecord failed(final ForkRecord fork) {
        return withIterations(fork, List.of());
    }
}
