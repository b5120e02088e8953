package io.balsa.simulation.pressure;

import static io.balsa.simulation.pressure.LoadedCaller.GREEDY;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.apply.StatePeek;
import io.balsa.client.ClientConfig;
import io.balsa.client.EventHandler;
import io.balsa.monitoring.Metric;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.simulation.pressure.LoadedCluster.Front;
import io.balsa.testing.Slow;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Subscribers of events, and the clients that cause the events. */
@Slow
class FeedTest {
    private static final int BURST = 100_000;
    /** A share is then 1 MiB, or about 10,000 events. */
    private static final long SMALL_BUDGET = 16 << 20;

    private static final ObjIntConsumer<NodeConfig.Builder> SMALL =
            (config, nodeId) -> config.set(NodeSetting.SESSION_REPLY_BYTES, SMALL_BUDGET);

    private LoadedCluster cluster;

    @AfterEach
    void close() {
        cluster.close();
    }

    @ParameterizedTest
    @CsvSource({"INLINE,1", "INLINE,-1", "NODE,1", "NODE,-1", "HOST,1", "HOST,-1"})
    void shouldDeliverABurstOfACommandOrOfTimersAndThenFreeIt(final Front front, final long sign) {
        start(front, (config, nodeId) -> {});
        final Reader reader = subscribe(0);

        sendOnce(cluster.connect(), sign * BURST);
        cluster.run(1);

        assertThat(reader.count).isEqualTo(BURST);
        assertThat(reader.missedCount).isZero();
        assertThat(cluster.members).allMatch(member -> eventBytes(member) < 512 << 10);
    }

    @Test
    void shouldStoreAnEventForManySubscribersOnce() {
        start(Front.INLINE, (config, nodeId) -> {});
        final List<Reader> readers =
                Stream.generate(() -> subscribe(0)).limit(20).toList();
        readers.forEach(reader -> reader.caller.isPaused = true);

        sendOnce(cluster.connect(), BURST / 10);

        assertThat(cluster.members)
                .allSatisfy(member -> assertThat(eventBytes(member)).isBetween(BURST / 10 * 64L, BURST / 10 * 80L));
        readers.forEach(reader -> reader.caller.isPaused = false);
        cluster.run(1);
        assertThat(readers).allMatch(reader -> reader.count == BURST / 10);
    }

    /** One answer for each round trip would carry 1,260 events in 100 ms. */
    @Test
    void shouldStreamToADistantSubscriber() {
        start(Front.INLINE, (config, nodeId) -> {});
        final Reader reader = subscribe(0);
        final LoadedCaller trader = cluster.connect();
        cluster.delay(reader.caller, 50);

        sendOnce(trader, BURST);

        assertThat(reader.count).isGreaterThan(30_000);
    }

    /** The slowest handler needs much longer for one answer than a leader waits for a silent client. */
    @ParameterizedTest
    @CsvSource({"INLINE,50", "NODE,50", "HOST,50", "INLINE,5000"})
    void shouldSlowAPipelinedClientToItsSubscriberAcrossChangesOfLeader(final Front front, final int eventUs) {
        start(front, SMALL);
        final Reader slow = subscribe(eventUs);
        final Reader quick = subscribe(0);
        final LoadedCaller trader = cluster.connect();
        final LoadedCaller asker = cluster.connect();
        asker.queries.send(20, number -> 0);
        trader.commands.send(GREEDY, number -> 10);
        cluster.run(4);
        assertThat(asker.queries.longestMs()).as("a query passes the commands").isLessThan(100);
        assertThat(metric(cluster.leader(), "balsa_wait_events_seconds_total")).isGreaterThan(1);

        cluster.leader().stop();
        cluster.run(8);

        assertThat(cluster.members).allMatch(member -> member.isStopped || eventBytes(member) < SMALL_BUDGET / 4);
        assertThat(slow.count).isGreaterThan(8_000_000 / eventUs);
        assertThat(trader.failures).isEmpty();
        trader.commands.stop();
        slow.eventNs = 0;
        cluster.run(2);
        assertWhole(slow, quick);
    }

