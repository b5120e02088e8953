package orderbook;

import io.balsa.client.ClientConfig;
import io.balsa.client.EventHandler;
import io.balsa.client.PipelinedClient;
import io.balsa.client.ReplyHandler;
import io.balsa.client.ResponseStatus;
import io.balsa.node.Member;
import io.balsa.node.NodeConfig;
import io.balsa.node.RaftNode;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends orders from one buffer, without waiting for each answer, and reads the feed. All of that happens on the caller's thread. */
public final class Trader implements ReplyHandler, EventHandler, AutoCloseable {
    private static final long WAIT_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final UnsafeBuffer command = new UnsafeBuffer(new byte[Messages.ORDER_LENGTH]);
    private final PipelinedClient client;
    private final Feed feed;
    private long orderCount;
    private long rejectedCount;

    /** Receives the trades and expiries. */
    interface Feed {
        void onEvent(long type, long restingId, long price, long quantity);
    }

    Trader(final ClientConfig.Builder config, final Feed feed) {
        this.feed = feed;
        client = new PipelinedClient(config.events(this).build(), this);
        send(Messages.subscription(command));
    }

    void order(final long type, final long price, final long quantity, final long lifetimeMs) {
        send(Messages.order(command, type, ++orderCount, price, quantity, lifetimeMs));
    }

    private void send(final int length) {
        client.awaitConnected();
        while (client.offerCommand(command, 0, length) < 0) {
            poll();
            client.awaitConnected();
        }
    }

    /** Sends the waiting orders, and handles the answers and events that have arrived. */
    void poll() {
        client.poll(WAIT_NS);
    }

    long rejectedCount() {
        return rejectedCount;
    }

    @Override
    public void onCommandReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (status == ResponseStatus.QUERY_FAILED) {
            rejectedCount++; // the buffer holds the reason
        } else if (status != ResponseStatus.OK) {
            throw new IllegalStateException("an order has failed: status=" + status);
        }
    }

    @Override
    public void onQueryReply(
            final long sequence,
            final ResponseStatus status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {}

    @Override
    public void onEvent(final long number, final DirectBuffer buffer, final int offset, final int length) {
        feed.onEvent(
                buffer.getLong(offset + Messages.TYPE),
                buffer.getLong(offset + Messages.RESTING_ID),
                buffer.getLong(offset + Messages.PRICE),
                buffer.getLong(offset + Messages.QUANTITY));
    }

    @Override
    public void onEventsMissed(final long firstNumber, final long lastNumber) {
        throw new IllegalStateException("the feed has a gap: first=" + firstNumber + ", last=" + lastNumber);
    }

    @Override
    public void onSessionLost() {
        throw new IllegalStateException("the feed has ended, because the cluster has evicted the session");
    }

    @Override
    public void close() {
        client.close();
    }

    /** Starts a cluster of one node in the folder {@code data/orderbook}, sends three orders, and prints the feed until the last one expires. */
    public static void main(final String[] arguments) {
        final NodeConfig config = NodeConfig.builder()
                .clusterId(9)
                .nodeId(1)
                .members(new Member(1, "127.0.0.1", 7021, 8021))
                .dataDirectory(Path.of("data/orderbook"))
                .build();
        final boolean[] hasExpired = {false};
        final Feed printer = (type, restingId, price, quantity) -> {
            hasExpired[0] = type == Messages.EXPIRY;
            System.out.println((hasExpired[0] ? "expired: " : "traded: ") + quantity + " at " + price);
        };
        try (RaftNode node = RaftNode.launch(config, new OrderBook());
                Trader trader = new Trader(ClientConfig.builder().node(node), printer)) {
            trader.order(Messages.SELL, 101, 50, 1000);
            trader.order(Messages.SELL, 100, 30, 1000);
            trader.order(Messages.BUY, 102, 60, 1000);
            while (!hasExpired[0]) {
                trader.poll();
            }
        }
    }
}
