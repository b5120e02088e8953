package io.balsa.etcd;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRights;
import io.balsa.kv.KvUsers;
import io.balsa.monitoring.Logs;
import io.balsa.monitoring.MetricsText;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import io.etcd.jetcd.api.AuthEnableRequest;
import io.etcd.jetcd.api.AuthGrpc;
import io.etcd.jetcd.api.AuthUserDeleteRequest;
import io.etcd.jetcd.api.KVGrpc;
import io.etcd.jetcd.api.PutRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RangeResponse;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import javax.net.ssl.SSLException;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Slow
final class ServerTlsTest {
    private static final RangeRequest RANGE =
            RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("key")).build();

    @TempDir
    private Path folder;

    private final Logger logger = Logger.getLogger("io.balsa.tls");
    private final List<String> logged = new CopyOnWriteArrayList<>();

    @BeforeEach
    void captureLog() {
        logger.setFilter(line -> logged.add(line.getMessage()));
    }

    @AfterEach
    void releaseLog() {
        logger.setFilter(null);
    }

    @Test
    void shouldOnlyServeClientsWithACertificate() throws Exception {
        final TestAuthority authority = new TestAuthority(folder.resolve("tls"));
        final Properties client = authority.client(TlsMode.REQUIRED).toProperties();
        final Properties settings = settings(authority);

        try (GatewayNode node = GatewayNode.start(folder, settings)) {
            final SslContextBuilder known = context(client)
                    .keyManager(
                            new File(client.getProperty("tls.certificate")), new File(client.getProperty("tls.key")));
            assertThat(range(node, known).getCount()).isZero();
            assertThatThrownBy(() -> range(node, context(client))).isInstanceOf(StatusRuntimeException.class);
            Spin.poll(() -> isLogged("no certificate from an authority in etcd.tls.authorities"));
            Logs.flush();
            assertThat(logged).anyMatch(line -> line.contains("address=/127.0.0.1:"));
        }
    }

    @Test
    void shouldReportWhenItsCertificateExpires() throws Exception {
        try (GatewayNode node = GatewayNode.start(folder, settings(new TestAuthority(folder.resolve("tls"))))) {
            assertThat(MetricsText.of(1, node.node().metrics()))
                    .containsPattern(ServerTls.EXPIRY_METRIC + "\\S* \\d{10}\n");
            assertThat(Path.of("../../dist/src/monitoring/alerts.yml"))
                    .content()
                    .contains(ServerTls.EXPIRY_METRIC);
        }
    }

    @Thorough
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldTakeTheUserFromTheCertificate(final boolean nodesUseTls) throws Exception {
        final TestAuthority authority = new TestAuthority(folder.resolve("tls"));
        final List<GatewayNode> nodes = GatewayNode.cluster(
                folder,
                2,
                settings(authority),
                (config, store) -> RaftNode.launch(
                        NodeConfig.builder()
                                .properties(config.toProperties())
                                .adminUsers("root")
                                .tls(
                                        nodesUseTls
                                                ? authority.node(TlsMode.REQUIRED, config.clusterId(), config.nodeId())
                                                : TlsConfig.OFF)
                                .build(),
                        store));

        Spin.poll(() -> nodes.get(0).node().status().leaderId() != 0);
        final GatewayNode follower = nodes.get(2 - nodes.get(0).node().status().leaderId());
        try (ApiClient root = client(follower, authority, "root");
                ApiClient ann = client(follower, authority, "ann")) {
            final var enable =
                    new ApiClient.Call<>(AuthGrpc.getAuthEnableMethod(), AuthEnableRequest.getDefaultInstance());
            final var range = new ApiClient.Call<>(KVGrpc.getRangeMethod(), RANGE);
            final var put = new ApiClient.Call<>(
                    KVGrpc.getPutMethod(),
                    PutRequest.newBuilder().setKey(RANGE.getKey()).build());
            root.send(put);
            try (BalsaClient own = BalsaClient.open(ClientConfig.of(follower.node()))) {
                new KvUsers(own::command, own::query)
                        .change(rights -> rights.withRole(
                                        "reader", List.of(new KvRights.Permission(KvRange.key("key"), true, false)))
                                .withUser("root", new KvRights.User(null, List.of("root")))
                                .withUser("ann", new KvRights.User(null, List.of("reader"))));
            }

            assertThat(List.of(root.send(enable), root.send(enable), root.send(put), ann.send(range)))
                    .allMatch(answer -> answer.startsWith("header"));
            assertThat(List.of(ann.send(put), ann.send(enable)))
                    .allMatch(answer -> answer.startsWith("PERMISSION_DENIED"));
            assertThat(root.send(new ApiClient.Call<>(
                            AuthGrpc.getUserDeleteMethod(),
                            AuthUserDeleteRequest.newBuilder().setName("ann").build())))
                    .startsWith("header");
            assertThat(List.of(ann.send(range), ann.send(put)))
                    .allMatch(answer -> answer.contains("user name is empty"));

            assertThat(post(follower, authority, "https://127.0.0.1:" + follower.port()))
                    .contains("header");
            assertThat(post(follower, authority, "https://other.example")).contains("user name is empty");

            // A certificate needs no login, and so no majority.
            nodes.remove(1 - nodes.indexOf(follower)).close();
            assertThat(root.send(new ApiClient.Call<>(
                            KVGrpc.getRangeMethod(),
                            RANGE.toBuilder().setSerializable(true).build())))
                    .startsWith("header");
        } finally {
            CloseHelper.closeAll(nodes);
        }
    }

    /** Writes like a web page in a browser that has the certificate of root. */
    private static String post(final GatewayNode node, final TestAuthority authority, final String origin)
            throws IOException {
        final Path files = authority.authorities();
        try (Socket socket = TlsConfig.contextsOf(
                        files.resolveSibling("root.pem"), files.resolveSibling("root.key"), files)
                .get()
                .getSocketFactory()
                .createSocket("127.0.0.1", node.port())) {
            socket.getOutputStream()
                    .write(HttpPage.utf8("POST /v3/kv/put HTTP/1.0\r\nHost: 127.0.0.1:" + node.port() + "\r\nOrigin: "
                            + origin + "\r\nContent-Length: 14\r\n\r\n{\"key\":\"YQ==\"}"));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static Properties settings(final TestAuthority authority) {
        final Properties server = authority
                .issue(TlsMode.REQUIRED, "server", "-ext", "san=ip:127.0.0.1")
                .toProperties();
        final Properties settings = new Properties();
        ServerTls.KEYS.forEach(
                key -> settings.setProperty(key, server.getProperty(key.substring(EtcdSettings.PREFIX.length()))));
        return settings;
    }

    private static ApiClient client(final GatewayNode node, final TestAuthority authority, final String name)
            throws SSLException {
        final Properties files = authority.issue(TlsMode.REQUIRED, name).toProperties();
        return new ApiClient(
                node.port(),
                context(files)
                        .keyManager(
                                new File(files.getProperty("tls.certificate")), new File(files.getProperty("tls.key")))
                        .build());
    }

    @Thorough
    @Test
    void shouldUseRenewedFilesForNewConnections() throws Exception {
        final Properties first = server("first");
        final Properties second = server("second");
        final Path certificate = Path.of(first.getProperty("tls.certificate"));
        final Path key = Path.of(first.getProperty("tls.key"));
        final Properties settings = new Properties();
        settings.setProperty("etcd.tls.certificate", certificate.toString());
        settings.setProperty("etcd.tls.key", key.toString());

        try (GatewayNode node = GatewayNode.start(folder, settings)) {
            Files.writeString(certificate, "-----BEGIN");
            connectUntilLogged(node, first, "tls.certificate=" + certificate);

            Files.write(certificate, Files.readAllBytes(Path.of(second.getProperty("tls.certificate"))));
            connectUntilLogged(node, first, "does not match the certificate");

            Files.write(key, Files.readAllBytes(Path.of(second.getProperty("tls.key"))));
            Spin.stepUntil(() -> isServed(node, second), () -> isLogged("certificates renewed"));
            assertThat(isServed(node, second)).isTrue();
        }
    }

    /** Each connection must succeed with the previous certificate, also the one that makes the node read the files. */
    private void connectUntilLogged(final GatewayNode node, final Properties previous, final String text) {
        Spin.poll(() -> {
            assertThat(isServed(node, previous)).isTrue();
            return isLogged(text);
        });
    }

    private boolean isLogged(final String text) {
        Logs.flush();
        return logged.stream().anyMatch(line -> line.contains(text));
    }

    private static boolean isServed(final GatewayNode node, final Properties client) {
        try {
            return range(node, context(client)).getCount() == 0;
        } catch (final SSLException | StatusRuntimeException e) {
            return false;
        }
    }

    /** Returns the files of a server with an authority of its own. */
    private Properties server(final String authority) {
        return new TestAuthority(folder.resolve(authority))
                .issue(TlsMode.REQUIRED, "server", "-ext", "san=ip:127.0.0.1")
                .toProperties();
    }

    private static SslContextBuilder context(final Properties client) {
        return GrpcSslContexts.forClient().trustManager(new File(client.getProperty("tls.authorities")));
    }

    private static RangeResponse range(final GatewayNode node, final SslContextBuilder context) throws SSLException {
        final ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", node.port())
                .sslContext(context.build())
                .build();
        try {
            return KVGrpc.newBlockingStub(channel).range(RANGE);
        } finally {
            channel.shutdownNow();
        }
    }
}
