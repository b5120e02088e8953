package io.balsa.simulation.network;

import io.balsa.codec.sbe.peer.ReadReplyDecoder;
import io.balsa.network.FrameHandler;
import io.balsa.network.PeerMessage;
import io.balsa.network.ProtocolVersions;
import io.balsa.node.Member;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.fault.Effect;
import io.balsa.simulation.fault.Effects;
import io.balsa.simulation.settings.SimSettings;
import io.balsa.simulation.tcp.SimTcp;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Connects the nodes. Messages are delayed, and in bad {@link NetworkWeather} they are lost, repeated or reordered. Connections break,
 * which both ends notice, and are opened again. In some runs, nodes instead use their real transport over {@link SimTcp}. The weather then
 * has no effect. A cut in one direction stops both, because acknowledgements do not return.
 *
 * <p>Threading: one thread.
 */
public final class SimNetwork {
    private static final long RECONNECT_NS = 20_000_000L;
    private static final long REFUSED_NS = 1_000_000L;
    private static final long NOTICED_NS = 200_000_000L;

    private final SimScheduler scheduler;
    private final SimRandom random;
    private final NetworkWeather weather;
    private final MessageWatch watch;
    private final Effects effects;
    private final @Nullable SimTcp tcp;
    private final int nodeCount;
    private final SimConnection[][] connections;
    /** Indexed by sender and receiver. */
    private final SimQueue[][] queues;

    private final @Nullable SimTransport[] transports;

    private final ArrayDeque<SimMessage> spare = new ArrayDeque<>();
    private @Nullable OldMessages old;
    private long messageCount;
    private long connectionCount;

    /**
     * Creates a network without running nodes.
     *
     * @param tcp sockets between nodes, or null if messages go through this object
     * @param queueBytes most bytes in flight from one node to another
     */
    public SimNetwork(
            final SimScheduler scheduler,
            final SimRandom random,
            final NetworkWeather weather,
            final MessageWatch watch,
            final Effects effects,
            final @Nullable SimTcp tcp,
            final int nodeCount,
            final int queueBytes) {
        this.scheduler = scheduler;
        this.random = random;
        this.weather = weather;
        this.watch = watch;
        this.effects = effects;
        this.tcp = tcp;
        this.nodeCount = nodeCount;
        connections = new SimConnection[nodeCount + 1][nodeCount + 1];
        queues = new SimQueue[nodeCount + 1][nodeCount + 1];
        transports = new SimTransport[nodeCount + 1];
        for (int low = 1; low <= nodeCount; low++) {
            for (int high = low + 1; high <= nodeCount; high++) {
                connections[low][high] = new SimConnection(low, high);
                connections[high][low] = connections[low][high];
                queues[low][high] = new SimQueue(queueBytes);
                queues[high][low] = new SimQueue(queueBytes);
            }
        }
    }

    /** Returns whether nodes use sockets between each other. */
    public boolean isTcp() {
        return tcp != null;
    }

    /** Reports a message that was sent through a socket. */
    public void show(
            final int from,
            final int to,
            final DirectBuffer message,
            final int offset,
            final int length,
            final ByteBuffer body) {
        final SimMessage sent = take(connections[from][to], from, to, message, offset, length, body);
        watch.onSend(sent);
        release(sent);
    }

    /** Returns the number of messages sent. */
    public long messageCount() {
        return messageCount;
    }

    /** Returns the number of connections opened, including reopened ones. */
    public long connectionCount() {
        return connectionCount;
    }

    /** Returns the number of machines. */
    int nodeCount() {
        return nodeCount;
    }

    /** Returns the number of messages in flight from one node to another. */
    public int underWay(final int from, final int to) {
        return queues[from][to].messages();
    }

    public SimConnection connection(final int nodeId, final int peerId) {
        return connections[nodeId][peerId];
    }

    /**
     * A process of a node starts. Its connections open as soon as possible.
     *
     * @param members addresses of the other nodes
     * @param maxMessageLength longest message that it sends and accepts
     */
    public SimTransport join(
            final int nodeId,
            final ProtocolVersions versions,
            final List<Member> members,
            final int maxMessageLength,
            final FrameHandler handler,
            final Runnable wakeUp) {
        final SimTransport transport =
                new SimTransport(this, nodeId, versions, members, maxMessageLength, handler, wakeUp);
        transports[nodeId] = transport;
        for (int peerId = 1; peerId <= nodeCount; peerId++) {
            if (peerId != nodeId) {
                connectLater(connections[nodeId][peerId]);
            }
        }
        return transport;
    }

