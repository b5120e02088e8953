package io.balsa.kv.tools;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.ConnectionRefusedException;
import io.balsa.kv.KvClient;
import io.balsa.kv.KvStateMachine;
import io.balsa.node.Member;
import io.balsa.node.RaftNode;
import io.balsa.rig.Ports;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import io.balsa.testing.Thorough;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Tests clusters with certificates over loopback. */
@Slow
class TlsClusterTest {
    private static final int SIZE = 3;
    private static final long CLUSTER_ID = 7;

    @TempDir
    private static Path certificates;

    private static TestAuthority authority;

    @TempDir
    private Path folder;

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.network");

    @RegisterExtension
    private final CapturedLog tlsLog = new CapturedLog("io.balsa.tls");

    private final Member[] members = IntStream.rangeClosed(1, SIZE)
            .mapToObj(id -> new Member(id, "127.0.0.1", Ports.free(), Ports.free()))
            .toArray(Member[]::new);
    private final @Nullable RaftNode[] nodes = new RaftNode[SIZE];

    /** All tests share the certificates, because each one takes a process. */
    @BeforeAll
    static void createAuthority() {
        authority = new TestAuthority(certificates.resolve("tls"));
    }

    @AfterEach
    void stopNodes() {
        CloseHelper.closeAll(nodes);
    }

    @Thorough
    @Test
    void shouldChangeToTlsNodeByNodeWhileClientsWrite() {
        for (int nodeId = 1; nodeId <= SIZE; nodeId++) {
            restart(nodeId, TlsConfig.OFF);
        }
        try (KvClient plain = client(TlsConfig.OFF);
                KvClient either = client(authority.client(TlsMode.OPTIONAL))) {
            write(plain, "0");
            write(either, "1");
            for (int nodeId = 1; nodeId <= SIZE; nodeId++) {
                restart(nodeId, authority.node(TlsMode.OPTIONAL, CLUSTER_ID, nodeId));
                write(plain, "optional " + nodeId);
                write(either, "optional " + nodeId);
            }
            for (int nodeId = 1; nodeId <= SIZE; nodeId++) {
                restart(nodeId, authority.node(TlsMode.REQUIRED, CLUSTER_ID, nodeId));
                write(either, "required " + nodeId);
            }
        }
        try (KvClient encrypted = client(authority.client(TlsMode.REQUIRED))) {
            write(encrypted, "last");
        }
        final ClientConfig plain = config(TlsConfig.OFF, Duration.ofSeconds(30));
        assertThatThrownBy(() -> KvClient.connect(plain).close())
                .isInstanceOf(ConnectionRefusedException.class)
                .hasMessageContaining("the node requires TLS");
        try (BalsaClient client = BalsaClient.open(plain)) {
            assertThatThrownBy(() -> client.status(members[0].clientAddress()))
                    .hasMessageContaining("the node requires TLS");
        }
    }

    @Thorough
    @Test
    void shouldTryTheOtherMembersWhenOnlyTheFirstOneRequiresTls() {
        found();
        restart(1, authority.node(TlsMode.REQUIRED, CLUSTER_ID, 1));
        restart(2, TlsConfig.OFF);
        restart(3, TlsConfig.OFF);

        try (KvClient plain = KvClient.connect(config(TlsConfig.OFF, Duration.ofSeconds(30)))) {
            write(plain, "value");
        }
    }

    @Test
    void shouldReturnTheStatusOfANodeThatDoesNotUseTlsYet() {
        restart(1, TlsConfig.OFF);
        final ClientConfig config = config(authority.client(TlsMode.OPTIONAL), Duration.ofSeconds(10));
        try (BalsaClient client = BalsaClient.open(config)) {
            assertThat(client.status(members[0].clientAddress()).nodeId()).isEqualTo(1);
        }
    }

    @Test
    void shouldReturnTheStatusOfANodeWithTheCertificateOfTheClient() {
        restart(1, authority.node(TlsMode.REQUIRED, CLUSTER_ID, 1));
        final ClientConfig config = config(authority.client(TlsMode.REQUIRED), Duration.ofSeconds(10));
        try (BalsaClient client = BalsaClient.open(config)) {
            assertThat(client.status(members[0].clientAddress()).nodeId()).isEqualTo(1);
        }
    }

