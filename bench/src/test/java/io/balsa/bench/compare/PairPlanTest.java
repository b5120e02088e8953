package io.balsa.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PairPlanTest {
    @ParameterizedTest
    @CsvSource({
        "600, 10, 40, 7",
        "600, 10, 80, 5",
        "600, 20, 240, 4",
        "120, 10, 240, 2",
        "60, 10, 80, 2",
        "120, 100, 80, 1"
    })
    void shouldFitThePairsIntoTheLimit(
            final double limit, final double start, final double warmup, final int expected) {
        final PairPlan plan = new PairPlan(limit, 2);
        double now = 0;
        int pairs = 0;

        for (boolean hasNext = true; hasNext; ) {
            // A warm-up notices its limit only after a round.
            final double warm = Math.max(now + start, Math.min(now + start + warmup, plan.warmUntil(now))) + 2;
            final PairPlan.Rest rest = plan.afterWarmup(++pairs, now, warm);
            now = warm + Math.max(2, rest.turnSeconds()) + 3;
            hasNext = rest.pairs() > 0;
        }

        assertThat(now).isLessThanOrEqualTo(limit);
        assertThat(pairs).isEqualTo(expected);
    }
}