    /** The commands in the log, and the timers, send four times the whole budget. */
    @ParameterizedTest
    @CsvSource({"INLINE,false", "NODE,false", "HOST,false", "INLINE,true"})
    void shouldLoseNothingWhenEntriesInTheLogSuddenlySendMuch(final Front front, final boolean hasTimers) {
        start(
                front,
                (config, nodeId) -> config.set(NodeSetting.SESSION_REPLY_BYTES, SMALL_BUDGET / 4)
                        .set(NodeSetting.APPLY_BATCH, hasTimers ? 1024 : 2));
        final Reader reader = subscribe(20);
        final LoadedCaller trader = cluster.connect();

        if (hasTimers) {
            sendOnce(trader, -250_000);
        } else {
            trader.commands.send(20_000, number -> number > 10_000 && number <= 10_050 ? 5_000 : 0);
        }
        cluster.run(1);
        trader.commands.stop();
        cluster.run(10);

        assertThat(published()).isEqualTo(250_000);
        assertWhole(reader);
        assertThat(trader.failures).isEmpty();
    }

    /** The acknowledgements of this client are behind its own commands. */
    @Test
    void shouldLoseNothingWhenTheSubscriberFillsTheRingItself() {
        start(
                Front.INLINE,
                (config, nodeId) -> config.set(NodeSetting.SESSION_REPLY_BYTES, SMALL_BUDGET)
                        .set(NodeSetting.MAX_COMMAND_BYTES, 1 << 10)
                        .set(NodeSetting.INGRESS_RING_BYTES, 64 << 10));
        final Reader reader = subscribe(50);

        reader.caller.commands.send(GREEDY, number -> 10);
        cluster.run(5);

        assertThat(reader.count).isGreaterThan(70_000);
        assertThat(reader.missedCount).isZero();
    }

    @Test
    void shouldSlowTimersToTheirSubscriber() {
        start(Front.INLINE, SMALL);
        final Reader reader = subscribe(1_000);

        sendOnce(reader.caller, FeedMachine.STARTS_TICKER);
        cluster.run(10);

        assertThat(reader.missedCount).isZero();
        assertThat(reader.count).isGreaterThan(9_000);
        assertThat(published() - reader.count).isLessThan(20_000);
    }

    @ParameterizedTest
    @EnumSource
    void shouldNotWaitLongForAStuckSubscriberAndTellItsGap(final Front front) {
        start(front, SMALL);
        final Reader stuck = subscribe(0);
        final Reader quick = subscribe(0);
        final LoadedCaller trader = cluster.connect();
        stuck.caller.isPaused = true;
        trader.commands.send(2_000, number -> 10);

        cluster.run(4);
        assertThat(trader.commands.longestMs()).isBetween(500L, 2_000L);
        cluster.run(4);
        assertThat(trader.commands.longestMs()).isLessThan(50);
        assertThat(cluster.members).allMatch(member -> eventBytes(member) < SMALL_BUDGET / 6);

        stuck.caller.isPaused = false;
        trader.commands.stop();
        cluster.run(2);
        assertWhole(quick);
        assertThat(stuck.missedCount).isPositive().isEqualTo(published() - stuck.count);
        assertThat(metric(cluster.leader(), "balsa_events_missed_total")).isEqualTo((double) stuck.missedCount);
    }

    /** A handler that waits for a command behaves like this, too: the command passes only when its client is stuck. */
    @ParameterizedTest
    @EnumSource
    void shouldNotWaitAgainAndAgainForASubscriberThatKeepsGettingStuck(final Front front) {
        start(front, SMALL);
        final Reader stuttering = subscribe(3_000_000);
        final Reader quick = subscribe(0);
        final LoadedCaller trader = cluster.connect();
        trader.commands.send(2_000, number -> 10);
        cluster.run(8);

        cluster.run(7);

        assertThat(trader.commands.longestMs()).isLessThan(50);
        stuttering.eventNs = 0;
        trader.commands.stop();
        cluster.run(5);
        assertWhole(quick);
        assertThat(stuttering.count + stuttering.missedCount).isEqualTo(published());
    }

    /** Silence alone costs no event. */
    @ParameterizedTest
    @CsvSource({"10,true", "40,false"})
    void shouldKeepABurstForAPausedSubscriberUntilItIsAbsent(final int seconds, final boolean isKept) {
        start(Front.HOST, (config, nodeId) -> {});
        final Reader reader = subscribe(0);
        reader.caller.isPaused = true;
        sendOnce(cluster.connect(), BURST);

        cluster.run(seconds);

        assertThat(cluster.members).allMatch(member -> eventBytes(member) > 1 << 20 == isKept);
        reader.caller.isPaused = false;
        cluster.run(3);
        assertThat(reader.count + reader.missedCount).isEqualTo(BURST);
        assertThat(reader.missedCount == 0).isEqualTo(isKept);
        assertThat(reader.count).isGreaterThan(4096);
    }

