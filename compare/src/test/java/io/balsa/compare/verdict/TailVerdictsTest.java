package io.balsa.compare.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.fork.ForkRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests changes that only affect the slowest operations. */
class TailVerdictsTest {
    private static final int BLOCKS = 12;

    private final Random random = new Random(131);

    @Test
    void shouldBeRegressedOnlyInHighPercentilesWhenOnlySlowOperationsGotSlower() {
        final List<Verdict> verdicts = Gate.paired(forks(3), "A", "B", Question.DEFAULT);

        assertThat(verdicts).extracting(Verdict::key).containsExactly("b", "b p50", "b p99", "b p99.9");
        assertThat(verdicts)
                .extracting(Verdict::outcome)
                .containsExactly(Outcome.EQUIVALENT, Outcome.EQUIVALENT, Outcome.REGRESSED, Outcome.REGRESSED);
    }

    @Test
    void shouldHaveWiderMarginsWhenFewerOperationsAreSlower() {
        final List<Verdict> verdicts = Gate.paired(forks(1.15), "A", "B", Question.DEFAULT);

        assertThat(verdicts).extracting(Verdict::outcome).containsOnly(Outcome.EQUIVALENT);
        assertThat(verdicts)
                .extracting(
                        verdict -> Math.round(Estimate.percent(verdict.band().change())))
                .containsExactly(5L, 5L, 25L, 50L);
    }

    @Test
    void shouldWidenTheIntervalWhenPercentilesAreFromTwoSessions() {
        final List<Verdict> much = Gate.unpaired(forks(3), "A", "B", Question.DEFAULT, NoiseHistory.NONE);
        final List<Verdict> little = Gate.unpaired(forks(1.4), "A", "B", Question.DEFAULT, NoiseHistory.NONE);

        assertThat(much).extracting(Verdict::key).containsExactly("b", "b p50", "b p99", "b p99.9");
        assertThat(much.get(2).outcome()).isEqualTo(Outcome.REGRESSED);
        assertThat(little.get(2).outcome()).isEqualTo(Outcome.INCONCLUSIVE);
        assertThat(Objects.requireNonNull(little.get(2).estimate()).effect()).isGreaterThan(0.2);
    }

    @Test
    void shouldAdviseMoreForksWhenAPercentileVariesTooMuch() {
        final List<ForkRecord> forks = new ArrayList<>();
        for (int block = 0; block < BLOCKS; block++) {
            forks.add(fork("A", block, 1));
            forks.add(fork("B", block, Math.exp(0.12 * (block - 5.5))));
        }

        final Verdict p99 = Gate.paired(forks, "A", "B", Question.DEFAULT).get(2);

        assertThat(p99.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
        assertThat(p99.morePairs()).isPositive();
    }

    /** Returns two arms. In B, one operation in fifty takes longer by this factor. */
    private List<ForkRecord> forks(final double slowTail) {
        final List<ForkRecord> forks = new ArrayList<>();
        for (int block = 0; block < BLOCKS; block++) {
            forks.add(fork("A", block, 1));
            forks.add(fork("B", block, slowTail));
        }
        return forks;
    }

    private ForkRecord fork(final String arm, final int block, final double slowTail) {
        final double time = 100_000 * Math.exp(0.002 * random.nextGaussian());
        return SyntheticForks.sampled(
                block,
                arm,
                Map.of(
                        "p50", time,
                        "p99", 4 * slowTail * time * Math.exp(0.03 * random.nextGaussian()),
                        "p99.9", 5 * slowTail * time * Math.exp(0.06 * random.nextGaussian())));
    }
}
