package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ResponseStatus;
import io.balsa.node.StrainedServer.Client;
import io.balsa.node.StrainedServer.Front;
import io.balsa.testing.Slow;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Slow
class LateAnswerTimeoutTest {
    private final Map<ResponseStatus, Integer> results = new EnumMap<>(ResponseStatus.class);

    /** One query of each client would take twice the timeout. The executor can run 100 in the measured second. */
    @ParameterizedTest
    @EnumSource
    void shouldRefuseWhatTheExecutorCannotAnswerInTime(final Front front) {
        try (StrainedServer server = new StrainedServer(front, config -> config)) {
            server.answersLate = true;
            server.clientConfig.requestTimeout(Duration.ofMillis(100));
            final List<Client> clients = server.connect(20);
            server.besideAnswer = () -> clients.stream().filter(Client::isDone).forEach(this::askAgain);
            server.besideAnswer.run();
            runOneSecond(server);
            results.clear();

            runOneSecond(server);

            assertThat(results).containsOnlyKeys(ResponseStatus.OK, ResponseStatus.NOT_LEADER);
            assertThat(results.get(ResponseStatus.OK)).isGreaterThan(90);
        }
    }

    private void askAgain(final Client client) {
        client.results.forEach((status, count) -> results.merge(status, count, Integer::sum));
        client.send(true, 1, 8, 10_000);
    }

    private static void runOneSecond(final StrainedServer server) {
        final long endNs = server.nowNs() + 1_000_000_000;
        server.runUntil(() -> server.nowNs() > endNs);
    }
}
