package io.balsa.peers.etcd;

import io.balsa.bench.peers.PeerModules;
import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.kv.KvServer;
import io.balsa.node.NodeSetting;
import java.io.IOException;
import java.io.UncheckedIOException;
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
        final Path settings = setup.data(node).resolve("node.properties");
        try {
            Files.write(settings, settings(setup, node));
        } catch (final IOException e) {
            throw new UncheckedIOException("the settings cannot be written: file=" + settings, e);
        }
        final List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-XX:+UseSerialGC", "-Xmx256m", "-XX:MaxDirectMemorySize=4g"));
        command.add("--add-opens=java.base/jdk.internal.misc=ALL-UNNAMED");
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), KvServer.class.getName()));
        command.addAll(List.of("--config", settings.toString()));
        return command;
    }

    private static List<String> settings(final PeerSetup setup, final int node) {
        final String members = IntStream.range(0, setup.nodes())
                .mapToObj(i -> (i + 1) + "=" + setup.addressFor(node, i, PEER_PORT) + ":" + setup.port(i, NATIVE_PORT))
                .collect(Collectors.joining(","));
        final List<String> lines = new ArrayList<>(List.of(
                "cluster.id=1",
                "node.id=" + (node + 1),
                "members=" + members,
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
