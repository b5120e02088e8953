package io.balsa.simulation.network;

import io.balsa.network.FrameHandler;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import io.balsa.simulation.SimRandom;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.function.ObjIntConsumer;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Connects the nodes of a {@code BeyondRun} or a {@link io.balsa.simulation.story.StoryRun}. Messages arrive in order after some time, unless the connection ends
 * before.
 *
 * <p>Threading: one thread.
 */
public final class OrderedNetwork {
    private static final long LONGEST_NS = 3_000_000;

    private final SimRandom random;
    private final @Nullable End[] ends;
    /** By sender and receiver: whether messages wait. */
    private final boolean[][] isHeld;

    private @Nullable ObjIntConsumer<UnsafeBuffer> alteration;
    private long nowNs;
    private long messageCount;

    public OrderedNetwork(final SimRandom random, final int nodeCount) {
        this.random = random;
        ends = new End[nodeCount + 1];
        isHeld = new boolean[nodeCount + 1][nodeCount + 1];
    }

    /** Returns the messages sent so far. */
    public long messageCount() {
        return messageCount;
    }

    public void passTo(final long newNowNs) {
        nowNs = newNowNs;
    }

    /** Sets whether new messages from one node to another wait. Afterwards they arrive in order, unless the connection has ended. */
    public void hold(final int from, final int to, final boolean holds) {
        isHeld[from][to] = holds;
        final End receiver = ends[to];
        if (!holds && receiver != null) {
            receiver.held.stream().filter(arrival -> arrival.from == from).forEach(receiver.arrivals::add);
            receiver.held.removeIf(arrival -> arrival.from == from);
        }
    }

    /** Lets an action change each message until a node rejects one. The action gets the message and its sender. */
    public void alter(final ObjIntConsumer<UnsafeBuffer> action) {
        alteration = action;
    }

    public boolean isAltering() {
        return alteration != null;
    }

    /** A node starts and is connected with all other running nodes. */
    public Transport join(final int nodeId, final FrameHandler handler) {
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
    public void leave(final int nodeId) {
        if (ends[nodeId] != null) {
            ends[nodeId] = null;
            for (final End peer : ends) {
                if (peer != null) {
                    peer.disconnect(nodeId);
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
        private final ArrayDeque<Arrival> held = new ArrayDeque<>();
        private final boolean[] isUp = new boolean[ends.length];

        private End(final int nodeId, final FrameHandler handler) {
            this.nodeId = nodeId;
            this.handler = handler;
        }

        /** This node learns it later. Until then, its messages must not reach the peer's next process. */
        private void disconnect(final int peerId) {
            isUp[peerId] = false;
            arrivals.removeIf(arrival -> arrival.from == peerId);
            held.removeIf(arrival -> arrival.from == peerId);
            arrivals.add(Arrival.of(peerId, false));
        }

        /** A rejected message ends the connection, which is then opened again. */
        private void onRejected(final int from) {
            if (alteration == null) {
                throw new IllegalStateException("a message is refused: from=" + from + ", to=" + nodeId);
            }
            alteration = null;
            final End sender = Objects.requireNonNull(ends[from]);
            disconnect(from);
            sender.disconnect(nodeId);
            arrivals.add(Arrival.of(from, true));
            sender.arrivals.add(Arrival.of(nodeId, true));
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
            if (alteration != null) {
                alteration.accept(copy, nodeId);
            }
            (isHeld[nodeId][peerId] ? peer.held : peer.arrivals)
                    .add(new Arrival(nodeId, copy, false, nowNs + random.between(0, LONGEST_NS)));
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
                    onRejected(arrival.from);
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
