package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.FreePorts;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.kv.tools.server.ServerProgram;
import io.balsa.node.RaftNode;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.StatusRequest;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What probes and alerts see of a node. */
@Slow
final class ProbesTest {
    private static final String PUT = "{'key':'YQ==','value':'" + "A".repeat(400_000) + "'}";

    @TempDir
    private Path folder;

    private final Properties settings = new Properties();

    @Test
    void shouldCountButNotTimeTheCallsThatWaitForOtherClients() {
        try (GatewayNode node = GatewayNode.start(folder, settings)) {
            node.post("lease/grant", "{'ID':5,'TTL':600}");
            node.post("lock/lock", "{'name':'YQ==','lease':5}");
            node.post("election/campaign", "{'name':'Yg==','lease':5}");

            final String started = "grpc_server_started_total{grpc_method=\"";
            final String timed = "grpc_server_handling_seconds_count{grpc_method=\"";
            assertThat(node.get("/metrics"))
                    .contains(started + "Lock", started + "Campaign", timed + "LeaseGrant")
                    .doesNotContain(timed + "Lock", timed + "Campaign");
        }
    }

    @Test
    void shouldReportAFullStoreUntilItIsCompacted() {
        settings.setProperty("etcd.quota.bytes", "2m");
        try (GatewayNode node = GatewayNode.start(folder, settings)) {
            int puts = 0;
            while (node.post("kv/put", PUT.replace("YQ==", "YWF" + puts)).startsWith("200")) {
                puts++;
            }

            assertThat(puts).isEqualTo(7);
            assertThat(node.post("lease/grant", "{'TTL':10.0}")).contains("database space exceeded");
            assertThat(node.get("/health")).isEqualTo("503 {\"health\":\"false\",\"reason\":\"ALARM NOSPACE\"}");
            assertThat(node.get("/health?exclude=CORRUPT&exclude=NOSPACE")).startsWith("200");
            assertThat(node.get("/readyz")).startsWith("200").endsWith("[!]writes fail: the store is full\nok\n");
            assertThat(node.post("maintenance/status", "")).contains("memberID:1 alarm:NOSPACE");
            assertThat(node.post("maintenance/alarm", "")).contains("NOSPACE");
            final String put = "grpc_method=\"Put\",grpc_service=\"etcdserverpb.KV\",grpc_type=\"unary\"} ";
            assertThat(node.get("/metrics").lines())
                    .contains(
                            "etcd_server_quota_backend_bytes 2097152",
                            "etcd_server_proposals_failed_total 2",
                            "etcd_server_is_leader 1",
                            "grpc_server_started_total{" + put + 8,
                            "grpc_server_handled_total{grpc_code=\"OK\"," + put + 7,
                            "grpc_server_handled_total{grpc_code=\"ResourceExhausted\"," + put + 1);

            assertThat(node.post("kv/deleterange", "{'key':'AA==','range_end':'AA=='}"))
                    .startsWith("200");
            assertThat(node.post("kv/compaction", "{'revision':9}")).startsWith("200");

            assertThat(node.get("/health")).startsWith("200");
            assertThat(node.get("/readyz")).isEqualTo("200 ok\n");
            assertThat(List.of(node.post("kv/put", PUT), node.post("kv/put", PUT)))
                    .allMatch(answer -> answer.startsWith("200"));
        }
    }

    @Test
    @Thorough
    void shouldStayAliveButNotReadyWithoutAMajority() {
        final List<GatewayNode> nodes = GatewayNode.cluster(folder, 2);
        try (GatewayNode node = nodes.get(0)) {
            Spin.poll(() -> node.post("kv/put", PUT).startsWith("200")
                    && node.get("/readyz").startsWith("200"));

            nodes.get(1).close();
            Spin.poll(() -> node.get("/metrics").matches("(?s).*sent_failures_total\\{To=\"2\"} [1-9].*"));
            Spin.poll(() -> node.get("/metrics").contains("\netcd_server_has_leader 0\n"));

            assertThat(node.get("/health")).startsWith("503").contains("RAFT NO LEADER");
            assertThat(node.get("/health?serializable=true")).startsWith("200");
            assertThat(node.get("/livez?verbose")).isEqualTo("200 [+]serializable_read ok\nok\n");
            assertThat(node.get("/readyz")).startsWith("503").contains("[-]linearizable_read failed");
            assertThat(node.get("/readyz?exclude=linearizable_read")).startsWith("200");
            assertThat(node.get("/readyz/data_corruption")).startsWith("200");
            assertThat(node.get("/health?x=%")).startsWith("400");
            assertThat(node.post("kv/txn", "{'success':[{'request_range':{'key':'YQ==','serializable':true}}]}"))
                    .startsWith("200")
                    .contains("AAAA");
        }
    }

