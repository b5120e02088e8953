package io.balsa.simulation.cluster;

import io.balsa.network.Announcement;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounter;
import io.balsa.network.NetworkCounters;
import io.balsa.network.PeerAddress;
import io.balsa.network.Transport;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.network.SimNetwork;
import io.balsa.simulation.safety.PromiseReader;
import java.nio.ByteBuffer;
import java.util.Collection;
import org.agrona.DirectBuffer;

/**
 * The real transport of nodes, over simulated sockets. It reports its messages to the checkers. It also checks that nodes never reject each
 * other's messages, whatever their settings are.
 *
 * <p>Threading: one thread.
 */
final class WatchedTransport implements Transport {
    private final SimNetwork network;
    private final int nodeId;
    private final Transport transport;
    private final NetworkCounters counters;

    WatchedTransport(
            final SimNetwork network, final int nodeId, final Transport transport, final NetworkCounters counters) {
        this.network = network;
        this.nodeId = nodeId;
        this.transport = transport;
        this.counters = counters;
    }

    /** Returns a handler that reports rejected messages. */
    static FrameHandler watched(final int nodeId, final FrameHandler handler) {
        return new FrameHandler() {
            @Override
            public boolean onFrame(final int from, final DirectBuffer buffer, final int offset, final int length) {
                SimViolation.require(
                        handler.onFrame(from, buffer, offset, length),
                        PromiseReader.PROPERTY,
                        "node=%d refuses a message of node=%d: length=%d",
                        nodeId,
                        from,
                        length);
                return true;
            }

            @Override
            public void onPartReceived(final int from, final int templateId) {
                handler.onPartReceived(from, templateId);
            }

            @Override
            public boolean onIntroduction(final Announcement announcement) {
                return handler.onIntroduction(announcement);
            }

            @Override
            public void onPeerConnected(final int peerId) {
                handler.onPeerConnected(peerId);
            }

            @Override
            public void onPeerDisconnected(final int peerId) {
                handler.onPeerDisconnected(peerId);
            }

            @Override
            public void onPeerDown(final int peerId) {
                handler.onPeerDown(peerId);
            }
        };
    }

    @Override
    public boolean offer(
            final int peerId, final DirectBuffer message, final int offset, final int length, final ByteBuffer body) {
        final ByteBuffer shown = body.duplicate();
        final boolean isTaken = transport.offer(peerId, message, offset, length, body);
        if (isTaken) {
            network.show(nodeId, peerId, message, offset, length, shown);
        }
        return isTaken;
    }

    @Override
    public int version(final int peerId) {
        return transport.version(peerId);
    }

    @Override
    public void setPeers(final Collection<PeerAddress> peers) {
        transport.setPeers(peers);
    }

    @Override
    public void introduce(final Announcement own) {
        transport.introduce(own);
    }

    @Override
    public int doWork(final long nowNs) {
        final int work = transport.doWork(nowNs);
        SimViolation.require(
                counters.get(NetworkCounter.BAD_MESSAGES) == 0,
                PromiseReader.PROPERTY,
                "node=%d closes a connection over a message that it takes for damaged",
                nodeId);
        return work;
    }

    @Override
    public void close() {
        transport.close();
    }
}
