package io.balsa.gateway;

import io.balsa.client.LocalPort;
import io.balsa.link.Link;
import io.balsa.link.MemberAddress;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The {@link LocalPort} of a {@link ClientGateway}. Clients connect here, and signal that there is work.
 *
 * <p>Threading: any thread may connect and signal. The methods that {@link LocalAcceptor} uses may be called only by the gateway's thread.
 */
final class GatewayLocalPort implements LocalPort {
    private final GatewayConfig config;
    private final ClientAddresses addresses;
    private final Runnable wakeNode;
    private final Queue<LocalLink> arrived = new ConcurrentLinkedQueue<>();
    private final Set<Thread> ownThreads = ConcurrentHashMap.newKeySet();
    private volatile boolean signalled;
    private volatile boolean closed;
    /** The thread that has last served the port. It may belong to the application. */
    private final AtomicReference<@Nullable Thread> nodeThread = new AtomicReference<>();

    /**
     * Opens the port.
     *
     * @param wakeNode wakes the node's thread; called after new work was published
     */
    GatewayLocalPort(final GatewayConfig config, final ClientAddresses addresses, final Runnable wakeNode) {
        this.addresses = addresses;
        this.config = config;
        this.wakeNode = wakeNode;
    }

    @Override
    public long clusterId() {
        return config.clusterId();
    }

    @Override
    public MemberAddress address() {
        return MemberAddress.parse(addresses.of(config.nodeId()));
    }

    @Override
    public List<MemberAddress> members() {
        return addresses.all();
    }

    @Override
    public @Nullable Link connect(final int sendBytes, final Runnable wakeClient) {
        // Remove connections that their clients have closed. Otherwise the queue could grow forever: after a fatal
        // error, the node accepts no clients, but the clients keep connecting until the application closes the node.
        arrived.removeIf(LocalLink::isAbandoned);
        final LocalLink link = LocalLink.create(sendBytes, config.maxResponseBytes(), wakeClient, this::signal);
        final LocalLink nodeSide = link.otherSide();
        arrived.add(nodeSide);
        signal();
        // The port may be closing right now, so this check must come after the connection is added. Then either the
        // closing thread finds the connection in the queue, or this check sees that the port is closed.
        if (closed) {
            arrived.remove(nodeSide);
            return null;
        }
        return link;
    }

    @Override
    public boolean isOnNodeThread() {
        return Thread.currentThread() == nodeThread.getOpaque() || ownThreads.contains(Thread.currentThread());
    }

    // ---- the node's side

    void onNodeThread(final Thread thread) {
        ownThreads.add(thread);
    }

    /** Signals that there is work at the port. Any thread may call this. */
    void signal() {
        signalled = true;
        wakeNode.run();
    }

    boolean isSignalled() {
        return signalled;
    }

    /** Returns whether new work was signalled since the previous call. */
    boolean takeSignal() {
        // No test for a change: that branch is rare, and taking it would discard the compiled duty cycle.
        nodeThread.setOpaque(Thread.currentThread());
        if (!signalled) {
            return false;
        }
        signalled = false;
        return true;
    }

    /** Returns the next new client, or null if there is none. */
    @Nullable
    LocalLink nextArrived() {
        return arrived.poll();
    }

    /** Rejects further clients. */
    void close() {
        closed = true;
        nodeThread.set(null);
    }
}
