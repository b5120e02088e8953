package io.balsa.network.tcp;

import io.balsa.network.NodeIdentity;
import io.balsa.network.PeerAddress;
import io.balsa.network.ProtocolVersions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** A simple connection to or from a transport, on which a test can send any bytes. */
final class RawPeer implements AutoCloseable {
    private final SocketChannel channel;
    private final ByteBuffer received = ByteBuffer.allocate(1 << 20).order(ByteOrder.LITTLE_ENDIAN);
    private boolean isEnded;

    private RawPeer(final SocketChannel channel) throws IOException {
        this.channel = channel;
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        channel.configureBlocking(false);
    }

    static RawPeer connect(final TcpNode node) {
        try {
            final InetSocketAddress address = node.transport().localAddress();
            return new RawPeer(SocketChannel.open(address));
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static RawPeer connectFrom(final String host, final TcpNode node) throws IOException {
        final SocketChannel channel = SocketChannel.open().bind(new InetSocketAddress(host, 0));
        channel.connect(node.transport().localAddress());
        return new RawPeer(channel);
    }

    /** Connects as a member and completes the handshake. */
    static RawPeer connectAs(final int nodeId, final long attempt, final TcpNode node, final int targetId) {
        final RawPeer peer = connect(node);
        peer.send(hello(nodeId, targetId, attempt));
        peer.awaitAnswer(node);
        return peer;
    }

    static byte[] hello(final int nodeId, final int targetId, final long attempt) {
        return hello(nodeId, targetId, attempt, ProtocolVersions.SPOKEN);
    }

    static byte[] hello(final int nodeId, final int targetId, final long attempt, final ProtocolVersions versions) {
        return bytes(handshake(nodeId, versions).hello(targetId, attempt));
    }

    private static Handshake handshake(final int nodeId, final ProtocolVersions versions) {
        return new Handshake(new NodeIdentity(TcpNode.CLUSTER_ID, nodeId, 7), versions);
    }

    static byte[] refused(final String reason) {
        return bytes(handshake(1, ProtocolVersions.SPOKEN).refused(reason));
    }

    static byte[] keepAlive() {
        return bytes(handshake(2, ProtocolVersions.SPOKEN).keepAlive(ProtocolVersions.SPOKEN.newest()));
    }

    static byte[] bytes(final ByteBuffer buffer) {
        final byte[] bytes = new byte[buffer.remaining()];
        buffer.get(bytes);
        return bytes;
    }

    void send(final byte[] bytes) {
        send(bytes, 0, bytes.length);
    }

    void send(final byte[] bytes, final int offset, final int length) {
        final ByteBuffer buffer = ByteBuffer.wrap(bytes, offset, length);
        try {
            while (buffer.hasRemaining()) {
                channel.write(buffer);
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether the other side has closed the connection. Reads the bytes that it sent before. */
    boolean isEnded() {
        try {
            isEnded = isEnded || channel.read(received) < 0;
        } catch (final IOException e) {
            isEnded = true;
        }
        return isEnded;
    }

    /** Returns the number of received bytes. */
    int receivedLength() {
        isEnded();
        return received.position();
    }

    /** Returns the received bytes, from offset 0. */
    DirectBuffer received() {
        return new UnsafeBuffer(received.array());
    }

    /** Waits for the complete answer to a Hello. */
    void awaitAnswer(final TcpNode node) {
        TcpNode.await(
                "an answer to Hello", () -> receivedLength() >= 4 && receivedLength() >= received.getInt(0), node);
    }

    boolean isWelcomed() {
        return receivedLength() >= 16 && received.getShort(10) == 2;
    }

    /** Returns the version of the messages that follow a welcome. */
    int agreedVersion() {
        return received.getInt(36);
    }

    boolean isRefused() {
        return receivedLength() >= 16 && received.getShort(10) == 3;
    }

    String refusal() {
        return new String(received.array(), 18, received.getShort(16), StandardCharsets.UTF_8);
    }

    /** Closes the connection with a reset instead of a normal end. */
    void reset() {
        try {
            channel.setOption(StandardSocketOptions.SO_LINGER, 0);
            channel.close();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits for connections from a transport. */
    static final class Listener implements AutoCloseable {
        private final ServerSocketChannel channel;

        Listener() {
            try {
                channel = ServerSocketChannel.open();
                channel.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
                channel.configureBlocking(false);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        PeerAddress address(final int nodeId) {
            try {
                final InetSocketAddress address = (InetSocketAddress) channel.getLocalAddress();
                return new PeerAddress(nodeId, "127.0.0.1", address.getPort());
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Runs a node until it connects. */
        RawPeer awaitConnection(final TcpNode node) {
            final SocketChannel[] accepted = new SocketChannel[1];
            TcpNode.await(
                    "a connection",
                    () -> {
                        try {
                            accepted[0] = channel.accept();
                        } catch (final IOException e) {
                            throw new UncheckedIOException(e);
                        }
                        return accepted[0] != null;
                    },
                    node);
            try {
                return new RawPeer(accepted[0]);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** Runs a node until it connects, and completes the handshake. */
        RawPeer awaitAndWelcome(final TcpNode node, final int ownId) {
            return awaitAndWelcome(node, ownId, ProtocolVersions.SPOKEN.newest());
        }

        RawPeer awaitAndWelcome(final TcpNode node, final int ownId, final int version) {
            final RawPeer peer = awaitConnection(node);
            TcpNode.await("Hello", () -> peer.receivedLength() == Handshake.HELLO_LENGTH, node);
            peer.received.clear();
            peer.send(bytes(handshake(ownId, ProtocolVersions.SPOKEN).welcome(version)));
            return peer;
        }

        @Override
        public void close() {
            try {
                channel.close();
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
