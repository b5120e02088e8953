package io.balsa.peers.ignite;

import io.balsa.bench.peers.system.PeerSetup;
import io.balsa.rig.network.NetworkNamespace;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.apache.ignite.IgniteServer;
import org.apache.ignite.InitParameters;

/** Main class of the process of one node. It refuses to start outside a network namespace. */
final class IgniteNode {
    private static final System.Logger LOG = System.getLogger(IgniteNode.class.getName());

    static final int CLIENT_PORT = 0;
    static final int TRANSFER_PORT = 1;
    private static final int PEER_PORT = 2;
    private static final int REST_PORT = 3;

    /** By default, Ignite does not sync the logs of tables. Each stripe of the log syncs on its own, so there is only one. */
    private static final String CONFIG = """
            ignite {
              network { port: %d, listenAddresses: ["%s"], nodeFinder.netClusterNodes: ["%s"] }
              clientConnector { port: %d, metricsEnabled: false }
              rest.port: %d
              raft { fsync: %b, disruptor.logManagerStripes: 1 }
              storage.profiles.default { engine: aipersist, sizeBytes: 1073741824 }
            }
            """;

    private IgniteNode() {}

    public static void main(final String[] arguments) throws IOException {
        NetworkNamespace.checkIsolated();
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            LOG.log(Level.ERROR, "the node has stopped", error);
            Runtime.getRuntime().halt(1);
        });
        final int node = Integer.parseInt(arguments[0]);
        final PeerSetup setup = PeerSetup.parse(arguments);
        final Path config = Files.writeString(
                setup.data(node).resolve("ignite.conf"),
                CONFIG.formatted(
                        setup.port(node, PEER_PORT),
                        PeerSetup.HOST,
                        setup.addresses(PEER_PORT).replace(",", "\",\""),
                        setup.port(node, CLIENT_PORT),
                        setup.port(node, REST_PORT),
                        setup.durable()));
        final IgniteServer server = IgniteServer.start(name(node), config, setup.data(node));
        if (node == 0) {
            initialize(server, setup);
        }
        server.waitForInitAsync().join();
        try (ServerSocket listener =
                new ServerSocket(setup.port(node, TRANSFER_PORT), 0, InetAddress.getByName(PeerSetup.HOST))) {
            while (true) {
                new Thread(new TransferServer(server.api(), listener.accept())::serve, "transfers").start();
            }
        }
    }

    /** Ignite refuses until it has found all nodes. */
    private static void initialize(final IgniteServer server, final PeerSetup setup) {
        final InitParameters cluster = InitParameters.builder()
                .clusterName("bench")
                .metaStorageNodeNames(IntStream.range(0, setup.nodes())
                        .mapToObj(IgniteNode::name)
                        .toList())
                .build();
        IgniteSystem.retry(() -> {
            server.initCluster(cluster);
            return server;
        });
    }

    static String name(final int node) {
        return "node-" + node;
    }
}
