package io.balsa.bench.peers.balsa;

import io.balsa.bench.cluster.ServiceNode;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.log.SyncPolicy;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeSetting;
import io.balsa.node.ThreadingMode;
import io.balsa.statemachine.StateMachine;
import java.util.stream.IntStream;

/** Main class of the process of one node. */
public final class BalsaNode {
    private BalsaNode() {}

    /** Runs a node or a host that counts commands. */
    public static void main(final String[] arguments) throws InterruptedException {
        final PeerSetup setup = PeerSetup.parse(arguments);
        if (setup.groups() == 0) {
            run(arguments, new CountingMachine(0));
        } else {
            ServiceNode.runHost(
                    () -> config(arguments),
                    setup.groups() + BadGroup.COUNT,
                    groupId -> setup.machines() > 0
                            ? new KeyedMachines()
                            : new CountingMachine(BadGroup.callNs(setup, groupId)));
        }
    }

    /** Runs a node with the arguments from {@link PeerSetup#java}. Ends the process if the node stops. */
    public static void run(final String[] arguments, final StateMachine machine) throws InterruptedException {
        ServiceNode.run(() -> config(arguments), () -> machine);
    }

    /** Returns the default settings with the id, the addresses and the folder of a node. */
    public static NodeConfig.Builder member(final PeerSetup setup, final int node) {
        return NodeConfig.builder()
                .clusterId(BalsaSystem.CLUSTER_ID)
                .nodeId(node + 1)
                .members(IntStream.range(0, setup.nodes())
                        .mapToObj(i -> Member.parse((i + 1) + "=" + setup.addressFor(node, i, BalsaSystem.PEER_PORT)
                                + ":" + setup.port(i, BalsaSystem.CLIENT_PORT)))
                        .toArray(Member[]::new))
                // All compared systems use plain connections. The nodes hold only generated data, and end with the run.
                .set(NodeSetting.NETWORK_TRUSTED, 1)
                .dataDirectory(setup.data(node));
    }

    private static NodeConfig config(final String[] arguments) {
        final int node = Integer.parseInt(arguments[0]);
        final PeerSetup setup = PeerSetup.parse(arguments);
        final NodeConfig.Builder config = member(setup, node)
                .threadingMode(setup.groups() > 0 ? ThreadingMode.SHARED : ThreadingMode.SHARED_ADAPTIVE_SYNC)
                .set(
                        NodeSetting.MAX_CONNECTIONS,
                        Math.max(NodeSetting.MAX_CONNECTIONS.defaultValue(), 2L * setup.clients()))
                .syncPolicy(setup.durable() ? SyncPolicy.EVERY_BATCH : SyncPolicy.NEVER);
        if (setup.groups() > 0) {
            config.set(NodeSetting.MONITORING_PORT, setup.port(node, BalsaSystem.MONITORING_PORT));
        }
        if (setup.killsNodes()) {
            final long ticks = PeerSetup.ELECTION_TIMEOUT_MS / NodeSetting.TICK_MS.defaultValue();
            config.set(NodeSetting.ELECTION_TICKS, ticks).set(NodeSetting.HEARTBEAT_TICKS, ticks / 10);
            // Turn snapshots off, so that a recovery must read and apply the whole log.
            config.set(NodeSetting.SNAPSHOT_ENTRIES, 0);
        } else if (!setup.durable()) {
            // The logs are in /dev/shm. With the default settings, each of them could take several GiB.
            config.set(NodeSetting.SNAPSHOT_LOG_BYTES, NodeSetting.SEGMENT_BYTES.defaultValue())
                    .set(NodeSetting.LOG_TAIL_ENTRIES, 0);
        }
        return config.build();
    }
}
