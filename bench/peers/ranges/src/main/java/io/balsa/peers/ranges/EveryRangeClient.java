package io.balsa.peers.ranges;

import io.balsa.bench.peers.system.CallbackClient;
import io.balsa.ranges.RangeStore;
import java.util.concurrent.CompletableFuture;

/** A command of this client reads a key of every range, and then commits a write. Its answer shows that the whole store works. */
final class EveryRangeClient extends CallbackClient {
    private static final byte[] KEY = {'z'};

    private final RangeStore store;

    /** Takes over the client. */
    EveryRangeClient(final RangeStore store) {
        this.store = store;
    }

    @Override
    public boolean offer(final long tag) {
        final CompletableFuture<?>[] reads = store.ranges().stream()
                .map(range -> store.getAsync(range.from()))
                .toArray(CompletableFuture<?>[]::new);
        answerAfter(
                tag,
                CompletableFuture.allOf(reads)
                        .thenCompose(read -> store.runAsync(tx -> {
                            tx.put(KEY, KEY);
                            return CompletableFuture.completedFuture(true);
                        })));
        return true;
    }

    @Override
    public void close() {
        store.close();
    }
}