    /** The process of a node has ended; its peers are notified. */
    void leave(final int nodeId, final @Nullable SimTransport transport) {
        if (transport == null || transports[nodeId] != transport) {
            return;
        }
        transports[nodeId] = null;
        transport.releaseAll();
        for (int peerId = 1; peerId <= nodeCount; peerId++) {
            if (peerId != nodeId) {
                lose(connections[nodeId][peerId]);
            }
        }
    }

    /** A machine is down, together with its process. */
    public void leave(final int nodeId) {
        leave(nodeId, transports[nodeId]);
    }

    /** Breaks a connection, which is opened again later. */
    public void breakConnection(final SimConnection connection) {
        if (tcp != null) {
            tcp.reset(SimSettings.hostOf(connection.low()), SimSettings.hostOf(connection.high()));
        }
        lose(connection);
        connectLater(connection);
    }

    /** Starts or ends a cut in one direction. If both directions are cut, the nodes may notice that the connection is broken. */
    public void cut(final int fromId, final int toId, final boolean begins) {
        final SimConnection connection = connections[fromId][toId];
        if (tcp != null) {
            tcp.cut(SimSettings.hostOf(fromId), SimSettings.hostOf(toId), begins);
        }
        connection.cut(fromId, begins ? 1 : -1);
        if (begins && connection.isCutBothWays() && random.happens(0.5)) {
            lose(connection);
        }
        if (!begins && connection.hasLost()) {
            lose(connection);
        }
        connectLater(connection);
    }

    /** Starts or ends a delay of all messages from one node to another. None is lost, and their order is kept. */
    public void clog(final int fromId, final int toId, final boolean begins) {
        if (fromId != toId) {
            queues[fromId][toId].clog(begins, this::travel);
        }
    }

    /** From now on, keeps messages so that they can arrive again. */
    public void keepOld() {
        old = new OldMessages();
    }

    /** Delivers earlier messages to a node again, much later. */
    public void echo(final int nodeId) {
        if (old != null) {
            for (final SimMessage message : old.to(nodeId)) {
                final SimMessage again = message.copy();
                queueOf(again).add(again.length());
                effects.on(Effect.MESSAGE_ECHOED);
                watch.onEcho(again);
                deliver(again);
            }
        }
    }

    private void lose(final SimConnection connection) {
        if (connection.isUp()) {
            connection.lose();
            tell(connection, 0);
        }
    }

    private void connectLater(final SimConnection connection) {
        scheduler.after(1 + random.below((int) RECONNECT_NS), () -> connect(connection));
    }

    private void connect(final SimConnection connection) {
        final SimTransport listener = transports[connection.low()];
        final SimTransport connector = transports[connection.high()];
        // The node with the higher id opens the connection. The other one must have it in its settings, but the address
        // there may be outdated.
        final boolean possible = listener != null
                && connector != null
                && listener.addressOf(connection.high()) != null
                && Objects.equals(connector.addressOf(connection.low()), listener.addressOf(connection.low()))
                && !connection.isCut(connection.low())
                && !connection.isCut(connection.high());
        if (possible && !connection.isUp()) {
            connectionCount++;
            connection.open(listener.versions(), connector.versions());
            tell(connection, connection.session());
        }
    }

    private void tell(final SimConnection connection, final int session) {
        tell(connection.low(), connection.high(), session);
        tell(connection.high(), connection.low(), session);
    }

    private void tell(final int nodeId, final int peerId, final int session) {
        final SimTransport transport = transports[nodeId];
        if (transport != null) {
            transport.onConnection(peerId, session, connections[nodeId][peerId].version());
        }
    }

    /** Accepts a message unless too many bytes are in flight. It may still be lost. */
    boolean send(
            final int from,
            final int to,
            final int session,
            final DirectBuffer message,
            final int offset,
            final int length,
            final ByteBuffer body) {
        final SimConnection connection = connections[from][to];
        if (connection.session() != session || !connection.isUp()) {
            return true;
        }
        if (!queues[from][to].hasRoomFor(length + body.remaining())) {
            effects.on(Effect.QUEUE_FULL);
            return false;
        }
        if (connection.isMixed()) {
            effects.on(Effect.MESSAGE_BETWEEN_VERSIONS);
        }
        if (PeerMessage.templateId(message, offset) == ReadReplyDecoder.TEMPLATE_ID) {
            effects.on(Effect.FOLLOWER_READ_CONFIRMED);
        }
        final SimMessage sent = take(connection, from, to, message, offset, length, body);
        watch.onSend(sent);
        if (weather.repeats()) {
            effects.on(Effect.MESSAGE_REPEATED);
            route(copyOf(sent));
        }
        route(sent);
        return true;
    }

