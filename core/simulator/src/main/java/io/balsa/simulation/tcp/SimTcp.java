package io.balsa.simulation.tcp;

import io.balsa.simulation.SimRandom;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.settings.SimSettings;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Simulates TCP between clients and nodes, and in some runs between nodes. They use it through a
 * {@link java.nio.channels.spi.SelectorProvider}, like the real one. Bytes arrive in order after a delay, and only as many as the other end
 * has room for. A cut between two hosts delays them until it ends, without an error. Partitions of nodes do not affect clients: a client
 * may reach a node that no other node reaches, and the reverse.
 *
 * <p>Threading: one thread.
 */
public final class SimTcp {
    private static final long LEAST_LATENCY_NS = 100_000;
    private static final double AVERAGE_LATENCY_NS = 100_000;
    private static final long REPEAT_NS = 1_000_000_000L;
    private static final int WINDOW_BYTES = 4096;
    /** More than the longest message. */
    private static final int WIDE_WINDOW_BYTES = 256 << 10;
    /** Some connections accept less than a whole message at a time. */
    private static final double NARROW = 0.25;

    private static final int LEAST_WINDOW_BYTES = 50;
    private static final int NARROW_WINDOW_BYTES = 500;

    /** A pair of hosts in any order. */
    private record Ends(String one, String other) {
        static Ends of(final String host, final String other) {
            return host.compareTo(other) < 0 ? new Ends(host, other) : new Ends(other, host);
        }
    }

    /** Observes the data that one end of a connection sends. */
    @FunctionalInterface
    public interface FrameWatch {
        /** A frame begins in a buffer, which may not contain all of it. */
        void onFrame(ByteBuffer source, int offset);
    }

    private final SimScheduler scheduler;
    private final SimRandom random;
    private final Map<String, SimSockets> processes = new HashMap<>();
    private final Map<InetSocketAddress, SimListener> listeners = new HashMap<>();
    private final Map<Ends, SimRoute> routes = new HashMap<>();
    private long frameCount;
    private long endedByNodes;
    /** 0 until {@link #widen} is called. */
    private int fixedWindowBytes;

    private Function<String, FrameWatch> frameWatches = senderHost -> (source, offset) -> {};

    public SimTcp(final SimScheduler scheduler, final SimRandom random) {
        this.scheduler = scheduler;
        this.random = random;
    }

    /** Returns the number of frames sent. */
    public long frameCount() {
        return frameCount;
    }

    /** A process starts on a host; returns its sockets. */
    public SimSockets join(final String host, final SimSelector.Owner owner) {
        final SimSockets sockets = new SimSockets(this, host, owner);
        processes.put(host, sockets);
        return sockets;
    }

    /** Returns the sockets of the newest process on a host. */
    public SimSockets socketsOf(final String host) {
        return Objects.requireNonNull(processes.get(host));
    }

    /** The process of a host has ended, if there was one. The other ends are notified, or notice it when they send data. */
    public void leave(final String host) {
        final SimSockets sockets = processes.remove(host);
        if (sockets != null) {
            sockets.die(random);
        }
    }

    /** Starts or ends a cut between two hosts. */
    public void cut(final String host, final String other, final boolean begins) {
        deafen(host, other, begins);
        deafen(other, host, begins);
    }

    /** Starts or ends a time in which a host does not receive from another one, but can send to it. */
    public void deafen(final String host, final String other, final boolean begins) {
        route(host, other).deafen(host, begins);
    }

    /** Breaks all connections between two hosts; both are notified. */
    public void reset(final String host, final String other) {
        route(host, other).reset();
    }

    /** Starts or ends a time in which each of two hosts seems dead to the other one: connections are reset, and new ones are refused. */
    public void firewall(final String host, final String other, final boolean begins) {
        route(host, other).firewall(begins);
    }

