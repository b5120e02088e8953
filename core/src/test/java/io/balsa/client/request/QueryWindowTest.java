package io.balsa.client.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientDriver;
import io.balsa.client.FakeCluster;
import io.balsa.client.FakeNode;
import io.balsa.client.Replies;
import io.balsa.client.Replies.Told;
import io.balsa.client.ResponseStatus;
import java.time.Duration;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A client does not request more answers than the node can buffer for it. */
class QueryWindowTest {
    private static final int ANSWER_BYTES = FakeNode.MAX_COMMAND_BYTES;
    private static final int WINDOW = 1024;
    private static final int MANY = 10_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private final FakeCluster cluster = new FakeCluster(1);
    private final FakeNode node = cluster.node(1);
    private final Replies replies = new Replies();
    private final ClientDriver driver = new ClientDriver(cluster, replies);

    @AfterEach
    void close() {
        driver.close();
        cluster.close();
    }

    /** If the client sent all queries again, the node would disconnect it after each 16 MiB. */
    @Test
    void shouldBeDisconnectedOnlyOnceWhenTheNodeAnswersFasterThanTheClientReads() {
        connect();
        send(MANY);

        driver.runUntil(() -> {
            for (int before = -1; before != node.queriesTaken; node.step()) {
                before = node.queriesTaken;
            }
            return replies.queries.size() == MANY;
        });

        assertThat(replies.queries.values()).extracting(Told::status).containsOnly(ResponseStatus.OK);
        assertThat(node.gateway().counters().slowReaders()).isOne();
    }

    @Test
    void shouldNotBlameTheLeaderForQueriesThatTimeOutInTheClient() {
        connect();
        send(1);
        driver.runUntil(() -> replies.queries.size() == 1);
        replies.queries.clear();
        node.mute = true;
        send(WINDOW - 1);
        driver.runUntil(() -> node.queriesTaken == WINDOW);
        node.mute = false;
        send(WINDOW + 1);
        driver.pollOnce();
        node.step();
        node.step();
        assertThat(node.queriesTaken).isEqualTo(1 + WINDOW);

        // The client reads one answer, and finds that the other queries have timed out.
        driver.clock().advanceMillis(TIMEOUT.toMillis());
        driver.pollOnce();

        assertThat(replies.queries.values())
                .extracting(Told::status)
                .hasSize(2 * WINDOW)
                .containsOnly(ResponseStatus.OK, ResponseStatus.OUTCOME_UNKNOWN);
    }

    @Test
    void shouldGrowByOneQueryWithEachShortAnswer() {
        final QueryWindow window = new QueryWindow();
        assertThat(window.size()).isGreaterThan(MANY);

        window.onAnswer(1 << 20);
        assertThat(window.size()).isEqualTo(4);
        window.onAnswer(16 << 20);
        assertThat(window.size()).isEqualTo(1);
        window.onAnswer(100);
        window.onAnswer(0);
        assertThat(window.size()).isEqualTo(3);
    }

    private void connect() {
        node.fixedAnswer = new UnsafeBuffer(new byte[ANSWER_BYTES]);
        driver.connect(ClientConfig.builder()
                .node(node)
                .maxOutstanding(MANY)
                .requestTimeout(TIMEOUT)
                .build());
    }

    private void send(final int count) {
        for (int i = 0; i < count; i++) {
            assertThat(driver.query("q")).isPositive();
        }
    }
}
