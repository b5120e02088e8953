package io.balsa.network.tcp;

import io.balsa.monitoring.Logs;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.Channel;
import java.nio.channels.NetworkChannel;
import java.nio.channels.SocketChannel;

/**
 * Common operations for all sockets of the transport.
 *
 * <p>Threading: stateless.
 */
final class PeerSockets {
    private PeerSockets() {}

    /** Configures a connection so that it never blocks, sends small messages immediately, and has the buffer sizes from the settings. */
    static void configure(final SocketChannel channel, final TcpSettings settings) throws IOException {
        channel.configureBlocking(false);
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        if (settings.socketSendBufferBytes() > 0) {
            channel.setOption(StandardSocketOptions.SO_SNDBUF, settings.socketSendBufferBytes());
        }
        configureReceive(channel, settings);
    }

    /**
     * Sets the size of the receive buffer. This is effective only before the connection is made, so it is also set for the listening
     * socket.
     */
    static void configureReceive(final NetworkChannel channel, final TcpSettings settings) throws IOException {
        if (settings.socketReceiveBufferBytes() > 0) {
            channel.setOption(StandardSocketOptions.SO_RCVBUF, settings.socketReceiveBufferBytes());
        }
    }

    /**
     * Starts to connect.
     *
     * @throws IOException if the attempt fails, or if this process cannot use this type of address
     */
    static boolean connect(final SocketChannel channel, final InetSocketAddress address) throws IOException {
        try {
            return channel.connect(address);
        } catch (final IllegalArgumentException e) {
            // The address type is unsupported, for example IPv6 in a JVM without IPv6.
            throw new IOException(
                    "this process cannot use this type of address: "
                            + e.getClass().getSimpleName(),
                    e);
        }
    }

    /** Returns the address of the other side, for log messages. */
    static String remoteAddress(final SocketChannel channel) {
        try {
            final SocketAddress address = channel.getRemoteAddress();
            return String.valueOf(address);
        } catch (final IOException e) {
            return "unknown";
        }
    }

    /** Closes a channel. If this fails, the channel still counts as closed. */
    static void close(final Channel channel) {
        try {
            channel.close();
        } catch (final IOException e) {
            Logs.named("io.balsa.network").log(System.Logger.Level.DEBUG, "close failed", e);
        }
    }
}
