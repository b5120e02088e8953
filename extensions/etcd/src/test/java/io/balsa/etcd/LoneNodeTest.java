package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.balsa.etcd.ApiClient.Call;
import io.balsa.node.RaftNode;
import io.balsa.node.replica.Replica;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.etcd.jetcd.api.LeaseGrpc;
import io.etcd.jetcd.api.LeaseKeepAliveRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import io.etcd.jetcd.api.WatchResponse;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Properties;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.commons.support.ReflectionSupport;

/** What the clients of a node see while it has no majority. */
@Thorough
class LoneNodeTest {
    private static final ByteString KEY = ByteString.copyFromUtf8("key");
    private static final String RANGE = "{'key':'a2V5','serializable':true}";
    private static final WatchRequest WATCH = WatchRequest.newBuilder()
            .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
            .build();

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldServeNoOldStateAfterAStart(final boolean isEmptied) {
        final List<GatewayNode> nodes = GatewayNode.cluster(folder, 3);
        try (ApiClient client = new ApiClient(nodes.getFirst().port())) {
            for (int i = 0; i < 20; i++) {
                client.kv().put(PutRequest.newBuilder().setKey(KEY).build());
            }
        } finally {
            nodes.forEach(GatewayNode::close);
        }
        if (isEmptied) {
            IoUtil.delete(folder.resolve("node-1").toFile(), false);
        }

        try (GatewayNode node = nodes.getFirst().restart(new Properties());
                ApiClient client = new ApiClient(node.port())) {
            assertThat(node.post("kv/range", RANGE)).startsWith("503");
            assertThat(node.post("kv/txn", "{'success':[{'request_range':" + RANGE + "}]}"))
                    .startsWith("503");
            assertThat(List.of("maintenance/status", "maintenance/hashkv", "cluster/member/list", "auth/status")
                            .parallelStream()
                            .map(path -> node.post(path, "{}")))
                    .allMatch(answer -> answer.contains("has not caught up"));
            assertThat(client.send(new Call<>(WatchGrpc.getWatchMethod(), WATCH)))
                    .startsWith("UNAVAILABLE: balsa: this node has not caught up");
            assertThat(node.get("/livez")).startsWith("200");
            assertThat(node.get("/metrics")).startsWith("200");

            try (GatewayNode _ = nodes.get(1).restart(new Properties());
                    GatewayNode _ = nodes.get(2).restart(new Properties())) {
                Spin.until(() -> node.node().status().leaderId() != 0);
                final Iterator<WatchResponse> answers = client.answers(WatchGrpc.getWatchMethod(), WATCH, 60_000);
                assertThat(answers.next().getHeader().getRevision()).isEqualTo(21);
                client.kv().put(PutRequest.newBuilder().setKey(KEY).build());
                assertThat(answers.next().getEvents(0).getKv().getModRevision()).isEqualTo(22);
            }
            Spin.until(() -> node.node().status().leaderId() == 0);
            assertThat(node.post("kv/range", RANGE)).contains("\"mod_revision\":\"22\"");
            assertThat(node.post("maintenance/status", "{}")).contains("\"revision\":\"22\"");
        }
    }

    @Test
    void shouldSendItsClientsElsewhereInQuarantine() {
        final List<GatewayNode> nodes = GatewayNode.cluster(folder, 3);
        try (GatewayNode node = nodes.getFirst();
                GatewayNode other = nodes.get(1);
                GatewayNode _ = nodes.get(2);
                ApiClient client = new ApiClient(node.port())) {
            final Iterator<WatchResponse> answers = client.answers(WatchGrpc.getWatchMethod(), WATCH, 60_000);
            assertThat(answers.next().getCreated()).isTrue();

            final Replica replica = (Replica) ReflectionSupport.invokeMethod(
                    ReflectionSupport.findMethod(RaftNode.class, "replica").orElseThrow(), node.node());
            replica.local().store().quarantine().set(1);
            replica.schedule().wakeUp();

            assertThatThrownBy(() -> answers.forEachRemaining(_ -> {})).hasMessageContaining("is quarantined");
            assertThat(node.post("maintenance/status", "{}")).contains("is quarantined");
            assertThat(node.get("/health")).contains("ALARM CORRUPT");
            Spin.until(() -> other.post("kv/put", "{'key':'a2V5'}").startsWith("200"));
        }
    }

    @Test
    void shouldEndEveryStreamThatNeedsALeader() throws Exception {
        final List<GatewayNode> nodes = GatewayNode.cluster(folder, 2);
        try (GatewayNode node = nodes.getFirst();
                RawClient renewer = new RawClient(node.port(), 1 << 16);
                RawClient observer = new RawClient(node.port(), 1 << 16)) {
            try (GatewayNode _ = nodes.get(1)) {
                assertThat(node.post("lease/grant", "{'TTL':60}")).startsWith("200");
                renewer.open(1, "Lease/LeaseKeepAlive", "application/grpc", "hasleader", "true");
                observer.open(1, "Maintenance/Snapshot", "application/grpc", "hasleader", "true");
            }

            assertThat(renewer.result()).isEqualTo("14 etcdserver: no leader");
            assertThat(observer.result()).isEqualTo("14 etcdserver: no leader");
        }
    }

    @Test
    void shouldSendARenewalElsewhereWithoutBeingAsked() {
        final List<GatewayNode> nodes = GatewayNode.cluster(folder, 2);
        try (GatewayNode node = nodes.getFirst();
                ApiClient client = new ApiClient(node.port())) {
            try (GatewayNode _ = nodes.get(1)) {
                assertThat(node.post("lease/grant", "{'ID':7,'TTL':60}")).startsWith("200");
            }
            final LeaseKeepAliveRequest request =
                    LeaseKeepAliveRequest.newBuilder().setID(7).build();

            assertThat(client.send(new Call<>(LeaseGrpc.getLeaseKeepAliveMethod(), request)))
                    .isEqualTo("UNAVAILABLE: " + Renewals.OVERDUE.description());
        }
    }
}
