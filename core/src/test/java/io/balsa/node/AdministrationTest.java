package io.balsa.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClusterChange;
import io.balsa.client.SnapshotRequest;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvException;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.KvStatus;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.rig.Ports;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Sends the requests of administrators to a store on a node and on a host, with each kind of certificate. */
@Slow
class AdministrationTest {
    private static final long CLUSTER_ID = 7;
    private static final List<Consumer<ClientConfig>> OF_GROUP =
            List.of(SnapshotRequest::send, config -> ClusterChange.send(config, ClusterOperation.ADD_VOTER, 1));
    private static final List<Consumer<KvClient>> OF_STORE = List.of(
            client -> client.limitHistory(HistoryLimits.EVERYTHING),
            client -> {
                client.put("key", "newer");
                client.compact(client.state().revision());
            },
            client -> client.users().putRole("reader"),
            client -> client.users().setStrict(false));

    private static TestAuthority authority;

    @TempDir
    private Path data;

    private final Member member = new Member(1, "127.0.0.1", Ports.free(), Ports.free());
    private final List<AutoCloseable> opened = new ArrayList<>();

    @BeforeAll
    static void createAuthority(@TempDir final Path certificates) {
        authority = new TestAuthority(certificates.resolve("tls"));
    }

    @AfterEach
    void closeNewestFirst() {
        CloseHelper.closeAll(opened.reversed());
        opened.clear();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAcceptOnlyNamedUsersAndMembers(final boolean isHost) {
        start(config().adminUsers("anna"), isHost);

        assertAdministers(user("anna"));
        assertAdministers(authority.node(TlsMode.REQUIRED, CLUSTER_ID, 2));
        assertOnlyUses(user("shop"));
        assertOnlyUses(authority.node(TlsMode.REQUIRED, 10 * CLUSTER_ID, 3));
    }

    @Test
    void shouldAcceptAUserOnceItIsNamed() {
        start(config(), false);
        assertOnlyUses(user("anna"));

        closeNewestFirst();
        start(config().adminUsers("anna"), false);

        assertAdministers(user("anna"));
    }

    @Test
    void shouldAcceptTheProcessOfTheNode() {
        final RaftNode node = RaftNode.launch(config().build(), new KvStateMachine());
        opened.add(node);
        final KvClient own = KvClient.open(ClientConfig.of(node));
        opened.add(own);

        own.put("key", "value");

        OF_STORE.forEach(request -> request.accept(own));
        OF_GROUP.forEach(request -> request.accept(ClientConfig.of(node)));
    }

    @Test
    void shouldAcceptTheRootOfTheStoreOnlyWhileUsersAreEnabled() {
        start(config().adminUsers("anna"), false);
        final KvClient anna = client(user("anna"));
        anna.users().putUser("boss", "secret", KvRights.ROOT);
        anna.users().setPassword("shop", null);
        assertOnlyUses(user("boss"));

        anna.users().enable();

        assertAdministers(user("boss"));
        client(user("shop")).login("boss", "secret").limitHistory(HistoryLimits.EVERYTHING);
        OF_GROUP.forEach(request -> request.accept(clientConfig(user("anna"))));
        OF_GROUP.forEach(request -> assertThatThrownBy(() -> request.accept(clientConfig(user("shop"))))
                .hasMessageContaining("role root"));
        assertThatThrownBy(() -> client(user("shop")).compact(1)).hasMessageContaining("role root");

        client(user("boss")).users().disable();

        assertOnlyUses(user("boss"));
    }

    @Test
    void shouldRefuseCommandsWhileOldNodesMayApplyTheLog() {
        start(config().set(NodeSetting.MAX_COMMAND_VERSION, 8), false);

        assertThatThrownBy(() -> client(user("shop")).limitHistory(HistoryLimits.EVERYTHING))
                .hasMessageContaining("admin.users=NAME");
    }

    private void assertAdministers(final TlsConfig tls) {
        final KvClient client = client(tls);
        client.put("key", "value");
        OF_STORE.forEach(request -> request.accept(client));
        OF_GROUP.forEach(request -> request.accept(clientConfig(tls)));
    }

    private void assertOnlyUses(final TlsConfig tls) {
        final KvClient client = client(tls);
        for (final Consumer<KvClient> request : OF_STORE) {
            assertThatThrownBy(() -> request.accept(client))
                    .isInstanceOfSatisfying(
                            KvException.class, e -> assertThat(e.status()).isEqualTo(KvStatus.PERMISSION_DENIED))
                    .hasMessageContaining("admin.users=NAME");
            client.put("key", "value");
        }
        assertThatThrownBy(client.users()::enable).hasMessageContaining("admin.users=NAME");
        OF_GROUP.forEach(request ->
                assertThatThrownBy(() -> request.accept(clientConfig(tls))).hasMessageContaining("admin.users=NAME"));
    }

    private NodeConfig.Builder config() {
        return SmallNode.config()
                .clusterId(CLUSTER_ID)
                .nodeId(1)
                .members(member)
                .dataDirectory(data)
                .tls(authority.node(TlsMode.REQUIRED, CLUSTER_ID, 1));
    }

    private void start(final NodeConfig.Builder config, final boolean isHost) {
        if (isHost) {
            final RaftHost host = RaftHost.launch(config.build(), groupId -> new KvStateMachine());
            opened.add(host);
            Spin.join(host.create(0, 1));
        } else {
            opened.add(RaftNode.launch(config.build(), new KvStateMachine()));
        }
    }

    private static TlsConfig user(final String name) {
        return authority.issue(TlsMode.REQUIRED, name);
    }

    private ClientConfig clientConfig(final TlsConfig tls) {
        return ClientConfig.builder()
                .members(member.clientAddress())
                .requestTimeout(Duration.ofSeconds(30))
                .tls(tls)
                .build();
    }

    private KvClient client(final TlsConfig tls) {
        final KvClient client = KvClient.open(clientConfig(tls));
        opened.add(client);
        return client;
    }
}
