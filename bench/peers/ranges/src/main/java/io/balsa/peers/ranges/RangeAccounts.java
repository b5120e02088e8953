package io.balsa.peers.ranges;

import io.balsa.bench.peers.system.Account;
import io.balsa.bench.peers.system.Bank;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Snapshot;
import io.balsa.ranges.Transaction;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;

/** The accounts in the range store. */
final class RangeAccounts implements Bank.Accounts {
    private static final System.Logger LOG = System.getLogger(RangeAccounts.class.getName());

    private static final int PAGE = 10_000;

    private final Table table = Table.accounts();
    private final List<RangeStore> stores;
    private final AtomicIntegerArray outstanding;
    private final IntConsumer onRanges;
    private final AtomicLong retries = new AtomicLong();

    /**
     * Takes over the clients. Each transfer goes to the one with the fewest outstanding transfers.
     *
     * @param onRanges receives the number of ranges at each check
     */
    RangeAccounts(final List<RangeStore> stores, final IntConsumer onRanges) {
        this.onRanges = onRanges;
        this.stores = stores;
        outstanding = new AtomicIntegerArray(stores.size());
    }

    static byte[] encode(final Account account) {
        return ByteBuffer.allocate(2 * Long.BYTES)
                .putLong(account.balance())
                .putLong(account.bookings())
                .array();
    }

    private static Account decode(final byte[] value) {
        final ByteBuffer fields = ByteBuffer.wrap(value);
        return new Account(fields.getLong(0), fields.getLong(Long.BYTES));
    }

    @Override
    public CompletableFuture<?> transfer(final int from, final int to, final long amount) {
        retries.decrementAndGet();
        final int client = leastBusy();
        outstanding.incrementAndGet(client);
        return stores.get(client)
                .runAsync(tx -> {
                    retries.incrementAndGet();
                    return CompletableFuture.allOf(book(tx, table.key(from), -amount), book(tx, table.key(to), amount));
                })
                .whenComplete((_, _) -> outstanding.decrementAndGet(client));
    }

    private int leastBusy() {
        int least = 0;
        for (int client = 1; client < stores.size(); client++) {
            least = outstanding.get(client) < outstanding.get(least) ? client : least;
        }
        return least;
    }

    private static CompletableFuture<Void> book(final Transaction tx, final byte[] key, final long amount) {
        return tx.getAsync(key)
                .thenAccept(value -> tx.put(
                        key,
                        encode(decode(Objects.requireNonNull(value, "an account is missing"))
                                .book(amount))));
    }

    @Override
    public Account sum() {
        final RangeStore store = stores.getFirst();
        LOG.log(Level.INFO, "retries=" + retries + ", " + RangesSystem.describe(store));
        onRanges.accept(store.ranges().size());
        Account sum = new Account(0, 0);
        try (Snapshot snapshot = store.snapshot()) {
            List<Map.Entry<byte[], byte[]>> page = snapshot.scan(table.first(), table.end(), PAGE);
            while (!page.isEmpty()) {
                sum = page.stream().map(row -> decode(row.getValue())).reduce(sum, Account::plus);
                final byte[] last = page.get(page.size() - 1).getKey();
                page = snapshot.scan(Arrays.copyOf(last, last.length + 1), table.end(), PAGE);
            }
        }
        return sum;
    }

    @Override
    public void close() {
        stores.forEach(RangeStore::close);
    }
}
