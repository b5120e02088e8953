package io.balsa.rig.network;

import io.balsa.rig.Background;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.SocketException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * Forwards UDP datagrams to another port, and delays them and their replies. Each caller gets its own socket towards the target, so that
 * replies find their way back. Like a router, the relay discards datagrams when it is full.
 *
 * <p>Threading: any. Each socket has a reader thread, and one thread writes.
 */
public final class DatagramRelay implements AutoCloseable {
    private static final int READ_BYTES = 64 << 10;
    private static final int SOCKET_BUFFER_BYTES = 4 << 20;
    private static final int MOST_IN_FLIGHT = 8_192;
    private static final int MOST_CALLERS = 256;

    private final DatagramSocket listener;
    private final InetSocketAddress target;
    private final Map<SocketAddress, DatagramSocket> callers = new HashMap<>();
    private final BlockingQueue<Datagram> inFlight = new LinkedBlockingQueue<>(MOST_IN_FLIGHT);
    private final Thread writer;
    private volatile long delayNs;

    private record Datagram(long dueNs, DatagramSocket via, DatagramPacket packet) {}

    /** Listens on a port of this machine, at first without a delay. The target has the same host, and need not listen yet. */
    public DatagramRelay(final String host, final int port, final int targetPort) throws IOException {
        target = new InetSocketAddress(host, targetPort);
        listener = open(port, target.getAddress());
        writer = Background.start("relay-write", this::write);
        Background.start("relay-read", () -> read(listener, target));
    }

    /** Changes the delay of the datagrams that arrive from now on. */
    public void delayNs(final long newDelayNs) {
        delayNs = newDelayNs;
    }

    private static DatagramSocket open(final int port, final InetAddress host) throws IOException {
        final DatagramSocket socket = new DatagramSocket(port, host);
        socket.setReceiveBufferSize(SOCKET_BUFFER_BYTES);
        return socket;
    }

    private void read(final DatagramSocket from, final SocketAddress to) {
        final byte[] buffer = new byte[READ_BYTES];
        while (!from.isClosed()) {
            try {
                final DatagramPacket packet = new DatagramPacket(buffer, buffer.length);
                from.receive(packet);
                final byte[] bytes = Arrays.copyOf(buffer, packet.getLength());
                final DatagramSocket via = to.equals(target) ? socketOf(packet.getSocketAddress()) : listener;
                inFlight.offer(
                        new Datagram(System.nanoTime() + delayNs, via, new DatagramPacket(bytes, bytes.length, to)));
            } catch (final IOException e) {
                // The relay was closed, or this datagram is lost.
                continue;
            }
        }
    }

    private synchronized DatagramSocket socketOf(final SocketAddress caller) throws IOException {
        final DatagramSocket known = callers.get(caller);
        if (known != null) {
            return known;
        }
        if (listener.isClosed() || callers.size() == MOST_CALLERS) {
            throw new SocketException("the relay accepts no further caller");
        }
        final DatagramSocket socket = open(0, target.getAddress());
        callers.put(caller, socket);
        Background.start("relay-read", () -> read(socket, caller));
        return socket;
    }

    private void write() {
        while (!listener.isClosed()) {
            try {
                final Datagram next = inFlight.take();
                while (next.dueNs() - System.nanoTime() > 0 && !listener.isClosed()) {
                    LockSupport.parkNanos(next.dueNs() - System.nanoTime());
                }
                next.via().send(next.packet());
            } catch (final IOException | InterruptedException e) {
                // The relay was closed, or this datagram is lost.
                continue;
            }
        }
    }

    @Override
    public synchronized void close() {
        listener.close();
        callers.values().forEach(DatagramSocket::close);
        writer.interrupt();
    }
}
