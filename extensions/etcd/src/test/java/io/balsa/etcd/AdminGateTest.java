package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.client.ClientConfig;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvRights;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Calls a follower with client certificates. Without TLS between the nodes, the leader must still recognize the gateway. */
@Slow
final class AdminGateTest {
    private static final String DONE = "HTTP/1.\\d 200(?s)(?!.*\"error\").*";
    private static final Map<String, String> OF_CLUSTER = Map.of(
            "maintenance/snapshot", "{}",
            "maintenance/defragment", "{}",
            "maintenance/transfer-leadership", "{\"targetID\":LEADER}");
    private static final Map<String, String> OF_STORE = Map.of(
            "kv/compaction", "{\"revision\":2}",
            "maintenance/alarm", "{\"action\":\"DEACTIVATE\",\"alarm\":\"NOSPACE\"}",
            "auth/role/add", "{\"name\":\"reader\"}");
    private static final Map<String, String> OTHERS = Map.of(
            "cluster/member/add", "{\"peerURLs\":[\"http://127.0.0.1:1\"]}",
            "cluster/member/remove", "{\"ID\":1}",
            "cluster/member/promote", "{\"ID\":1}",
            "cluster/member/update", "{\"ID\":1}",
            "maintenance/alarm", "{\"action\":\"ACTIVATE\",\"alarm\":\"NOSPACE\"}",
            "auth/user/add", "{\"name\":\"root\",\"password\":\"secret\"}",
            "auth/user/grant", "{\"user\":\"shop\",\"role\":\"root\"}",
            "auth/enable", "{}",
            "auth/disable", "{}");

    private static TestAuthority authority;

    @TempDir
    private Path folder;

    private List<GatewayNode> nodes = List.of();
    private int leaderId;

    @BeforeAll
    static void createAuthority(@TempDir final Path certificates) {
        authority = new TestAuthority(certificates.resolve("tls"));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(nodes);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLetOnlyNamedCertificatesAdminister(final boolean nodesUseTls) {
        start(nodesUseTls);

        for (final Map<String, String> calls : List.of(OF_CLUSTER, OF_STORE, OTHERS)) {
            calls.forEach((path, json) ->
                    assertThat(post("shop", path, json)).as(path).contains("user=shop", "admin.users=NAME"));
        }
        for (final String path : List.of("cluster/member/list", "maintenance/status", "maintenance/alarm")) {
            assertThat(post("shop", path, "{}")).as(path).matches(DONE);
        }
        assertAccepts("anna", OF_CLUSTER);
        assertAccepts("anna", OF_STORE);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAlsoLetRootAdministerWhileUsersAreEnabled(final boolean nodesUseTls) {
        start(nodesUseTls);
        try (KvClient own = KvClient.open(ClientConfig.of(nodes.getFirst().node()))) {
            own.users()
                    .change(rights -> rights.withUser("root", new KvRights.User(null, List.of(KvRights.ROOT)))
                            .withUser("shop", new KvRights.User(null, List.of())));
        }

        assertThat(post("anna", "auth/enable", "{}")).matches(DONE);

        for (final Map<String, String> calls : List.of(OF_CLUSTER, OF_STORE, OTHERS)) {
            calls.forEach((path, json) ->
                    assertThat(post("shop", path, json)).as(path).contains("etcdserver: permission denied"));
        }
        assertAccepts("anna", OF_CLUSTER);
        assertAccepts("root", OF_CLUSTER);
        assertAccepts("root", OF_STORE);
    }

    private void assertAccepts(final String user, final Map<String, String> calls) {
        calls.forEach(
                (path, json) -> assertThat(post(user, path, json)).as(path).matches(DONE));
    }

    private void start(final boolean nodesUseTls) {
        final Properties server = authority
                .issue(TlsMode.REQUIRED, "server", "-ext", "san=ip:127.0.0.1")
                .toProperties();
        final Properties settings = new Properties();
        ServerTls.KEYS.forEach(
                key -> settings.setProperty(key, server.getProperty(key.substring(EtcdSettings.PREFIX.length()))));
        nodes = GatewayNode.cluster(
                folder,
                2,
                settings,
                (config, store) -> RaftNode.launch(
                        NodeConfig.builder()
                                .properties(config.toProperties())
                                .adminUsers("anna")
                                .tls(
                                        nodesUseTls
                                                ? authority.node(TlsMode.REQUIRED, config.clusterId(), config.nodeId())
                                                : TlsConfig.OFF)
                                .build(),
                        store));
        Spin.poll(() -> (leaderId = nodes.getFirst().node().status().leaderId()) != 0);
        assertThat(post("shop", "kv/put", "{\"key\":\"YQ==\"}")).matches(DONE);
    }

    private String post(final String user, final String path, final String json) {
        authority.issue(TlsMode.REQUIRED, user);
        final Path files = authority.authorities();
        final String body = json.replace("LEADER", Integer.toString(leaderId));
        try (Socket socket = TlsConfig.contextsOf(
                        files.resolveSibling(user + ".pem"), files.resolveSibling(user + ".key"), files)
                .get()
                .getSocketFactory()
                .createSocket("127.0.0.1", nodes.get(2 - leaderId).port())) {
            socket.getOutputStream()
                    .write(HttpPage.utf8(
                            "POST /v3/" + path + " HTTP/1.0\r\nContent-Length: " + body.length() + "\r\n\r\n" + body));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
