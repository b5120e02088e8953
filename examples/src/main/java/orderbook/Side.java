package orderbook;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.StateHash;
import java.io.IOException;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The resting orders of the buyers or of the sellers, in one buffer: their number, then each id, price and quantity. The best order is last.
 * Orders at the same price trade in the order of their arrival.
 */
final class Side {
    static final int CAPACITY = 10_000;

    private static final int ROW = 3 * Long.BYTES;
    private static final int PRICE = 8;
    private static final int QUANTITY = 16;

    private final UnsafeBuffer rows = new UnsafeBuffer(new byte[offsetOf(CAPACITY)]);
    private final int sign;

    Side(final boolean buys) {
        sign = buys ? 1 : -1;
    }

    private static int offsetOf(final int row) {
        return Long.BYTES + row * ROW;
    }

    int count() {
        return (int) rows.getLong(0);
    }

    long id(final int row) {
        return rows.getLong(offsetOf(row));
    }

    long price(final int row) {
        return rows.getLong(offsetOf(row) + PRICE);
    }

    long quantity(final int row) {
        return rows.getLong(offsetOf(row) + QUANTITY);
    }

    /** Returns whether an order would trade at a price. Returns false for the row -1. */
    boolean accepts(final int row, final long price) {
        return row >= 0 && sign * price(row) >= sign * price;
    }

    /** Returns the row of an order, or -1. A large book would keep an index. */
    int find(final long id) {
        int row = count() - 1;
        while (row >= 0 && id(row) != id) {
            row--;
        }
        return row;
    }

    void add(final long id, final long price, final long quantity) {
        int row = count();
        while (accepts(row - 1, price)) {
            row--;
        }
        moveRows(row, 1);
        rows.putLong(offsetOf(row), id);
        rows.putLong(offsetOf(row) + PRICE, price);
        rows.putLong(offsetOf(row) + QUANTITY, quantity);
    }

    /** Takes a quantity from an order. Returns true if the order is gone. */
    boolean reduce(final int row, final long quantity) {
        final long rest = quantity(row) - quantity;
        rows.putLong(offsetOf(row) + QUANTITY, rest);
        if (rest == 0) {
            moveRows(row + 1, -1);
        }
        return rest == 0;
    }

    private void moveRows(final int first, final int distance) {
        rows.putBytes(offsetOf(first + distance), rows, offsetOf(first), (count() - first) * ROW);
        rows.putLong(0, count() + distance);
    }

    long hash(final long before) {
        return StateHash.mix(before, rows, 0, offsetOf(count()));
    }

    void save(final SnapshotSink sink) throws IOException {
        sink.write(rows, 0, offsetOf(count()));
    }

    void load(final SnapshotSource source) {
        source.read(rows, 0, Long.BYTES);
        source.read(rows, Long.BYTES, count() * ROW);
    }
}
