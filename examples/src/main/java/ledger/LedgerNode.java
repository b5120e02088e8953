package ledger;

import io.balsa.client.BalsaClient;
import io.balsa.client.ClientException;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import io.balsa.typed.TypedClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Scanner;
import java.util.stream.Stream;

/** Runs nodes of the ledger, and carries out what you type: {@code open ana 100}, {@code transfer ana bo 30}, {@code balance bo}. */
public final class LedgerNode {
    private static final Member[] MEMBERS = {
        new Member(1, "127.0.0.1", 7001, 8001),
        new Member(2, "127.0.0.1", 7002, 8002),
        new Member(3, "127.0.0.1", 7003, 8003)
    };

    private LedgerNode() {}

    /** Runs the node whose id is given, or all three in this process. */
    public static void main(final String[] arguments) {
        final Stream<String> ids = arguments.length == 0 ? Stream.of("1", "2", "3") : Stream.of(arguments);
        final List<RaftNode> nodes = ids.map(id -> start(Integer.parseInt(id), Path.of("data"), MEMBERS))
                .toList();
        try (TypedClient<Ledger.Command, String, Long> client =
                new TypedClient<>(BalsaClient.of(nodes.get(0)), Ledger.CODECS)) {
            final Scanner lines = new Scanner(System.in, StandardCharsets.UTF_8);
            while (lines.hasNextLine()) {
                System.out.println(answer(client, lines.nextLine()));
            }
        }
        nodes.forEach(RaftNode::close);
    }

    static RaftNode start(final int nodeId, final Path data, final Member... members) {
        final NodeConfig config = NodeConfig.builder()
                .clusterId(7)
                .nodeId(nodeId)
                .members(members)
                .dataDirectory(data.resolve("node-" + nodeId))
                .build();
        return RaftNode.launch(config, new Ledger());
    }

    static String answer(final TypedClient<Ledger.Command, String, Long> client, final String line) {
        final String[] words = line.trim().split(" +", -1);
        try {
            final long balance = switch (words[0]) {
                case "open" -> client.command(new Ledger.Open(words[1], Long.parseLong(words[2])));
                case "transfer" -> client.command(new Ledger.Transfer(words[1], words[2], Long.parseLong(words[3])));
                case "balance" -> client.query(words[1]);
                default -> throw new IllegalArgumentException();
            };
            return words[1] + " has " + balance;
        } catch (final ClientException e) {
            return e.getMessage();
        } catch (final IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
            return "type: open NAME AMOUNT, transfer FROM TO AMOUNT, or balance NAME";
        }
    }
}
