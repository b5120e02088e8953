package io.balsa.peers.aeron;

import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.EgressListener;
import io.aeron.exceptions.AeronException;
import io.aeron.logbuffer.Header;
import io.balsa.bench.peers.system.PeerClient;
import io.balsa.bench.peers.system.PeerSetup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Aeron's cluster client. It waits for answers by polling. */
final class AeronPort implements PeerClient, EgressListener {
    /** Interval for keep-alive messages. A client that sends nothing for 10 s loses its session. */
    private static final long KEEP_ALIVE_NS = TimeUnit.SECONDS.toNanos(1);

    private static final int LEAST_TERM_BYTES = 128 << 10;
    /**
     * A channel's buffer must hold at least this many commands. The length of an Aeron message must not exceed an eighth of
     * the buffer's size.
     */
    private static final int TERM_COMMANDS = 16;

    private final AeronCluster cluster;
    private final UnsafeBuffer command;
    private final IdleStrategy idle = AeronSystem.idle();
    private volatile boolean woken;
    private long keptAliveNs = System.nanoTime();
    private @Nullable AnswerHandler handler;

    AeronPort(final PeerSetup setup, final String driver, final int commandBytes) {
        command = new UnsafeBuffer(new byte[commandBytes]);
        try {
            cluster = connect(setup, driver, terms(setup, commandBytes));
        } catch (final AeronException e) {
            throw new IllegalStateException("no leader accepted the client: cause=" + e.getMessage(), e);
        }
    }

    /**
     * Returns the part of a channel's URI that sets the size of the channel's buffers. The size is a power of two. With the default size, many
     * clients would need more memory than the machine has.
     */
    private static String terms(final PeerSetup setup, final int commandBytes) {
        final int leastBytes = Math.max(LEAST_TERM_BYTES, TERM_COMMANDS * commandBytes);
        return setup.clients() == 1 ? "" : "|term-length=" + BitUtil.findNextPositivePowerOfTwo(leastBytes);
    }

    private AeronCluster connect(final PeerSetup setup, final String driver, final String terms) {
        final String endpoints = IntStream.range(0, setup.nodes())
                .mapToObj(node -> node + "=" + setup.address(node, AeronSystem.INGRESS_PORT))
                .collect(Collectors.joining(","));
        return AeronCluster.connect(new AeronCluster.Context()
                .aeronDirectoryName(driver)
                .ingressChannel("aeron:udp?alias=commands" + terms)
                .ingressEndpoints(endpoints)
                .egressChannel("aeron:udp?endpoint=" + ownAddress(setup) + ":0" + terms)
                .egressListener(this)
                .messageTimeoutNs(PeerSetup.CONNECT_TIMEOUT.toNanos()));
    }

    /** Returns the address under which the nodes reach this machine. Connecting a datagram socket sends nothing. */
    private static String ownAddress(final PeerSetup setup) {
        try (DatagramSocket socket = new DatagramSocket()) {
            socket.connect(new InetSocketAddress(setup.host(0), setup.port(0, AeronSystem.INGRESS_PORT)));
            final String address = socket.getLocalAddress().getHostAddress();
            return address.contains(":") ? "[" + address + "]" : address;
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public boolean offer(final long tag) {
        command.putLong(0, tag);
        return cluster.offer(command, 0, command.capacity()) > 0;
    }

    @Override
    public void poll(final AnswerHandler answers, final long maxWaitNs) {
        handler = answers;
        final long startNs = System.nanoTime();
        if (startNs - keptAliveNs > KEEP_ALIVE_NS) {
            cluster.sendKeepAlive();
            keptAliveNs = startNs;
        }
        idle.reset();
        while (cluster.pollEgress() == 0 && !woken && System.nanoTime() - startNs < maxWaitNs) {
            idle.idle();
        }
        woken = false;
    }

    @Override
    public void wakeup() {
        woken = true;
    }

    @Override
    public void onMessage(
            final long clusterSessionId,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        final AnswerHandler answers = handler;
        if (answers != null) {
            answers.onAnswer(buffer.getLong(offset), null);
        }
    }

    @Override
    public int leader() {
        return cluster.leaderMemberId();
    }

    @Override
    public void close() {
        cluster.close();
    }
}
