package io.balsa.compare.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.fork.ForkRecord.Iteration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests a machine that is 50% faster for some seconds at a time, while forks take turns. */
class SharedSpeedTest {
    private static final int BLOCKS = 20;
    private static final int WARMUP = 14;
    private static final int ROUNDS = 24;
    private static final double SLOWER = 0.4;

    private final Random random = new Random(141);

    /** The forks that a change of speed affects. */
    private enum Change {
        BOTH_FORKS,
        ALL_FORKS_AT_ONCE
    }

    @Test
    void shouldFindASlowdownWhenTheMachineChangedItsSpeedForBothForksOfAPair() {
        assertThat(outcome(Change.BOTH_FORKS, 1.1)).isEqualTo(Outcome.REGRESSED);
        assertThat(outcome(Change.BOTH_FORKS, 1)).isEqualTo(Outcome.EQUIVALENT);
    }

    @Test
    void shouldFindASlowdownWhenAllForksWarmUpInTheSameWay() {
        assertThat(outcome(Change.ALL_FORKS_AT_ONCE, 1.1)).isEqualTo(Outcome.REGRESSED);
        assertThat(outcome(Change.ALL_FORKS_AT_ONCE, 1)).isEqualTo(Outcome.EQUIVALENT);
    }

    @Test
    void shouldBlameTheMachineWhenBothForksOfAPairAreInTheSameGroup() {
        final List<ForkRecord> forks = new ArrayList<>();
        for (int block = 0; block < BLOCKS; block++) {
            final double speed = block % 2 * SLOWER;
            forks.add(fork(block, "A", speed + 0.05 * random.nextGaussian(), ROUNDS, 0));
            forks.add(fork(block, "B", speed + 0.05 * random.nextGaussian(), ROUNDS, 0));
        }

        final Verdict verdict = judge(forks);

        assertThat(verdict.outcome()).isEqualTo(Outcome.EQUIVALENT);
        assertThat(verdict.reasons())
                .contains("the speed of the machine changed, but this affected both forks of a pair equally")
                .noneMatch(reason -> reason.contains("two groups"));
    }

    private Outcome outcome(final Change change, final double slowdown) {
        final List<ForkRecord> forks = new ArrayList<>();
        for (int block = 0; block < BLOCKS; block++) {
            final int common = change == Change.ALL_FORKS_AT_ONCE ? WARMUP + 5 : changeAt();
            final double by = change == Change.ALL_FORKS_AT_ONCE || random.nextBoolean() ? -SLOWER : SLOWER;
            forks.add(fork(block, "A", 0, common, by));
            forks.add(fork(block, "B", Math.log(slowdown), common, by));
        }
        return judge(forks).outcome();
    }

    private int changeAt() {
        return WARMUP + 3 + random.nextInt(5);
    }

    private static Verdict judge(final List<ForkRecord> forks) {
        return Judge.paired(ForkPairs.of(forks, "A", "B").get(0), Question.DEFAULT, Question.CONFIDENCE);
    }

    private ForkRecord fork(
            final int block, final String arm, final double level, final int changeAt, final double by) {
        final double[] times = IntStream.range(0, ROUNDS)
                .mapToDouble(
                        round -> 100 * Math.exp(level + (round < changeAt ? 0 : by) + 0.005 * random.nextGaussian()))
                .toArray();
        final List<Double> warmup =
                IntStream.range(0, WARMUP).mapToObj(i -> times[i]).toList();
        final List<Iteration> measured = IntStream.range(WARMUP, ROUNDS)
                .mapToObj(i -> SyntheticForks.iteration(times[i], times[i], 0))
                .toList();
        return SyntheticForks.fork(block, 0, arm, "b", warmup, measured);
    }
}
