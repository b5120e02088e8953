package stock;

import io.balsa.client.BalsaClient;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.typed.TypedClient;
import java.nio.file.Path;
import java.util.List;

/** Starts a cluster of one node, delivers ten packs of tea, and holds one for five seconds. */
public final class StockDemo {
    private StockDemo() {}

    /** Keeps its data in the folder {@code data/stock}. */
    public static void main(final String[] arguments) {
        final NodeConfig config = NodeConfig.builder()
                .clusterId(8)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", 7011, 8011))
                .dataDirectory(Path.of("data/stock"))
                .build();
        try (RaftNode node = RaftNode.launch(config, new Stock());
                TypedClient<Stock.Command, String, Long> client =
                        new TypedClient<>(BalsaClient.of(node), Stock.CODECS)) {
            client.command(new Stock.Deliver("tea", 10));
            client.command(new Stock.Hold(List.of("tea"), 5000));
            System.out.println("available: " + client.query("tea"));
        }
    }
}
