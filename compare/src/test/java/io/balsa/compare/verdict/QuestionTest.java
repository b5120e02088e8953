package io.balsa.compare.verdict;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.balsa.testing.Thorough;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuestionTest {
    @ParameterizedTest(name = "{0}% to {2}%, estimate {1}%: {3}")
    @CsvSource({
        // The estimate is beyond the margin, and the interval excludes 0.
        "  0.1,  5.1, 10.1, REGRESSED",
        "-10.0, -5.1, -0.1, IMPROVED",
        // The upper end is below the margin; the lower end does not matter.
        " -4.1, -1.4,  1.3, EQUIVALENT",
        "  2.5,  3.5,  4.9, EQUIVALENT",
        "-12.0, -6.0,  0.1, EQUIVALENT",
        "-40.0, -4.0,  4.9, EQUIVALENT",
        // The result is not certain.
        "  0.1,  4.9,  9.9, INCONCLUSIVE",
        " -0.1,  5.1, 10.1, INCONCLUSIVE",
        " -9.0,  0.0,  9.0, INCONCLUSIVE"
    })
    void shouldAnswerByTheIntervalAndTheMargin(
            final double low, final double effect, final double high, final Outcome answer) {
        final Estimate estimate =
                new Estimate(Math.log1p(effect / 100), Math.log1p(low / 100), Math.log1p(high / 100), 0.95, 0.01, 20);

        assertThat(Question.ofPercent(5).answer(estimate)).isEqualTo(answer);
    }

    @Test
    void shouldLimitTheTotalErrorWhenAComparisonIsContinued() {
        assertThat(Question.DEFAULT.confidence()).isCloseTo(0.95, within(1e-12));
        assertThat(Question.DEFAULT.atLook(2).confidence()).isCloseTo(0.975, within(1e-12));
        assertThat(IntStream.rangeClosed(1, 30)
                        .mapToDouble(look -> Question.DEFAULT.atLook(look).alpha() / 2)
                        .sum())
                .as("probability that any look is wrong on one side")
                .isLessThan(0.05);
    }

    /**
     * Tests five looks, each after the same number of additional pairs. If each look used 95%, far more than 2.5% of the comparisons would
     * be wrong.
     */
    @Thorough
    @Test
    void shouldNotBeWrongMoreOftenWhenAComparisonIsContinuedOften() {
        final Random random = new Random(151);
        final int trials = 2_000;
        int careless = 0;
        int wrong = 0;
        for (int trial = 0; trial < trials; trial++) {
            final double[] all = IntStream.range(0, 40)
                    .mapToDouble(i -> random.nextGaussian())
                    .toArray();
            careless += isWrongAtAnyLook(all, false) ? 1 : 0;
            wrong += isWrongAtAnyLook(all, true) ? 1 : 0;
        }

        assertThat((double) careless / trials).isGreaterThan(0.055);
        assertThat((double) wrong / trials).isLessThan(0.05);
    }

    private static boolean isWrongAtAnyLook(final double[] all, final boolean isShared) {
        return IntStream.rangeClosed(1, 5).anyMatch(look -> {
            final double confidence =
                    Question.DEFAULT.atLook(isShared ? look : 1).confidence();
            return SignedRank.of(Arrays.copyOf(all, 8 * look), confidence).low() > 0;
        });
    }

    @Test
    void shouldRejectInvalidMarginsAndLooks() {
        assertThatThrownBy(() -> Question.ofPercent(0)).hasMessage("the margin must be above 0: margin=0.0");
        assertThatThrownBy(() -> Question.DEFAULT.atLook(0)).hasMessageStartingWith("no such look: look=0");
    }
}
