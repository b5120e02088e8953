package io.balsa.bench.jmh;

import io.balsa.disk.Disk;
import io.balsa.gateway.port.ClientPort;
import io.balsa.gateway.port.StatusSource;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.gateway.ring.IngressRing;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.Transport;
import io.balsa.network.inprocess.InProcessNetwork;
import io.balsa.node.Arrivals;
import io.balsa.node.Environment;
import io.balsa.node.NodeConfig;
import java.util.Objects;
import java.util.SplittableRandom;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The environment of a node in a {@link SteppedCluster}: the cluster's clock and network, a client, and a disk with a constant cost per
 * sync.
 *
 * <p>Threading: one thread.
 */
final class SteppedEnvironment implements Environment, Arrivals {
    private final Disk disk = new SteadyDisk();
    private final SplittableRandom random;
    private final NanoClock clock;
    private final NetworkSource network;
    private final int payloadBytes;
    private @Nullable RingClient port;

    /** Provides the network that all nodes share. The network is created as soon as the first node knows the maximum message length. */
    @FunctionalInterface
    interface NetworkSource {
        InProcessNetwork of(int maxMessageLength);
    }

    SteppedEnvironment(final int nodeId, final NanoClock clock, final NetworkSource network, final int payloadBytes) {
        random = new SplittableRandom(nodeId);
        this.clock = clock;
        this.network = network;
        this.payloadBytes = payloadBytes;
    }

    /** Returns the node's client. Create the node before you call this method. */
    RingClient port() {
        return Objects.requireNonNull(port);
    }

    @Override
    public Disk disk() {
        return disk;
    }

    @Override
    public NanoClock clock() {
        return clock;
    }

    @Override
    public long nextRandom() {
        return random.nextLong();
    }

    @Override
    public Arrivals arrivals() {
        return this;
    }

    @Override
    public Transport openTransport(
            final NodeConfig config,
            final NodeIdentity identity,
            final FrameHandler handler,
            final int maxMessageLength,
            final NetworkCounters counters) {
        return network.of(maxMessageLength).join(identity.nodeId(), handler, counters, this::wakeUp);
    }

    @Override
    public ClientPort openClientPort(
            final NodeConfig config,
            final long gatewayId,
            final IngressRing ingress,
            final EgressRing egress,
            final StatusSource status) {
        port = new RingClient(gatewayId, ingress, egress, payloadBytes);
        return port;
    }

    @Override
    public int poll() {
        // Nothing to poll here: the node's duty cycle polls the transport and the client directly.
        return 0;
    }

    @Override
    public void prepareToWait() {
        // Nothing to do: a node of a SteppedCluster never blocks.
    }

    @Override
    public void cancelWait() {
        // Nothing to do: a node of a SteppedCluster never blocks.
    }

    @Override
    public int await(final long timeoutNs) {
        throw new IllegalStateException("a stepped node must not wait");
    }

    @Override
    public void wakeUp() {
        // Nothing to do: a node of a SteppedCluster never blocks.
    }

    @Override
    public void close() {
        // Nothing to close: the cluster owns the clock and the network.
    }
}
