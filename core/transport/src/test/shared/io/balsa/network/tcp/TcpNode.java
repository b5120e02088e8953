package io.balsa.network.tcp;

import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounter;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.PeerAddress;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.ReadyKeys;
import io.balsa.testing.Spin;
import io.balsa.tls.TlsConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.nio.channels.spi.SelectorProvider;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A transport with its own selector and clock, which the test controls. The clock shows the real time, plus the time that the test adds.
 * Sockets need real time, but the test need not wait for long time limits.
 */
final class TcpNode implements AutoCloseable {
    static final long CLUSTER_ID = 42;

    /** Only a failing test reaches this time limit. */
    private final Selector selector;

    private final int id;
    private final NetworkCounters counters = new NetworkCounters();
    private final TcpTransport transport;
    private long clockOffsetNs;

    TcpNode(final int id, final TcpSettings settings, final FrameHandler handler, final PeerAddress... members) {
        this(CLUSTER_ID, id, settings, handler, members);
    }

    TcpNode(
            final long clusterId,
            final int id,
            final TcpSettings settings,
            final FrameHandler handler,
            final PeerAddress... members) {
        this(clusterId, id, ProtocolVersions.SPOKEN, TlsConfig.OFF, anyPort(), settings, handler, members);
    }

    /** Creates a node that supports other versions. */
    TcpNode(
            final int id,
            final ProtocolVersions versions,
            final TcpSettings settings,
            final FrameHandler handler,
            final PeerAddress... members) {
        this(CLUSTER_ID, id, versions, TlsConfig.OFF, anyPort(), settings, handler, members);
    }

    /** Creates a node that uses TLS. */
    TcpNode(
            final int id,
            final TlsConfig tls,
            final TcpSettings settings,
            final FrameHandler handler,
            final PeerAddress... members) {
        this(CLUSTER_ID, id, ProtocolVersions.SPOKEN, tls, anyPort(), settings, handler, members);
    }

    private TcpNode(
            final long clusterId,
            final int id,
            final ProtocolVersions versions,
            final TlsConfig tls,
            final InetSocketAddress address,
            final TcpSettings settings,
            final FrameHandler handler,
            final PeerAddress... members) {
        this.id = id;
        selector = openSelector(tls);
        transport = new TcpTransport(
                selector,
                new NodeIdentity(clusterId, id, 100 + id),
                versions,
                address,
                List.of(members),
                System.currentTimeMillis(),
                handler,
                settings,
                counters);
    }

    /** Returns a free port. */
    static void bind(final InetSocketAddress address) {
        new TcpNode(
                        CLUSTER_ID,
                        8,
                        ProtocolVersions.SPOKEN,
                        TlsConfig.OFF,
                        address,
                        TcpSettings.forMessagesUpTo(4096),
                        new RecordingHandler())
                .close();
    }

    private static InetSocketAddress anyPort() {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }

    private static Selector openSelector(final TlsConfig tls) {
        try {
            return tls.over(SelectorProvider.provider()).openSelector();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a member without a valid address. It needs none, because it connects to the others. */
    static PeerAddress member(final int nodeId) {
        return new PeerAddress(nodeId, "127.0.0.1", 1);
    }

    PeerAddress address() {
        return new PeerAddress(id, "127.0.0.1", transport.localAddress().getPort());
    }

    TcpTransport transport() {
        return transport;
    }

    long count(final NetworkCounter counter) {
        return counters.get(counter);
    }

    void advance(final long ns) {
        clockOffsetNs += ns;
    }

    /** Runs one duty cycle, which waits up to a millisecond for an event. */
    void step() {
        try {
            selector.select(ReadyKeys::dispatch, 1);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
        transport.doWork(System.nanoTime() + clockOffsetNs);
    }

    /** Runs the nodes in turn until a condition is true. */
    static void await(final String condition, final BooleanSupplier holds, final TcpNode... nodes) {
        Spin.stepUntil(() -> condition + "; " + Arrays.toString(nodes), () -> run(1, nodes), holds);
    }

    /** Runs the nodes in turn for a number of cycles. */
    static void run(final int rounds, final TcpNode... nodes) {
        for (int i = 0; i < rounds; i++) {
            for (final TcpNode node : nodes) {
                node.step();
            }
        }
    }

    @Override
    public void close() {
        transport.close();
        try {
            selector.close();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public String toString() {
        final StringBuilder text = new StringBuilder("node ").append(id).append(':');
        for (final NetworkCounter counter : NetworkCounter.values()) {
            if (counters.get(counter) > 0) {
                text.append(' ').append(counter).append('=').append(counters.get(counter));
            }
        }
        return text.toString();
    }
}
