package io.balsa.apply.share;

import static io.balsa.apply.share.PressureModel.GREEDY;
import static io.balsa.apply.share.PressureModel.MILLI_NS;
import static io.balsa.apply.share.PressureModel.NO_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.share.PressureModel.Client;
import io.balsa.testing.Seeds;
import java.util.SplittableRandom;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;

/** Checks the three rules of back-pressure with random clients, costs, timeouts, bursts and stalls. */
class PressureRulesTest {
    private static final long SECOND_NS = 1000 * MILLI_NS;
    private static final int CASES = 2000;

    private SplittableRandom random;
    private PressureModel model;

    /** Rule 1. Jobs begin at any time, also during a stall, and also after their sessions have been quick. */
    @Test
    void shouldKeepLittleWorkInTheLog() {
        forEachCase(() -> {
            final long costNs = between(5, 100) * MILLI_NS;
            final int jobCount = (int) between(1, 30);
            model.add(0, between(2, 50) * MILLI_NS, 1000, NO_TIMEOUT);
            for (int i = 0; i < jobCount; i++) {
                model.add(random.nextBoolean() ? 0 : Long.MAX_VALUE, between(10, 100) * MILLI_NS, 1000, NO_TIMEOUT);
            }
            final long boundNs = 2 * budgetNs() + (32 + 4 * jobCount) * costNs;
            model.check = (leader, client) -> {
                if (client.loggedCount > 8 + 4 * client.appliedCount || leader.loggedNs > boundNs) {
                    throw new AssertionError("the log holds too much: commands=" + client.loggedCount + ", applied="
                            + client.appliedCount + ", workNs=" + leader.loggedNs + ", boundNs=" + boundNs);
                }
            };
            model.run(SECOND_NS / 2);
            model.clients.stream().skip(1).forEach(job -> job.nextNs = Long.MAX_VALUE);
            model.run(SECOND_NS + 8 * model.syncNs);

            model.stallNs = random.nextLong(3 * SECOND_NS);
            model.clients.stream().skip(1).forEach(job -> {
                job.nextNs = model.nowNs + random.nextLong(model.stallNs + 1);
                job.gapNs = GREEDY;
                job.costNs = costNs;
            });
            model.run(model.stallNs + 2 * SECOND_NS + 4 * model.syncNs);
        });
    }

    /** Rule 2, and rule 3 for clients with a timeout. */
    @Test
    void shouldTurnTheCapacityIntoAnswersUnderOverload() {
        forEachCase(() -> {
            final long costNs = between(5, 100) * MILLI_NS;
            final long timeoutNs = roundNs(costNs) * between(2, 8);
            offer(between(130, 300), costNs, timeoutNs);
            model.stallNs = random.nextLong(SECOND_NS);
            model.run(2 * SECOND_NS + 3 * timeoutNs);

            final long lengthNs = 2 * SECOND_NS + 10 * roundNs(costNs);
            model.run(lengthNs);

            assertThat(sum(client -> client.lateCount)).as("late answers").isZero();
            assertThat((double) sum(client -> client.answeredNs) / lengthNs)
                    .as("answers to the capacity; a shorter timeout leaves no time for a second command in the log")
                    .isGreaterThan(timeoutNs >= 3 * roundNs(costNs) ? 0.9 : 0.8);
        });
    }

    /** Rule 2 must not reject what could be answered. */
    @Test
    void shouldRefuseNothingBelowTheCapacity() {
        forEachCase(() -> {
            final long costNs = between(5, 50) * MILLI_NS;
            final long timeoutNs = roundNs(costNs) * between(3, 8);
            offer(between(10, 80), costNs, timeoutNs);
            model.stallNs = random.nextLong(2 * SECOND_NS);
            model.run(model.stallNs + 2 * SECOND_NS + 3 * timeoutNs);

            model.run(2 * SECOND_NS);

            assertThat(sum(client -> client.refusedCount + client.lateCount)).isZero();
        });
    }

    /** Rule 3, and the bound on the wait. */
    @Test
    void shouldKeepTheServiceBusyAndShareIt() {
        forEachCase(() -> {
            final int jobCount = (int) between(1, 12);
            for (int i = 0; i < jobCount; i++) {
                model.add(random.nextLong(SECOND_NS), GREEDY, between(10, 40) * MILLI_NS, NO_TIMEOUT);
            }
            final long oneOfEachNs = sum(client -> client.costNs);
            final Client modest = model.add(0, SECOND_NS, 1000, NO_TIMEOUT);
            model.stallNs = random.nextLong(SECOND_NS);
            model.run(3 * SECOND_NS + 20 * model.syncNs);

            final long lengthNs = 3 * SECOND_NS + 30 * model.syncNs;
            model.run(lengthNs);

            assertThat((double) sum(client -> client.answeredNs) / lengthNs).isGreaterThan(0.9);
            assertThat(model.clients.subList(0, jobCount)).allMatch(job -> job.answeredNs > lengthNs / jobCount / 3);
            assertThat(modest.longestNs).isLessThan(100 * MILLI_NS + 2 * budgetNs() + oneOfEachNs);
        });
    }

    private void forEachCase(final Runnable body) {
        Seeds.forEach(PressureRulesTest.class, CASES, seed -> {
            random = new SplittableRandom(seed);
            model = new PressureModel();
            model.syncNs = between(1, 40) * PressureModel.STEP_NS;
            body.run();
        });
    }

    /** Adds up to 200 clients, which together offer a part of the capacity. */
    private void offer(final long percent, final long costNs, final long timeoutNs) {
        final long count = between(1, 200);
        final long gapNs = costNs * 100 / percent;
        for (int i = 0; i < count; i++) {
            model.add(i * gapNs, count * gapNs, costNs, timeoutNs);
        }
    }

    /** A commit takes up to two syncs. */
    private long roundNs(final long costNs) {
        return 2 * model.syncNs + costNs + PressureModel.STEP_NS;
    }

    private long budgetNs() {
        return 120 * MILLI_NS + 3 * roundNs(0) / 2;
    }

    /** Each doubling is equally likely. */
    private long between(final long least, final long most) {
        return Math.round(least * Math.pow((double) most / least, random.nextDouble()));
    }

    private long sum(final ToLongFunction<Client> figure) {
        return model.clients.stream().mapToLong(figure).sum();
    }
}
