package io.balsa.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SimRandomTest {
    @Test
    void shouldDrawDifferentNumbersForTheNextSeed() {
        // The hash of this name is 0.
        final SimRandom first = SimRandom.of(1, "", 0);
        final SimRandom second = SimRandom.of(2, "", 0);
        first.nextLong();

        assertThat(second.nextLong()).isNotEqualTo(first.nextLong());
    }

    @Test
    void shouldReturnTheSameWaitingTimeWithTheFastLogarithm() {
        final SplittableRandom random = new SplittableRandom(11);
        for (int i = 0; i < 100_000; i++) {
            final double uniform = 1 - random.nextDouble();
            final double average = random.nextDouble(1, 1e10);

            assertThat(SimRandom.exponential(uniform, average))
                    .isEqualTo((long) Math.min(10 * average, -StrictMath.log(uniform) * average));
        }
    }
}
