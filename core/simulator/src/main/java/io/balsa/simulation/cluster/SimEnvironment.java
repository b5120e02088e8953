package io.balsa.simulation.cluster;

import io.balsa.disk.Disk;
import io.balsa.network.FrameHandler;
import io.balsa.network.NetworkCounters;
import io.balsa.network.NodeIdentity;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.SteppedEnvironment;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.network.SimNetwork;
import io.balsa.simulation.tcp.SimSockets;
import org.agrona.concurrent.NanoClock;

/**
 * The environment of one process of a simulated node: the real one, but with a simulated disk, clock and network.
 *
 * <p>Threading: one thread.
 */
final class SimEnvironment extends SteppedEnvironment {
    private final SimNetwork network;
    private final Runnable wakeUp;

    /**
     * Creates an environment.
     *
     * @param network connections to the other nodes
     * @param sockets sockets for clients
     * @param wakeUp schedules a step of the node
     */
    SimEnvironment(
            final Disk disk,
            final NanoClock clock,
            final SimRandom random,
            final SimNetwork network,
            final SimSockets sockets,
            final Runnable wakeUp) {
        super(disk, clock, random::nextLong, sockets);
        this.network = network;
        this.wakeUp = wakeUp;
    }

    @Override
    public long timeMs() {
        return clock().nanoTime() / 1_000_000;
    }

    @Override
    public Transport openTransport(
            final NodeConfig config,
            final NodeIdentity identity,
            final FrameHandler handler,
            final int maxMessageLength,
            final NetworkCounters counters) {
        if (network.isTcp()) {
            final FrameHandler watched = WatchedTransport.watched(identity.nodeId(), handler);
            return new WatchedTransport(
                    network,
                    identity.nodeId(),
                    super.openTransport(config, identity, watched, maxMessageLength, counters),
                    counters);
        }
        return network.join(
                identity.nodeId(),
                ProtocolVersions.upTo(config.getInt(NodeSetting.PEER_VERSION)),
                config.members(),
                maxMessageLength,
                handler,
                wakeUp);
    }
}
