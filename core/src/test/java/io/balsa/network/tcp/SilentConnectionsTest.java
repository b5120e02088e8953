package io.balsa.network.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.kv.tools.TestAuthority;
import io.balsa.network.NetworkCounter;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A port scanner or a health check opens connections to the peer port and sends nothing. */
class SilentConnectionsTest {
    private static final int PLACES = 4;
    /** So long that only the test lets it pass. */
    private static final long TIMEOUT_NS = TimeUnit.DAYS.toNanos(1);

    private static final TcpSettings SETTINGS =
            TcpSettings.forMessagesUpTo(4096).withHandshakes(PLACES, TIMEOUT_NS);

    @TempDir
    private Path folder;

    private final List<AutoCloseable> open = new ArrayList<>();

    @AfterEach
    void closeAll() {
        CloseHelper.closeAll(open);
    }

    /** As with the default settings and a full backlog, four times as many connections wait as there are places. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAcceptAMemberBeforeItGivesUp(final boolean hasTls) {
        final TestAuthority authority = new TestAuthority(folder);
        final TcpNode node = node(hasTls ? authority.node(TlsMode.REQUIRED, TcpNode.CLUSTER_ID, 1) : TlsConfig.OFF);
        for (int i = 0; i < 4 * PLACES; i++) {
            opened(RawPeer.connect(node));
        }
        final TlsConfig tls = hasTls ? authority.node(TlsMode.REQUIRED, TcpNode.CLUSTER_ID, 2) : TlsConfig.OFF;
        final TcpNode member = opened(new TcpNode(2, tls, SETTINGS, new RecordingHandler(), node.address()));

        for (int i = 0; i < 9 && node.count(NetworkCounter.HANDSHAKE_TIMEOUTS) < 4 * PLACES; i++) {
            TcpNode.run(5, node);
            node.advance(TIMEOUT_NS / 10);
            node.step();
        }

        assertThat(node.count(NetworkCounter.HANDSHAKE_TIMEOUTS)).isEqualTo(4 * PLACES);
        TcpNode.await("a connection", () -> member.transport().isConnected(1), node, member);
    }

    /** The bytes are the start of a TLS record, and they are too few for the length of a Hello. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldWaitForASlowHandshakeThatHasBegun(final boolean hasTls) {
        final TcpNode node =
                node(hasTls ? new TestAuthority(folder).node(TlsMode.REQUIRED, TcpNode.CLUSTER_ID, 1) : TlsConfig.OFF);
        opened(RawPeer.connect(node)).send(new byte[] {22, 3, 1});
        for (int i = 1; i < PLACES; i++) {
            opened(RawPeer.connect(node));
        }
        TcpNode.run(20, node);

        node.advance(TIMEOUT_NS / 2);
        TcpNode.run(5, node);

        assertThat(node.count(NetworkCounter.HANDSHAKE_TIMEOUTS)).isEqualTo(PLACES - 1);
    }

    private TcpNode node(final TlsConfig tls) {
        return opened(new TcpNode(1, tls, SETTINGS, new RecordingHandler(), TcpNode.member(2)));
    }

    private <T extends AutoCloseable> T opened(final T closeable) {
        open.add(closeable);
        return closeable;
    }
}
