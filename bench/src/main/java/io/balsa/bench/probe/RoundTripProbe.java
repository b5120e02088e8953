package io.balsa.bench.probe;

import io.balsa.compare.fork.LatencyHistogram;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import org.HdrHistogram.Histogram;

/**
 * Measures the round trip of a message between two threads, over loopback TCP. The threads use blocking reads and writes. This is the
 * cheapest way to pass a message to a sleeping thread and back.
 */
public final class RoundTripProbe {
    private final int messageBytes;

    /**
     * Creates a probe.
     *
     * @param messageBytes size of the message in each direction, at least 1
     */
    public RoundTripProbe(final int messageBytes) {
        this.messageBytes = messageBytes;
    }

    /**
     * Sends messages one after the other for a given time.
     *
     * @param durationNs length of the measurement
     * @throws IOException if loopback sockets do not work
     * @throws InterruptedException if the thread is interrupted
     */
    public Histogram run(final long durationNs) throws IOException, InterruptedException {
        final Histogram latencies = LatencyHistogram.create();
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            final Thread echo = new Thread(() -> echo(server), "round-trip-echo");
            echo.setDaemon(true);
            echo.start();
            try (SocketChannel client = SocketChannel.open(server.getLocalAddress())) {
                client.setOption(StandardSocketOptions.TCP_NODELAY, true);
                final ByteBuffer message = ByteBuffer.allocateDirect(messageBytes);
                final long startNs = System.nanoTime();
                long sentNs = startNs;
                while (sentNs - startNs < durationNs) {
                    writeFully(client, message);
                    readFully(client, message);
                    final long nowNs = System.nanoTime();
                    LatencyHistogram.record(latencies, nowNs - sentNs);
                    sentNs = nowNs;
                }
            }
            echo.join();
        }
        return latencies;
    }

    private void echo(final ServerSocketChannel server) {
        try (SocketChannel peer = server.accept()) {
            peer.setOption(StandardSocketOptions.TCP_NODELAY, true);
            final ByteBuffer message = ByteBuffer.allocateDirect(messageBytes);
            while (true) {
                readFully(peer, message);
                writeFully(peer, message);
            }
        } catch (final IOException e) {
            // The other end has closed its socket, so the probe is finished. If the connection failed earlier, the
            // probing thread reports it.
            return;
        }
    }

    private static void writeFully(final SocketChannel channel, final ByteBuffer message) throws IOException {
        message.clear();
        while (message.hasRemaining()) {
            channel.write(message);
        }
    }

    private static void readFully(final SocketChannel channel, final ByteBuffer message) throws IOException {
        message.clear();
        while (message.hasRemaining()) {
            if (channel.read(message) < 0) {
                throw new EOFException("connection closed");
            }
        }
    }
}
