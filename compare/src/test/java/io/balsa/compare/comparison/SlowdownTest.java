package io.balsa.compare.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.Bisection.Side;
import io.balsa.compare.verdict.Estimate;
import io.balsa.compare.verdict.Margin;
import io.balsa.compare.verdict.Metric;
import io.balsa.compare.verdict.Outcome;
import io.balsa.compare.verdict.Question;
import io.balsa.compare.verdict.Verdict;
import java.io.IOException;
import java.util.List;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which commits have the slowdown that a bisection searches for. */
class SlowdownTest {
    /** The third of ten commits adds 3%, and the eighth adds 15%. */
    @Test
    void shouldFindTheCommitOfTheLargeSlowdownWhenASmallOneCameBefore() throws IOException, InterruptedException {
        final List<String> commits = List.of("0", "1", "2", "3", "4", "5", "6", "7", "8", "9");
        final Slowdown seen = Slowdown.clearest(measured("9"), Question.DEFAULT).orElseThrow();

        assertThat(Bisection.run(commits, (commit, left) -> seen.sideOf(measured(commit))))
                .containsExactly("7");
    }

    private static List<Verdict> measured(final String commit) {
        final int number = Integer.parseInt(commit);
        final double effect = number < 2 ? 0 : number < 7 ? 0.03 : 0.18;
        final Estimate estimate = new Estimate(effect, effect - 0.02, effect + 0.02, 0.95, 0.001, 16);
        return List.of(verdict("One.a", Question.ofPercent(2).answer(estimate), estimate));
    }

    @Test
    void shouldUseTheBenchmarkThatShowedTheSlowdownWhenOthersAreSlowerToo() {
        final Estimate large = new Estimate(0.5, 0.4, 0.6, 0.95, 0.001, 16);
        final Estimate small = new Estimate(0.1, 0.08, 0.12, 0.95, 0.001, 16);
        final Slowdown seen = Slowdown.clearest(
                        List.of(
                                verdict("One.a", Outcome.REGRESSED, small),
                                verdict("One.a p99", Outcome.REGRESSED, large)),
                        Question.DEFAULT)
                .orElseThrow();

        assertThat(seen.key()).isEqualTo("One.a p99");
        assertThat(seen.sideOf(List.of(
                        verdict("One.a", Outcome.REGRESSED, small), verdict("One.a p99", Outcome.REGRESSED, small))))
                .isEqualTo(Side.FAST);
        assertThat(seen.sideOf(List.of(verdict("One.a", Outcome.REGRESSED, small))))
                .isEqualTo(Side.UNCLEAR);
        assertThat(seen.sideOf(List.of(verdict("One.a p99", Outcome.INCONCLUSIVE, small))))
                .isEqualTo(Side.UNCLEAR);
        assertThat(seen.sideOf(List.of())).isEqualTo(Side.BROKEN);
    }

    @ParameterizedTest
    @CsvSource({"1.44, 5, 20", "1.0816, 5, 4", "2.25, 25, 10", "58, 5, 99"})
    void shouldAskOnlyAboutHalfOfTheSlowdown(final double factor, final double ownPercent, final double expected) {
        final Estimate estimate = new Estimate(Math.log(factor), 0.01, 5, 0.95, 0.001, 16);
        final Verdict verdict = new Verdict(
                "One.a",
                Outcome.REGRESSED,
                Metric.WALL_TIME,
                estimate,
                null,
                Margin.of(Question.ofPercent(ownPercent)),
                null,
                List.of());

        assertThat(Slowdown.clearest(List.of(verdict), Question.DEFAULT)
                        .orElseThrow()
                        .marginPercent())
                .isCloseTo(expected, Offset.offset(1e-6));
    }

    @Test
    void shouldFindNothingWhenNothingIsSlower() {
        assertThat(Slowdown.clearest(List.of(), Question.DEFAULT)).isEmpty();
    }

    private static Verdict verdict(final String key, final Outcome outcome, final Estimate estimate) {
        return new Verdict(
                key, outcome, Metric.WALL_TIME, estimate, null, Margin.of(Question.DEFAULT), null, List.of("a reason"));
    }
}