    @Test
    void shouldNotWaitForAClientWithoutAHandler() {
        start(Front.INLINE, SMALL);
        final LoadedCaller trader = cluster.connect();
        sendOnce(trader, FeedMachine.SUBSCRIBES);

        trader.commands.send(2_000, number -> 10);
        cluster.run(4);

        assertThat(trader.commands.longestMs()).isLessThan(50);
        assertThat(eventBytes(cluster.leader())).isLessThan(SMALL_BUDGET / 6);
    }

    /** While the burst is applied, the acknowledgements of the subscriber are behind a command that waits for the state machine. */
    @Test
    void shouldNotTakeASubscriberForStuckWhileTheLeaderDoesNotListen() {
        start(Front.NODE, SMALL);
        final Reader reader = subscribe(100);
        final LoadedCaller trader = cluster.connect();
        sendOnce(trader, BURST);

        cluster.members.forEach(member -> member.pauseApplyThread(4));
        trader.commands.send(100, number -> 1);
        cluster.run(12);

        assertThat(reader.missedCount).isZero();
        assertThat(reader.count).isGreaterThan(BURST / 2);
    }

    /** Member 3 has an earlier release, or may go back to it. */
    @ParameterizedTest
    @ValueSource(ints = {11, 12})
    void shouldWriteReleasesToTheLogOnlyIfAllMembersKnowThem(final int version) {
        start(Front.INLINE, (config, nodeId) -> config.set(NodeSetting.PEER_VERSION, nodeId == 3 ? version : 0));
        final Reader reader = subscribe(0);
        reader.caller.isPaused = true;

        sendOnce(cluster.connect(), BURST);

        for (final LoadedMember member : cluster.members) {
            assertThat(StatePeek.of(member.replica().replica().applier())
                            .events()
                            .isInLog())
                    .isEqualTo(version == 12);
            assertThat(eventBytes(member) > 1 << 20).isEqualTo(version == 12 || member == cluster.leader());
        }
        reader.caller.isPaused = false;
        cluster.run(1);
        assertWhole(reader);
    }

    private void start(final Front front, final ObjIntConsumer<NodeConfig.Builder> settings) {
        cluster = new LoadedCluster(front, settings, member -> new FeedMachine());
    }

    private Reader subscribe(final int eventUs) {
        final Reader reader = new Reader();
        reader.eventNs = eventUs * 1_000L;
        reader.caller = cluster.open(ClientConfig.builder().events(reader));
        sendOnce(reader.caller, FeedMachine.SUBSCRIBES);
        return reader;
    }

    private void sendOnce(final LoadedCaller caller, final long command) {
        caller.commands.send(0.001, number -> command);
        cluster.run(1);
        assertThat(caller.commands.answered).isOne();
    }

    private void assertWhole(final Reader... readers) {
        for (final Reader reader : readers) {
            assertThat(reader.missedCount).isZero();
            assertThat(reader.count).isEqualTo(published());
        }
    }

    private long published() {
        return ((FeedMachine) cluster.leader().machine).publishedCount;
    }

    private static long eventBytes(final LoadedMember member) {
        return StatePeek.eventBytes(member.replica().replica().applier());
    }

    private static double metric(final LoadedMember member, final String name) {
        final Metric found = member.metrics().stream()
                .filter(metric -> metric.name().equals(name))
                .findFirst()
                .orElseThrow();
        return ((Metric.Counter) found).value().getAsDouble();
    }

    /** Checks that each event has the content of its number, and that no number is left out. */
    private static final class Reader implements EventHandler {
        private LoadedCaller caller;
        private long eventNs;
        private long count;
        private long missedCount;

        @Override
        public void onEvent(final long number, final DirectBuffer buffer, final int offset, final int length) {
            if (number != ++count + missedCount || buffer.getLong(offset) != number) {
                throw new AssertionError("wrong event: number=" + number + ", expected=" + (count + missedCount));
            }
            caller.spend(eventNs);
        }

        @Override
        public void onEventsMissed(final long firstNumber, final long lastNumber) {
            missedCount += lastNumber - firstNumber + 1;
        }

        @Override
        public void onSessionLost() {
            throw new AssertionError("session lost");
        }
    }
}
