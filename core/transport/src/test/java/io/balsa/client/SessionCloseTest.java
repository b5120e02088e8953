package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client does not wait when it closes. Its session must end all the same. */
class SessionCloseTest {
    private final FakeCluster cluster = new FakeCluster(1);
    private final ClientDriver driver = new ClientDriver(cluster, new Replies());
    private final FakeNode node = cluster.node(1);

    @AfterEach
    void close() {
        driver.close();
        cluster.close();
    }

    /** In 0 to 3 steps, the node opens the session and sends its id. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void shouldEndTheSessionWhenTheClientClosesBeforeItKnowsTheId(final int steps) {
        final PipelinedClient client = driver.open(ClientConfig.of(cluster.members()));
        driver.runUntil(() -> client.leadersFound() == 1);
        step(steps);

        client.close();

        cluster.runUntil(() -> cluster.lastIndex == 1);
        assertNoSession();
    }

    @Test
    void shouldEndTheSessionWhenItOpensAfterTheClientHasLeft() {
        final PipelinedClient client = driver.open(ClientConfig.of(cluster.members()));
        node.busy = true;
        driver.runUntil(() -> client.leadersFound() == 1);

        client.close();
        cluster.runUntil(() -> node.gateway().counters().connections() == 0);
        node.busy = false;

        cluster.runUntil(() -> cluster.lastIndex == 1);
        assertNoSession();
    }

    @Test
    void shouldEndTheSecondSessionWhenTheClientHasAskedTwice() {
        final PipelinedClient client = driver.open(ClientConfig.of(cluster.members()));
        node.busy = true;
        driver.runUntil(() -> client.leadersFound() == 1);
        driver.step(10);
        driver.clock().advanceMicros(11_000_000);
        driver.step(10);
        node.busy = false;
        driver.runUntil(() -> cluster.lastIndex == 2 && client.isConnected());
        driver.step(10);

        client.close();

        assertNoSession();
    }

    /** An unread answer makes the client's kernel reset the connection. */
    @Test
    void shouldEndTheSessionWhenTheNodeWritesBeforeItReadsTheClose() {
        final PipelinedClient client = driver.connect();
        driver.command("unread");
        driver.pollOnce();
        step(10);

        client.close();
        node.egress().offerReply(node.lastConnectionId, 1, 0, new UnsafeBuffer(new byte[0]), 0, 0);
        node.gateway().doWork(System.nanoTime());

        assertNoSession();
    }

    private void assertNoSession() {
        cluster.runUntil(() -> node.gateway().counters().connections() == 0);
        step(10);
        assertThat(cluster.sessions).isEmpty();
    }

    private void step(final int count) {
        IntStream.range(0, count).forEach(step -> cluster.step());
    }
}
