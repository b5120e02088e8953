package orderbook;

import static orderbook.Messages.BUY;
import static orderbook.Messages.SELL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import io.balsa.client.BalsaClient;
import io.balsa.client.ClientConfig;
import io.balsa.client.FreePorts;
import io.balsa.client.RequestRejectedException;
import io.balsa.client.SnapshotRequest;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.NodeStatus;
import io.balsa.node.RaftNode;
import io.balsa.testing.Slow;
import io.balsa.testing.Spin;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Slow
class OrderBookTest {
    private static final long HOUR_MS = 3_600_000;
    private static final int ROUND = 500;

    private final List<Integer> ports = FreePorts.find(22_600, 6);
    private long tradeCount;
    private long expiryCount;

    @TempDir
    private Path data;

    /** The first orders load classes, and a node's periodic work on files allocates. So one clean round is the proof. */
    @Test
    void shouldAllocateNothingInTheClientOrInThreeNodes() {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final Trader.Feed counter = (type, id, price, quantity) -> {
            tradeCount += type == Messages.TRADE ? 1 : 0;
            expiryCount += type == Messages.EXPIRY ? 1 : 0;
        };
        try (RaftNode first = launch(1, 3);
                RaftNode second = launch(2, 3);
                RaftNode third = launch(3, 3);
                Trader trader = new Trader(ClientConfig.builder().members("127.0.0.1:" + ports.get(1)), counter)) {
            final List<NodeStatus> nodes = List.of(first.status(), second.status(), third.status());

            Spin.poll(() -> {
                final long ofNodes = allocatedBytes(nodes);
                final long ofClient = threads.getCurrentThreadAllocatedBytes();
                tradeRejectAndExpire(trader);
                return threads.getCurrentThreadAllocatedBytes() == ofClient && allocatedBytes(nodes) == ofNodes;
            });

            assertTrue(nodes.stream().allMatch(node -> node.allocatedBytes() > 0), "the counters work");
            assertEquals(tradeCount, expiryCount);
            assertEquals(tradeCount, trader.rejectedCount());
        }
    }

    private void tradeRejectAndExpire(final Trader trader) {
        final long expected = expiryCount + ROUND;
        for (int i = 0; i < ROUND; i++) {
            trader.order(SELL, 100, 10, HOUR_MS);
            trader.order(BUY, 100, 10, HOUR_MS);
            trader.order(BUY, 100, -1, HOUR_MS);
            trader.order(BUY, 99, 10, 1);
        }
        while (expiryCount < expected || trader.rejectedCount() < expected) {
            trader.poll();
        }
    }

    private static long allocatedBytes(final List<NodeStatus> nodes) {
        return nodes.stream().mapToLong(NodeStatus::allocatedBytes).sum();
    }

    @Test
    void shouldTradeByPriceAndArrivalAfterASnapshot() {
        try (RaftNode node = launch(1, 1);
                BalsaClient client = BalsaClient.of(node)) {
            client.command(order(SELL, 101, 5, HOUR_MS));
            client.command(order(SELL, 100, 6, HOUR_MS));
            client.command(order(SELL, 101, 7, HOUR_MS));
            client.command(order(SELL, 103, 8, HOUR_MS));
            final long index = SnapshotRequest.send(ClientConfig.of(node)).index();
            Spin.poll(() -> node.status().snapshotIndex() >= index);
        }
        final List<String> feed = new ArrayList<>();
        try (RaftNode node = launch(1, 1);
                Trader trader = new Trader(
                        ClientConfig.builder().node(node),
                        (type, id, price, quantity) ->
                                feed.add((type == Messages.TRADE ? "" : "expired ") + quantity + "@" + price))) {
            trader.order(BUY, 102, 20, 1);

            Spin.poll(() -> {
                trader.poll();
                return feed.size() >= 4;
            });

            assertEquals(List.of("6@100", "5@101", "7@101", "expired 2@102"), feed);
        }
    }

    @Test
    void shouldRefuseBadCommandsWithoutAChange() {
        try (RaftNode node = launch(1, 1);
                BalsaClient client = BalsaClient.of(node)) {
            for (int i = 1; i < Side.CAPACITY; i++) {
                var _ = client.commandAsync(order(SELL, 100, 1, HOUR_MS));
            }
            client.command(order(SELL, 100, 1, HOUR_MS));
            final byte[] newer = order(BUY, 100, 1, 1);
            new UnsafeBuffer(newer).putLong(Messages.VERSION, 1);

            assertRefused(client, new byte[3], "wrong length");
            assertRefused(client, Arrays.copyOf(order(BUY, 100, 1, 1), 47), "wrong length");
            assertRefused(client, order(99, 100, 1, 1), "unknown type");
            assertRefused(client, order(BUY, 100, -1, 1), "must be positive");
            assertRefused(client, order(BUY, 0, 1, 1), "must be positive");
            assertRefused(client, order(BUY, 100, Long.MAX_VALUE / 100 + 1, 1), "must fit");
            assertRefused(client, order(BUY, 100, 1, Long.MAX_VALUE), "lifetime");
            assertRefused(client, order(SELL, 99, 1, 1), "full");
            assertRefused(client, newer, "neededVersion=1, activeVersion=0");

            final byte[] sweep = client.command(order(BUY, 100, 2 * Side.CAPACITY, HOUR_MS));
            assertEquals(Side.CAPACITY, new UnsafeBuffer(sweep).getLong(Long.BYTES));
            final UnsafeBuffer best = new UnsafeBuffer(client.query(new byte[0]));
            assertEquals(List.of(100L, 0L), List.of(best.getLong(0), best.getLong(Long.BYTES)));
        }
    }

    private static void assertRefused(final BalsaClient client, final byte[] command, final String reason) {
        final String message = assertThrows(RequestRejectedException.class, () -> client.command(command))
                .getMessage();
        assertTrue(message.contains(reason), message);
    }

    private static byte[] order(final long type, final long price, final long quantity, final long lifetimeMs) {
        final byte[] command = new byte[Messages.ORDER_LENGTH];
        Messages.order(new UnsafeBuffer(command), type, 0, price, quantity, lifetimeMs);
        return command;
    }

    private RaftNode launch(final int nodeId, final int memberCount) {
        final Member[] members = IntStream.range(0, memberCount)
                .mapToObj(i -> new Member(i + 1, "127.0.0.1", ports.get(2 * i), ports.get(2 * i + 1)))
                .toArray(Member[]::new);
        return RaftNode.launch(
                NodeConfig.builder()
                        .clusterId(7)
                        .nodeId(nodeId)
                        .members(members)
                        .dataDirectory(data.resolve("node-" + nodeId))
                        .build(),
                new OrderBook());
    }
}
