package io.balsa.peers.ranges;

import io.balsa.bench.load.YcsbMix;
import io.balsa.bench.peers.system.CallbackClient;
import io.balsa.bench.peers.system.StoreLoad;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Transaction;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Sends a workload of YCSB. A read is a plain get, and every other operation is a transaction. */
final class YcsbClient extends CallbackClient {
    private static final System.Logger LOG = System.getLogger(YcsbClient.class.getName());

    private final RangeStore store;
    private final Table table;
    private final YcsbMix mix;
    private final SplittableRandom random = new SplittableRandom(0);
    private final Queue<Long> inserted = new ConcurrentLinkedQueue<>();

    /** Takes over the client. */
    YcsbClient(final RangeStore store, final StoreLoad load, final int valueBytes) {
        this.store = store;
        table = Table.records(valueBytes);
        mix = new YcsbMix(load.kind().letter(), load.keys());
    }

    @Override
    public boolean offer(final long tag) {
        for (Long done = inserted.poll(); done != null; done = inserted.poll()) {
            mix.onInserted(done);
        }
        final YcsbMix.Action action = mix.action(random);
        answerAfter(tag, send(action, mix.record(action, random)));
        return true;
    }

    private CompletableFuture<?> send(final YcsbMix.Action action, final long record) {
        final byte[] key = table.key(record);
        return switch (action) {
            case READ -> store.getAsync(key).thenAccept(value -> checkValue(record, value));
            case UPDATE -> store.runAsync(tx -> put(tx, key, record));
            case INSERT -> store.runAsync(tx -> put(tx, key, record)).thenRun(() -> inserted.add(record));
            case READ_MODIFY_WRITE ->
                store.runAsync(tx -> tx.getAsync(key)
                        .thenAccept(value -> checkValue(record, value))
                        .thenCompose(checked -> put(tx, key, record)));
            case SCAN -> {
                final int length = YcsbMix.scanLength(random);
                yield store.runAsync(tx -> tx.scanAsync(key, table.end(), length))
                        .thenAccept(rows -> checkValue(
                                record, rows.isEmpty() ? null : rows.get(0).getValue()));
            }
        };
    }

    private CompletableFuture<Boolean> put(final Transaction tx, final byte[] key, final long record) {
        tx.put(key, table.values().apply(record));
        return CompletableFuture.completedFuture(true);
    }

    private static void checkValue(final long record, final byte @Nullable [] value) {
        if (value == null || ByteBuffer.wrap(value).getLong() != record) {
            throw new IllegalStateException("a read did not return the value of its key: record=" + record);
        }
    }

    @Override
    public void close() {
        LOG.log(Level.INFO, RangesSystem.describe(store));
        store.close();
    }
}
