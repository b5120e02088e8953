package io.balsa.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.balsa.bench.stats.LatencyTrack;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OpenLoopTest {
    private static final long US = 1_000;
    private static final long MS = 1_000_000;
    private static final long SECOND = 1_000_000_000;
    private static final int RATE = 1_000;
    private static final LoadWindow WINDOW = LoadWindow.of(0, SECOND, 10 * SECOND, SECOND);

    @Test
    void shouldRecordEveryCommandOnceWhenTheClusterKeepsUp() {
        final LoadResult result = run(new SimulatedPort(100 * US, 1_000), RATE);

        assertThat(result.failure(RATE)).isNull();
        assertThat(result.intended()).isEqualTo(10 * RATE);
        assertThat(result.response().total().getTotalCount()).isEqualTo(10 * RATE);
        assertThat(result.response().total().getMaxValue()).isLessThan(102 * US);
        assertThat(result.answeredPerSecond()).isCloseTo(RATE, within(1.0));
    }

    @Test
    void shouldShowAStallInEveryCommandThatFellDueInItWhenTheWindowIsClosed() {
        // The cluster stalls for two seconds out of ten, and only one command may be outstanding. A closed loop would
        // see a single slow command.
        final SimulatedPort port = new SimulatedPort(100 * US, 1).stall(4 * SECOND, 6 * SECOND);

        final Histogram response = run(port, RATE).response().total();

        final double slow = 100 - response.getPercentileAtOrBelowValue(MS);
        assertThat(slow).as("share of commands that waited, percent").isBetween(19.0, 25.0);
        assertThat(response.getValueAtPercentile(90)).isCloseTo(SECOND, within(200 * MS));
        assertThat(response.getMaxValue()).isCloseTo(2 * SECOND, within(10 * MS));
    }

    @Test
    void shouldSeparateWaitingFromServiceWhenCommandsQueueBehindAStall() {
        final SimulatedPort port = new SimulatedPort(100 * US, 1).stall(4 * SECOND, 6 * SECOND);

        final LoadResult result = run(port, RATE);

        assertThat(result.service().total().getValueAtPercentile(99)).isLessThan(MS);
        assertThat(result.response().total().getValueAtPercentile(90)).isGreaterThan(500 * MS);
    }

    @Test
    void shouldShowAStallOfTheGeneratorWhenItWakesLate() {
        final SimulatedPort port = new SimulatedPort(100 * US, 1_000);
        final CommandPort sleepy = new CommandPort() {
            private boolean slept;

            @Override
            public boolean offer(final long tag) {
                return port.offer(tag);
            }

            @Override
            public void poll(final AnswerHandler handler, final long maxWaitNs) {
                final boolean oversleep = !slept && port.nanoTime() > 5 * SECOND;
                slept |= oversleep;
                port.poll((tag, failure) -> handler.onAnswer(tag, failure), maxWaitNs);
                while (oversleep && port.nanoTime() < 6 * SECOND) {
                    port.poll((tag, failure) -> handler.onAnswer(tag, failure), SECOND);
                }
            }

            @Override
            public void wakeup() {
                port.wakeup();
            }
        };

        final Histogram response = run(sleepy, port, RATE, WINDOW).response().total();

        assertThat(100 - response.getPercentileAtOrBelowValue(MS)).isBetween(9.0, 11.0);
    }

    @Test
    void shouldFailWhenTheRateIsMissed() {
        final SimulatedPort port = new SimulatedPort(100 * US, 100_000).spacing(2 * MS);
        final LoadWindow patient = LoadWindow.of(0, SECOND, 10 * SECOND, 60 * SECOND);

        final LoadResult result = run(port, port, RATE, patient);

        assertThat(result.unanswered()).isZero();
        assertThat(result.failure(RATE)).startsWith("rate missed: intended=1,000/s, achieved=");
        assertThat(result.answeredPerSecond()).isLessThan(0.6 * RATE);
    }

    @ParameterizedTest
    @CsvSource({"120, 8, 1", "120, 1, 0", "900, 2, 0", "3000, 5, 1"})
    void shouldJudgeOnlyTheBacklogOfADistantCluster(final long latencyMs, final long seconds, final long warmup) {
        final LoadWindow window = LoadWindow.of(0, warmup * SECOND, seconds * SECOND, 5 * SECOND);
        for (final Arrivals arrivals : List.of(Arrivals.constant(200), Arrivals.poisson(200, 7))) {
            final SimulatedPort port = new SimulatedPort(latencyMs * MS, 100_000);
            final LoadResult result = run(port, port, arrivals, window);
            assertThat(result.failure(200)).isNull();
            assertThat(result.answered()).isEqualTo(result.intended());
        }

        final SimulatedPort slow = new SimulatedPort(latencyMs * MS, 100_000).spacing(SECOND / 980);
        assertThat(run(slow, slow, RATE, window).failure(RATE))
                .isEqualTo("rate missed: intended=1,000/s, achieved=980/s");
    }

    @ParameterizedTest
    @CsvSource({"10900, true", "12000, false"})
    void shouldAcceptALateStallOnlyIfTheClusterCatchesUp(final long untilMs, final boolean isValid) {
        final SimulatedPort port = new SimulatedPort(100 * US, 100_000).stall(9 * SECOND, untilMs * MS);

        assertThat(run(port, RATE).failure(RATE) == null).isEqualTo(isValid);
    }

    @Test
    void shouldPassOnlyWhenNinetyNinePercentAreAnsweredInTime() {
        final LatencyTrack track = new LatencyTrack("any", 0, SECOND, SECOND, 0);

        assertThat(new LoadResult(1_000, 990, 0, 0, 0, null, 1, track, track).failure(RATE))
                .isNull();
        assertThat(new LoadResult(1_000, 989, 0, 0, 0, null, 1, track, track).failure(RATE))
                .isEqualTo("rate missed: intended=1,000/s, achieved=989/s");
    }

    @Test
    void shouldReportTheDueRateWhenArrivalsExceededTheirMean() {
        final LatencyTrack track = new LatencyTrack("any", 0, SECOND, SECOND, 0);

        assertThat(new LoadResult(1_050, 1_020, 0, 0, 0, null, 1, track, track).failure(RATE))
                .isEqualTo("rate missed: intended=1,050/s, achieved=1,020/s");
    }

    @Test
    void shouldFailWhenCommandsStayUnanswered() {
        final SimulatedPort port = new SimulatedPort(100 * US, 1_000).stall(10 * SECOND + 990 * MS, Long.MAX_VALUE);

        final LoadResult result = run(port, RATE);

        assertThat(result.unanswered()).isEqualTo(10);
        assertThat(result.failure(RATE)).isEqualTo("commands left without an answer: count=10");
    }

    @Test
    void shouldFailWhenCommandsAreRefused() {
        final LoadResult result = run(new SimulatedPort(100 * US, 1_000).failing(5_000), RATE);

        assertThat(result.failure(RATE)).isEqualTo("commands failed: count=1, first=TOO_LARGE");
    }

    @Test
    void shouldLeaveTheWarmUpOutWhenMeasuring() {
        final SimulatedPort port = new SimulatedPort(100 * US, 1_000).stall(100 * MS, 900 * MS);

        final LoadResult result = run(port, RATE);

        assertThat(result.response().total().getMaxValue()).isLessThan(MS);
        assertThat(result.response().total().getTotalCount()).isEqualTo(10 * RATE);
    }

    @Test
    void shouldCountFromTheIntendedTimeWhenArrivalsArePoisson() {
        final Arrivals arrivals = Arrivals.poisson(RATE, 7);
        final SimulatedPort port = new SimulatedPort(100 * US, 1_000);

        final LoadResult result = run(port, port, arrivals, WINDOW);

        assertThat(result.intended()).isEqualTo(dueWithin(arrivals, WINDOW.measureFromNs(), WINDOW.endNs()));
        assertThat(result.response().total().getTotalCount()).isEqualTo(result.intended());
        assertThat(result.response().total().getMaxValue()).isLessThan(102 * US);
    }

    @Test
    void shouldLetEveryCommandCarryTheStallItFellDueInWhenArrivalsArePoisson() {
        final Arrivals arrivals = Arrivals.poisson(RATE, 7);
        final SimulatedPort port = new SimulatedPort(100 * US, 1_000_000).stall(4 * SECOND, 6 * SECOND);

        final LoadResult result = run(port, port, arrivals, WINDOW);

        // Every command that is due during the stall waits until its end: the first one for two seconds, and the last
        // one for almost no time.
        final Histogram response = result.response().total();
        final long inStall = dueWithin(arrivals, 4 * SECOND, 6 * SECOND - MS);
        final long waited = response.getTotalCount() - response.getCountBetweenValues(0, MS);
        assertThat(waited).isCloseTo(inStall, within(3L));
        assertThat(response.getMaxValue()).isCloseTo(2 * SECOND, within(10 * MS));
        assertThat(result.failure(RATE)).isNull();
    }

    @Test
    void shouldCountUnsentCommandsAsIntendedAndUnansweredWhenTheClusterHangs() {
        final Arrivals arrivals = Arrivals.poisson(RATE, 7);
        final SimulatedPort port = new SimulatedPort(100 * US, 1).stall(6 * SECOND, Long.MAX_VALUE);

        final LoadResult result = run(port, port, arrivals, WINDOW);

        assertThat(result.intended()).isEqualTo(dueWithin(arrivals, WINDOW.measureFromNs(), WINDOW.endNs()));
        assertThat(result.unanswered()).isCloseTo(dueWithin(arrivals, 6 * SECOND, WINDOW.endNs()), within(3L));
    }

    @Test
    void shouldOnlyMissItsRateWhenABoundedLoopIsFarAboveTheCapacity() {
        final LoadResult result = runBounded(new SimulatedPort(MS, 100_000).spacing(20 * MS));

        assertThat(result.unanswered()).isZero();
        assertThat(result.failure(RATE)).isEqualTo("rate missed: intended=1,000/s, achieved=50/s");
    }

    @Test
    void shouldStillFailABoundedLoopWhenACommandFailsOrGetsNoAnswer() {
        assertThat(runBounded(new SimulatedPort(MS, 1_000).spacing(20 * MS).failing(7))
                        .failure(RATE))
                .startsWith("commands failed: count=1");
        assertThat(runBounded(new SimulatedPort(MS, 1_000).stall(5 * SECOND, 99 * SECOND))
                        .failure(RATE))
                .isEqualTo("commands left without an answer: count=100");
    }

    @Test
    void shouldShowAStallAsLatencyWhenABoundedLoopCatchesUp() {
        final LoadResult result = runBounded(new SimulatedPort(MS, 1_000).stall(4 * SECOND, 6 * SECOND));

        assertThat(result.failure(RATE)).isNull();
        assertThat(result.response().total().getTotalCount()).isEqualTo(10 * RATE);
        assertThat(result.response().total().getValueAtPercentile(90)).isCloseTo(SECOND, within(200 * MS));
    }

    private static long dueWithin(final Arrivals arrivals, final long fromNs, final long untilNs) {
        final ArrivalTimes times = arrivals.times(0);
        long count = 0;
        for (long dueNs = times.nextNs(); dueNs < untilNs; dueNs = times.nextNs()) {
            count += dueNs >= fromNs ? 1 : 0;
        }
        return count;
    }

    private static LoadResult run(final SimulatedPort port, final int rate) {
        return run(port, port, rate, WINDOW);
    }

    private static LoadResult run(
            final CommandPort port, final SimulatedPort clock, final int rate, final LoadWindow window) {
        return run(port, clock, Arrivals.constant(rate), window);
    }

    private static LoadResult run(
            final CommandPort port, final SimulatedPort clock, final Arrivals arrivals, final LoadWindow window) {
        return run(port, clock, arrivals, window, 0);
    }

    private static LoadResult runBounded(final SimulatedPort port) {
        return run(port, port, Arrivals.constant(RATE), LoadWindow.of(0, SECOND, 10 * SECOND, 5 * SECOND), 100);
    }

    private static LoadResult run(
            final CommandPort port,
            final SimulatedPort clock,
            final Arrivals arrivals,
            final LoadWindow window,
            final int bound) {
        final LatencyTrack response =
                new LatencyTrack("response", window.measureFromNs(), window.measuredNs(), SECOND, 0);
        final LatencyTrack service =
                new LatencyTrack("service", window.measureFromNs(), window.measuredNs(), SECOND, 0);
        return new OpenLoop(port, bound, arrivals, clock, window, response, service).run();
    }
}
