package io.balsa.peers.etcd;

import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.rig.Shell;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The adapter for etcd. It uses the program {@code etcd} from the {@code PATH}. */
public final class EtcdSystem extends EtcdApiSystem {
    private static final String VERSION = "etcd Version: ";

    /** Called by the service loader. */
    public EtcdSystem() {}

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public String title() {
        try {
            return Shell.run("etcd", "--version")
                    .lines()
                    .filter(line -> line.startsWith(VERSION))
                    .map(line -> "etcd " + line.substring(VERSION.length()))
                    .findFirst()
                    .orElse("etcd");
        } catch (final IOException e) {
            throw new IllegalStateException("etcd is not installed; install it with apt-get install etcd-server", e);
        }
    }

    @Override
    public List<String> nodeCommand(final PeerSetup setup, final int node) {
        final String client = url(setup, node, CLIENT_PORT);
        final String peer = url(setup, node, PEER_PORT);
        return List.of(
                "etcd",
                "--name=" + nodeName(node),
                "--data-dir=" + setup.data(node).resolve("data"),
                "--listen-client-urls=" + client,
                "--advertise-client-urls=" + client,
                "--listen-peer-urls=" + peer,
                "--initial-advertise-peer-urls=" + link(setup, node),
                "--initial-cluster="
                        + IntStream.range(0, setup.nodes())
                                .mapToObj(i -> nodeName(i) + "=" + link(setup, i))
                                .collect(Collectors.joining(",")),
                // The store keeps every revision of all rounds.
                "--quota-backend-bytes=" + (8L << 30),
                "--logger=zap",
                "--log-level=warn");
    }

    private static String link(final PeerSetup setup, final int node) {
        return "http://" + setup.host(node) + ":" + setup.linkPort(node, PEER_PORT);
    }

    private static String nodeName(final int node) {
        return "node-" + node;
    }
}
