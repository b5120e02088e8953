package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.etcd.ApiClient.Call;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.etcd.jetcd.api.ClusterGrpc;
import io.etcd.jetcd.api.MaintenanceGrpc;
import io.etcd.jetcd.api.Member;
import io.etcd.jetcd.api.MemberAddRequest;
import io.etcd.jetcd.api.MemberListRequest;
import io.etcd.jetcd.api.MemberPromoteRequest;
import io.etcd.jetcd.api.MemberRemoveRequest;
import io.etcd.jetcd.api.MoveLeaderRequest;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.WatchCreateRequest;
import io.etcd.jetcd.api.WatchGrpc;
import io.etcd.jetcd.api.WatchRequest;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Properties;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Thorough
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
            assertThat(client.send(add("http://127.0.0.1:1"))).contains("ID: 4").doesNotContain("ID: 5");
            assertThat(client.send(add("https://127.0.0.1:1"))).endsWith("Peer URLs already exists");
            assertThat(client.send(promote(4))).endsWith("which is in sync with leader");
            Spin.poll(() -> nodes.get(2).post("cluster/member/list", "").contains("\"http://127.0.0.1:1\""));
            assertThat(nodes.get(2).post("cluster/member/add", "{'peerURLs':['http://127.0.0.1:1']}"))
                    .contains("\"member\":{\"ID\":\"4\"");
            assertThat(client.send(promote(2))).endsWith("can only promote a learner member");

            assertThat(client.send(remove(4))).contains("ID: 3").doesNotContain("ID: 4");
            assertThat(client.send(remove(4))).endsWith("member not found");
        } finally {
            CloseHelper.closeAll(nodes);
        }
    }

    @Test
    void shouldKeepTheUrlOfANewMemberAfterARestart() {
        final GatewayNode first = GatewayNode.start(folder);
        try (first) {
            assertThat(first.post("cluster/member/add", "{'peerURLs':['https://127.0.0.1:1']}"))
                    .startsWith("200");
        }

        try (GatewayNode node = first.restart(new Properties())) {
            assertThat(node.post("cluster/member/list", "{'linearizable':true}"))
                    .contains("https://127.0.0.1:1");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldServeOnlyWhileItIsAMember(final boolean missesItsRemoval) {
        final List<GatewayNode> nodes = GatewayNode.cluster(folder, 3);
        try (ApiClient client = new ApiClient(nodes.get(0).port())) {
            Spin.poll(() -> nodes.stream().allMatch(node -> node.get("/health").startsWith("200")));
            assertThat(client.send(lead(1))).startsWith("header");
            final String url = members(client).get(2).getPeerURLs(0);
            if (missesItsRemoval) {
                nodes.get(2).close();
                assertThat(client.send(remove(3))).startsWith("header");
                nodes.set(2, nodes.get(2).restart(new Properties()));
            } else {
                try (ApiClient watcher = new ApiClient(nodes.get(2).port())) {
                    final Iterator<?> events = watcher.answers(
                            WatchGrpc.getWatchMethod(),
                            WatchRequest.newBuilder()
                                    .setCreateRequest(
                                            WatchCreateRequest.newBuilder().setKey(WatchLog.LAST))
                                    .build(),
                            60_000);
                    events.next();
                    assertThat(watcher.send(remove(3))).startsWith("header").doesNotContain("ID: 3");
                    assertThatThrownBy(events::next).hasMessageStartingWith("UNAVAILABLE");
                }
            }
            Spin.poll(() -> nodes.get(2).get("/health").equals("closed"));

            assertThat(client.send(add(url))).contains("ID: 3");
            Spin.poll(() -> nodes.get(2).get("/health").startsWith("200"));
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
