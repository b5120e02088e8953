package io.balsa.compare.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.SampleForks;
import io.balsa.compare.fork.ForkDetails;
import io.balsa.compare.fork.ForkPlan;
import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ForkRecord.Iteration;
import io.balsa.compare.fork.Stretch;
import io.balsa.compare.verdict.Undisturbed.Finding;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks verdicts against stretches. All changes are in percent, and the old build needs 100 ns. */
class UndisturbedTest {
    private static final ForkRecord FORK = fork(SyntheticForks.iteration(100, 100, 0));

    @ParameterizedTest
    @CsvSource({
        "0, 1, '', MISSING",
        "0, 1, 4, AGREES",
        "0, 1, -8, AGREES",
        "0, 1, -30, HINTS",
        "0, 1, -30 -30.5, CONTRADICTS",
        "0, 1, -40 10 -40 10, AGREES",
        "3, 1, 7, AGREES",
        "0, 1, 7, DISPUTES",
        "0, 1, 50, DISPUTES",
        "0, 1, 50 51, CONTRADICTS",
        "0, 1, 50 5, DISPUTES",
        "0, 1, 12 -9, AGREES",
        "20, 1, 11, AGREES",
        "20, 1, 7, DISPUTES",
        "20, 1, 7 7.1, AGREES",
        "20, 1, 300, AGREES",
        "20, 1, -4 -4.2, CONTRADICTS",
        "20, 30, -4 -4.2, DISPUTES",
        "-20, 1, -8, AGREES",
        "-20, 1, 0 0.2, CONTRADICTS"
    })
    void shouldContradictTheTurnsOnlyOnProof(
            final double turns, final double halfWidth, final String alone, final Finding expected) {
        ForkRecord old = FORK;
        ForkRecord young = FORK;
        for (final String change : alone.isEmpty() ? new String[0] : alone.split(" ", -1)) {
            old = old.with(stretch(100, Map.of()));
            young = young.with(stretch(100 + Double.parseDouble(change), Map.of()));
        }

        assertThat(check(old, young, "b", turns, halfWidth, Question.DEFAULT)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"read, 120, DISPUTES", "p99, 120, AGREES", "p99, 140, DISPUTES"})
    void shouldCheckAMethodOrAPercentileByItsOwnTimeAndMargin(
            final String part, final double ns, final Finding expected) {
        final Question own = part.equals("p99") ? Percentile.P99.ask(Question.DEFAULT) : Question.DEFAULT;

        assertThat(check(
                        FORK.with(stretch(100, Map.of(part, 100.0))),
                        FORK.with(stretch(100, Map.of(part, ns))),
                        "b " + part,
                        0,
                        1,
                        own))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"100, AGREES", "0, DISPUTES"})
    void shouldBlameTheBuildForItsOwnWaitsButNotForThoseForAProcessor(final double queued, final Finding expected) {
        final ForkRecord alone = fork(new Iteration(200, 100, 0, 0, null, null, null, null, queued));

        assertThat(check(FORK.with(Stretch.of(FORK)), FORK.with(Stretch.of(alone)), "b", 0, 1, Question.DEFAULT))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"26, AGREES", "50, CONTRADICTS"})
    void shouldLetTheStretchesReplaceUnstableTurnsWhenTheyShowAnotherEffect(final double ns, final Finding expected) {
        final Estimate estimate = new Estimate(Math.log(0.25), -3, 0, 0.99, 0.5, 4);
        final Verdict verdict = new Verdict(
                "b", Outcome.UNSTABLE, Metric.WALL_TIME, estimate, null, Margin.of(Question.DEFAULT), null, List.of());
        final ForkRecord old = FORK.with(stretch(100, Map.of())).with(stretch(100.1, Map.of()));
        final ForkRecord young = FORK.with(stretch(ns, Map.of())).with(stretch(ns, Map.of()));

        assertThat(Undisturbed.of(new ForkPairs("b", List.of(old), List.of(young), 0, 0), verdict, Question.DEFAULT)
                        .finding())
                .isEqualTo(expected);
    }

    @Test
    void shouldShortenAStretchOnlyWhenTheUserAsksForSpeed() {
        assertThat(Undisturbed.iterations(ForkPlan.parse("Log.append", 6, 3, 100)))
                .isEqualTo(60);
        assertThat(Undisturbed.iterations(ForkPlan.parse("Log.append", 0, 3, 100)))
                .isEqualTo(18);
    }

    private static Finding check(
            final ForkRecord old,
            final ForkRecord young,
            final String key,
            final double turns,
            final double halfWidth,
            final Question own) {
        final double effect = Math.log1p(turns / 100);
        final Estimate estimate =
                new Estimate(effect, effect - halfWidth / 100, effect + halfWidth / 100, 0.99, 0.5, 4);
        final Verdict verdict = new Verdict(
                key, own.answer(estimate), Metric.WALL_TIME, estimate, null, Margin.of(own), null, List.of());
        return Undisturbed.of(new ForkPairs("b", List.of(old), List.of(young), 0, 0), verdict, Question.DEFAULT)
                .finding();
    }

    private static Stretch stretch(final double ns, final Map<String, Double> parts) {
        return new Stretch(false, List.of(ns), List.of(1.0), parts);
    }

    private static ForkRecord fork(final Iteration iteration) {
        return SampleForks.fork(
                0,
                "A",
                "b",
                List.of(iteration),
                new ForkDetails(
                        List.of(1.0), Map.of(), Map.of(), ForkDetails.Fixtures.NONE, false, List.of(), Map.of()));
    }
}
