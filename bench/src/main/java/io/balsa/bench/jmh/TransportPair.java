package io.balsa.bench.jmh;

import io.balsa.bench.log.BenchLog;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.PeerAddress;
import io.balsa.network.PeerMessage;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.ReadyKeys;
import io.balsa.network.Transport;
import io.balsa.network.inprocess.InProcessNetwork;
import io.balsa.network.tcp.TcpSettings;
import io.balsa.network.tcp.TcpTransport;
import io.balsa.node.replica.peers.PeerPublisher;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * Two nodes without consensus cores, connected within this process or over the loopback network.
 *
 * <p>Threading: one thread runs both nodes.
 */
final class TransportPair implements AutoCloseable {
    private static final int LEADER = 1;
    private static final int FOLLOWER = 2;
    private static final long CLUSTER_ID = 1;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(10);
    /** Placeholder for the follower's port. No node connects to that port, because the follower opens the connection. */
    private static final int NO_PORT = 1;

    private final boolean selects;
    private final BenchLog log;
    private final int batch;
    private final Selector selector = Selector.open();
    private final Consumer<SelectionKey> dispatch = ReadyKeys::dispatch;
    private final Frames atLeader = new Frames();
    private final Frames atFollower = new Frames();
    private final Transport leader;
    private final Transport follower;
    private final PeerPublisher requests;
    private final PeerPublisher replies;

    /**
     * The time that the transports see. This time stops advancing once the transports are connected. A comparison of two builds pauses this
     * process. With a real clock, the transports would close the silent connection after a long pause, and lose a message.
     */
    private long nowNs;

    TransportPair(final boolean tcp, final int payloadBytes, final int batch, final NanoClock clock)
            throws IOException {
        selects = tcp;
        this.batch = batch;
        log = new BenchLog(payloadBytes);
        for (int i = 0; i < batch; i++) {
            log.append();
        }
        log.log().flush();
        final int maxAppendBytes = Math.max(1 << 12, 2 * batch * payloadBytes + (batch << 7));
        final int maxMessage =
                PeerMessage.maxAppendLength(maxAppendBytes, log.log().maxPayloadLength());
        if (tcp) {
            final InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            final TcpTransport called =
                    tcp(LEADER, any, new PeerAddress(FOLLOWER, "127.0.0.1", NO_PORT), atLeader, maxMessage);
            leader = called;
            final PeerAddress address =
                    new PeerAddress(LEADER, "127.0.0.1", called.localAddress().getPort());
            follower = tcp(FOLLOWER, any, address, atFollower, maxMessage);
        } else {
            final InProcessNetwork network = new InProcessNetwork(maxMessage, LEADER, FOLLOWER);
            leader = network.join(LEADER, atLeader, new NetworkCounters(), () -> {});
            follower = network.join(FOLLOWER, atFollower, new NetworkCounters(), () -> {});
        }
        requests = new PeerPublisher(leader, log.log(), 0, maxAppendBytes);
        replies = new PeerPublisher(follower, log.log(), 0, maxAppendBytes);
        final long startNs = clock.nanoTime();
        while (!leader.isConnected(FOLLOWER) || !follower.isConnected(LEADER)) {
            nowNs = clock.nanoTime();
            step();
            if (nowNs - startNs > PATIENCE_NS) {
                throw new IOException("the two nodes did not connect within 10 seconds");
            }
        }
    }

    private TcpTransport tcp(
            final int nodeId,
            final InetSocketAddress address,
            final PeerAddress peer,
            final Frames frames,
            final int maxMessage) {
        return new TcpTransport(
                selector,
                new NodeIdentity(CLUSTER_ID, nodeId, nodeId),
                ProtocolVersions.SPOKEN,
                address,
                List.of(peer),
                System.currentTimeMillis(),
                frames,
                TcpSettings.forMessagesUpTo(maxMessage),
                new NetworkCounters());
    }

    /** The leader sends all entries, and the follower answers. Returns the number of answers so far. */
    long roundTrip() throws IOException {
        final long sent = atFollower.count;
        final long taken = requests.sendAppendRequest(FOLLOWER, 1, 0, 0, 1, batch, 0, 0);
        if (taken < 0) {
            throw new IllegalStateException("the append was rejected: result=" + taken);
        }
        while (atFollower.count == sent) {
            step();
        }
        final long answered = atLeader.count;
        if (!replies.sendAppendReply(LEADER, 1, false, batch, 0, 0, 0)) {
            throw new IllegalStateException("the answer was rejected");
        }
        while (atLeader.count == answered) {
            step();
        }
        return atLeader.count;
    }

    private void step() throws IOException {
        if (selects) {
            selector.selectNow(dispatch);
        }
        leader.doWork(nowNs);
        follower.doWork(nowNs);
    }

    @Override
    public void close() throws IOException {
        leader.close();
        follower.close();
        selector.close();
        log.close();
    }

    /** Counts received frames. */
    private static final class Frames implements FrameHandler {
        private long count;

        @Override
        public boolean onFrame(final int fromPeerId, final DirectBuffer buffer, final int offset, final int length) {
            count++;
            return true;
        }

        @Override
        public void onPeerConnected(final int peerId) {
            // Nothing to do: the constructor of TransportPair polls the transport until it is connected.
        }

        @Override
        public void onPeerDisconnected(final int peerId) {
            throw new IllegalStateException("the connection was lost, so no answer will arrive: peer=" + peerId);
        }
    }
}
