package io.balsa.gateway;

import io.balsa.gateway.port.GatewayCounters;
import io.balsa.link.SocketLink;
import io.balsa.monitoring.Logs;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/**
 * Listens on the client port and gives each new client a slot in the {@link ConnectionTable}.
 *
 * <p>Threading: the gateway's thread.
 */
final class ConnectionAcceptor implements Consumer<SelectionKey>, AutoCloseable {
    private static final System.Logger LOGGER = Logs.named("io.balsa.gateway.ClientGateway");
    private static final int BACKLOG = 128;
    /** Maximum number of connections accepted in one call. The thread has other work to do; the remaining clients wait in the backlog. */
    private static final int MAX_ACCEPTED = 32;

    private final Selector selector;
    private final ConnectionTable connections;
    private final GatewayConnection.Events events;
    private final GatewayCounters counters;
    private final ServerSocketChannel listener;
    private final SelectionKey key;
    /** Whether accepting is paused. It is paused until the first call of {@link #resume}. */
    private boolean paused = true;

    private boolean hasWarned;
    private long nowNs;

    ConnectionAcceptor(
            final Selector selector,
            final InetSocketAddress bindAddress,
            final ConnectionTable connections,
            final GatewayConnection.Events events,
            final GatewayCounters counters) {
        this.selector = selector;
        this.connections = connections;
        this.events = events;
        this.counters = counters;
        listener = listen(selector, bindAddress);
        try {
            listener.configureBlocking(false);
            key = listener.register(selector, 0, this);
        } catch (final IOException e) {
            CloseHelper.quietClose(listener);
            throw new GatewayException("client port cannot be polled: address=" + bindAddress, e);
        }
    }

    private static ServerSocketChannel listen(final Selector selector, final InetSocketAddress address) {
        ServerSocketChannel channel = null;
        try {
            channel = selector.provider().openServerSocketChannel();
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            channel.bind(address, BACKLOG);
            return channel;
        } catch (final BindException e) {
            CloseHelper.quietClose(channel);
            throw new GatewayException(
                    "client port cannot be opened: address=" + address + ", reason=" + e.getMessage()
                            + "; stop the process that uses it (`ss -ltnp` shows which) or choose another client"
                            + " address",
                    e);
        } catch (final IOException | UnresolvedAddressException e) {
            CloseHelper.quietClose(channel);
            throw new GatewayException("client port cannot be opened: address=" + address + ", reason=" + e, e);
        }
    }

    InetSocketAddress localAddress() {
        return (InetSocketAddress) listener.socket().getLocalSocketAddress();
    }

    void time(final long currentNs) {
        nowNs = currentNs;
    }

    @Override
    public void accept(final SelectionKey readyKey) {
        try {
            int accepted = 0;
            SocketChannel channel = listener.accept();
            while (channel != null) {
                open(channel);
                accepted++;
                channel = accepted < MAX_ACCEPTED ? listener.accept() : null;
            }
            hasWarned = false;
        } catch (final IOException e) {
            // The process has probably run out of file descriptors. Pause, because an immediate retry would fail too
            // and waste CPU time.
            if (!hasWarned) {
                hasWarned = true;
                LOGGER.log(Level.WARNING, "cannot accept client connections for now: {0}", e.toString());
            }
            key.interestOps(0);
            paused = true;
        }
    }

    /** Starts accepting connections, either for the first time or after a failure. The gateway calls this periodically. */
    void resume() {
        if (paused) {
            paused = false;
            key.interestOps(SelectionKey.OP_ACCEPT);
        }
    }

    private void open(final SocketChannel channel) {
        try {
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            final SelectionKey connectionKey = channel.register(selector, SelectionKey.OP_READ);
            counters.onAccepted();
            final GatewayConnection connection =
                    connections.open(new SocketLink(channel, connectionKey), events, nowNs);
            if (connection == null) {
                counters.onRefused();
                CloseHelper.quietClose(channel);
            } else {
                connectionKey.attach(connection);
            }
        } catch (final IOException e) {
            // The client closed the connection before the node handled it.
            CloseHelper.quietClose(channel);
        }
    }

    /** Closes the port. Call this after all connections are closed. Further calls have no effect. */
    @Override
    public void close() {
        if (!listener.isOpen()) {
            return;
        }
        CloseHelper.quietClose(listener);
        try {
            // The selector keeps sockets open until it has processed the cancelled keys. Without this call, the
            // operating system would still accept clients.
            selector.selectNow();
        } catch (final IOException e) {
            LOGGER.log(
                    Level.WARNING,
                    "closing the client port failed, so it stays open until the node is closed: {0}",
                    e.toString());
        }
    }
}
