package io.balsa.compare.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.comparison.NextPair.Candidate;
import io.balsa.compare.fork.ForkPlan;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the order in which benchmarks get their pairs. Each pair takes ten seconds. */
class NextPairTest {
    private static final double SAME = -0.05;

    @Test
    void shouldGiveFirstPairsInTheOrderOfThePlanHoweverShortTheTimeIs() {
        assertThat(next(1, one("a", 1, SAME), one("z", 0, Double.NaN), one("b", 0, Double.NaN)))
                .isEqualTo("z");
    }

    @ParameterizedTest
    @CsvSource({"600", "25", "1", "-5"})
    void shouldRunASuspectBeforeAllOthersHoweverShortTheTimeIs(final double leftSeconds) {
        assertThat(next(leftSeconds, one("same", 1, SAME), one("new", 0, Double.NaN), one("slow", 1, 1.6)))
                .isEqualTo("slow");
    }

    @Test
    void shouldRunTheSlowestSuspectFirst() {
        assertThat(next(600, one("slow", 1, 0.1), one("slowest", 2, 1), one("slower", 1, 0.5)))
                .isEqualTo("slowest");
    }

    @ParameterizedTest
    @CsvSource({"3, 0.01, noisy", "4, 0.01, new", "11, 0.2, noisy", "12, 0.2, new"})
    void shouldNotLetAnUnprovenSuspectTakeAllTheTime(final int pairs, final double excess, final String expected) {
        assertThat(next(600, one("noisy", pairs, excess), one("new", 0, Double.NaN)))
                .isEqualTo(expected);
    }

    @Test
    void shouldRunTheOthersInRoundsAndThoseThatLookChangedFirst() {
        final Candidate faster = new Candidate(plan("faster"), 3, 1, -0.5, true, 10);

        assertThat(next(600, one("a", 2, SAME), one("b", 1, SAME), one("c", 1, SAME)))
                .isEqualTo("b");
        assertThat(next(600, one("a", 1, SAME), faster)).isEqualTo("faster");
    }

    @Test
    void shouldCompleteSomeBenchmarksWhenTheTimeCannotHoldAll() {
        assertThat(next(35, one("a", 2, SAME), one("b", 1, SAME))).isEqualTo("a");
        assertThat(next(5, one("enough", 5, SAME), one("lacking", 1, SAME))).isEqualTo("lacking");
    }

    @Test
    void shouldUseTheTimeBeyondTheLimitOnlyForMissingPairs() {
        assertThat(NextPair.choose(List.of(one("a", 4, SAME), one("slow", 4, 1)), -1, 50))
                .isEmpty();
        assertThat(NextPair.choose(List.of(one("a", 3, SAME)), -1, 50)).contains(plan("a"));
    }

    private static String next(final double leftSeconds, final Candidate... open) {
        return NextPair.choose(List.of(open), leftSeconds, leftSeconds)
                .orElseThrow()
                .key()
                .substring("Log.".length());
    }

    private static Candidate one(final String name, final int pairs, final double excess) {
        return new Candidate(plan(name), pairs, Math.max(0, 4 - pairs), excess, false, 10);
    }

    private static ForkPlan plan(final String name) {
        return ForkPlan.parse("Log." + name, 6, 10, 100);
    }
}
