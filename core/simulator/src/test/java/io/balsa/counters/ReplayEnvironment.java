package io.balsa.counters;

import io.balsa.gateway.port.ClientPort;
import io.balsa.gateway.port.StatusSource;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.gateway.ring.IngressRing;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.Transport;
import io.balsa.node.NodeConfig;
import io.balsa.node.PolledEnvironment;
import io.balsa.simulation.SimScheduler;
import java.util.SplittableRandom;

/**
 * The simulated environment of a node in a replay.
 *
 * <p>Threading: one thread.
 */
final class ReplayEnvironment extends PolledEnvironment {
    private final ReplayNetwork network;
    private final ReplayLoad load;
    private final Runnable wakeUp;

    ReplayEnvironment(
            final ReplayDisk disk,
            final SimScheduler scheduler,
            final SplittableRandom random,
            final ReplayNetwork network,
            final ReplayLoad load,
            final Runnable wakeUp) {
        super(disk, scheduler::nowNs, random);
        this.network = network;
        this.load = load;
        this.wakeUp = wakeUp;
    }

    @Override
    public Transport openTransport(
            final NodeConfig config,
            final NodeIdentity identity,
            final FrameHandler handler,
            final int maxMessageLength,
            final NetworkCounters counters) {
        return network.join(identity.nodeId(), handler, wakeUp);
    }

    @Override
    public ClientPort openClientPort(
            final NodeConfig config,
            final long gatewayId,
            final IngressRing ingress,
            final EgressRing egress,
            final StatusSource status) {
        return load.portOf(gatewayId, ingress, egress, wakeUp);
    }

    @Override
    public void wakeUp() {
        wakeUp.run();
    }
}