    private SimMessage take(
            final SimConnection connection,
            final int from,
            final int to,
            final DirectBuffer message,
            final int offset,
            final int length,
            final ByteBuffer body) {
        final int bodyLength = body.remaining();
        final SimMessage sent = next(connection);
        final UnsafeBuffer buffer = sent.begin(connection, from, to, length + bodyLength, ++messageCount);
        buffer.putBytes(0, message, offset, length);
        buffer.putBytes(length, body, body.position(), bodyLength);
        queues[from][to].add(length + bodyLength);
        return sent;
    }

    private SimMessage copyOf(final SimMessage original) {
        final SimMessage copy = next(original.connection());
        copy.begin(original.connection(), original.from(), original.to(), original.length(), ++messageCount)
                .putBytes(0, original.buffer(), 0, original.length());
        queueOf(copy).add(copy.length());
        watch.onSend(copy);
        return copy;
    }

    private SimMessage next(final SimConnection connection) {
        final SimMessage message = spare.poll();
        return message == null ? new SimMessage(this, connection) : message;
    }

    private void route(final SimMessage message) {
        if (message.connection().isCut(message.from())) {
            message.connection().onLost();
            effects.on(Effect.MESSAGE_CUT_OFF);
            lose(message, "partition");
        } else if (weather.drops()) {
            breakAfterLoss(message.connection());
            effects.on(Effect.MESSAGE_DROPPED);
            lose(message, "dropped");
        } else if (queueOf(message).hold(message)) {
            effects.on(Effect.MESSAGE_HELD_BACK);
        } else {
            travel(message);
        }
    }

    private void travel(final SimMessage message) {
        final long arrivalNs = scheduler.nowNs() + weather.latencyNs();
        if (weather.reorders()) {
            effects.on(Effect.MESSAGE_OVERTAKES);
            scheduler.at(arrivalNs, message);
        } else {
            scheduler.at(message.connection().inOrder(message.from(), arrivalNs), message);
        }
    }

    /** A transport never loses a message without notice: if it loses one, it also loses the connection, perhaps later. */
    private void breakAfterLoss(final SimConnection connection) {
        if (connection.onLost()) {
            final int session = connection.session();
            scheduler.after(1 + random.below((int) NOTICED_NS), () -> {
                if (connection.session() == session) {
                    breakConnection(connection);
                }
            });
        }
    }

    /** A message arrives, unless its connection broke meanwhile. */
    void deliver(final SimMessage message) {
        final SimTransport transport = transports[message.to()];
        if (transport == null
                || !message.connection().isUp()
                || message.connection().session() != message.session()) {
            effects.on(Effect.MESSAGE_LOST_WITH_CONNECTION);
            lose(message, "crash");
            return;
        }
        scheduler.note(message.id());
        if (old != null) {
            old.keep(message);
        }
        transport.onArrived(message);
    }

    /** The process on a machine handles a message that has arrived. */
    void onTaken(final SimMessage message) {
        watch.onDeliver(message);
    }

    /** A message has arrived, but its connection or the process ended before it was handled. */
    void loseArrived(final SimMessage message) {
        lose(message, "crash");
    }

    private SimQueue queueOf(final SimMessage message) {
        return queues[message.from()][message.to()];
    }

    private void lose(final SimMessage message, final String reason) {
        watch.onLose(message, reason);
        release(message);
    }

    /** The receiver rejected a message and closes the connection. */
    void onRefused(final SimMessage message) {
        final SimConnection connection = message.connection();
        watch.onRefused(message);
        scheduler.after(REFUSED_NS, () -> breakConnection(connection));
    }

    /** The receiver has finished with a message. */
    void release(final SimMessage message) {
        final SimTransport sender = transports[message.from()];
        if (queueOf(message).remove(message.length()) && sender != null) {
            sender.onRoom();
        }
        // Reuse the most recently used object first: it is still in the CPU cache.
        spare.push(message);
    }
}