    @Thorough
    @Test
    void shouldRejectAMemberWithTheCertificateOfAnotherNode() {
        found();
        restart(1, authority.node(TlsMode.REQUIRED, CLUSTER_ID, 1));
        restart(2, authority.node(TlsMode.REQUIRED, CLUSTER_ID, 2));
        restart(3, authority.node(TlsMode.REQUIRED, CLUSTER_ID, 2));
        try (KvClient client = client(authority.client(TlsMode.REQUIRED))) {
            write(client, "value");
        }

        assertThat(log.linesWith("rejected a connection"))
                .isNotEmpty()
                .allSatisfy(line -> assertThat(line).contains("needed=urn:balsa:7:3", "CN=node-2"));
        assertThat(log.linesWith("refused: the certificate does not belong to this node"))
                .isNotEmpty();
        assertThat(tlsLog.linesWith("other nodes and clients will reject this node's certificate"))
                .singleElement()
                .asString()
                .contains("needed=urn:balsa:7:3");
    }

    @Test
    void shouldReportOnBothSidesWhenOnlyOneUsesTls() {
        restart(1, TlsConfig.OFF);
        restart(2, authority.node(TlsMode.REQUIRED, CLUSTER_ID, 2));

        Spin.until(() -> !log.linesWith("tls.mode of this node is OFF").isEmpty()
                && !log.linesWith("TLS may be off on the other side").isEmpty());

        assertThat(log.linesWith("rejected a connection")).hasSize(1);
        assertThat(log.linesWith("cannot connect")).hasSize(1);
    }

    @Test
    void shouldTellAPlainMemberThatItsPeerRequiresTls() {
        restart(1, authority.node(TlsMode.REQUIRED, CLUSTER_ID, 1));
        restart(2, TlsConfig.OFF);

        Spin.until(() -> !log.linesWith("the peer requires TLS").isEmpty());

        assertThat(log.linesWith("does not belong to a Balsa node")).isEmpty();
    }

    @Thorough
    @Test
    void shouldCloseConnectionsWhoseHandshakeDoesNotEnd() throws IOException {
        restart(1, authority.node(TlsMode.REQUIRED, CLUSTER_ID, 1));
        final InetAddress loopback = InetAddress.getLoopbackAddress();
        try (Socket client = new Socket(loopback, members[0].clientPort());
                Socket peer = new Socket(loopback, members[0].peerPort())) {
            final byte[] beginning = {22, 3, 1, 1, 0, 1};
            client.getOutputStream().write(beginning);
            peer.getOutputStream().write(beginning);

            assertThat(client.getInputStream().read()).isEqualTo(-1);
            assertThat(peer.getInputStream().read()).isEqualTo(-1);
        }
    }

    /** A new cluster needs all its members once. */
    private void found() {
        for (int nodeId = 1; nodeId <= nodes.length; nodeId++) {
            restart(nodeId, TlsConfig.OFF);
        }
        Spin.poll(() -> Stream.of(nodes).allMatch(node -> node.appliedIndex() > 0));
        CloseHelper.closeAll(nodes);
    }

    private void restart(final int nodeId, final TlsConfig tls) {
        CloseHelper.close(nodes[nodeId - 1]);
        nodes[nodeId - 1] = RaftNode.launch(
                SmallNode.config()
                        .clusterId(CLUSTER_ID)
                        .nodeId(nodeId)
                        .members(members)
                        .dataDirectory(folder.resolve("node-" + nodeId))
                        .tls(tls)
                        .build(),
                new KvStateMachine());
    }

    private KvClient client(final TlsConfig tls) {
        return KvClient.open(config(tls, Duration.ofSeconds(30)));
    }

    private ClientConfig config(final TlsConfig tls, final Duration timeout) {
        return ClientConfig.builder()
                .members(Arrays.stream(members).map(Member::clientAddress).collect(Collectors.joining(",")))
                .requestTimeout(timeout)
                .tls(tls)
                .build();
    }

    private static void write(final KvClient client, final String value) {
        final byte[] key = "key".getBytes(UTF_8);
        client.put(key, value.getBytes(UTF_8));
        assertThat(client.get(key))
                .isNotNull()
                .satisfies(entry -> assertThat(entry.value()).asString(UTF_8).isEqualTo(value));
    }
}
