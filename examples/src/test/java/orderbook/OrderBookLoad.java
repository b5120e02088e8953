package orderbook;

import io.balsa.bench.workload.Operation;
import io.balsa.bench.workload.Workload;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Sellers and buyers take turns around one price. One subscriber times the trades. */
public final class OrderBookLoad implements Workload {
    private static final long LIFETIME_MS = 20;

    private final UnsafeBuffer command = new UnsafeBuffer(new byte[Messages.ORDER_LENGTH]);

    @Override
    public List<String> kinds() {
        return List.of("sell", "buy");
    }

    @Override
    public int next(final Operation operation) {
        final int kind = (int) (operation.number() % 2);
        final long type = kind == 0 ? Messages.SELL : Messages.BUY;
        final long price = operation.random().nextLong(99, 102);
        operation.command(command, 0, Messages.order(command, type, operation.number(), price, 10, LIFETIME_MS));
        return kind;
    }

    @Override
    public int subscribers() {
        return 1;
    }

    @Override
    public void subscribe(final Operation operation) {
        operation.command(command, 0, Messages.subscription(command));
    }

    /** The reference of a trade is the number of the operation that caused it. */
    @Override
    public long onEvent(final DirectBuffer buffer, final int offset, final int length) {
        return buffer.getLong(offset + Messages.TYPE) == Messages.TRADE
                ? buffer.getLong(offset + Messages.REFERENCE)
                : UNTIMED;
    }
}
