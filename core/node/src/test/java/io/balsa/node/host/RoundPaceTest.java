package io.balsa.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.testing.Slow;
import java.util.ArrayDeque;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs a model of a loop in simulated time: each batch is answered a fixed time after it was taken. */
class RoundPaceTest {
    private static final long STEP_NS = 10_000;
    private static final long ROUND_NS = 300_000;
    private static final long SECOND_NS = 1_000_000_000;
    private static final int COMMAND_BYTES = 100;

    private static final class Model {
        private record Batch(long answerNs, int count) {}

        private final SplittableRandom random = new SplittableRandom(1);
        private final Queue<Long> arrivals = new PriorityQueue<>();
        private final Queue<Long> ring = new ArrayDeque<>();
        private final Queue<Batch> open = new ArrayDeque<>();
        private final RoundPace pace;
        private final long roundNs;
        private boolean isClosed;
        private long nowNs;
        private long batches;
        private long commands;
        private long delayed;
        private long longestWaitNs;

        Model(final boolean isAllowed, final long roundNs) {
            pace = new RoundPace(isAllowed, 0);
            this.roundNs = roundNs;
        }

        /** Sends with random gaps, and returns after the last answer. */
        Model sendAt(final int ratePerSecond, final long forNs) {
            isClosed = false;
            for (double ns = 0; ns < forNs; ns += random.nextExponential() * SECOND_NS / ratePerSecond) {
                arrivals.add(nowNs + (long) ns);
            }
            return run(forNs + 2 * (RoundPace.LONGEST_NS + roundNs));
        }

        Model call(final int callers, final long forNs) {
            isClosed = true;
            sendAfterAnswers(callers);
            return run(forNs);
        }

        private void sendAfterAnswers(final int count) {
            for (int i = 0; i < count && isClosed; i++) {
                arrivals.add(nowNs + 50_000 + random.nextInt(100_000));
            }
        }

        private Model run(final long forNs) {
            batches = 0;
            commands = 0;
            delayed = 0;
            longestWaitNs = 0;
            for (final long endNs = nowNs + forNs; nowNs < endNs; nowNs += STEP_NS) {
                while (!arrivals.isEmpty() && arrivals.element() <= nowNs) {
                    arrivals.remove();
                    ring.add(nowNs);
                }
                if (!ring.isEmpty() && pace.holdNs(nowNs) <= 0) {
                    take();
                }
                while (!open.isEmpty() && open.element().answerNs <= nowNs) {
                    sendAfterAnswers(open.remove().count);
                }
                if (pace.isInRound() && open.isEmpty()) {
                    pace.onAnswered((long) ring.size() * COMMAND_BYTES, nowNs);
                }
            }
            return this;
        }

        private void take() {
            pace.onBatch(ring.size(), (long) ring.size() * COMMAND_BYTES, false, !open.isEmpty(), nowNs);
            open.add(new Batch(nowNs + roundNs, ring.size()));
            batches++;
            commands += ring.size();
            delayed += ring.stream().filter(arrivalNs -> arrivalNs < nowNs).count();
            longestWaitNs = Math.max(longestWaitNs, nowNs - ring.element());
            ring.clear();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {10_000, 25_000, 50_000})
    void shouldPauseAThirdOfTheTimeAtAnyFixedRate(final int rate) {
        final Model paced = new Model(true, ROUND_NS).sendAt(rate, SECOND_NS);

        final long rounds = SECOND_NS / (ROUND_NS + ROUND_NS / 2);
        assertThat(paced.batches).isBetween(rounds * 9 / 10, rounds * 5 / 4);
        assertThat(paced.longestWaitNs).isLessThanOrEqualTo(RoundPace.LONGEST_NS);
        assertThat(paced.ring).isEmpty();
    }

    @Test
    void shouldNeverDelayASingleCallerEvenRightAfterALoad() {
        final Model model = new Model(true, ROUND_NS).sendAt(10_000, SECOND_NS);
        assertThat(model.pace.isPacing()).isTrue();

        assertThat(model.call(1, SECOND_NS).delayed).isZero();
    }

    @Slow
    @ParameterizedTest
    @ValueSource(ints = {2, 4, 16, 100, 1_000})
    void shouldHardlySlowDownCallersThatWaitForTheirAnswers(final int callers) {
        final Model unpaced = new Model(false, ROUND_NS).call(callers, 3 * SECOND_NS);

        final Model paced = new Model(true, ROUND_NS).sendAt(10_000, SECOND_NS).call(callers, 3 * SECOND_NS);

        assertThat(paced.commands).isGreaterThan(unpaced.commands * 97 / 100);
    }

    @Test
    void shouldKeepThePipelineBetweenDistantNodes() {
        final Model distant = new Model(true, 20_000_000).sendAt(10_000, 3 * SECOND_NS);

        assertThat(distant.delayed).isLessThan(distant.commands / 50);
        assertThat(distant.longestWaitNs).isLessThanOrEqualTo(RoundPace.LONGEST_NS);
    }

    @Test
    void shouldDelayNothingForSomeTimeAfterAQuery() {
        final Model model = new Model(true, ROUND_NS).sendAt(10_000, SECOND_NS);

        model.pace.onQuery(model.nowNs);

        assertThat(model.sendAt(10_000, RoundPace.AFTER_QUERY_NS).delayed).isZero();
        assertThat(model.sendAt(10_000, RoundPace.AFTER_QUERY_NS).delayed).isPositive();
    }

    @Test
    void shouldDelayNothingIfItIsNotAllowed() {
        assertThat(new Model(false, ROUND_NS).sendAt(10_000, SECOND_NS).delayed).isZero();
    }

    @Test
    void shouldNotBeginWhileTheClockStandsStill() {
        final RoundPace pace = new RoundPace(true, 0);
        for (int i = 0; i < 1_000; i++) {
            pace.onBatch(1, COMMAND_BYTES, false, true, 5);
        }

        assertThat(pace.holdNs(5)).isZero();
    }
}
