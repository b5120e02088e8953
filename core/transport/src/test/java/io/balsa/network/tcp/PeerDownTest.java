package io.balsa.network.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.network.NetworkCounter;
import io.balsa.testing.CapturedLog;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A peer is down if its connection ends and a new one is refused. Both ends find that out, although only one opens connections. */
class PeerDownTest {
    /** Longer than any test waits, so an attempt after a pause would come too late. */
    private static final long PAUSE_NS = TimeUnit.MINUTES.toNanos(2);

    @RegisterExtension
    private final CapturedLog log = new CapturedLog("io.balsa.network");

    private final TcpSettings settings =
            TcpSettings.forMessagesUpTo(4096).withReconnect(PAUSE_NS, PAUSE_NS).withLiveness(PAUSE_NS, 10 * PAUSE_NS);
    private final RecordingHandler handler1 = new RecordingHandler();
    private final RecordingHandler handler2 = new RecordingHandler();
    private final TcpNode node1 = new TcpNode(1, settings, handler1);
    private final TcpNode node2 = new TcpNode(2, settings, handler2, node1.address());

    @BeforeEach
    void connectForAWhile() {
        node1.transport().setPeers(List.of(node2.address()));
        node1.step();
        TcpNode.await("a connection", () -> node2.transport().isConnected(1), node1, node2);
        node1.advance(2 * PAUSE_NS);
        node2.advance(2 * PAUSE_NS);
        TcpNode.run(2, node1, node2);
    }

    @AfterEach
    void closeAll() {
        node1.close();
        node2.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void shouldReportOnceAndWithoutAPauseThatAPeerIsDown(final int deadId) {
        final TcpNode survivor = deadId == 1 ? node2 : node1;
        final RecordingHandler handler = deadId == 1 ? handler2 : handler1;

        (deadId == 1 ? node1 : node2).close();
        TcpNode.await("a report", () -> !handler.downs().isEmpty(), survivor);
        TcpNode.run(10, survivor);
        survivor.advance(2 * PAUSE_NS);
        TcpNode.run(10, survivor);

        assertThat(handler.events()).containsExactly("connected " + deadId, "disconnected " + deadId);
        assertThat(handler.downs()).containsExactly("peer=" + deadId);
    }

    @Test
    void shouldReportAPeerThatClosesItsPortAfterItsConnection() {
        node2.transport().setPeers(List.of());
        TcpNode.await("a loss", () -> !node1.transport().isConnected(2), node1, node2);
        TcpNode.run(10, node1);
        assertThat(handler1.downs()).isEmpty();

        node2.close();

        TcpNode.await("a report", () -> !handler1.downs().isEmpty(), node1);
    }

    @Test
    void shouldReportNothingWhenOnlyTheConnectionBreaks() {
        node2.transport().setPeers(List.of());
        TcpNode.await("a loss", () -> !node1.transport().isConnected(2), node1, node2);
        TcpNode.run(10, node1, node2);

        node2.transport().setPeers(List.of(node1.address()));
        TcpNode.await("a new connection", () -> node2.transport().isConnected(1), node1, node2);
        TcpNode.run(10, node1, node2);

        assertThat(handler1.downs()).isEmpty();
        assertThat(node1.count(NetworkCounter.CONNECTS_FAILED)).isZero();
        assertThat(node2.count(NetworkCounter.BAD_HANDSHAKES)).isZero();
    }
}