    @Test
    @Thorough
    void shouldFailWhileTheCommandsOfTheGatewayAreNotActive() {
        try (GatewayNode node = GatewayNode.cluster(
                        folder, 1, settings, (config, store) -> RaftNode.launch(GatewayNode.upTo(0, config), store))
                .get(0)) {
            Spin.poll(() -> node.get("/readyz").matches("(?s)503.*writes failed.*max.command.version.*"));

            assertThat(node.get("/health")).startsWith("503").contains("max.command.version");
            assertThat(node.get("/health?serializable=true")).startsWith("200");
            assertThat(node.get("/livez")).startsWith("200");
        }
    }

    @Test
    @Thorough
    void shouldNotBeReadyAsALearner() {
        final List<GatewayNode> nodes = GatewayNode.cluster(folder, 2);
        try (GatewayNode one = nodes.get(0);
                GatewayNode two = nodes.get(1)) {
            Spin.poll(() -> two.get("/readyz").startsWith("200"));
            Spin.poll(() -> {
                nodes.forEach(node -> Spin.join(node.node()
                        .changeMembership(MembershipChange.of(MembershipChange.Operation.ADD_LEARNER, 2))
                        .exceptionally(refused -> null)));
                return !two.node().status().membership().isVoter(2);
            });

            assertThat(two.get("/readyz")).startsWith("503").contains("[-]non_learner failed");
            assertThat(one.get("/readyz/non_learner")).startsWith("200");
        }
    }

    @Test
    void shouldServeNoDataOnThePortForMetrics() {
        final int port = FreePorts.find(26_000 + (int) (ProcessHandle.current().pid() % 100), 1)
                .get(0);
        settings.setProperty("etcd.metrics.urls", "http://127.0.0.1:" + port);
        try (GatewayNode node = GatewayNode.start(folder, settings);
                ApiClient client = new ApiClient(port)) {
            assertThat(GatewayNode.http(port, "/livez", "GET", "")).isEqualTo(node.get("/livez"));
            assertThat(GatewayNode.http(port, "/metrics", "GET", ""))
                    .contains(
                            "etcd_disk_wal_fsync_duration_seconds_bucket{le=",
                            "etcd_disk_backend_commit_duration_seconds_count ");
            assertThat(GatewayNode.http(port, "/v3/kv/range", "POST", "")).startsWith("404");
            assertThatThrownBy(() -> client.answers(
                                    MaintenanceGrpc.getStatusMethod(), StatusRequest.getDefaultInstance(), 60_000)
                            .next())
                    .hasMessageContaining("UNAVAILABLE");
        }
        assertThat(GatewayNode.http(port, "/livez", "GET", "")).isEqualTo("closed");
    }

    @Test
    @Thorough
    void shouldFindBadCertificatesWithoutAStart() {
        final TestAuthority authority = new TestAuthority(folder.resolve("tls"));
        final TlsConfig good = authority.node(TlsMode.REQUIRED, 7, 1);
        final TlsConfig expired = authority.issue(TlsMode.REQUIRED, "old", "-startdate", "-9d", "-validity", "1");

        assertThat(check(7, good, good)).isEqualTo("0 ");
        assertThat(check(8, good, good)).startsWith("2").contains("urn:balsa:8:1");
        assertThat(check(7, expired, good)).startsWith("2").contains("tls.certificate is not usable");
        assertThat(check(7, good, expired)).startsWith("2").contains("not valid now", "old.pem");
        assertThat(folder.resolve("data")).doesNotExist();
    }

    private String check(final int clusterId, final TlsConfig ofNode, final TlsConfig ofGateway) {
        final List<String> words = new ArrayList<>(List.of(
                "--check",
                "--node-id=1",
                "--cluster-id=" + clusterId,
                "--members=1=127.0.0.1:1:2",
                "--set=etcd.port=3",
                "--data-dir=" + folder.resolve("data")));
        ofNode.toProperties().forEach((key, value) -> words.add("--set=" + key + "=" + value));
        List.of("tls.certificate", "tls.key")
                .forEach(key -> words.add(
                        "--set=etcd." + key + "=" + ofGateway.toProperties().get(key)));
        final StringWriter errors = new StringWriter();
        final int exitCode =
                ServerProgram.commandLine().setErr(new PrintWriter(errors)).execute(words.toArray(String[]::new));
        return exitCode + " " + errors;
    }
}
