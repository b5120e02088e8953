package io.balsa.compare.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.balsa.testing.Slow;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SessionSpreadTest {
    private static final List<double[]> NONE = List.of();
    private static final List<double[]> FIVE = List.of(new double[] {0.00, 0.01, 0.02, 0.03, 0.04});

    @Test
    void shouldAddTheSquaresOfHalfWidthAndSpread() {
        // The variance comes from four repetitions and from the guess, which has the weight of four more. In tables,
        // Student's t is 2.306004 for 0.975 and 8 degrees of freedom.
        final double variance = (4 * Math.pow(Math.log(1.05), 2) + 0.001) / 8;
        final double between = 2.306004 * Math.sqrt(2 * variance);
        final Estimate estimate = new Estimate(0.10, 0.08, 0.13, 0.95, 0.001, 20);

        final Estimate wide = SessionSpread.of(NONE, FIVE).widen(estimate, 0.95);

        assertThat(wide.effect()).isEqualTo(0.10);
        assertThat(0.10 - wide.low()).isCloseTo(Math.hypot(0.02, between), within(1e-6));
        assertThat(wide.high() - 0.10).isCloseTo(Math.hypot(0.03, between), within(1e-6));
        assertThat(wide.p()).isBetween(0.001, 0.2);
    }

    @Test
    void shouldHaveAPValueAboveAlphaExactlyWhenTheIntervalContainsZero() {
        final SessionSpread spread = SessionSpread.of(NONE, FIVE);
        for (int effect = -200; effect <= 200; effect += 8) {
            final double center = effect / 1000.0;
            final Estimate wide =
                    spread.widen(new Estimate(center, center - 0.02, center + 0.03, 0.95, 1e-9, 20), 0.95);

            assertThat(wide.p() > 0.05).as("effect %s", center).isEqualTo(wide.certain() == 0);
        }
    }

    @Test
    void shouldIgnoreDifferencesBetweenCommits() {
        final SessionSpread near = SessionSpread.of(NONE, List.of(new double[] {0, 0.02}, new double[] {0, 0.02}));
        final SessionSpread far = SessionSpread.of(NONE, List.of(new double[] {0, 0.02}, new double[] {3, 3.02}));

        assertThat(far.sigma()).isCloseTo(near.sigma(), within(1e-12));
        assertThat(far.repetitions()).isEqualTo(2);
    }

    @Test
    void shouldUseRecordingsWhenNoCommitWasMeasuredTwice() {
        final SessionSpread guessed = SessionSpread.of(NONE, List.of(new double[] {0}, new double[] {1}));
        final SessionSpread once = SessionSpread.of(List.of(new double[] {0, 0.001}), NONE);
        final SessionSpread recorded = SessionSpread.of(List.of(new double[] {0, 0.03, 0.06, 0.03, 0.03}), NONE);
        final SessionSpread lucky = SessionSpread.of(List.of(new double[] {0.02, 0.02, 0.02, 0.02, 0.02}), NONE);

        assertThat(guessed).isEqualTo(new SessionSpread(Math.log(1.05), 0, false));
        assertThat(once).as("two parts are not enough").isEqualTo(guessed);
        assertThat(recorded.sigma()).isCloseTo(0.03 / Math.sqrt(2), within(1e-12));
        assertThat(lucky.sigma()).isCloseTo(Math.log(1.01), within(1e-12));
    }

    @Slow
    @Test
    void shouldContainTheTrueEffectWhenSessionsDifferByMoreThanForks() {
        final Random random = new Random(91);
        int wide = 0;
        int narrow = 0;
        final int trials = 1_000;
        for (int trial = 0; trial < trials; trial++) {
            final double[] history = IntStream.range(0, 6)
                    .mapToDouble(i -> 0.05 * random.nextGaussian())
                    .toArray();
            final Estimate within = RankSum.of(session(random), session(random), 0.95);
            final Estimate widened = SessionSpread.of(NONE, List.of(history)).widen(within, 0.95);
            narrow += within.certain() == 0 ? 1 : 0;
            wide += widened.certain() == 0 ? 1 : 0;
        }

        assertThat((double) wide / trials).isBetween(0.93, 0.99);
        assertThat((double) narrow / trials).isLessThan(0.4);
    }

    private static double[] session(final Random random) {
        final double level = 0.05 * random.nextGaussian();
        return IntStream.range(0, 15)
                .mapToDouble(i -> level + 0.02 * random.nextGaussian())
                .toArray();
    }
}
