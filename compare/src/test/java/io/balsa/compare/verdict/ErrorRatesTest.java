package io.balsa.compare.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.SyntheticForks.Habits;
import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.DoubleSupplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how often verdicts are wrong on different simulated machines. Run {@code i} uses {@code new SyntheticForks(i, ...)}. */
@Slow
class ErrorRatesTest {
    private static final int RUNS = 150;

    /** The number of pairs in ten minutes, for one benchmark whose forks take eight seconds. */
    private static final int PAIRS = 37;

    @ParameterizedTest(name = "{0}, computing {1} of the time")
    @CsvSource({
        "calm,                       1.0, 0.01, 0.0, 0.0, 0.00, 0.0, 0.0",
        "heavy tails and drift,      0.5, 0.03, 0.3, 0.0, 0.00, 0.0, 0.0",
        "forks compiled in two ways, 1.0, 0.02, 0.1, 0.3, 0.10, 0.0, 0.0",
        "bursts over several forks,  1.0, 0.02, 0.1, 0.0, 0.00, 0.1, 0.4",
        "bursts over several forks,  0.5, 0.02, 0.1, 0.0, 0.00, 0.1, 0.4",
        "all of it,                  1.0, 0.02, 0.2, 0.3, 0.08, 0.1, 0.4"
    })
    void shouldPassIdenticalCodeAndFindASlowdownWhenTheMachineIs(
            final String name,
            final double processorShare,
            final double scatter,
            final double drift,
            final double slowForks,
            final double slowBy,
            final double bursts,
            final double burstCost) {
        final Habits habits = new Habits(scatter, drift, slowForks, slowBy, bursts, burstCost);

        final List<Outcome> identical = outcomes(habits, processorShare, 1.0);
        final List<Outcome> slower = outcomes(habits, processorShare, 1.1);

        assertThat(share(identical, Outcome.REGRESSED))
                .as("identical, slower: %s", name)
                .isLessThanOrEqualTo(0.025);
        assertThat(share(identical, Outcome.EQUIVALENT))
                .as("identical, passed: %s", name)
                .isGreaterThanOrEqualTo(0.9);
        assertThat(share(slower, Outcome.REGRESSED))
                .as("slowdowns found: %s", name)
                .isGreaterThanOrEqualTo(0.9);
    }

    /** The noise is correlated over time. No margin is used, because it would hide the errors of the interval. */
    @Thorough
    @Test
    void shouldBeWrongInOneOfTwentyIntervalsWhenNoiseIsCorrelated() {
        final Habits habits = new Habits(0.03, 0.5, 0.3, 0.08, 0.1, 0.4);
        final int runs = 2_000;

        final long wrong = LongStream.range(0, runs)
                .filter(seed -> Metric.WALL_TIME
                                .paired(pairs(seed, habits, 0.5, 1), Question.CONFIDENCE)
                                .certain()
                        > 0)
                .count();

        // The order within a block is random, so with identical code positive and negative differences are equally
        // likely.
        assertThat((double) wrong / runs).isBetween(0.035, 0.06);
    }

    /**
     * One fork of four has a slow tail of its own. With so few forks, a method that resamples them would give intervals that are too
     * narrow.
     */
    @Test
    void shouldBeWrongInOneOfTwentyIntervalsWhenPercentilesOfNinePairsAreCompared() {
        final int runs = 4_000;
        int wrong = 0;
        for (int seed = 0; seed < runs; seed++) {
            final Random random = new Random(seed);
            final List<ForkRecord> forks = new ArrayList<>();
            for (int block = 0; block < 9; block++) {
                for (final String arm : List.of("A", "B")) {
                    final double tail = random.nextInt(4) == 0 ? 2 : 1;
                    forks.add(SyntheticForks.sampled(
                            block, arm, Map.of("p50", 1.0, "p99", tail * Math.exp(0.1 * random.nextGaussian()))));
                }
            }
            final ForkPairs pairs = ForkPairs.of(forks, "A", "B").get(0);
            wrong += Percentile.P99.paired(pairs, Question.CONFIDENCE).certain() > 0 ? 1 : 0;
        }

        assertThat((double) wrong / runs).isBetween(0.02, 0.05);
    }

    /** No margin is used, because it would hide nearly all errors. */
    @Thorough
    @Test
    void shouldNotBeWrongMoreOftenWhenABenchmarkStopsEarly() {
        final Habits habits = new Habits(0.02, 0.5, 0, 0, 0.1, 0.1);
        final int runs = 500;
        long wrong = 0;
        long early = 0;
        for (int seed = 0; seed < runs; seed++) {
            final ForkPairs all = pairs(seed, habits, 1, 1);
            final int blocks = untilCertain(all, Question.DEFAULT).armA().size();
            early += blocks < PAIRS ? 1 : 0;
            wrong += Metric.PROCESSOR_TIME
                                    .paired(all.range(0, blocks), StoppingRule.FORKS.confidence(Question.DEFAULT))
                                    .certain()
                            > 0
                    ? 1
                    : 0;
        }

        assertThat((double) early / runs).as("ended early").isGreaterThan(0.9);
        assertThat((double) wrong / runs).as("intervals without the truth").isLessThanOrEqualTo(0.075);
    }

