package io.balsa.simulation.pressure;

import static io.balsa.simulation.pressure.LoadedCaller.GREEDY;
import static io.balsa.simulation.pressure.LoadedCluster.MILLI_NS;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.ResponseStatus;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.monitoring.Metric;
import io.balsa.node.NodeSetting;
import io.balsa.simulation.pressure.LoadedCluster.Front;
import io.balsa.testing.Thorough;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Conditions beside the table: clients whose requests differ in cost, members that differ in speed, and timeouts. */
@Thorough
class FairShareTest {
    private static final long SLOW_NS = 10 * MILLI_NS;

    private LoadedCluster cluster;
    private LoadedCaller modest;

    private List<LoadedCaller> start(final Front front, final int otherCount) {
        cluster = new LoadedCluster(front);
        modest = cluster.connect();
        return cluster.connect(otherCount);
    }

    @AfterEach
    void requireNoOtherFailure() {
        cluster.close();
        assertThat(cluster.callers)
                .flatMap(caller -> caller.failures.entrySet())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"NODE, 1", "INLINE, 1", "HOST, 1", "NODE, 30"})
    void shouldServeQuickCommandsFromTheStartOfBulkJobsOfWarmClients(final Front front, final int count) {
        final List<LoadedCaller> bulk = start(front, count);
        modest.commands.send(1000, number -> 1000);
        bulk.forEach(caller -> caller.commands.send(30_000.0 / count, number -> 0));
        cluster.run(1);
        bulk.forEach(caller -> caller.commands.stop());
        cluster.run(1);

        bulk.forEach(caller -> caller.commands.send(GREEDY, number -> SLOW_NS));
        cluster.run(5);
        assertThat(modest.commands.longestMs()).as("while its own share grows").isLessThan(count == 1 ? 1000 : 3000);

        cluster.run(5);
        assertThat(modest.commands.longestMs()).isLessThan(500 + (count - 1) * SLOW_NS / MILLI_NS);
        assertThat(cluster.workedSeconds()).isGreaterThan(4.5);
    }

    @Test
    void shouldAnswerQueriesBesideLongPollsAfterLongAnswersHaveCutTheWindow() {
        start(Front.NODE, 0);
        cluster.leader().answerBytes = 60_000;
        modest.queries.send(100, number -> 0);
        cluster.run(1);
        modest.polls.mostOpen = 100;
        modest.polls.send(GREEDY, number -> LoadedMember.POLLS);

        cluster.run(5);

        assertThat(modest.queries.longestMs()).isLessThan(500);
    }

    @ParameterizedTest
    @ValueSource(ints = {16, 2000})
    void shouldAnswerMoreThanAWindowOfQueriesBesideALongPoll(final int lengthBytes) {
        start(Front.NODE, 0);
        modest.request.wrap(new byte[lengthBytes]);
        modest.polls.send(0.1, number -> LoadedMember.POLLS);
        modest.queries.send(5000, number -> 0);

        cluster.run(2);

        assertThat(modest.queries.longestMs()).isLessThan(100);
    }

    @Test
    void shouldSendLongPollsAfterSlowQueriesHaveCutTheWindow() {
        start(Front.NODE, 0);
        modest.queries.send(GREEDY, number -> SLOW_NS);
        modest.queries.mostOpen = 50;
        cluster.run(1);
        modest.queries.send(10, number -> 0);
        modest.polls.mostOpen = 200;
        modest.polls.send(GREEDY, number -> LoadedMember.POLLS);
        cluster.run(2);

        cluster.run(2);

        assertThat(modest.queries.longestMs()).isLessThan(100);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4, 12})
    void shouldGiveGreedyClientsTheSameTime(final int count) {
        final List<LoadedCaller> greedy = start(Front.NODE, count);
        greedy.forEach(caller -> {
            final long workNs = greedy.indexOf(caller) % 2 == 0 ? SLOW_NS : SLOW_NS / 50;
            caller.commands.send(GREEDY, number -> workNs);
        });

        cluster.run(5 * count / 2);

        assertThat(greedy.stream().map(caller -> caller.commands.workedNs / 1e9))
                .allMatch(seconds -> seconds >= 2.0 && seconds <= 3.0);
    }

    /** The shortest timeout is below the leader's budget and patience together, so some answers come too late. */
    @ParameterizedTest
    @CsvSource({"200, 3.8", "300, 4.5", "1000, 4.5"})
    void shouldAnswerInTimeUnderOverloadWithAShortTimeout(final int timeoutMs, final double leastSeconds) {
        start(Front.NODE, 0);
        final LoadedCaller limited = cluster.open(ClientConfig.builder().requestTimeout(Duration.ofMillis(timeoutMs)));
        cluster.run(1);
        limited.commands.send(300, number -> SLOW_NS);
        cluster.run(2);

        cluster.run(5);

        assertThat(cluster.workedSeconds()).isGreaterThan(leastSeconds);
        limited.failures.keySet().removeAll(List.of(ResponseStatus.NOT_LEADER, ResponseStatus.OUTCOME_UNKNOWN));
    }

    /** The service can do 200 requests a second. */
    @ParameterizedTest
    @CsvSource({
        "NODE, false, 1, 130", "NODE, false, 1, 300", "HOST, false, 16, 130", "INLINE, false, 16, 300",
                "NODE, false, 200, 130",
        "HOST, false, 200, 300", "NODE, true, 1, 300", "HOST, true, 16, 130", "INLINE, true, 16, 300",
                "NODE, true, 200, 130",
        "HOST, true, 200, 300"
    })
    void shouldTurnTheCapacityIntoAnswersUnderOverload(
            final Front front, final boolean areQueries, final int count, final int percent) {
        start(front, 0);
        final List<LoadedCaller> limited = Stream.generate(() -> cluster.open(ClientConfig.builder()
                        .requestTimeout(Duration.ofSeconds(1))
                        .retainedBytes(64 << 10)
                        .connectionBufferBytes(16 << 10)))
                .limit(count)
                .toList();
        cluster.run(1);
        limited.forEach(caller ->
                (areQueries ? caller.queries : caller.commands).send(2.0 * percent / count, number -> SLOW_NS / 2));
        cluster.run(6);
        limited.forEach(caller -> caller.failures.clear());

        cluster.run(5);

        assertThat(cluster.workedSeconds()).isGreaterThan(4.5);
        limited.forEach(caller -> caller.failures.remove(ResponseStatus.NOT_LEADER));
        if (areQueries) {
            limited.forEach(caller -> caller.failures.remove(ResponseStatus.OUTCOME_UNKNOWN));
        }
    }

    /** In the last case, one query of each client already overloads the node, so even single queries go back. */
    @ParameterizedTest
    @CsvSource({
        "INLINE, false, 1, 20, 0.2", "NODE, false, 1, 1, 0.2", "HOST, false, 4, 20, 0.2", "NODE, false, 16, 20, 0.25",
        "NODE, false, 2, 100, 0.25", "INLINE, true, 1, 20, 0.2", "NODE, true, 1, 1, 0.4", "HOST, true, 4, 20, 0.4",
        "NODE, true, 2, 100, 0.4", "NODE, true, 16, 20, 0.8"
    })
    void shouldSendADeferredRequestAboutOnce(
            final Front front,
            final boolean areQueries,
            final int count,
            final int workMs,
            final double mostPerAnswer) {
        start(front, count)
                .forEach(job -> (areQueries ? job.queries : job.commands).send(GREEDY, number -> workMs * MILLI_NS));
        cluster.run(4);
        final double before = deferrals();

        cluster.run(10);

        assertThat(cluster.workedSeconds()).isGreaterThan(8.5);
        assertThat((deferrals() - before) * workMs / 1000 / cluster.workedSeconds())
                .isLessThan(mostPerAnswer);
    }

    private double deferrals() {
        return cluster.leader().metrics().stream()
                .filter(metric -> metric.name().equals("balsa_client_waits_total"))
                .map(metric -> ((Metric.Counter) metric).value().getAsDouble())
                .findAny()
                .orElseThrow();
    }

    @Test
    void shouldNotStarveAGreedyClientBesideCallersThatWaitForEachAnswer() {
        final List<LoadedCaller> callers = start(Front.NODE, 40);
        callers.stream().skip(1).forEach(caller -> caller.commands.mostOpen = 1);
        callers.forEach(caller -> caller.commands.send(GREEDY, number -> SLOW_NS));

        cluster.run(8);

        assertThat(callers)
                .allSatisfy(caller -> assertThat(caller.commands.answered).isGreaterThan(10));
    }

    @ParameterizedTest
    @CsvSource({"NODE, 1, 16", "INLINE, 1, 16", "HOST, 1, 16", "NODE, 100, 60"})
    void shouldServeAModestClientBesideGreedyReaders(final Front front, final int count, final int lengthBytes) {
        for (final LoadedCaller greedy : start(front, count)) {
            greedy.request.wrap(new byte[lengthBytes]);
            greedy.queries.send(GREEDY, number -> SLOW_NS);
        }
        modest.commands.send(20, number -> 0);
        modest.queries.send(20, number -> 0);
        cluster.run(count / 10);

        cluster.run(12);

        assertThat(Math.max(modest.commands.longestMs(), modest.queries.longestMs()))
                .isLessThan(500 + (count - 1) * SLOW_NS / MILLI_NS);
        assertThat(cluster.workedSeconds()).isGreaterThan(11);
    }

    @ParameterizedTest
    @EnumSource
    void shouldDeferLongCommands(final Front front) {
        start(front, 0);
        for (int i = 0; i < 12; i++) {
            final LoadedCaller greedy = cluster.open(ClientConfig.builder());
            greedy.request.wrap(new byte[8000]);
            greedy.commands.send(GREEDY, number -> SLOW_NS);
        }
        modest.commands.send(20, number -> 0);

        cluster.run(3);
        assertThat(modest.commands.longestMs()).as("while all start at once").isLessThan(1600);

        cluster.run(3);
        assertThat(modest.commands.longestMs()).isLessThan(500);
        assertThat(cluster.workedSeconds()).isGreaterThan(2.7);
    }

    @Test
    void shouldNotThrottleQuickCommandsAfterAFewSlowOnes() {
        final LoadedCaller other = start(Front.NODE, 1).get(0);
        cluster.delay(5, 0);
        modest.commands.send(3000, number -> 0);
        other.commands.send(100, number -> number % 300 < 10 ? 100 * MILLI_NS : 0);

        cluster.run(9);

        assertThat(modest.commands.longestMs()).isLessThan(1100);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void shouldCountWorkThatIsDoneAtTheEndOfABatch(final int fixedMs) {
        start(Front.NODE, 1).get(0).commands.send(GREEDY, number -> 0);
        for (final LoadedMember member : cluster.members) {
            member.batchEndNs = fixedMs * MILLI_NS;
            member.flushNs = SLOW_NS / 2;
        }
        modest.commands.send(5, number -> 0);

        cluster.run(8);

        assertThat(modest.commands.longestMs()).isLessThan(2000);
    }

    @ParameterizedTest
    @ValueSource(ints = {70, 130, 200, 400})
    void shouldKeepTheRateIfEachBatchWaitsForADisk(final int syncMs) {
        start(Front.NODE, 0);
        modest.commands.send(1000, number -> 0);
        cluster.run(1);
        cluster.members.forEach(member -> member.batchEndNs = syncMs * MILLI_NS);
        cluster.run(6);

        cluster.run(8);

        assertThat(modest.commands.answered).isGreaterThan(7200);
    }

    @ParameterizedTest
    @CsvSource({"NODE, 1, 0", "HOST, 1, 0", "NODE, 100, 0", "NODE, 1, 75"})
    void shouldKeepSlowFollowersCloseAndBusy(final Front front, final int syncMs, final int linkMs) {
        final LoadedCaller greedy = start(front, 1).get(0);
        cluster.delay(syncMs, linkMs);
        cluster.members.forEach(member -> member.serviceNs = index -> 2 * MILLI_NS);
        cluster.leader().serviceNs = index -> 0;
        greedy.commands.send(GREEDY, number -> MILLI_NS / 20);
        modest.commands.send(5, number -> 0);
        // The followers first work off what the leader has accepted before their first report.
        cluster.run(35);

        cluster.run(10);
        assertThat(greedy.commands.answered).isBetween(4400L, 5400L);
        assertThat(cluster.mostUnapplied).isLessThan(750);
        assertThat(modest.commands.longestMs()).isLessThan(500);

        cluster.members.forEach(member -> member.serviceNs = index -> 0);
        cluster.run(1);
        cluster.run(1);
        assertThat(greedy.commands.answered).isGreaterThan(12_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCountNoLearnerAndNoWitnessAsASuccessor(final boolean isWitness) {
        cluster = new LoadedCluster(
                Front.NODE,
                (config, nodeId) ->
                        config.firstMembers(1, 2).set(NodeSetting.WITNESS, isWitness && nodeId == 3 ? 1 : 0));
        final var added = cluster.leader()
                .replica()
                .replica()
                .adminRequests()
                .changeMembership(MembershipChange.of(
                        isWitness ? MembershipChange.Operation.ADD_WITNESS : MembershipChange.Operation.ADD_LEARNER,
                        3));
        cluster.run(5);
        assertThat(added).isCompleted();
        cluster.members.get(1 - cluster.members.indexOf(cluster.leader())).serviceNs = index -> 2 * MILLI_NS;
        cluster.connect().commands.send(1500, number -> 0);

        cluster.run(10);

        assertThat(cluster.mostUnapplied).isLessThan(1500);
    }

    /** Each member checks that it applies the commands of a session once and in order. */
    @ParameterizedTest
    @EnumSource
    void shouldLoseNoWaitingCommandWhenTheLeaderChanges(final Front front) {
        final List<LoadedCaller> greedy = start(front, 3);
        greedy.forEach(caller -> caller.commands.send(GREEDY, number -> MILLI_NS / 2));
        for (int change = 0; change < 4; change++) {
            final LoadedMember leader = cluster.leader();
            final var moved = leader.replica()
                    .replica()
                    .adminRequests()
                    .transferLeadership(leader.replica().raft().leaderId() % 3 + 1);
            cluster.run(2);
            assertThat(moved).isCompleted();
        }
        greedy.forEach(caller -> caller.commands.stop());

        cluster.run(8);

        assertThat(greedy).allMatch(caller -> caller.client.outstandingCommands() == 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldEndEachRequestWithinATimeoutThatWasSet(final boolean areQueries) {
        start(Front.NODE, 0);
        final LoadedCaller limited = cluster.open(ClientConfig.builder().requestTimeout(Duration.ofSeconds(1)));
        final LoadedCaller.Calls calls = areQueries ? limited.queries : limited.commands;
        cluster.run(1);
        modest.commands.send(GREEDY, number -> 10 * SLOW_NS);
        calls.send(300, number -> SLOW_NS);

        cluster.run(8);

        assertThat(calls.longestMs()).isBetween(500L, 1010L);
        assertThat(calls.answered).as("answers in spite of the overload").isGreaterThan(areQueries ? 20 : 150);
        assertThat(limited.failures.remove(ResponseStatus.NOT_LEADER)).isPositive();
        if (areQueries) {
            limited.failures.remove(ResponseStatus.OUTCOME_UNKNOWN);
        }
    }

    @ParameterizedTest
    @CsvSource({"10, false, 11", "400, true, 11", "400, false, 31"})
    void shouldEndAQueryThatHangsBesideABulkJob(final int workMs, final boolean readsOn, final int seconds) {
        start(Front.NODE, 1).get(0).commands.send(GREEDY, number -> workMs * MILLI_NS);
        cluster.run(15);
        modest.queries.send(readsOn ? 10 : 0.001, number -> number == 1 ? LoadedMember.HANGS : 0);

        cluster.run(seconds + (readsOn ? 1 : 0));

        assertThat(modest.failures.remove(ResponseStatus.OUTCOME_UNKNOWN)).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void shouldNameTheReasonOfEachWait(final Front front) {
        final LoadedCaller greedy = start(front, 1).get(0);
        greedy.commands.send(GREEDY, number -> SLOW_NS);
        cluster.run(3);
        assertThat(longWaits(cluster.leader().metrics()))
                .contains("balsa_wait_share_seconds_total")
                .isSubsetOf("balsa_wait_share_seconds_total", "balsa_wait_service_seconds_total");
        assertThat(longWaits(greedy.client.metrics())).containsExactly("balsa_client_wait_deferred_seconds_total");
        assertThat(longWaits(modest.client.metrics())).isEmpty();

        cluster.members.forEach(member -> member.serviceNs = index -> member == cluster.leader() ? 0 : 5 * SLOW_NS);
        modest.queries.send(GREEDY, number -> SLOW_NS);
        cluster.run(10);
        assertThat(longWaits(cluster.leader().metrics()))
                .contains("balsa_wait_followers_seconds_total", "balsa_wait_queries_seconds_total");
    }

    private static Stream<String> longWaits(final List<Metric> metrics) {
        return metrics.stream()
                .filter(metric -> metric instanceof Metric.Counter counter
                        && metric.name().contains("_wait_")
                        && counter.value().getAsDouble() > 1)
                .map(Metric::name);
    }

    /** Each client gets an answer only every 15 seconds. */
    @Test
    void shouldFailNoDefaultClientWhoseTurnComesAfterItsTimeout() {
        for (final LoadedCaller caller : start(Front.NODE, 150)) {
            caller.commands.mostOpen = 3;
            caller.commands.send(GREEDY, number -> 10 * SLOW_NS);
        }

        cluster.run(25);

        assertThat(cluster.workedSeconds()).isGreaterThan(23);
    }
}
