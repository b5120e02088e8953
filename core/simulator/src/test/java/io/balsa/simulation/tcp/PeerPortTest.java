package io.balsa.simulation.tcp;

import static org.assertj.core.api.Assertions.assertThat;

import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.PeerAddress;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.ReadyKeys;
import io.balsa.network.tcp.TcpSettings;
import io.balsa.network.tcp.TcpTransport;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.testing.QuietNodes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.util.List;
import org.agrona.DirectBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the port for peers when the process has no file descriptor left. The waiting connection then stays ready all the time. */
@ExtendWith(QuietNodes.class)
class PeerPortTest {
    private static final InetSocketAddress ADDRESS = new InetSocketAddress("10.0.0.1", 7000);

    private final SimScheduler scheduler = new SimScheduler();
    private final SimTcp network = new SimTcp(scheduler, SimRandom.of(1, "test", 0));
    private final SimSockets sockets = network.join("10.0.0.1", () -> {});
    private final Selector selector = sockets.openSelector();
    private final TcpSettings settings = TcpSettings.forMessagesUpTo(4096);
    private final TcpTransport transport = new TcpTransport(
            selector,
            new NodeIdentity(SimSettings.CLUSTER_ID, 1, 1),
            ProtocolVersions.SPOKEN,
            ADDRESS,
            List.of(new PeerAddress(2, "10.0.0.2", 7000)),
            0,
            new Nobody(),
            settings,
            new NetworkCounters());

    @Test
    void shouldPauseBeforeTheNextAcceptWhenNoFileDescriptorIsLeft() throws IOException {
        sockets.lackDescriptors(true);
        network.join("10.0.0.2", () -> {}).openSocketChannel().connect(ADDRESS);
        scheduler.runUntil(1_000_000_000);

        for (int round = 0; round < 100; round++) {
            step(round);
        }
        assertThat(sockets.refusals()).isEqualTo(1);

        step(settings.reconnectMaxNs() + 100);
        step(settings.reconnectMaxNs() + 101);
        assertThat(sockets.refusals()).isEqualTo(2);
    }

    private void step(final long nowNs) throws IOException {
        selector.selectNow(ReadyKeys::dispatch);
        transport.doWork(nowNs);
    }

    private static final class Nobody implements FrameHandler {
        @Override
        public boolean onFrame(final int fromPeerId, final DirectBuffer buffer, final int offset, final int length) {
            return true;
        }

        @Override
        public void onPeerConnected(final int peerId) {
            // This is never reached.
        }

        @Override
        public void onPeerDisconnected(final int peerId) {
            // See above.
        }
    }
}
