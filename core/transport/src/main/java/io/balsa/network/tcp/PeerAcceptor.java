package io.balsa.network.tcp;

import io.balsa.monitoring.Logs;
import io.balsa.network.NetworkCounters;
import io.balsa.network.TransportException;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.channels.spi.SelectorProvider;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Accepts connections from members. Only a fixed number of connections can be in their handshake at the same time.
 * Further connections wait in the operating system's backlog. Each handshake has a time limit, so the waiting
 * connections get their turn.
 *
 * <p>While connections wait in the backlog, the time limit for the first message is much shorter. This does not affect a member, because a
 * member sends that message at once. Without the short limit, a port scanner could keep a member in the backlog until the member gives up.
 *
 * <p>A connection that has started a TLS handshake keeps the full time limit, because a distant member needs that time.
 * At most half of the handshake slots may keep the full limit. Otherwise, connections that stall after their first TLS
 * message could block all members. Many stalled connections still delay a distant member, until it gets a slot with the
 * full time limit.
 *
 * <p>Threading: the transport's thread.
 */
final class PeerAcceptor implements Consumer<SelectionKey> {
    private static final Logger LOGGER = Logs.named("io.balsa.network");
    private static final int BACKLOG = 64;
    /** A failure that continues is logged again after this time. */
    private static final long REPORT_NS = TimeUnit.MINUTES.toNanos(10);

    private final Selector selector;
    private final TcpSettings settings;
    private final InboundHandshake[] handshakes;
    private final ServerSocketChannel listener;
    private final SelectionKey key;
    private boolean isPaused;
    /** Why the last attempt to accept failed; null after {@link #doWork} has handled it. */
    private @Nullable IOException failure;

    private boolean isBackingOff;
    private long retryAtNs;
    private boolean isFailureReported;
    private long reportedAtNs;

    /**
     * Opens the port.
     *
     * @throws TransportException if the port is taken, or if the address does not belong to this machine
     */
    PeerAcceptor(
            final Selector selector,
            final InetSocketAddress address,
            final HelloJudge judge,
            final TcpSettings settings,
            final NetworkCounters counters) {
        this.selector = selector;
        this.settings = settings;
        handshakes = new InboundHandshake[settings.maxPendingHandshakes()];
        for (int i = 0; i < handshakes.length; i++) {
            handshakes[i] = new InboundHandshake(judge, settings.handshakeTimeoutNs(), counters);
        }
        listener = listen(selector.provider(), address, settings);
        try {
            listener.configureBlocking(false);
            key = listener.register(selector, SelectionKey.OP_ACCEPT, this);
        } catch (final IOException e) {
            PeerSockets.close(listener);
            throw new TransportException(
                    "cannot listen for peers: address=" + address + ", reason=" + e.getMessage(), e);
        }
    }

    private static ServerSocketChannel listen(
            final SelectorProvider provider, final InetSocketAddress address, final TcpSettings settings) {
        ServerSocketChannel channel = null;
        try {
            channel = provider.openServerSocketChannel();
            // Without this option, a restarted node could not use its port while its old connections are in TIME_WAIT.
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            PeerSockets.configureReceive(channel, settings);
            channel.bind(address, BACKLOG);
            return channel;
        } catch (final IOException | RuntimeException e) {
            if (channel != null) {
                PeerSockets.close(channel);
            }
            final boolean isTaken = e instanceof BindException && hasAddress(provider, address.getAddress());
            throw new TransportException(
                    "cannot listen for peers: address=" + address + ", reason="
                            + (address.isUnresolved() ? "unknown host" : e.getMessage()) + "; "
                            + (isTaken
                                    ? "stop the process that uses the port, or configure a free port"
                                    : "check the node's address in the members list, or in advertise or bind; the address to listen on must belong to this machine"),
                    e);
        }
    }

    /**
     * Returns whether an address belongs to this machine. The exception from bind does not show this. Its type is
     * the same for a foreign address and for a port that is in use, and its text depends on the system's language.
     */
    static boolean hasAddress(final SelectorProvider provider, final InetAddress address) {
        try (ServerSocketChannel anyPort = provider.openServerSocketChannel()) {
            anyPort.bind(new InetSocketAddress(address, 0));
            return true;
        } catch (final IOException e) {
            return false;
        }
    }

    InetSocketAddress localAddress() {
        try {
            return (InetSocketAddress) listener.getLocalAddress();
        } catch (final IOException e) {
            throw new TransportException("the port is closed: reason=" + e.getMessage(), e);
        }
    }

    @Override
    public void accept(final SelectionKey readyKey) {
        if (!readyKey.isValid()) {
            return;
        }
        InboundHandshake place = freePlace();
        try {
            while (place != null) {
                final SocketChannel channel = listener.accept();
                if (channel == null) {
                    return;
                }
                admit(channel, place);
                place = freePlace();
            }
        } catch (final IOException e) {
            // Accepting has failed, for example because no file descriptor is left. The connection stays in the
            // backlog, so pause accepting. Otherwise the selector would report the connection again immediately.
            failure = e;
        }
        pause();
    }

    /** Ends handshakes that take too long, and accepts connections again if there is space. Returns the number of actions. */
    int doWork(final long nowNs) {
        int workCount = 0;
        int slowPlacesLeft = (handshakes.length + 1) / 2;
        for (int i = 0; i < handshakes.length; i++) {
            boolean isInTheWay = isPaused;
            if (isPaused && slowPlacesLeft > 0 && handshakes[i].hasBegunTls()) {
                slowPlacesLeft--;
                isInTheWay = false;
            }
            workCount += handshakes[i].doWork(nowNs, isInTheWay);
        }
        if (isPaused && isRetryDue(nowNs) && freePlace() != null) {
            isPaused = false;
            isBackingOff = false;
            key.interestOps(SelectionKey.OP_ACCEPT);
            workCount++;
        }
        return workCount;
    }

    void shutDown() {
        PeerSockets.close(listener);
        for (final InboundHandshake handshake : handshakes) {
            handshake.end();
        }
    }

    private void admit(final SocketChannel channel, final InboundHandshake place) {
        try {
            PeerSockets.configure(channel, settings);
            channel.register(selector, SelectionKey.OP_READ, place);
            place.begin(channel);
        } catch (final IOException e) {
            // The connection broke while it waited to be accepted.
            PeerSockets.close(channel);
        }
    }

    private @Nullable InboundHandshake freePlace() {
        for (int i = 0; i < handshakes.length; i++) {
            if (handshakes[i].isFree()) {
                return handshakes[i];
            }
        }
        return null;
    }

    private boolean isRetryDue(final long nowNs) {
        final IOException failed = failure;
        if (failed != null) {
            failure = null;
            isBackingOff = true;
            retryAtNs = nowNs + settings.reconnectMaxNs();
            report(failed, nowNs);
        }
        return !isBackingOff || nowNs - retryAtNs >= 0;
    }

    private void pause() {
        isPaused = true;
        key.interestOps(0);
    }

    private void report(final IOException e, final long nowNs) {
        if (!isFailureReported || nowNs - reportedAtNs >= REPORT_NS) {
            isFailureReported = true;
            reportedAtNs = nowNs;
            LOGGER.log(
                    Level.WARNING, "cannot accept connections from peers, will keep trying: reason=" + e.getMessage());
        }
    }
}
