package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.etcd.ApiClient.Call;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.PutRequest;
import java.nio.file.Path;
import java.util.List;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

@EnabledIfSystemProperty(named = "balsa.thorough", matches = "true")
final class ClusterServiceTest {
    @TempDir
    private Path folder;

    @Test
    void shouldMoveTheLeaderAndChangeTheMembers() {
        final List<GatewayNode> nodes = GatewayNode.cluster(folder, 3);
        try (ApiClient client = new ApiClient(nodes.get(0).port())) {
            client.kv().put(PutRequest.newBuilder().setKey(WatchLog.LAST).build());
            assertThat(client.send(lead(2))).startsWith("header");
            assertThat(client.send(lead(1))).startsWith("header");
            assertThat(client.send(lead(4))).endsWith("bad leader transferee");

            assertThat(client.send(add("http://127.0.0.1:1"))).contains("ID: 4");
            assertThat(nodes.get(0).node().status().leaderId()).isOne();
            assertThat(members(client)).extracting(Member::getName).containsExactly("node-1", "node-2", "node-3", "");
            assertThat(members(client)).extracting(Member::getIsLearner).containsExactly(false, false, false, true);
            assertThat(client.send(add(members(client).get(1).getPeerURLs(0)))).endsWith("Peer URLs already exists");
            assertThat(client.send(promote(2))).endsWith("can only promote a learner member");

            assertThat(client.send(remove(4))).contains("ID: 3").doesNotContain("ID: 4");
            assertThat(client.send(remove(4))).endsWith("member not found");
        } finally {
            CloseHelper.closeAll(nodes);
        }
    }

    private static List<Member> members(final ApiClient client) {
        return client.answers(ClusterGrpc.getMemberListMethod(), MemberListRequest.getDefaultInstance(), 60_000)
                .next()
                .getMembersList();
    }

    private static Call<?, ?> lead(final long id) {
        return new Call<>(
                MaintenanceGrpc.getMoveLeaderMethod(),
                MoveLeaderRequest.newBuilder().setTargetID(id).build());
    }

    private static Call<?, ?> add(final String url) {
        return new Call<>(
                ClusterGrpc.getMemberAddMethod(),
                MemberAddRequest.newBuilder().addPeerURLs(url).build());
    }

    private static Call<?, ?> promote(final long id) {
        return new Call<>(
                ClusterGrpc.getMemberPromoteMethod(),
                MemberPromoteRequest.newBuilder().setID(id).build());
    }

    private static Call<?, ?> remove(final long id) {
        return new Call<>(
                ClusterGrpc.getMemberRemoveMethod(),
                MemberRemoveRequest.newBuilder().setID(id).build());
    }
}
