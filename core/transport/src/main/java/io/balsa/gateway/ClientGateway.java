package io.balsa.gateway;

import io.balsa.access.Caller;
import io.balsa.client.LocalPort;
import io.balsa.client.hosts.FoundingDesk;
import io.balsa.client.hosts.HostDesk;
import io.balsa.codec.ClientFrame;
import io.balsa.gateway.port.ClientPort;
import io.balsa.gateway.port.GatewayCounters;
import io.balsa.gateway.port.ServedGroup;
import io.balsa.gateway.port.SessionGuard;
import io.balsa.gateway.port.StatusSource;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.gateway.ring.IngressRing;
import java.net.InetSocketAddress;
import java.nio.channels.Selector;
import java.util.Map;
import java.util.function.IntPredicate;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Serves clients over TCP, or through memory if they run in the same process. The gateway puts their requests on the {@link IngressRing}
 * and sends them the answers from the {@link EgressRing}.
 *
 * <pre>
 *   socket -> RequestReader -> ChannelDispatcher -> RequestDispatcher -> IngressRing
 *                                    |  hello, ping, status, refusals
 *                                    v
 *   socket <------------------- ReplyWriter <- ReplyRouter <- EgressRing
 * </pre>
 *
 * <p>The gateway registers its sockets with a selector. The owner of the gateway runs this selector. The attachment of each key is a
 * {@code Consumer<SelectionKey>}. The owner must call this attachment when the key is ready.
 *
 * <p>If bytes are not a valid frame, or a frame has invalid content, the gateway counts the error and closes the connection. Other
 * connections are not affected. If the ingress ring is full, the gateway stops reading each connection whose next request does not fit. A
 * client that does not read its answers is disconnected.
 *
 * <p>Threading: one thread calls {@link #doWork}, the attachments and {@link #close}; it allocates nothing per request.
 */
public final class ClientGateway implements ClientPort {
    private static final int EGRESS_BATCH = 1024;
    private static final long HOUSEKEEPING_INTERVAL_NS = 100_000_000L;
    /** A cycle counts as at most this long for the timeouts of clients. A hello then has ten cycles, which is enough for TLS. */
    private static final long LONGEST_CYCLE_NS = 200_000_000L;

    private final GatewayConfig config;
    private final ClientAddresses addresses;
    private final EgressRing egress;
    private final Int2ObjectHashMap<GatewayGroup> groups = new Int2ObjectHashMap<>();
    private final GatewayCounters counters = new GatewayCounters();
    private final RefusalLog refusalLog = new RefusalLog();
    private final ConnectionBuffers memory;
    private final ConnectionTable connections;
    private final ReplyWriter writer;
    private final ReplyRouter router;
    private final ChannelDispatcher dispatcher;
    private final HostRequests hostRequests;
    private final RequestReader reader;
    private final ConnectionAcceptor acceptor;
    private final GatewayLocalPort localPort;
    private final LocalAcceptor localAcceptor;
    private long nextHousekeepingNs;
    private long lastCycleNs;
    /** The clock for the timeouts of clients. It omits time in which the gateway could not read what they sent. */
    private long listenedNs;

    private boolean started;

    /**
     * Opens the client port.
     *
     * @param selector selector with which the gateway registers its sockets; the caller closes it
     * @param wakeUp wakes the thread that runs the selector; clients in the same process call it after they have sent something
     * @param status provides the node's status if a client asks for it
     * @throws GatewayException if the port cannot be opened, for example because it is in use
     * @throws IllegalArgumentException if a ring is too small for the largest command or response
     */
    public ClientGateway(
            final Selector selector,
            final Runnable wakeUp,
            final GatewayConfig config,
            final IngressRing ingress,
            final EgressRing egress,
            final StatusSource status) {
        requireFit("maxCommandBytes", config.maxCommandBytes(), "ingress", ingress.maxCommandBytes());
        requireFit("maxResponseBytes", config.maxResponseBytes(), "egress", egress.maxResponseBytes());
        this.config = config;
        this.egress = egress;
        addresses = new ClientAddresses(config);
        groups.put(
                0, new GatewayGroup(new ServedGroup(0, ingress, status, SessionGuard.NONE, nodeId -> true, null), 0));
        memory = new ConnectionBuffers(config.connectionBufferBytes(), config.bufferMemoryBytes());
        connections = new ConnectionTable(config.maxConnections(), memory, counters);
        writer = new ReplyWriter(config, addresses, connections, counters);
        localPort = new GatewayLocalPort(config, addresses, wakeUp);
        hostRequests = new HostRequests(config, addresses, connections, writer, localPort::signal);
        dispatcher = new ChannelDispatcher(config, groups, connections, writer, counters, refusalLog, hostRequests);
        router = new ReplyRouter(config.gatewayId(), connections, groups, writer, dispatcher.closes());
        reader = new RequestReader(
                config.connectionBufferBytes(), connections, dispatcher, writer, counters, refusalLog);
        acceptor = new ConnectionAcceptor(selector, config.bindAddress(), connections, reader, counters);
        localAcceptor = new LocalAcceptor(localPort, connections, reader, counters);
    }

    @Override
    public LocalPort localPort() {
        return localPort;
    }

    @Override
    public void onNodeThread(final Thread thread) {
        localPort.onNodeThread(thread);
    }

    @Override
    public void guardSessions(final SessionGuard guard) {
        groups.get(0).guardSessions(guard);
    }

    @Override
    public void addGroup(final ServedGroup group) {
        requireFit(
                "maxCommandBytes",
                config.maxCommandBytes(),
                "ingress",
                group.ingress().maxCommandBytes());
        requireFit(
                "maxResponseBytes",
                config.maxResponseBytes(),
                "egress",
                egress.forGroup(group.groupId()).maxResponseBytes());
        removeGroup(group.groupId());
        groups.put(group.groupId(), new GatewayGroup(group, connections.highestId()));
    }

    @Override
    public void removeGroup(final int groupId) {
        if (groups.containsKey(groupId)) {
            drainEgress();
            final GatewayGroup group = groups.remove(groupId);
            group.onLeaderChanged(0, false);
            group.channels().forEach(writer::end);
        }
    }

    @Override
    public void shed(final long connectionId) {
        final GatewayChannel channel = connections.find(connectionId);
        if (channel != null) {
            writer.shed(channel);
        }
    }

    @Override
    public boolean isOpen(final long connectionId) {
        return connections.isOpen(connectionId);
    }

    @Override
    public void useDesk(final HostDesk desk) {
        hostRequests.use(desk);
    }

    @Override
    public void useFounding(final FoundingDesk founding) {
        hostRequests.use(founding);
    }

    @Override
    public String userOf(final long connectionId) {
        final Caller caller = callerOf(connectionId);
        return caller == null ? "" : caller.user();
    }

    @Override
    public @Nullable Caller callerOf(final long connectionId) {
        return connections.callerOf(connectionId);
    }

    @Override
    public int takeIn() {
        return localAcceptor.poll();
    }

    @Override
    public boolean isPending() {
        return localPort.isSignalled();
    }

    /** Sends answers to the clients, retries requests that did not fit on the ingress ring, and closes silent connections. */
    @Override
    public int doWork(final long nowNs) {
        tellTime(nowNs);
        int workCount = dispatcher.beginCycle(nowNs);
        workCount += reader.retryBlocked();
        workCount += drainEgress();
        workCount += writer.flushAll();
        if (!started || nowNs - nextHousekeepingNs >= 0) {
            started = true;
            nextHousekeepingNs = nowNs + HOUSEKEEPING_INTERVAL_NS;
            workCount += closeSilent(listenedNs);
            acceptor.resume();
            memory.trim(nowNs);
        }
        return workCount;
    }

    /** Also sends the answers that were ready before the query began. Their clients would otherwise repeat the requests. */
    @Override
    public void tellBusy(final long connectionId) {
        drainEgress();
        final GatewayChannel channel = connections.find(connectionId);
        if (channel != null && channel.connection().state() == GatewayConnection.State.OPEN) {
            final GatewayConnection connection = channel.connection();
            writer.pong(channel, ClientFrame.BUSY_NONCE);
            // Write even if the socket was full before: no thread runs the selector now.
            if (connection.isConnected()) {
                writer.flush(connection);
            }
        }
        writer.flushAll();
    }

    /** Returns the address that the gateway listens on. */
    public InetSocketAddress localAddress() {
        return acceptor.localAddress();
    }

    @Override
    public void setMembers(final Map<Integer, String> clientAddresses, final IntPredicate isMember) {
        addresses.replace(clientAddresses, isMember);
    }

    @Override
    public GatewayCounters counters() {
        return counters;
    }

    /** Sends as many answers from the egress ring as the sockets accept, then closes the port and every connection. */
    @Override
    public void close() {
        localAcceptor.close();
        drainEgress();
        writer.flushAll();
        for (int slot = 0; slot < connections.capacity(); slot++) {
            final GatewayConnection connection = connections.at(slot);
            if (connection != null) {
                connections.close(connection);
            }
        }
        acceptor.close();
    }

    private void tellTime(final long nowNs) {
        listenedNs += started ? Math.min(nowNs - lastCycleNs, LONGEST_CYCLE_NS) : 0;
        lastCycleNs = nowNs;
        reader.time(listenedNs);
        acceptor.time(listenedNs);
        localAcceptor.time(listenedNs);
        refusalLog.time(nowNs);
    }

    private int drainEgress() {
        int total = 0;
        int count;
        do {
            count = egress.poll(router, EGRESS_BATCH);
            total += count;
        } while (count >= EGRESS_BATCH);
        return total;
    }

    private int closeSilent(final long nowNs) {
        int closed = 0;
        for (int slot = 0; slot < connections.capacity(); slot++) {
            final GatewayConnection connection = connections.at(slot);
            if (connection != null && isSilent(connection, nowNs)) {
                if (connection.state() != GatewayConnection.State.ENDING) {
                    counters.onTimeout();
                }
                connections.close(connection);
                closed++;
            }
        }
        return closed;
    }

    private boolean isSilent(final GatewayConnection connection, final long nowNs) {
        if (connection.isReadPaused()) {
            // Do not treat the client as silent: reading is paused, so bytes from the client may be waiting unread.
            return false;
        }
        final boolean open = connection.state() == GatewayConnection.State.OPEN;
        final long timeoutNs = open ? config.idleTimeoutNs() : config.helloTimeoutNs();
        return nowNs - connection.waitingSinceNs(nowNs) > timeoutNs
                || connection.endingForNs(nowNs) > config.idleTimeoutNs();
    }

    private static void requireFit(final String setting, final int value, final String ring, final int limit) {
        if (value > limit) {
            throw new IllegalArgumentException(
                    "bad setting: " + setting + "=" + value + " does not fit the " + ring + " ring, whose limit is "
                            + limit + "; enlarge the ring (the limit is just under 1/8 of its size)");
        }
    }
}
