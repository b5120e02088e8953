package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ReadMode;
import io.balsa.etcd.ApiClient.Call;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvStateMachine;
import io.balsa.testing.Thorough;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Enables users through a follower that applies commands as late as possible. */
@Thorough
final class LaggingNodeTest {
    private final BlockingCalls calls = new BlockingCalls("test");

    @TempDir
    private Path folder;

    private GatewayNode leader;
    private GatewayNode empty;
    private NodeStoreAccess newState;
    private NodeStoreAccess oldState;
    private Follower follower;
    private ApiServer server;
    private ApiClient client;

    @BeforeEach
    void start() throws IOException {
        leader = GatewayNode.start(folder.resolve("leader"));
        newState = new NodeStoreAccess(leader.node());
        newState.keepHistory();
        empty = GatewayNode.start(folder.resolve("empty"));
        oldState = new NodeStoreAccess(empty.node());
        oldState.keepHistory();
        follower = new Follower();
        AuthService.users(follower).putUser(KvRights.ROOT, "secret", KvRights.ROOT);

        final Properties settings = new Properties();
        settings.setProperty("etcd.port", "0");
        server = new ApiServer(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                1,
                EtcdSettings.of(settings, leader.node().config()),
                channel -> {},
                new AuthService(follower, follower::state, new Headers(leader.node(), () -> 0), calls, calls, false)
                        .methods(),
                Map.of());
        client = new ApiClient(server.port());
    }

    @AfterEach
    void stop() {
        CloseHelper.closeAll(client, server, calls, oldState, empty, newState, leader);
    }

    /** After the error "authentication is not enabled", clients of etcd continue without a token. */
    @Test
    void shouldLogInWhenUsersWereEnabledThroughAnotherNode() {
        AuthService.users(follower).enable();

        final String answer = client.send(new Call<>(
                AuthGrpc.getAuthenticateMethod(),
                AuthenticateRequest.newBuilder()
                        .setName(KvRights.ROOT)
                        .setPassword("secret")
                        .build()));

        assertThat(answer).contains("token: ");
    }

    /** The node itself checks the rights of a new watch, and of a serializable read. */
    @Test
    void shouldApplyAChangeOfTheRightsBeforeItAnswers() {
        client.send(new Call<>(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance()));

        assertThat(follower.state().callers().isEnabled()).isTrue();
    }

    /** After a command, local queries see the old state. They see the new state only after a linearizable query. */
    private final class Follower implements StoreAccess {
        private volatile boolean isBehind;

        KvStateMachine state() {
            return (isBehind ? empty : leader).store();
        }

        @Override
        public CompletableFuture<byte[]> command(final byte[] command) {
            isBehind = true;
            return newState.command(command);
        }

        @Override
        public CompletableFuture<byte[]> query(final byte[] query, final ReadMode mode) {
            isBehind = isBehind && mode.isLocal();
            return (isBehind ? oldState : newState).query(query, mode);
        }
    }
}
