package io.balsa.simulation;

import io.balsa.network.FrameHandler;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Connects the nodes of a {@link BeyondRun}. Messages arrive in order after some time, unless the connection ends before.
 *
 * <p>Threading: one thread.
 */
final class BeyondNetwork {
    private static final long LONGEST_NS = 3_000_000;

    private final SimRandom random;
    private final @Nullable End[] ends;
    private long nowNs;
    private long messageCount;

    BeyondNetwork(final SimRandom random, final int nodeCount) {
        this.random = random;
        ends = new End[nodeCount + 1];
    }

    /** Returns the messages sent so far. */
    long messageCount() {
        return messageCount;
    }

    void passTo(final long newNowNs) {
        nowNs = newNowNs;
    }

    /** A node starts and is connected with all other running nodes. */
    Transport join(final int nodeId, final FrameHandler handler) {
        final End joined = new End(nodeId, handler);
        ends[nodeId] = joined;
        for (final End peer : ends) {
            if (peer != null && peer != joined) {
                peer.arrivals.add(Arrival.of(nodeId, true));
                joined.arrivals.add(Arrival.of(peer.nodeId, true));
            }
        }
        return joined;
    }

    /** A node has stopped. */
    void leave(final int nodeId) {
        if (ends[nodeId] != null) {
            ends[nodeId] = null;
            for (final End peer : ends) {
                if (peer != null) {
                    // The peer learns this later. Until then, its messages must not reach the node's next process.
                    peer.isUp[nodeId] = false;
                    peer.arrivals.removeIf(arrival -> arrival.from == nodeId);
                    peer.arrivals.add(Arrival.of(nodeId, false));
                }
            }
        }
    }

    /** A message, or, without one, the start or end of a connection. */
    private record Arrival(int from, @Nullable UnsafeBuffer message, boolean begins, long atNs) {
        static Arrival of(final int from, final boolean begins) {
            return new Arrival(from, null, begins, 0);
        }
    }

    /** The access of one node to the network. */
    private final class End implements Transport {
        private final int nodeId;
        private final FrameHandler handler;
        private final ArrayDeque<Arrival> arrivals = new ArrayDeque<>();
        private final boolean[] isUp = new boolean[ends.length];

        private End(final int nodeId, final FrameHandler handler) {
            this.nodeId = nodeId;
            this.handler = handler;
        }

        @Override
        public boolean offer(
                final int peerId,
                final DirectBuffer message,
                final int offset,
                final int length,
                final ByteBuffer body) {
            final End peer = ends[peerId];
            if (peer == null || !isUp[peerId]) {
                return false;
            }
            messageCount++;
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[length + body.remaining()]);
            copy.putBytes(0, message, offset, length);
            copy.putBytes(length, body, body.position(), body.remaining());
            peer.arrivals.add(new Arrival(nodeId, copy, false, nowNs + random.between(0, LONGEST_NS)));
            return true;
        }

        @Override
        public int version(final int peerId) {
            return isUp[peerId] && ends[peerId] != null ? ProtocolVersions.SPOKEN.newest() : ProtocolVersions.NONE;
        }

        @Override
        public int doWork(final long now) {
            int work = 0;
            while (!arrivals.isEmpty() && arrivals.peek().atNs <= nowNs) {
                final Arrival arrival = arrivals.remove();
                if (arrival.message == null) {
                    isUp[arrival.from] = arrival.begins;
                    if (arrival.begins) {
                        handler.onPeerConnected(arrival.from);
                    } else {
                        handler.onPeerDisconnected(arrival.from);
                    }
                } else if (!handler.onFrame(arrival.from, arrival.message, 0, arrival.message.capacity())) {
                    throw new IllegalStateException("a message is refused: from=" + arrival.from + ", to=" + nodeId);
                }
                work++;
            }
            return work;
        }

        @Override
        public void close() {
            leave(nodeId);
        }
    }
}
