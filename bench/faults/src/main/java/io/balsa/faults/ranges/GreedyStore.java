package io.balsa.faults.ranges;

import static io.balsa.faults.ranges.Texts.bytes;

import io.balsa.faults.hard.GreedyClient;
import io.balsa.ranges.RangeStore;
import io.balsa.ranges.Transaction;
import io.balsa.simulation.SimRandom;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;

/** A client with many open transactions. They do not conflict, so only the load can make them fail. */
record GreedyStore(RangeStore store) implements GreedyClient {
    private static final int OPEN_CALLS = 16;
    private static final int KEYS = 4_000;
    private static final int READ_KEYS = 4;
    private static final String PREFIX = "greed/";
    private static final byte[] END = bytes(PREFIX + "~");

    /** Deletes the keys of all greedy clients. */
    static void clear(final Transaction tx) {
        tx.clear(bytes(PREFIX), END);
    }

    @Override
    public CompletableFuture<?> send(final Demand demand, final SimRandom random) {
        final String key = PREFIX + random.below(KEYS);
        // RocksDB would compress zeros to nothing.
        final byte[] value = new byte[demand == Demand.LONG_WRITES ? LONG_BYTES : Long.BYTES];
        new SplittableRandom(random.nextLong()).nextBytes(value);
        return store.runAsync(tx -> {
            if (demand != Demand.LONG_READS) {
                tx.put(bytes(demand == Demand.LONG_WRITES ? key : key + "/short"), value);
            }
            return demand == Demand.LONG_READS || demand == Demand.WRITES_WITH_LONG_REPLIES
                    ? tx.withoutConflicts().scanAsync(bytes(key), END, 2 * READ_KEYS)
                    : CompletableFuture.completedFuture(List.of());
        });
    }

    @Override
    public int mostOpenCalls() {
        return OPEN_CALLS;
    }

    @Override
    public void close() {
        store.close();
    }
}
