package io.balsa.rig.network;

import io.balsa.rig.Background;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;

/**
 * Forwards TCP connections to another port, and delays or holds their bytes. Like a long cable, it carries many messages at once.
 * It needs no privileges and knows no protocol.
 *
 * <p>Threading: any. Each direction of a connection has a reader and a writer thread, because a selector cannot wait for less than a
 * millisecond.
 */
public final class Relay implements AutoCloseable {
    private static final int READ_BYTES = 64 << 10;
    /** Limit for one direction of a connection. It allows 5 Gbit/s at a delay of 50 ms. A sender that reaches it must wait. */
    private static final int IN_FLIGHT_BYTES = 32 << 20;
    /** Heap that a chunk needs besides its bytes. */
    private static final int CHUNK_OVERHEAD_BYTES = 64;

    private final ServerSocket listener;
    private final InetSocketAddress target;
    private final Way toTarget = new Way();
    private final Way fromTarget = new Way();
    private final Set<Socket> sockets = ConcurrentHashMap.newKeySet();

    /** Bytes on their way. An empty chunk is the end of the stream. */
    private record Chunk(long dueNs, ByteBuffer bytes) {}

    private Relay(final ServerSocket listener, final InetSocketAddress target, final long delayNs) {
        this.listener = listener;
        this.target = target;
        delayNs(delayNs);
    }

    /** Listens on a port of this machine. The target has the same host, and need not listen yet. */
    public static Relay start(final String host, final int port, final int targetPort, final long delayNs)
            throws IOException {
        final Relay relay = new Relay(
                new ServerSocket(port, 0, InetAddress.getByName(host)),
                new InetSocketAddress(host, targetPort),
                delayNs);
        Background.start("relay-accept", relay::accept);
        return relay;
    }

    /** Changes the delay of the bytes that arrive from now on. */
    public void delayNs(final long newDelayNs) {
        toTarget.set(newDelayNs, false);
        fromTarget.set(newDelayNs, false);
    }

    Way toTarget() {
        return toTarget;
    }

    Way fromTarget() {
        return fromTarget;
    }

    /** What happens to the bytes of all connections in one direction. */
    static final class Way {
        private volatile long delayNs;
        private volatile boolean isCut;
        private volatile boolean isUsed;

        /** As with a pulled cable, a cut closes no connection, and the bytes on their way arrive after it. */
        synchronized void set(final long newDelayNs, final boolean cuts) {
            delayNs = newDelayNs;
            isCut = cuts;
            isUsed = false;
            notifyAll();
        }

        /** Returns whether any bytes were delayed or held since the last change. */
        boolean hasDisturbed() {
            return isUsed && (isCut || delayNs > 0);
        }

        private Chunk enter(final byte[] bytes) {
            isUsed = true;
            return new Chunk(System.nanoTime() + delayNs, ByteBuffer.wrap(bytes));
        }

        private synchronized void awaitPassage() throws InterruptedException {
            while (isCut) {
                wait();
            }
        }
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                connect(listener.accept());
            } catch (final IOException e) {
                // The relay was closed, or the process has no free descriptor at the moment.
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
            }
        }
    }

    private synchronized void connect(final Socket caller) {
        final Socket callee = new Socket(Proxy.NO_PROXY);
        final List<Socket> both = List.of(caller, callee);
        sockets.addAll(both);
        try {
            if (listener.isClosed()) {
                throw new SocketException("the relay is closed");
            }
            callee.connect(target, 1_000);
            caller.setTcpNoDelay(true);
            callee.setTcpNoDelay(true);
        } catch (final IOException e) {
            // The target is down. The caller learns this from the end of its connection.
            disconnect(both);
            return;
        }
        final AtomicInteger openDirections = new AtomicInteger(2);
        for (final Direction direction :
                List.of(new Direction(caller, callee, toTarget), new Direction(callee, caller, fromTarget))) {
            final Thread reader = Background.start("relay-read", direction::read);
            Background.start("relay-write", () -> {
                direction.write();
                reader.interrupt();
                if (openDirections.decrementAndGet() == 0) {
                    disconnect(both);
                }
            });
        }
    }

    private void disconnect(final List<Socket> ends) {
        CloseHelper.quietCloseAll(ends);
        ends.forEach(sockets::remove);
    }

    private static final class Direction {
        private final Socket from;
        private final Socket to;
        private final Way way;
        private final BlockingQueue<Chunk> chunks = new LinkedBlockingQueue<>();
        private final Semaphore room = new Semaphore(IN_FLIGHT_BYTES);

        Direction(final Socket from, final Socket to, final Way way) {
            this.from = from;
            this.to = to;
            this.way = way;
        }

        void read() {
            final byte[] buffer = new byte[READ_BYTES];
            try {
                final InputStream in = from.getInputStream();
                for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
                    room.acquire(length + CHUNK_OVERHEAD_BYTES);
                    chunks.add(way.enter(Arrays.copyOf(buffer, length)));
                }
            } catch (final IOException | InterruptedException e) {
                // The receiver sees a broken connection as the end of the stream.
                return;
            } finally {
                chunks.add(way.enter(new byte[0]));
            }
        }

        void write() {
            try {
                for (byte[] bytes = next(); bytes.length > 0; bytes = next()) {
                    to.getOutputStream().write(bytes);
                    room.release(bytes.length + CHUNK_OVERHEAD_BYTES);
                }
                to.shutdownOutput();
            } catch (final IOException | InterruptedException e) {
                // The receiver is gone. The opposite direction reports this to the sender.
                return;
            }
        }

        private byte[] next() throws InterruptedException {
            final Chunk chunk = chunks.take();
            while (chunk.dueNs() - System.nanoTime() > 0) {
                LockSupport.parkNanos(chunk.dueNs() - System.nanoTime());
            }
            way.awaitPassage();
            return chunk.bytes().array();
        }
    }

    @Override
    public synchronized void close() {
        CloseHelper.quietClose(listener);
        disconnect(List.copyOf(sockets));
        delayNs(0);
    }
}