    /** The hardest cases: identical code with a margin that hides no error, and a slowdown that equals the margin. */
    @Thorough
    @ParameterizedTest
    @CsvSource({
        "1.0, 0.001, 0.0, REGRESSED",
        "1.0, 0.001, 0.3, REGRESSED",
        "1.05, 5, 0.0, EQUIVALENT",
        "1.05, 5, 0.3, EQUIVALENT"
    })
    void shouldKeepTheErrorRateWhenEveryCheckMayEndTheComparison(
            final double slowdown, final double margin, final double slowForks, final Outcome wrong) {
        final Question question = Question.ofPercent(margin);
        final List<Outcome> early = new ArrayList<>();

        for (int seed = 0; seed < 2_000; seed++) {
            final ForkPairs all = ForkPairs.of(
                            new SyntheticForks(seed, new Habits(0.02, 0.2, slowForks, 0.08, 0.1, 0.1), 1)
                                    .run(60, Map.of("A", 1.0, "B", slowdown), "b"),
                            "A",
                            "B")
                    .get(0);
            early.add(judged(untilCertain(all, question), question).outcome());
        }
        System.out.println("wrong: " + share(early, wrong));

        assertThat(share(early, wrong)).isLessThanOrEqualTo(0.03);
    }

    @Test
    void shouldEndAfterFourPairsWhenTheSlowdownIsLarge() {
        assertThat(LongStream.range(0, 100)
                        .mapToObj(seed -> untilCertain(pairs(seed, SyntheticForks.CALM, 1, 1.3), Question.DEFAULT))
                        .filter(pairs -> pairs.armA().size() <= 4)
                        .count())
                .isGreaterThan(90);
    }

    /** A pass needs more pairs than the first check has. */
    private static ForkPairs untilCertain(final ForkPairs all, final Question question) {
        return IntStream.range(0, all.armA().size())
                .filter(StoppingRule.FORKS::isDue)
                .mapToObj(blocks -> all.range(0, blocks))
                .filter(pairs -> Gate.among(pairs, question, 1).stream()
                        .allMatch(
                                pairs.armA().size() > StoppingRule.FORKS.fewestPairs()
                                        ? StoppingRule::isDecided
                                        : StoppingRule::provesSlower))
                .findFirst()
                .orElse(all);
    }

    @Test
    void shouldUsuallyBeRightWhenSessionsDiffer() {
        final long falseAlarms = LongStream.range(0, RUNS)
                .filter(seed -> againstBaseline(seed, 1.0) == Outcome.REGRESSED)
                .count();
        final long found = LongStream.range(0, RUNS)
                .filter(seed -> againstBaseline(seed, 1.25) == Outcome.REGRESSED)
                .count();

        assertThat((double) falseAlarms / RUNS).as("false alarms").isLessThanOrEqualTo(0.025);
        assertThat((double) found / RUNS).as("slowdowns found").isGreaterThanOrEqualTo(0.9);
    }

    /** Judges forks of two sessions. The levels of sessions vary by three percent, as six earlier sessions show. */
    private static Outcome againstBaseline(final long seed, final double slowdown) {
        final Random random = new Random(seed);
        final DoubleSupplier level = () -> Math.exp(0.03 * random.nextGaussian());
        final List<Session> sessions = Stream.generate(
                        () -> new Session("commit", Map.of("b.cpu", level.getAsDouble())))
                .limit(6)
                .toList();
        final Map<String, Double> arms = Map.of("A", level.getAsDouble(), "B", slowdown * level.getAsDouble());
        final List<ForkRecord> forks = new SyntheticForks(seed, new Habits(0.02, 0, 0, 0, 0, 0), 1).run(15, arms, "b");
        return Gate.unpaired(forks, "A", "B", Question.DEFAULT, NoiseHistory.NONE.with(sessions))
                .get(0)
                .outcome();
    }

    private static List<Outcome> outcomes(final Habits habits, final double processorShare, final double slowdown) {
        return LongStream.range(0, RUNS)
                .mapToObj(seed -> judged(
                                untilCertain(pairs(seed, habits, processorShare, slowdown), Question.DEFAULT),
                                Question.DEFAULT)
                        .outcome())
                .toList();
    }

    private static double share(final List<Outcome> outcomes, final Outcome wanted) {
        return (double) outcomes.stream().filter(wanted::equals).count() / outcomes.size();
    }

    private static ForkPairs pairs(
            final long seed, final Habits habits, final double processorShare, final double slowdown) {
        final List<ForkRecord> forks =
                new SyntheticForks(seed, habits, processorShare).run(PAIRS, Map.of("A", 1.0, "B", slowdown), "b");
        return ForkPairs.of(forks, "A", "B").get(0);
    }

    private static Verdict judged(final ForkPairs pairs, final Question question) {
        return Gate.paired(
                        Stream.concat(pairs.armA().stream(), pairs.armB().stream())
                                .toList(),
                        "A",
                        "B",
                        question)
                .get(0);
    }
}
