package io.balsa.network.tcp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.KvStateMachine;
import io.balsa.network.ProtocolVersions;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftHost;
import io.balsa.node.RaftNode;
import io.balsa.rig.Ports;
import io.balsa.testing.CapturedLog;
import io.balsa.testing.Slow;
import io.balsa.testing.SmallNode;
import io.balsa.testing.Spin;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node or a host names a member whose release is too old, whichever of them connects. The test plays that member. */
@Slow
@SuppressWarnings("try") // The node only has to run.
class TooOldPeerTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final String ADVICE = "upgrade the whole cluster to 1f54746 first";

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.network");

    @TempDir
    private Path directory;

    @ParameterizedTest(name = "host: {0}")
    @ValueSource(booleans = {false, true})
    void shouldRefuseAnOldMemberThatConnects(final boolean isHost) throws Exception {
        final int port = Ports.free();
        try (AutoCloseable node = launch(1, port, isHost);
                Socket old = new Socket(LOOPBACK, port)) {
            final byte[] hello = RawPeer.hello(2, 1, 1, new ProtocolVersions(1, 10));

            old.getOutputStream().write(HandshakeMessages.withVersion(hello, 10));

            assertThat(new String(old.getInputStream().readAllBytes(), ISO_8859_1))
                    .contains("node 2 supports versions=1 to 10", "node 2 is too old", ADVICE);
            assertThat(log.linesWith("node 2 is too old"))
                    .singleElement()
                    .asString()
                    .contains(ADVICE);
        }
    }

    @ParameterizedTest(name = "host: {0}, version of the other: {1}")
    @CsvSource({"false, 1, true", "true, 10, true", "false, 11, false"})
    void shouldNameAnOldMemberThatRefuses(final boolean isHost, final int version, final boolean isTooOld)
            throws Exception {
        try (ServerSocket listener = new ServerSocket(0, 1, LOOPBACK);
                AutoCloseable node = launch(2, listener.getLocalPort(), isHost);
                Socket old = listener.accept()) {
            old.getOutputStream().write(HandshakeMessages.withVersion(RawPeer.refused("its own reason"), version));

            Spin.until(() -> !log.linesWith("cannot connect").isEmpty());
            assertThat(log.linesWith("cannot connect").get(0))
                    .contains(
                            isTooOld
                                    ? "node 1 is too old: version=" + version + ", expected=11 to 12; " + ADVICE
                                    : "refused: its own reason");
        }
    }

    private AutoCloseable launch(final int nodeId, final int firstPeerPort, final boolean isHost) {
        final NodeConfig config = SmallNode.config()
                .clusterId(42)
                .nodeId(nodeId)
                .members(
                        new Member(1, LOOPBACK.getHostAddress(), firstPeerPort, Ports.free()),
                        new Member(2, LOOPBACK.getHostAddress(), Ports.free(), Ports.free()))
                .dataDirectory(directory)
                .build();
        return isHost
                ? RaftHost.launch(config, groupId -> new KvStateMachine())
                : RaftNode.launch(config, new KvStateMachine());
    }
}
