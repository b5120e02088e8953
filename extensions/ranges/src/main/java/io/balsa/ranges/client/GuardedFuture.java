package io.balsa.ranges.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/** A future for callers. It refuses an endless wait on a thread that delivers the answers, which would stop all calls and timeouts for good. */
class GuardedFuture<T extends @Nullable Object> extends CompletableFuture<T> {
    private final StoreClient client;

    GuardedFuture(final StoreClient client) {
        this.client = client;
    }

    @Override
    public <U extends @Nullable Object> CompletableFuture<U> newIncompleteFuture() {
        return new GuardedFuture<>(client);
    }

    @Override
    public T join() {
        beforeWait();
        return super.join();
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
        beforeWait();
        return super.get();
    }

    void beforeWait() {
        if (!isDone()) {
            client.checkMayBlock();
        }
    }
}
