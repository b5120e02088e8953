package io.balsa.node;

import io.balsa.apply.MemoryGauge;
import io.balsa.disk.Disk;
import io.balsa.gateway.port.ClientPort;
import io.balsa.gateway.port.StatusSource;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.gateway.ring.IngressRing;
import io.balsa.monitoring.HttpPage;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.OwnHost;
import io.balsa.network.Transport;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;

/**
 * The environment of a node: disk, clock, random numbers, and connections to peers, clients and monitoring systems. A node has no other
 * access to the outside. So a simulator can run exactly the same node code as a real machine.
 *
 * <p>An environment belongs to one node, which closes it. Threading: the owner of the node creates and closes the environment, and the duty
 * cycle uses it. All threads of the node may use {@link #clock} and {@link Arrivals#wakeUp}.
 */
public interface Environment extends AutoCloseable {
    /** Returns the file system for the node. */
    Disk disk();

    /** Returns the monotonic clock for ticks. */
    NanoClock clock();

    /**
     * Returns the time of day of this machine, in milliseconds since 1970, UTC. The leader sets the clock of the cluster from this time,
     * see {@link io.balsa.statemachine.Timers}.
     */
    default long timeMs() {
        return System.currentTimeMillis();
    }

    /** Returns the state of the heap, from which a host derives whether another group fits. */
    default HeapUse heap() {
        return HeapUse.ofProcess();
    }

    /** Returns the memory that the replicas must stay within while they write snapshots. */
    default MemoryGauge memory() {
        return MemoryGauge.ofProcess();
    }

    /** Returns whether only its own machine can reach a node. */
    default boolean isLoopback(final NodeConfig config) {
        return OwnHost.isLoopback(config.self().host())
                && OwnHost.isLoopback(config.listening().host());
    }

    /** Returns whether the address of a node belongs to this machine. */
    default boolean isHere(final Member node) {
        return OwnHost.isHere(node.host());
    }

    /** Returns whether the address of a node is shown to belong to another machine. */
    default boolean isElsewhere(final Member node) {
        return OwnHost.isElsewhere(node.host(), node.peerPort());
    }

    /**
     * Creates the threads for the steps of a restore that block.
     *
     * @hidden only the simulator overrides it
     */
    default ExecutorService newRestoreThreads() {
        return Executors.newCachedThreadPool(task -> new Thread(task, "balsa-restore"));
    }

    /**
     * Returns an executor that runs each short task after a delay, on any thread.
     *
     * @hidden only the simulator overrides it
     */
    default Executor after(final long delayMs) {
        return CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, Runnable::run);
    }

    /** Returns 64 random bits, for identities and election timeouts. */
    long nextRandom();

    /** Returns the external inputs, such as socket events, that the node's main loop waits for. */
    Arrivals arrivals();

    /**
     * Opens the transport to the other members. Called once.
     *
     * @param identity identity of this node in the handshake
     * @param handler receives messages of other members during {@link Arrivals#poll} or {@link Transport#doWork}
     * @param maxMessageLength length of the longest message that this node creates with its own settings, in bytes. Messages of other
     *     members, and entries that were written with earlier settings, may be longer. The transport must support up to
     *     {@link io.balsa.network.PeerMessage#MAX_LENGTH} in both directions
     */
    Transport openTransport(
            NodeConfig config,
            NodeIdentity identity,
            FrameHandler handler,
            int maxMessageLength,
            NetworkCounters counters);

    /**
     * Opens the port for clients. Called once.
     *
     * @param gatewayId identifies requests that came through this port
     * @param status provides the node's status for replies to clients
     */
    ClientPort openClientPort(
            NodeConfig config, long gatewayId, IngressRing ingress, EgressRing egress, StatusSource status);

    /**
     * Opens the port for monitoring systems, if this environment has one and the settings enable it. Called once. If the port is in use,
     * the node works without it.
     *
     * @param pages creates the page for each path; any thread may call it
     * @return a handle that closes the port
     */
    default AutoCloseable openMonitoringPort(final NodeConfig config, final Map<String, Supplier<HttpPage>> pages) {
        return () -> {};
    }

    @Override
    void close();
}
