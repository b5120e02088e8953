package io.balsa.network.tcp;

import io.balsa.monitoring.Logs;
import io.balsa.network.Announcement;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.PeerAddress;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.nio.channels.spi.SelectorProvider;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Sends messages between members over TCP.
 *
 * <p>Two members share one connection for both directions. The member with the higher id opens it. A single connection
 * has two advantages. TCP's acknowledgements travel in the same packets as the answers. Also, a node notices a dead connection even if only
 * one direction has failed. Because it is always the same side that connects, the members never open two connections at the same time.
 *
 * <p>All sockets are registered with the selector that is given to the constructor. Each key has a {@code Consumer<SelectionKey>} as its
 * attachment. For each ready key, the owner of the selector must call this attachment. It must also call {@link #doWork} once per
 * selection, and several times a second. No method blocks.
 *
 * <p>Threading: the thread that selects makes all calls. Ownership: see {@link Transport}. Each peer has a send queue and a receive buffer,
 * and each pending handshake has a small buffer. A peer's buffers grow if a message does not fit. Nothing else is allocated while
 * connections are open.
 */
public final class TcpTransport implements Transport {
    /** Width of the counter in an attempt number. Each connection attempt is numbered with the node's start time and a counter. */
    private static final int ATTEMPT_BITS = 20;

    private static final Logger LOGGER = Logs.named("io.balsa.network");
    /**
     * Pause after a failed allocation of a new peer's buffers, before the next attempt. Each failed allocation blocks
     * the thread for half a second.
     */
    private static final long MEMORY_RETRY_NS = TimeUnit.SECONDS.toNanos(30);

    /**
     * With more peers than this, a new peer starts with small buffers, which grow with its traffic up to the sizes in the settings. Full
     * buffers for a hundred hosts would take half a gigabyte, although each connection carries only a small part of the traffic.
     */
    private static final int FEW_PEERS = 8;

    private static final int SMALL_BUFFER_BYTES = 16 << 10;

    private record Peer(PeerLink link, PeerDialer dialer) {
        void shutDown() {
            dialer.shutDown();
            link.shutDown();
        }
    }

    private final Int2ObjectHashMap<PeerLink> linkById = new Int2ObjectHashMap<>();
    private final List<Peer> peers = new ArrayList<>();
    /** New peers that have no buffers yet. */
    private final List<PeerAddress> waiting = new ArrayList<>();

    private final Handshake handshake;
    private final Function<PeerAddress, Peer> newPeer;
    private final PeerAcceptor acceptor;
    private boolean batchesWrites;
    private boolean isShortOfMemory;
    private long retryAtNs;

    /**
     * Opens the port. The first {@link #doWork} starts to connect.
     *
     * @param selector belongs to the caller, who must close it after this transport
     * @param versions the protocol versions that the node supports
     * @param bindAddress the address to listen on; port 0 for any free port
     * @param members all members of the cluster; may include this node
     * @param startMs start time of the node, from a clock that keeps running while the node is down. Peers use it to recognize the newest
     *     connection of this node
     * @param handler receives the messages
     * @throws io.balsa.network.TransportException if the port cannot be opened
     */
    public TcpTransport(
            final Selector selector,
            final NodeIdentity identity,
            final ProtocolVersions versions,
            final InetSocketAddress bindAddress,
            final Collection<PeerAddress> members,
            final long startMs,
            final FrameHandler handler,
            final TcpSettings settings,
            final NetworkCounters counters) {
        handshake = new Handshake(identity, versions);
        // The high bits of an attempt number are the node's start time, so the numbers are higher after a restart. If
        // the clock was set back, the numbers are lower. A peer then rejects new connections until it notices that the
        // old connection is silent.
        final long firstAttempt = startMs << ATTEMPT_BITS;
        newPeer = address -> {
            final int firstBytes = peers.size() + waiting.size() > FEW_PEERS ? SMALL_BUFFER_BYTES : Integer.MAX_VALUE;
            final PeerLink link = new PeerLink(address.nodeId(), firstBytes, handshake, handler, settings, counters);
            return new Peer(link, new PeerDialer(selector, address, link, handshake, firstAttempt, settings, counters));
        };
        setPeers(members);
        addWaiting();
        final HelloJudge judge = new HelloJudge(handshake, linkById, handler, counters);
        acceptor = new PeerAcceptor(selector, bindAddress, judge, settings, counters);
    }

    /** Returns whether this machine can listen on an address. It tries that on a free port, which it closes at once. */
    public static boolean canListenOn(final InetAddress address) {
        return PeerAcceptor.hasAddress(SelectorProvider.provider(), address);
    }

    /** Returns the address on which the transport listens. */
    public InetSocketAddress localAddress() {
        return acceptor.localAddress();
    }

    /** Returns the direct memory of the send queues and receive buffers of all peers. */
    public long bufferBytes() {
        return peers.stream().mapToLong(peer -> peer.link().bufferBytes()).sum();
    }

    @Override
    public boolean offer(
            final int peerId, final DirectBuffer message, final int offset, final int length, final ByteBuffer body) {
        final PeerLink link = linkById.get(peerId);
        return link != null && link.offer(message, offset, length, body, batchesWrites);
    }

    @Override
    public void batchWrites() {
        batchesWrites = true;
    }

    @Override
    public void flush() {
        for (int i = 0; i < peers.size(); i++) {
            peers.get(i).link().flush();
        }
    }

    @Override
    public int queuedBytes(final int peerId) {
        final PeerLink link = linkById.get(peerId);
        return link == null ? 0 : link.queuedBytes();
    }

    @Override
    public int version(final int peerId) {
        final PeerLink link = linkById.get(peerId);
        return link == null ? ProtocolVersions.NONE : link.version();
    }

    @Override
    public void setPeers(final Collection<PeerAddress> addresses) {
        waiting.clear();
        addresses.stream()
                .filter(address -> address.nodeId() != handshake.identity().nodeId())
                .forEach(waiting::add);
        for (final Peer peer : List.copyOf(peers)) {
            final int peerId = peer.link().peerId();
            waiting.stream()
                    .filter(address -> address.nodeId() == peerId)
                    .findFirst()
                    .ifPresentOrElse(peer.dialer()::moveTo, () -> remove(peer));
            waiting.removeIf(address -> address.nodeId() == peerId);
        }
    }

    private void remove(final Peer peer) {
        peer.shutDown();
        peers.remove(peer);
        linkById.remove(peer.link().peerId());
    }

    private void addWaiting() {
        while (!waiting.isEmpty()) {
            final Peer peer = newPeer.apply(waiting.get(0));
            peers.add(peer);
            linkById.put(waiting.remove(0).nodeId(), peer.link());
        }
    }

    /**
     * Adds a new peer if there is memory for its buffers. Otherwise the node continues without that peer. A lack of memory must not stop
     * the node: all members add the peer at the same time, so the whole cluster could stop.
     */
    private void tryAddWaiting(final long nowNs) {
        try {
            addWaiting();
            isShortOfMemory = false;
        } catch (final OutOfMemoryError e) {
            isShortOfMemory = true;
            retryAtNs = nowNs + MEMORY_RETRY_NS;
            LOGGER.log(
                    Level.WARNING,
                    "not enough direct memory for a new member, will keep trying: peer="
                            + waiting.get(0).nodeId() + "; raise -XX:MaxDirectMemorySize");
        }
    }

    @Override
    public void introduce(final Announcement own) {
        handshake.announce(own);
    }

    @Override
    public int doWork(final long nowNs) {
        if (!waiting.isEmpty() && (!isShortOfMemory || nowNs - retryAtNs >= 0)) {
            tryAddWaiting(nowNs);
        }
        int workCount = acceptor.doWork(nowNs);
        for (int i = 0; i < peers.size(); i++) {
            workCount += peers.get(i).link().doWork(nowNs);
        }
        for (int i = 0; i < peers.size(); i++) {
            workCount += peers.get(i).dialer().doWork(nowNs);
        }
        return workCount;
    }

    /**
     * Closes all connections and discards queued messages. Does not block or call the handler. May be called more than once.
     *
     * <p>The operating system frees the sockets when the selector is closed or selects again. Until then, the port remains in use.
     */
    @Override
    public void close() {
        acceptor.shutDown();
        peers.forEach(Peer::shutDown);
    }
}
