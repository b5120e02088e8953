package io.balsa.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.rig.Background;
import io.balsa.rig.Ports;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests status requests to a node over the network. */
class StatusProbeTest {
    private final FakeCluster cluster = new FakeCluster(1);

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void shouldReturnTheStatusOfANode() throws Exception {
        final CompletableFuture<StatusReport> asked = Background.supply(
                () -> StatusProbe.ask(cluster.address(1), FakeCluster.CLUSTER_ID, Duration.ofSeconds(30)));
        cluster.runUntil(asked::isDone);

        final StatusReport report = asked.get(0, TimeUnit.SECONDS);
        assertThat(report.clusterId()).isEqualTo(FakeCluster.CLUSTER_ID);
        assertThat(report.nodeId()).isEqualTo(1);
        assertThat(report.leaderId()).isEqualTo(1);
        assertThat(report.term()).isEqualTo(3);
        assertThat(report.elections()).isEqualTo(11);
        assertThat(report.syncs()).isEqualTo(9);
        assertThat(report.slowSyncs()).isEqualTo(2);
        assertThat(report.slowSyncNs()).isEqualTo(3);
        assertThat(report.connections()).isEqualTo(1);
        assertThat(report.dataDirectory()).isEqualTo("/data/1");
    }

    @Test
    void shouldKeepItsConnectionForTheNextRequest() throws Exception {
        try (StatusProbe probe = StatusProbe.of(cluster.address(1), FakeCluster.CLUSTER_ID)) {
            ask(probe);
            final StatusReport again = ask(probe);

            assertThat(again.connections()).isEqualTo(1);
            assertThat(cluster.node(1).gateway().counters().accepted()).isEqualTo(1);
        }
    }

    @Test
    void shouldReconnectWhenTheNodeHasClosedTheConnection() throws Exception {
        try (StatusProbe probe = StatusProbe.of(cluster.address(1), FakeCluster.CLUSTER_ID)) {
            ask(probe);
            cluster.kill(1);
            cluster.start(1);

            assertThat(ask(probe).nodeId()).isEqualTo(1);
        }
    }

    /** A timeout does not mean that the connection is broken. */
    @Test
    void shouldNotRepeatTheRequestWhenTheNodeHangs() throws Exception {
        try (StatusProbe probe = StatusProbe.of(cluster.address(1), FakeCluster.CLUSTER_ID)) {
            ask(probe);

            assertThatThrownBy(() -> probe.ask(Duration.ofMillis(20))).hasMessageContaining("no answer within 20 ms");

            ask(probe);
            assertThat(cluster.node(1).gateway().counters().accepted()).isEqualTo(2);
        }
    }

    @Test
    void shouldStopWaitingWhenTheThreadIsInterrupted() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> StatusProbe.ask(cluster.address(1), 0, Duration.ofSeconds(5)))
                    .isInstanceOf(ClientException.class)
                    .hasMessageContaining("interrupted");
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    private StatusReport ask(final StatusProbe probe) throws Exception {
        final CompletableFuture<StatusReport> asked = Background.supply(() -> probe.ask(Duration.ofSeconds(30)));
        cluster.runUntil(asked::isDone);
        return asked.get(0, TimeUnit.SECONDS);
    }

    @Test
    void shouldNameTheReasonWhenThereIsNoStatus() {
        final String nowhere = "127.0.0.1:" + Ports.free();

        assertThatThrownBy(() -> StatusProbe.ask(nowhere, 0, Duration.ofSeconds(5)))
                .isInstanceOf(ClientException.class)
                .hasMessageContaining(nowhere);
        assertThatThrownBy(() -> StatusProbe.ask(cluster.address(1), 0, Duration.ofMillis(50)))
                .isInstanceOf(ClientException.class)
                .hasMessageContaining("no answer within 50 ms");
    }
}
