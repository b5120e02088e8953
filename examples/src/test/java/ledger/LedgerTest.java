package ledger;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.balsa.client.BalsaClient;
import io.balsa.client.FreePorts;
import io.balsa.node.Member;
import io.balsa.node.RaftNode;
import io.balsa.typed.TypedClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerTest {
    @Test
    void shouldKeepTheBalancesWhenANodeStops(@TempDir final Path data) {
        final List<Integer> ports = FreePorts.find(20_000, 6);
        final Member[] members = IntStream.range(0, 3)
                .mapToObj(i -> new Member(i + 1, "127.0.0.1", ports.get(2 * i), ports.get(2 * i + 1)))
                .toArray(Member[]::new);
        final List<RaftNode> nodes = Stream.of(members)
                .map(member -> LedgerNode.start(member.nodeId(), data, members))
                .toList();
        try (TypedClient<Ledger.Command, String, Long> client =
                new TypedClient<>(BalsaClient.of(nodes.get(2)), Ledger.CODECS)) {
            assertEquals("ana has 100", LedgerNode.answer(client, "open ana 100"));
            assertEquals("bo has 0", LedgerNode.answer(client, "open bo 0"));
            nodes.get(0).close();
            assertEquals("ana has 70", LedgerNode.answer(client, "transfer ana bo 30"));
            assertEquals("not enough money: ana has 70", LedgerNode.answer(client, "transfer ana bo 71"));
            assertEquals("bo has 30", LedgerNode.answer(client, "balance bo"));
        } finally {
            nodes.forEach(RaftNode::close);
        }
    }

    @Test
    void shouldContinueFromASnapshot() {
        final byte[] state = "{\"ana\":70,\"bo\":0}".getBytes(StandardCharsets.UTF_8);
        final Ledger ledger = new Ledger();
        ledger.load(state);
        assertEquals(70, ledger.query("ana"));
        assertArrayEquals(state, ledger.save());
    }
}
