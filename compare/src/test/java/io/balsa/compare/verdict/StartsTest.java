package io.balsa.compare.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.compare.fork.ForkRecord;
import io.balsa.compare.verdict.Replay.Answers;
import io.balsa.testing.Slow;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures the error rates on synthetic clusters. Ten minutes give three or four pairs of starts, with twenty rounds each. */
@Slow
class StartsTest {
    private static final int COMPARISONS = 400;
    private static final int ROUNDS = 20;
    private static final double TURN_NOISE = 0.08;
    private static final Question QUESTION = Question.ofPercent(10);

    private final Random random = new Random(1);

    @ParameterizedTest
    @CsvSource({"3, 0.02", "4, 0.03", "8, 0.05"})
    void shouldFindFifteenPercentNineTimesInTen(final int pairs, final double startNoise) {
        assertThat(answers(pairs, startNoise, 1.15).slower()).isGreaterThanOrEqualTo(0.9);
    }

    @ParameterizedTest
    @CsvSource({"2, 0.03", "3, 0.055", "4, 0.03", "4, 0.055", "12, 0.1"})
    void shouldRaiseAtMostOneFalseAlarmInTwenty(final int pairs, final double startNoise) {
        assertThat(answers(pairs, startNoise, 1).slower()).isLessThanOrEqualTo(0.05);
    }

    @Test
    void shouldUsuallyPassIdenticalCodeAndHardlyEverSlowerCode() {
        assertThat(answers(4, 0.02, 1).notSlower()).isGreaterThan(0.8);
        assertThat(answers(4, 0.03, 1.1).notSlower()).isLessThan(0.025);
    }

    @Test
    void shouldDecideNineInTenWithFourPairs() {
        assertThat(answers(4, 0.025, 1).notSlower()).isGreaterThanOrEqualTo(0.9);
        assertThat(answers(4, 0.055, 1.25).slower()).isGreaterThanOrEqualTo(0.9);
    }

    @Test
    void shouldEndEarlyOnlyWhenTheVerdictIsCertain() {
        assertThat(untilCertain(starts(12, 0.02, 2))).hasSize(2 * Starts.FEWEST_PAIRS);
        assertThat(untilCertain(starts(12, 0.01, 1))).hasSizeLessThan(2 * 12);
        assertThat(untilCertain(starts(4, 0.02, 1.08))).hasSize(2 * 4);
    }

    @Test
    void shouldShowTheIntervalThatHasDecided() {
        final List<ForkRecord> slower = starts(2, 0.02, 2);
        final ForkPairs pairs =
                ForkPairs.of(slower, Replay.ARM_A, Replay.ARM_SAME).get(0);

        assertThat(Gate.paired(slower, Replay.ARM_A, Replay.ARM_SAME, QUESTION))
                .extracting(verdict -> verdict.estimate().confidence())
                .containsOnly(0.999);
        assertThat(Starts.progress(List.of(pairs), QUESTION).get(0)).contains("rate", "; slower by at least ");
        assertThat(Starts.progress(List.of(pairs.range(0, 1)), QUESTION))
                .hasSize(4)
                .allMatch(line -> line.endsWith("nothing is certain yet"));
    }

    private static List<ForkRecord> untilCertain(final List<ForkRecord> starts) {
        int count = 2;
        while (count < starts.size()
                && !Starts.isCertain(ForkPairs.of(starts.subList(0, count), Replay.ARM_A, Replay.ARM_SAME), QUESTION)) {
            count += 2;
        }
        return starts.subList(0, count);
    }

    @Test
    void shouldGiveNoVerdictOnOnePairOfStarts() {
        assertThat(Gate.paired(starts(1, 0, 2), Replay.ARM_A, Replay.ARM_SAME, QUESTION))
                .isEmpty();
    }

    @Test
    void shouldCountACostThatHitsFewTurns() {
        final ForkRecord start = start(0, "B", new double[] {100, 100, 100, 100, 1e9}, 1);

        assertThat(Math.exp(LoadFigure.RATE.logOf(start))).isBetween(124.9, 125.0);
    }

    @Test
    void shouldShowTheErrorRatesInReplaysOfARecording() {
        final Replay replay = new Replay(starts(24, 0.02, 1), 1);

        assertThat(Answers.of(replay.compare(200, 1, QUESTION)).slower()).isLessThanOrEqualTo(0.05);
        assertThat(Answers.of(replay.compare(200, 1.15, QUESTION)).slower()).isGreaterThanOrEqualTo(0.9);
    }

    private Answers answers(final int pairs, final double startNoise, final double slowdown) {
        return Answers.of(Stream.generate(() -> Gate.paired(
                        untilCertain(starts(pairs, startNoise, slowdown)), Replay.ARM_A, Replay.ARM_SAME, QUESTION))
                .limit(COMPARISONS)
                .toList());
    }

    /** The machine's speed changes from round to round, for both arms. Each start and each turn adds its own noise. */
    private List<ForkRecord> starts(final int pairs, final double startNoise, final double slowdown) {
        final List<ForkRecord> starts = new ArrayList<>();
        for (int pair = 0; pair < pairs; pair++) {
            final double[] machine = DoubleStream.generate(() -> 10_000 * noise(0.15))
                    .limit(ROUNDS)
                    .toArray();
            for (final String arm : List.of(Replay.ARM_A, Replay.ARM_SAME)) {
                final double level = noise(startNoise) * (arm.equals(Replay.ARM_A) ? 1 : slowdown);
                final double[] times = Arrays.stream(machine)
                        .map(time -> time * level * noise(TURN_NOISE))
                        .toArray();
                starts.add(start(pair, arm, times, noise(0.12)));
            }
        }
        return starts;
    }

    private ForkRecord start(final int pair, final String arm, final double[] times, final double tail) {
        final double median = 256 * Arrays.stream(times).average().orElseThrow() * noise(0.01);
        final double cores = 1.5 * noise(0.01);
        final List<ForkRecord.Iteration> turns = Arrays.stream(times)
                .mapToObj(time -> new ForkRecord.Iteration(time, cores * time, 0, 0, null, null, 0, null))
                .toList();
        return new ForkRecord(
                1,
                pair,
                0,
                arm,
                "Cluster.closed-256",
                Map.of(),
                Starts.UNIT,
                800,
                "2026-01-01T00:00:00Z",
                74,
                List.of(),
                turns,
                Map.of("p50", median, "p99", 3 * median * tail),
                null,
                null);
    }

    private double noise(final double sigma) {
        return Math.exp(sigma * random.nextGaussian());
    }
}
