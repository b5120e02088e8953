package io.balsa.network.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.network.NetworkCounter;
import io.balsa.testing.Thorough;
import io.balsa.tls.TlsConfig;
import io.balsa.tls.TlsMode;
import io.balsa.tools.TestAuthority;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A port scanner or a health check opens connections to the peer port and sends nothing, or only a few bytes. */
@Thorough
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

    /**
     * As with the default settings and a full backlog, four times as many connections wait as there are places. Their bytes are the start of a
     * TLS record, and they are too few for the length of a Hello.
     */
    @ParameterizedTest
    @CsvSource({"false, 0", "false, 1", "false, 3", "true, 0", "true, 1", "true, 3"})
    void shouldAcceptAMemberBeforeItGivesUp(final boolean hasTls, final int sentBytes) {
        final TestAuthority authority = new TestAuthority(folder);
        final TcpNode node = node(hasTls ? authority.node(TlsMode.REQUIRED, TcpNode.CLUSTER_ID, 1) : TlsConfig.OFF);
        for (int i = 0; i < 4 * PLACES; i++) {
            opened(RawPeer.connect(node)).send(new byte[] {22, 3, 1}, 0, sentBytes);
        }
        final TlsConfig tls = hasTls ? authority.node(TlsMode.REQUIRED, TcpNode.CLUSTER_ID, 2) : TlsConfig.OFF;
        final TcpNode member = opened(new TcpNode(2, tls, SETTINGS, new RecordingHandler(), node.address()));

        for (int round = 1; round <= 3; round++) {
            final int endedCount = round * PLACES;
            passATenthOfTheLimit(node);
            TcpNode.await("free places", () -> node.count(NetworkCounter.HANDSHAKE_TIMEOUTS) == endedCount, node);
        }
        passATenthOfTheLimit(node);

        TcpNode.await("a connection", () -> member.transport().isConnected(1), node, member);
    }

    private static void passATenthOfTheLimit(final TcpNode node) {
        TcpNode.run(5, node);
        node.advance(TIMEOUT_NS / 10);
    }

    /** The member has sent its first message, and the answer takes long to reach it. */
    @Test
    void shouldWaitForASlowTlsHandshakeThatHasBegun() throws Exception {
        final TcpNode node = node(new TestAuthority(folder).node(TlsMode.REQUIRED, TcpNode.CLUSTER_ID, 1));
        final RawPeer member = opened(RawPeer.connect(node));
        member.send(firstTlsMessage());
        TcpNode.await("an answer", () -> member.receivedLength() > 0, node);
        for (int i = 1; i < PLACES; i++) {
            opened(RawPeer.connect(node));
        }
        TcpNode.run(20, node);

        node.advance(TIMEOUT_NS / 2);
        TcpNode.run(5, node);

        assertThat(node.count(NetworkCounter.HANDSHAKE_TIMEOUTS)).isEqualTo(PLACES - 1);
        assertThat(member.isEnded()).isFalse();
    }

    /** Half of the places become free in each round. */
    @Test
    void shouldAcceptAMemberWhenOthersStopAfterTheirFirstTlsMessage() throws Exception {
        final TestAuthority authority = new TestAuthority(folder);
        final TcpNode node = node(authority.node(TlsMode.REQUIRED, TcpNode.CLUSTER_ID, 1));
        final byte[] firstMessage = firstTlsMessage();
        final List<RawPeer> others = new ArrayList<>();
        for (int i = 0; i < 2 * PLACES; i++) {
            others.add(opened(RawPeer.connect(node)));
            others.get(i).send(firstMessage);
        }
        final TlsConfig tls = authority.node(TlsMode.REQUIRED, TcpNode.CLUSTER_ID, 2);

        for (int round = 0; round < 3; round++) {
            final int endedCount = round * PLACES / 2;
            final List<RawPeer> newest = others.subList(round == 0 ? 0 : endedCount + PLACES / 2, endedCount + PLACES);
            TcpNode.await("answers", () -> newest.stream().allMatch(other -> other.receivedLength() > 0), node);
            passATenthOfTheLimit(node);
            TcpNode.await(
                    "free places",
                    () -> node.count(NetworkCounter.HANDSHAKE_TIMEOUTS) == endedCount + PLACES / 2,
                    node);
        }

        final TcpNode member = opened(new TcpNode(2, tls, SETTINGS, new RecordingHandler(), node.address()));
        TcpNode.await("a connection", () -> member.transport().isConnected(1), node, member);
    }

    private static byte[] firstTlsMessage() throws Exception {
        final SSLEngine engine = SSLContext.getDefault().createSSLEngine();
        engine.setUseClientMode(true);
        final ByteBuffer message = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), message);
        return RawPeer.bytes(message.flip());
    }

    private TcpNode node(final TlsConfig tls) {
        return opened(new TcpNode(1, tls, SETTINGS, new RecordingHandler(), TcpNode.member(2)));
    }

    private <T extends AutoCloseable> T opened(final T closeable) {
        open.add(closeable);
        return closeable;
    }
}
