package io.balsa.node;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.ClientConfig;
import io.balsa.client.ClusterChange;
import io.balsa.client.SnapshotRequest;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvPassword;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvStateMachine;
import io.balsa.kv.protocol.KvPasswordKeys;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.rig.Ports;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A store inside another state machine keeps all its guards, or has no users. */
@Slow
class WrappedStoreTest {
    private static final String STEP = "return store.stateGuard()";
    private static final KvPassword PASSWORD =
            new KvPassword(new byte[16], 1, KvPasswordKeys.hash(KvPasswordKeys.key("pw", new byte[16], 1)));

    private final Member member = new Member(1, "127.0.0.1", Ports.free(), Ports.free());
    private final ClientConfig anonymous = ClientConfig.of(member.clientAddress());

    @TempDir
    private Path directory;

    @Test
    void shouldRefuseUsersIfAWrapperHidesTheGuard() {
        try (RaftNode node = RaftNode.launch(config().build(), wrapper(new KvStateMachine(), "stateGuard"));
                KvClient client = KvClient.open(anonymous)) {
            client.put("key", "value");
            final long lastIndex = node.status().lastIndex();

            assertThatThrownBy(() -> enableUsers(client)).hasMessageContaining(STEP);
            assertThatThrownBy(client.users()::enable).hasMessageContaining(STEP);
            assertThatThrownBy(() -> client.login("root", "pw").put("key", "other"))
                    .hasMessageContaining(STEP);

            assertThat(node.status().lastIndex()).isEqualTo(lastIndex);
            assertThat(client.get("key")).isNotNull();
        }
    }

    @Test
    void shouldKeepAllGuardsIfAWrapperForwardsOnlyTheGuard() throws IOException {
        final StateMachine wrapper = wrapper(new KvStateMachine(), "checkAdministrator", "canTake", "usersSince");
        final byte[] token;
        try (RaftNode _ = RaftNode.launch(config().build(), wrapper);
                KvClient client = KvClient.open(anonymous)) {
            enableUsers(client);
            token = client.credentials("root", "pw");

            assertThatThrownBy(() -> SnapshotRequest.send(anonymous)).hasMessageContaining("role root");
            assertThatThrownBy(() -> ClusterChange.send(anonymous, ClusterOperation.ADD_VOTER, 1))
                    .hasMessageContaining("role root");
            SnapshotRequest.send(ClientConfig.builder()
                    .members(member.clientAddress())
                    .credentials(token)
                    .build());
        }

        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.filter(Files::isRegularFile))
                    .allSatisfy(file -> assertThat(Files.readString(file, ISO_8859_1))
                            .doesNotContain(new String(token, ISO_8859_1)));
        }
    }

    /** The command version is that of a store without a guard, which had users in earlier releases. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStopIfTheStoredDataHasUsersUntilTheGuardIsForwarded(final boolean hasSnapshot) {
        final NodeConfig config = config().set(NodeSetting.MAX_COMMAND_VERSION, KvRequestLayout.CONCEALED_SINCE - 1)
                .build();
        try (RaftNode _ = RaftNode.launch(config, new KvStateMachine());
                KvClient client = KvClient.open(anonymous)) {
            enableUsers(client);
            if (hasSnapshot) {
                SnapshotRequest.send(ClientConfig.builder()
                        .members(member.clientAddress())
                        .credentials(client.credentials("root", "pw"))
                        .build());
            }
        }

        assertThatThrownBy(() -> {
                    try (RaftNode node = RaftNode.launch(config, wrapper(new KvStateMachine(), "stateGuard"))) {
                        Spin.until(() -> node.failure() != null);
                        throw node.failure();
                    }
                })
                .hasMessageContaining(STEP);

        try (RaftNode _ = RaftNode.launch(config, wrapper(new KvStateMachine()));
                KvClient client = KvClient.open(anonymous)) {
            client.login("root", "pw").put("key", "value");
        }
    }

    /** A log means the same to the plain store, which the backup tools use, and to a store inside another state machine. */
    @Test
    void shouldApplyTheSameWritesAsAPlainStore() {
        final KvStateMachine plain = new KvStateMachine();
        final KvStateMachine wrapped = new KvStateMachine();
        try (TestHosts hosts = new TestHosts(
                directory,
                2,
                (hostId, groupId) -> hostId == 1 ? plain : wrapper(wrapped, "stateGuard"),
                settings -> settings)) {
            hosts.create(IntStream.of(1), 1, 2);
            try (KvClient client = KvClient.open(ClientConfig.builder()
                    .members(hosts.clientAddresses())
                    .group(1)
                    .build())) {
                final long index = client.put(new byte[1], new byte[1]).version();

                Spin.until(() -> IntStream.of(1, 2)
                        .allMatch(id -> hosts.host(id).group(1).status().appliedIndex() >= index));
                assertThat(List.of(plain, wrapped)).allMatch(store -> store.size() == 1);
            }
        }
    }

    private NodeConfig.Builder config() {
        return SmallNode.config().clusterId(7).nodeId(1).members(member).dataDirectory(directory);
    }

    private static void enableUsers(final KvClient client) {
        client.users().change(rights -> rights.withUser("root", new KvRights.User(PASSWORD, List.of(KvRights.ROOT))));
        client.users().enable();
    }

    private static StateMachine wrapper(final KvStateMachine store, final String... forgottenMethods) {
        return (StateMachine) Proxy.newProxyInstance(
                WrappedStoreTest.class.getClassLoader(),
                new Class<?>[] {TimedStateMachine.class},
                (proxy, method, arguments) -> {
                    try {
                        return List.of(forgottenMethods).contains(method.getName())
                                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                                : method.invoke(store, arguments);
                    } catch (final InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }
}
