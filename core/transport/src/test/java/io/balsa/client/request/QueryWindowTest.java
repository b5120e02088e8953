package io.balsa.client.request;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClientDriver;
import io.balsa.client.FakeCluster;
import io.balsa.client.FakeNode;
import io.balsa.client.Replies;
import io.balsa.client.Replies.Told;
import io.balsa.client.ResponseStatus;
import io.balsa.testing.Slow;
import java.time.Duration;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A client does not request more answers than the node can buffer for it. */
class QueryWindowTest {
    private static final int ANSWER_BYTES = FakeNode.MAX_COMMAND_BYTES;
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
    @Slow
    @Test
    void shouldBeDisconnectedOnlyOnceWhenTheNodeAnswersFasterThanTheClientReads() {
        connect();
        send(MANY);
        driver.runUntil(() -> replies.queries.size() == MANY);
        replies.queries.clear();
        node.fixedAnswer = new UnsafeBuffer(new byte[ANSWER_BYTES]);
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
        node.fixedAnswer = new UnsafeBuffer(new byte[ANSWER_BYTES]);
        send(100);
        driver.runUntil(() -> replies.queries.size() == 100);
        replies.queries.clear();
        node.mute = true;
        send(MANY);
        driver.runUntil(() -> node.queriesTaken > 100);

        driver.clock().advanceMillis(TIMEOUT.toMillis());
        driver.pollOnce();

        assertThat(node.queriesTaken).isLessThan(MANY);
        assertThat(replies.queries.values())
                .extracting(Told::status)
                .hasSize(MANY)
                .containsOnly(ResponseStatus.OUTCOME_UNKNOWN);
    }

    /** An answer to a later query says nothing about an earlier one, which may hang in the service. */
    @Test
    void shouldEndAnUnansweredQueryInTimeWhileLaterOnesAreAnswered() {
        connect();
        node.mute = true;
        send(1);
        driver.runUntil(() -> node.queriesTaken == 1);
        node.mute = false;
        driver.clock().advanceMillis(TIMEOUT.toMillis() / 2);
        send(1);
        driver.runUntil(() -> replies.queries.size() == 1);

        driver.clock().advanceMillis(TIMEOUT.toMillis() / 2);
        driver.pollOnce();

        assertThat(replies.queries.values())
                .extracting(Told::status)
                .containsExactlyInAnyOrder(ResponseStatus.OK, ResponseStatus.OUTCOME_UNKNOWN);
    }

    private void connect() {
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
