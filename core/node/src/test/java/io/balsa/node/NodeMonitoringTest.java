package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientException;
import io.balsa.disk.Disk;
import io.balsa.disk.WatchedDisk;
import io.balsa.monitoring.Metric;
import io.balsa.rig.Ports;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads the monitoring port of running nodes. */
@Slow
class NodeMonitoringTest {
    private static final String OK = "HTTP/1.1 200 OK";

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.node");

    private final AtomicBoolean hasRoom = new AtomicBoolean();

    @TempDir
    private Path directory;

    private final int port = Ports.free();

    @Test
    void shouldShowTheWorkOfANode() {
        try (LocalCluster cluster = new LocalCluster(
                        directory, 1, ThreadingMode.SHARED, config -> config.set(NodeSetting.MONITORING_PORT, port));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(500, 16) >= 0 && client.endedCount() == 500);
            Spin.until(() -> get("/readyz").startsWith(OK));

            assertThat(get("/livez")).startsWith(OK);
            assertThat(get("/metrics"))
                    .startsWith(OK)
                    .contains("\nbalsa_is_leader{node_id=\"1\"} 1\n")
                    .contains("\nbalsa_commands_total{node_id=\"1\"} 500\n")
                    .containsPattern("\nbalsa_commit_seconds_count\\{node_id=\"1\"} 50[0-9]\n")
                    .containsPattern("\nbalsa_queue_seconds_count\\{node_id=\"1\"} 5[0-9][0-9]\n")
                    .containsPattern("\nbalsa_apply_seconds_count\\{node_id=\"1\"} [1-9]")
                    .containsPattern("\nbalsa_sync_seconds_count\\{node_id=\"1\"} [1-9]")
                    .containsPattern("\nbalsa_disk_free_bytes\\{node_id=\"1\"} [1-9]");
        }
    }

    @Test
    void shouldNameTheSettingThatKeepsANewClusterFromStarting() {
        final NodeConfig config = NodeConfig.builder()
                .clusterId(7)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", Ports.free(), Ports.free()))
                .dataDirectory(directory)
                .set(NodeSetting.SEGMENT_BYTES, 1 << 20)
                .set(NodeSetting.MONITORING_PORT, port)
                .set(NodeSetting.CLUSTER_EXISTS, 1)
                .build();
        try (RaftNode node = RaftNode.launch(config, new NearlyFull())) {
            assertThat(get("/readyz")).startsWith("HTTP/1.1 503 ").contains("cluster.exists=1");
            assertThat(node.status().leaderId()).isZero();
        }
    }

    @Thorough
    @Test
    void shouldNotBeReadyWhenTheOtherMembersAreMissing() {
        try (LocalCluster cluster = new LocalCluster(
                directory,
                3,
                ThreadingMode.SHARED,
                config -> config.set(NodeSetting.MONITORING_PORT, config.build().nodeId() == 1 ? port : 0))) {
            Spin.until(() -> get("/readyz").startsWith(OK));
            cluster.stop(2);
            cluster.stop(3);

            Spin.until(() -> !get("/readyz").startsWith(OK));
            assertThat(get("/readyz"))
                    .startsWith("HTTP/1.1 503 ")
                    .contains("the node knows no leader: term=")
                    .doesNotContain("cluster.exists");
            assertThat(get("/livez")).startsWith(OK);
        }
    }

    @Thorough
    @ParameterizedTest(name = "first leader: {0}")
    @ValueSource(ints = {2, 5})
    void shouldNotBeReadyBeforeAnEmptiedNodeMayVoteAgain(final int leaderId) {
        try (LocalCluster cluster = new LocalCluster(
                directory,
                5,
                ThreadingMode.SHARED,
                config -> config.set(NodeSetting.MONITORING_PORT, config.build().nodeId() == 1 ? port : 0))) {
            Spin.until(() -> get("/readyz").startsWith(OK));
            Spin.until(() -> cluster.leaderId() != 0);
            Spin.join(cluster.node(cluster.leaderId()).transferLeadership(leaderId));
            // The others learn of the node's entries with its reports.
            try (NumberClient client = new NumberClient(cluster.clientAddresses())) {
                Spin.until(() -> client.step(10, 1) >= 0 && client.endedCount() == 10);
            }
            cluster.stop(1);
            cluster.stop(5);
            IoUtil.delete(cluster.config(1).dataDirectory().toFile(), false);
            Spin.until(() -> cluster.leaderId() != 0);
            final long commitIndex = cluster.node(cluster.leaderId()).status().commitIndex();

            cluster.start(1);

            // An emptied node must hear from all other voters.
            Spin.until(() -> {
                final String page = get("/readyz");
                assertThat(page).startsWith("HTTP/1.1 503 ");
                return page.contains("does not vote");
            });
            cluster.start(5);
            Spin.until(() -> get("/readyz").startsWith(OK));
            assertThat(cluster.node(1).status().impairment()).isNull();
            assertThat(cluster.node(1).status().appliedIndex()).isGreaterThanOrEqualTo(commitIndex);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldSayWhyWritesFailWhileItIsReady(final boolean isHost) {
        final Member self = new Member(1, "127.0.0.1", Ports.free(), Ports.free());
        final NodeConfig config = NodeConfig.builder()
                .clusterId(7)
                .nodeId(1)
                .members(self)
                .dataDirectory(directory)
                .set(NodeSetting.SEGMENT_BYTES, 1 << 20)
                .set(NodeSetting.MONITORING_PORT, port)
                .build();
        if (isHost) {
            try (RaftHost host = RaftHost.launch(config, groupId -> new NearlyFull())) {
                Spin.join(host.create(1, 1));
                assertShowsRejection(host.group(1).client());
            }
        } else {
            try (RaftNode node = RaftNode.launch(config, new NearlyFull());
                    BalsaClient client = BalsaClient.of(node)) {
                assertShowsRejection(client);
            }
        }
    }

    private void assertShowsRejection(final BalsaClient client) {
        assertThatThrownBy(() -> client.command(new byte[2])).isInstanceOf(ClientException.class);
        Spin.until(() -> get("/readyz").matches("(?s)" + OK + ".*writes.*had no room for the last command.*"));
        assertThat(isAlerting()).isTrue();

        client.command(new byte[1]);
        assertThat(get("/readyz")).doesNotContain("no room");
        assertThat(isAlerting()).isFalse();

        assertThatThrownBy(() -> client.command(new byte[2])).isInstanceOf(ClientException.class);
        assertThat(isAlerting()).isTrue();
        hasRoom.set(true);
        Spin.until(() -> !isAlerting());
    }

    private boolean isAlerting() {
        return get("/metrics")
                .lines()
                .anyMatch(line -> line.matches("balsa_(writes_rejected|groups_rejecting_writes)\\S* 1.*"));
    }

    private final class NearlyFull implements StateMachine {
        @Override
        public boolean canTake(
                final DirectBuffer command, final int offset, final int length, final long pendingBytes) {
            return length == 1 || hasRoom.get();
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {}

        @Override
        public void query(
                final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {}

        @Override
        public void close() {}
    }

    @Test
    void shouldNotBeLiveWhenAnErrorHasStoppedTheNode() {
        final AtomicBoolean diskFails = new AtomicBoolean();
        final Disk disk = WatchedDisk.of((operation, file) -> {
            if (operation.equals("force") && diskFails.get()) {
                throw new IOException("planted");
            }
        });
        try (LocalCluster cluster = new LocalCluster(
                        directory,
                        1,
                        ThreadingMode.SHARED,
                        config -> config.set(NodeSetting.MONITORING_PORT, port),
                        nodeId -> disk);
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(1, 1) >= 0 && client.endedCount() == 1);
            diskFails.set(true);
            Spin.until(() -> client.step(2, 1) >= 0 && !get("/livez").startsWith(OK));

            assertThat(get("/livez"))
                    .startsWith("HTTP/1.1 503 ")
                    .contains("the node has stopped: reason=")
                    .contains("planted");
            assertThat(get("/readyz")).startsWith("HTTP/1.1 503 ");
            assertThat(get("/metrics")).startsWith(OK);
        }
    }

    @Test
    void shouldWorkWithoutThePortUntilAnotherProgramReleasesIt() throws IOException {
        try (ServerSocket other = new ServerSocket(port);
                LocalCluster cluster = new LocalCluster(
                        directory, 1, ThreadingMode.SHARED, config -> config.set(NodeSetting.MONITORING_PORT, port));
                NumberClient client = new NumberClient(cluster.clientAddresses())) {
            Spin.until(() -> client.step(1, 1) >= 0 && client.endedCount() == 1);

            assertThat(log.linesWith("node 1 continues without metrics and health checks: monitoring port cannot"
                            + " be opened: address=/127.0.0.1:" + other.getLocalPort()))
                    .hasSize(1);

            CloseHelper.close(other);
            Spin.until(() -> catchThrowable(() -> assertThat(get("/livez")).startsWith(OK)) == null);
        }
    }

    @Test
    void shouldNameMetricsLikePrometheus() {
        try (LocalCluster cluster = new LocalCluster(directory, 1, ThreadingMode.INVOKER)) {
            final List<Metric> metrics = cluster.node(1).metrics();

            assertThat(metrics)
                    .extracting(Metric::name)
                    .doesNotHaveDuplicates()
                    .allMatch(name -> name.matches("balsa_[a-z_]+"));
            for (final Metric metric : metrics) {
                assertThat(metric.name().endsWith("_total"))
                        .as(metric.name())
                        .isEqualTo(metric instanceof Metric.Counter);
                assertThat(metric.help()).as(metric.name()).endsWith(".").doesNotContain("\n", "\\");
            }
        }
    }

    @Test
    void shouldAddOnlyValidMetricsOfAService() {
        try (LocalCluster cluster = new LocalCluster(directory, 1, ThreadingMode.INVOKER)) {
            final RaftNode node = cluster.node(1);
            final Metric orders = new Metric.Gauge("orders", "Open orders.", () -> 3);

            node.addMetrics(List.of(orders));

            for (final Metric bad : List.of(
                    orders, new Metric.Gauge("a b", "Help.", () -> 0), new Metric.Gauge("a", "Two\nlines.", () -> 0))) {
                assertThatIllegalArgumentException().isThrownBy(() -> node.addMetrics(List.of(bad)));
            }
            assertThat(node.metrics()).endsWith(orders);
        }
    }

    private String get(final String path) {
        try (Socket socket = new Socket("127.0.0.1", port)) {
            socket.getOutputStream().write(("GET " + path + " HTTP/1.1\r\n\r\n").getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new IllegalStateException(e);
        }
    }
}
