package io.balsa.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.testing.Slow;
import io.balsa.testing.Thorough;
import io.etcd.jetcd.Auth;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthenticateRequest;
import io.etcd.jetcd.auth.Permission;
import io.etcd.jetcd.watch.WatchResponse;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses users and roles through jetcd. */
@Slow
final class RightsTest {
    private static final ByteSequence ROOT = bytes("root");
    private static final ByteSequence ANA = bytes("ana");
    private static final ByteSequence PASSWORD = bytes("secret");
    private static final ByteSequence ALLOWED = bytes("a");
    private static final ByteSequence OTHER = bytes("b");

    @TempDir
    private Path folder;

    @Test
    void shouldOnlyAllowWhatTheRolesOfAUserAllow() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                Client anyone = client(node, null);
                Client root = client(node, ROOT);
                Client ana = client(node, ANA)) {
            final Auth auth = anyone.getAuthClient();
            auth.userAdd(ROOT, PASSWORD).get();
            auth.userGrantRole(ROOT, ROOT).get();
            auth.userAdd(ANA, PASSWORD).get();
            auth.roleAdd(bytes("reader")).get();
            auth.roleGrantPermission(bytes("reader"), ALLOWED, bytes(""), Permission.Type.READ)
                    .get();
            auth.userGrantRole(ANA, bytes("reader")).get();
            auth.authEnable().get();

            assertThat(ana.getKVClient().get(ALLOWED).get().getCount()).isZero();
            assertThatThrownBy(() -> ana.getKVClient().get(OTHER).get()).hasMessageContaining("permission denied");
            assertThatThrownBy(() -> ana.getKVClient().put(ALLOWED, OTHER).get())
                    .hasMessageContaining("permission denied");
            assertThatThrownBy(() -> ana.getAuthClient().userDelete(ROOT).get())
                    .hasMessageContaining("permission denied");
            assertThatThrownBy(() -> anyone.getKVClient().get(ALLOWED).get())
                    .hasMessageContaining("user name is empty");

            final Auth own = ana.getAuthClient();
            assertThat(own.userGet(ANA).get().getRoles()).containsExactly("reader");
            assertThat(own.roleGet(bytes("reader")).get().getPermissions()).hasSize(1);
            assertThatThrownBy(() -> own.userGet(ROOT).get()).hasMessageContaining("permission denied");
            assertThatThrownBy(() -> own.userGet(OTHER).get()).hasMessageContaining("permission denied");
            assertThatThrownBy(() -> own.roleGet(OTHER).get()).hasMessageContaining("permission denied");
            assertThatThrownBy(() -> own.userList().get()).hasMessageContaining("permission denied");

            assertThatThrownBy(() -> ana.getMaintenanceClient().moveLeader(1).get())
                    .hasMessageContaining("permission denied");
            root.getMaintenanceClient().moveLeader(1).get();

            final BlockingQueue<Object> results = new LinkedBlockingQueue<>();
            ana.getWatchClient().watch(OTHER, (WatchResponse response) -> results.add(response), results::add);
            assertThat(results.take()).isInstanceOf(Throwable.class);
        }
    }

    /** Balsa's own clients create no such users. */
    @Thorough
    @Test
    void shouldTreatEmptyPasswordsLikeEtcd() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder);
                Client anyone = client(node, null);
                ApiClient api = new ApiClient(node.port())) {
            final Auth auth = anyone.getAuthClient();
            auth.userAdd(ROOT, PASSWORD).get();
            auth.userGrantRole(ROOT, ROOT).get();
            auth.userAdd(bytes("guest"), bytes("")).get();
            auth.userAdd(ANA, PASSWORD).get();
            auth.userChangePassword(ANA, bytes("")).get();
            auth.authEnable().get();

            assertThat(api.send(loginWithoutPassword("guest"))).contains("token: ");
            assertThat(api.send(loginWithoutPassword("ana"))).contains("authentication failed");
        }
    }

    private static ApiClient.Call<?, ?> loginWithoutPassword(final String user) {
        return new ApiClient.Call<>(
                AuthGrpc.getAuthenticateMethod(),
                AuthenticateRequest.newBuilder().setName(user).build());
    }

    private static Client client(final GatewayNode node, final @Nullable ByteSequence user) {
        final var builder = Client.builder().endpoints("http://127.0.0.1:" + node.port());
        return user == null
                ? builder.build()
                : builder.user(user).password(PASSWORD).build();
    }

    private static ByteSequence bytes(final String text) {
        return ByteSequence.from(text, UTF_8);
    }
}
