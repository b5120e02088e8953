package io.balsa.simulation.network;

import io.balsa.network.FrameHandler;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import io.balsa.node.Member;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The access of one node process to the {@link SimNetwork}. Messages that arrive wait here until the node's duty cycle handles them.
 *
 * <p>Threading: one thread.
 */
public final class SimTransport implements Transport {
    /** A connection was opened or lost. */
    private record Change(int peerId, int session, int version) {}

    private static final int DOWN = 0;

    private final SimNetwork network;
    private final int nodeId;
    private final ProtocolVersions versions;
    private final List<Member> members;
    private final int maxMessageLength;
    private final FrameHandler handler;
    private final Runnable wakeUp;
    /** Session with each peer as reported to the node, by id. */
    private final int[] sessions;
    /** Protocol version of the session. */
    private final int[] spoken;

    private final ArrayDeque<Change> changes = new ArrayDeque<>();
    private final ArrayDeque<SimMessage> arrived = new ArrayDeque<>();

    SimTransport(
            final SimNetwork network,
            final int nodeId,
            final ProtocolVersions versions,
            final List<Member> members,
            final int maxMessageLength,
            final FrameHandler handler,
            final Runnable wakeUp) {
        this.network = network;
        this.nodeId = nodeId;
        this.handler = handler;
        this.wakeUp = wakeUp;
        this.versions = versions;
        this.members = members;
        this.maxMessageLength = maxMessageLength;
        sessions = new int[network.nodeCount() + 1];
        spoken = new int[network.nodeCount() + 1];
    }

    @Override
    public boolean offer(
            final int peerId, final DirectBuffer message, final int offset, final int length, final ByteBuffer body) {
        if (length + body.remaining() > maxMessageLength) {
            throw new IllegalArgumentException("message too long: length=" + (length + body.remaining())
                    + ", maxMessageLength=" + maxMessageLength);
        }
        return isConnected(peerId) && network.send(nodeId, peerId, sessions[peerId], message, offset, length, body);
    }

    @Override
    public int version(final int peerId) {
        final boolean isUp = peerId > 0 && peerId < sessions.length && sessions[peerId] != DOWN;
        return isUp ? spoken[peerId] : ProtocolVersions.NONE;
    }

    @Override
    public int doWork(final long nowNs) {
        int work = 0;
        for (Change change = changes.poll(); change != null; change = changes.poll()) {
            follow(change);
            work++;
        }
        for (SimMessage message = arrived.poll(); message != null; message = arrived.poll()) {
            take(message);
            work++;
        }
        return work;
    }

    private void follow(final Change change) {
        final int peerId = change.peerId();
        if (sessions[peerId] != DOWN) {
            handler.onPeerDisconnected(peerId);
        }
        sessions[peerId] = change.session();
        spoken[peerId] = change.version();
        if (change.session() != DOWN) {
            handler.onPeerConnected(peerId);
        }
    }

    private void take(final SimMessage message) {
        if (message.session() != sessions[message.from()]) {
            network.loseArrived(message);
            return;
        }
        network.onTaken(message);
        try {
            if (message.length() > maxMessageLength
                    || !handler.onFrame(message.from(), message.buffer(), 0, message.length())) {
                network.onRefused(message);
            }
        } finally {
            network.release(message);
        }
    }

    /** Returns the address of a node according to this node's settings, or null if it is not in them. */
    @Nullable
    Member addressOf(final int peerId) {
        return members.stream()
                .filter(member -> member.nodeId() == peerId)
                .findFirst()
                .orElse(null);
    }

    /** A message has arrived at the machine. */
    void onArrived(final SimMessage message) {
        arrived.add(message);
        wakeUp.run();
    }

    /** Returns the protocol versions that the node supports. */
    ProtocolVersions versions() {
        return versions;
    }

    /** A connection was opened with a session and a version, or was lost. */
    void onConnection(final int peerId, final int session, final int version) {
        changes.add(new Change(peerId, session, version));
        wakeUp.run();
    }

    /** A peer with a full queue has room again. */
    void onRoom() {
        wakeUp.run();
    }

    /** The process has ended, so waiting messages are never handled. */
    void releaseAll() {
        arrived.forEach(network::loseArrived);
        arrived.clear();
    }

    @Override
    public void close() {
        network.leave(nodeId, this);
    }
}
