package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Some nodes reject this client. Tests which reason the client reports. */
class ClientRefusalTest {
    private final FakeCluster cluster = new FakeCluster(3);
    private final Replies replies = new Replies();
    private final ClientDriver driver = new ClientDriver(cluster, replies);

    @AfterEach
    void close() {
        driver.close();
        cluster.close();
    }

    @Test
    void shouldReportTooManyConnectionsWhenOnlyTheLeaderRejectsTheClient() {
        cluster.replace(1, cluster.config(1).maxConnections(1).build());
        try (ClientDriver first = new ClientDriver(cluster, replies)) {
            first.connect();

            final PipelinedClient client = driver.open(ClientConfig.of(cluster.members()));
            driver.runUntil(() -> cluster.node(1).gateway().counters().refused() > 1
                    && cluster.node(3).gateway().counters().accepted() > 1);

            assertThat(client.whyNotSent())
                    .contains(cluster.address(1) + " refused: too many client connections")
                    .contains(cluster.address(3) + " is not the leader, and knows leader 1");
        }
    }

    @Test
    void shouldNotContinueInAnotherClusterAtTheSameAddress() {
        final PipelinedClient client = driver.connect(ClientConfig.of(cluster.address(1)));
        cluster.replaceByStranger(1);

        driver.runUntil(() -> cluster.node(1).gateway().counters().refused() > 1);

        assertThat(client.isConnected()).isFalse();
        assertThat(client.whyNotSent()).contains("client of another cluster");
    }
}
