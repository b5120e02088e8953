package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ResponseStatus;
import io.balsa.node.StrainedServer.Client;
import io.balsa.node.StrainedServer.Front;
import io.balsa.testing.Slow;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Clients that send more than a service can take only wait. No request fails, and no client loses its session. */
@Slow
class OverloadTest {
    private static final int WINDOW = 4096;
    /** Enough quick requests to open the whole window. */
    private static final int WARM_UP = 3 * WINDOW;

    private static final int LONG_BYTES = 15_000;
    private static final int REPLY_LIMIT = 8 << 20;

    @ParameterizedTest
    @EnumSource
    void shouldGiveAFastServiceTheWholeWindow(final Front front) {
        try (StrainedServer server =
                new StrainedServer(front, config -> config.set(NodeSetting.INGRESS_BATCH, WINDOW))) {
            run(server, server.connect(1), false, WARM_UP, 8, 0);

            assertThat(server.takeMostReplyBytes()).isEqualTo(WINDOW * 64L);
        }
    }

    /** The service needs 20 ms for a request, so a whole window would take 82 s. */
    @ParameterizedTest
    @CsvSource({"NODE, false", "NODE, true", "HOST, false", "HOST, true"})
    void shouldFailNoRequestOfASlowService(final Front front, final boolean areQueries) {
        try (StrainedServer server = new StrainedServer(front, config -> config)) {
            run(server, server.connect(1), areQueries, 1500, 8, 20_000);

            assertThat(server.takeMostUnapplied()).isLessThan(100);
        }
    }

    /** Each client waits behind the whole windows of the others, for longer than its timeout. */
    @ParameterizedTest
    @CsvSource({"NODE, false", "NODE, true", "HOST, false", "HOST, true"})
    void shouldFailNoRequestWhenAFastServiceBecomesSlow(final Front front, final boolean areQueries) {
        try (StrainedServer server = new StrainedServer(front, config -> config)) {
            final List<Client> clients = server.connect(2);
            run(server, clients, areQueries, WARM_UP, 8, 0);
            run(server, clients, areQueries, WINDOW, 8, 4000);
            server.takeMostUnapplied();

            run(server, clients, areQueries, 1000, 8, 4000);

            assertThat(server.takeMostUnapplied()).isLessThan(500);
        }
    }

    /** The first windows of four clients fill the executor for 18 s. */
    @ParameterizedTest
    @EnumSource
    void shouldFailNoQueryThatWaitsForAnExecutor(final Front front) {
        try (StrainedServer server = new StrainedServer(front, config -> config)) {
            server.answersLate = true;

            run(server, server.connect(6), true, 100, 8, 70_000);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldFailAQueryThatHangsWhileOthersAreAnswered(final Front front) {
        try (StrainedServer server = new StrainedServer(front, config -> config)) {
            server.answersLate = true;
            final List<Client> clients = server.connect(2);
            final Client stuck = clients.get(0);
            final Client other = clients.get(1);
            stuck.send(true, 1, 8, StrainedServer.HANGS);

            for (int round = 0; round < 200 && !stuck.isDone(); round++) {
                other.send(true, 2, 8, 50_000);
                server.runUntil(other::isDone);
            }

            assertThat(stuck.results).containsOnlyKeys(ResponseStatus.OUTCOME_UNKNOWN);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldFailNoCommandThatWaitsForASnapshot(final Front front) {
        try (StrainedServer server =
                new StrainedServer(front, config -> config.set(NodeSetting.SNAPSHOT_ENTRIES, 100))) {
            server.snapshotNs = TimeUnit.SECONDS.toNanos(25);

            run(server, server.connect(1), false, 1000, 8, 0);

            assertThat(server.snapshotNs).isZero();
        }
    }

    /** Even the least windows of these clients take five seconds. */
    @ParameterizedTest
    @EnumSource
    void shouldKeepTheCommandsOfManyClientsOutOfTheLogOnlyWhileTheServiceIsSlow(final Front front) {
        try (StrainedServer server = new StrainedServer(front, config -> config)) {
            final List<Client> clients = server.connect(16);
            run(server, clients, false, 20, 8, 20_000);
            server.takeMostUnapplied();

            run(server, clients, false, 20, 8, 20_000);
            assertThat(server.takeMostUnapplied()).isLessThan(50);

            run(server, clients, false, 1000, 8, 50);
            assertThat(server.takeMostUnapplied()).isGreaterThan(500);
        }
    }

    /** The windows of the clients ask for 60 times the limit. */
    @ParameterizedTest
    @EnumSource
    void shouldKeepAllSessionsWhenRepliesBecomeLong(final Front front) {
        try (StrainedServer server = new StrainedServer(
                front,
                config -> config.set(NodeSetting.SESSION_REPLY_BYTES, REPLY_LIMIT)
                        .set(NodeSetting.MAX_RESPONSE_BYTES, 16 << 10))) {
            final List<Client> clients = server.connect(8);
            run(server, clients, false, WARM_UP, 8, 0);

            run(server, clients, false, WINDOW, LONG_BYTES, 0);
            server.takeMostReplyBytes();
            run(server, clients, false, 500, LONG_BYTES, 0);

            assertThat(server.sessionEnds).isEmpty();
            assertThat(server.takeMostReplyBytes()).isLessThan(REPLY_LIMIT / 2);
            assertThat(clients).allMatch(client -> client.pipelined.leadersFound() == 1, "never connected again");
        }
    }

    /** A single session is never evicted, so only the leader limits its replies. */
    @ParameterizedTest
    @EnumSource
    void shouldKeepTheRepliesOfOneClientWithinTheLimit(final Front front) {
        try (StrainedServer server = new StrainedServer(
                front,
                config -> config.set(NodeSetting.SESSION_REPLY_BYTES, REPLY_LIMIT)
                        .set(NodeSetting.MAX_RESPONSE_BYTES, 16 << 10))) {
            final List<Client> clients = server.connect(1);
            run(server, clients, false, WARM_UP, 8, 0);

            run(server, clients, false, WINDOW, LONG_BYTES, 0);

            assertThat(server.takeMostReplyBytes()).isLessThanOrEqualTo(REPLY_LIMIT);
        }
    }

    private static void run(
            final StrainedServer server,
            final List<Client> clients,
            final boolean areQueries,
            final int count,
            final int replyBytes,
            final int workMicros) {
        clients.forEach(client -> client.send(areQueries, count, replyBytes, workMicros));
        server.finish();
        assertThat(clients).extracting(client -> client.results).containsOnly(Map.of(ResponseStatus.OK, count));
        assertThat(server.outOfOrder).isZero();
    }
}
