package io.balsa.peers.etcd;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.kv.KvServer;
import io.balsa.node.NodeSetting;
import io.balsa.rig.JavaProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Balsa's key-value store with its gateway for clients of etcd. The nodes have the same JVM flags as nodes that {@code scripts/node}
 * starts.
 */
public final class GatewaySystem extends EtcdApiSystem {
    private static final int NATIVE_PORT = 2;

    /** Called by the service loader. */
    public GatewaySystem() {}

    @Override
    public String name() {
        return PeerModules.GATEWAY;
    }

    @Override
    public String title() {
        return "Balsa";
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        return JavaProgram.of(GatewaySystem.class, setup.arguments(node))
                .command(List.of("-XX:+UseSerialGC", "-Xmx256m", "-XX:MaxDirectMemorySize=4g"));
    }

    /** Writes the settings of a node on its machine, and runs the server. */
    public static void main(final String[] arguments) throws Exception {
        final int node = Integer.parseInt(arguments[0]);
        final PeerSetup setup = PeerSetup.parse(arguments);
        final Path file = Files.write(setup.data(node).resolve("node.properties"), settings(setup, node));
        KvServer.main(new String[] {"--config", file.toString()});
    }

    private static List<String> settings(final PeerSetup setup, final int node) {
        final String members = IntStream.range(0, setup.nodes())
                .mapToObj(i -> (i + 1) + "=" + setup.addressFor(node, i, PEER_PORT) + ":" + setup.port(i, NATIVE_PORT))
                .collect(Collectors.joining(","));
        final List<String> lines = new ArrayList<>(List.of(
                "cluster.id=1",
                "node.id=" + (node + 1),
                "members=" + members,
                "network.trusted=1",
                "data.dir=" + setup.data(node).resolve("data").toAbsolutePath(),
                "etcd.port=" + setup.port(node, CLIENT_PORT)));
        if (setup.killsNodes()) {
            final long ticks = PeerSetup.ELECTION_TIMEOUT_MS / NodeSetting.TICK_MS.defaultValue();
            lines.add(NodeSetting.ELECTION_TICKS.key() + "=" + ticks);
            lines.add(NodeSetting.HEARTBEAT_TICKS.key() + "=" + ticks / 10);
        }
        return lines;
    }
}
