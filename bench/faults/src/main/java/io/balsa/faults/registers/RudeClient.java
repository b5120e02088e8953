package io.balsa.faults.registers;

import io.balsa.client.ForeignFrames;
import io.balsa.faults.run.Site;
import io.balsa.simulation.SimRandom;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Queue;

/**
 * Behaves as badly as a client can by mistake. It connects and says nothing, ends in the middle of a frame, or sends requests without
 * reading the answers.
 *
 * <p>Threading: one thread.
 */
final class RudeClient implements AutoCloseable {
    private static final int MOST_CONNECTIONS = 16;
    private static final int CONNECT_TIMEOUT_MS = 1_000;
    private static final int REQUESTS = 10_000;
    private static final int LONGEST_FRAME_BYTES = 1 << 30;

    private final SimRandom random;
    private final Queue<SocketChannel> connections = new ArrayDeque<>();

    RudeClient(final SimRandom random) {
        this.random = random;
    }

    /** Opens another connection to a node, and leaves it open for a while. The node may be paused or down. */
    void connect(final InetSocketAddress node) throws IOException {
        if (connections.size() == MOST_CONNECTIONS) {
            end(connections.remove());
        }
        final SocketChannel connection = SocketChannel.open();
        connections.add(connection);
        try {
            connection.socket().connect(node, CONNECT_TIMEOUT_MS);
            connection.configureBlocking(false);
            if (random.happens(0.8)) {
                connection.write(ByteBuffer.wrap(ForeignFrames.hello(Site.CLUSTER_ID)));
                connection.write(requests());
            }
        } catch (final IOException e) {
            // The node does not run, or has closed the connection.
        }
    }

    /** Returns requests, of which the last one may be incomplete. */
    private ByteBuffer requests() {
        final byte[] requests = switch (random.below(4)) {
            case 0 -> ForeignFrames.pings(REQUESTS);
            case 1 -> ForeignFrames.statusRequests(REQUESTS);
            case 2 -> ForeignFrames.sessionOpen(1);
            default -> ForeignFrames.beginningOf(random.below(LONGEST_FRAME_BYTES));
        };
        return ByteBuffer.wrap(requests, 0, 1 + random.below(requests.length));
    }

    /** Closes a connection, or resets it like a machine that has restarted. */
    private void end(final SocketChannel connection) throws IOException {
        if (connection.isConnected() && random.happens(0.5)) {
            connection.setOption(StandardSocketOptions.SO_LINGER, 0);
        }
        connection.close();
    }

    @Override
    public void close() throws IOException {
        while (!connections.isEmpty()) {
            end(connections.remove());
        }
    }
}