    /**
     * Makes the network between two hosts slow. New connections then accept many messages at once, as real sockets do.
     *
     * @param delayNs additional delay in each direction
     * @param bytesPerSecond bandwidth of each connection in each direction
     */
    public void slowDown(final String host, final String other, final long delayNs, final long bytesPerSecond) {
        route(host, other).slowDown(delayNs, bytesPerSecond);
        widen();
    }

    private SimRoute route(final String host, final String other) {
        return routes.computeIfAbsent(Ends.of(host, other), ends -> new SimRoute(ends.one()));
    }

    void listen(final InetSocketAddress address, final SimListener listener) throws BindException {
        if (listeners.putIfAbsent(address, listener) != null) {
            throw new BindException("Address already in use");
        }
    }

    void unlisten(final @Nullable InetSocketAddress address, final SimListener listener) {
        listeners.remove(address, listener);
    }

    /** Opens a connection for a client. If the request or the answer is lost in a cut, the request is repeated after a second. */
    void connect(final SimSocket client, final InetSocketAddress address) {
        final SimRoute route = route(client.host(), address.getHostString());
        scheduler.after(latencyNs() + route.delayNs(), () -> {
            if (route.isDeaf(address.getHostString()) || route.isDeaf(client.host())) {
                scheduler.after(REPEAT_NS, () -> {
                    if (client.isOpen()) {
                        connect(client, address);
                    }
                });
                return;
            }
            final SimListener listener = listeners.get(address);
            if (listener == null || route.hasFirewall()) {
                scheduler.after(latencyNs(), client::onRefused);
                return;
            }
            final SimSocket server = listener.newSocket(client.host());
            final int windowBytes = windowBytes(client.host());
            final SimStream toServer =
                    new SimStream(this, route, client, server, windowBytes, frameWatches.apply(client.host()));
            final SimStream toClient = new SimStream(
                    this, route, server, client, windowBytes(client.host()), frameWatches.apply(server.host()));
            route.add(client, server);
            client.open(toClient, toServer);
            server.open(toServer, toClient);
            toClient.send(SimStream.OPENED);
            listener.onConnection(server);
        });
    }

    /**
     * From now on, a new connection accepts a whole message at once. An operating system transfers a long message while the node is busy. Here it
     * would need many duty cycles. If these are long, the leader would be replaced, or a client would wait too long.
     */
    public void widen() {
        widen(WIDE_WINDOW_BYTES);
    }

    /** From now on, every new connection accepts this many bytes at once. */
    public void widen(final int windowBytes) {
        fixedWindowBytes = windowBytes;
    }

    /** A real socket always has room for a handshake, and nodes rely on that. */
    private int windowBytes(final String clientHost) {
        final int bytes = !SimSettings.isNode(clientHost) && random.happens(NARROW)
                ? (int) random.between(LEAST_WINDOW_BYTES, NARROW_WINDOW_BYTES)
                : WINDOW_BYTES;
        return fixedWindowBytes > 0 ? fixedWindowBytes : bytes;
    }

    private long latencyNs() {
        return LEAST_LATENCY_NS + random.exponential(AVERAGE_LATENCY_NS);
    }

    /** Schedules an arrival, not before {@code earliestNs}, with an additional delay; returns its time. */
    long arrive(final long earliestNs, final long delayNs, final Runnable arrival) {
        final long timeNs = Math.max(earliestNs, scheduler.nowNs() + latencyNs() + delayNs);
        scheduler.at(timeNs, arrival);
        return timeNs;
    }

    /** Returns the number of connections that were closed by nodes and not by their clients. */
    public long endedByNodes() {
        return endedByNodes;
    }

    void onEndedByNode() {
        endedByNodes++;
    }

    /** Observes the frames on each new connection; {@code newWatch} gets the host that sends. */
    public void watch(final Function<String, FrameWatch> newWatch) {
        frameWatches = newWatch;
    }

    void onFrame() {
        frameCount++;
    }
}
