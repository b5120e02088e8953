package io.balsa.ranges.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The reads of an attempt, and all futures that its function derives from them. The attempt ends only when they are complete. Otherwise a read
 * could reach the caller without a check, or half of the writes could commit.
 *
 * <p>Threading: any thread.
 */
final class OpenWork {
    private static final int FIRST_PRUNING = 32;

    private final StoreClient client;
    private final List<CompletableFuture<?>> futures = new ArrayList<>();
    private int pruneAt = FIRST_PRUNING;

    OpenWork(final StoreClient client) {
        this.client = client;
    }

    /** Returns the future of a read for the function. */
    <T extends @Nullable Object> CompletableFuture<T> deliver(final CompletableFuture<T> read) {
        final Stage<T> stage = add(new Stage<>(true));
        // This future also waits for the callbacks of futures that the function has combined, as with allOf.
        Futures.ignore(add(read.handle(
                (value, error) -> error == null ? stage.complete(value) : stage.completeExceptionally(error))));
        return stage;
    }

    private synchronized <F extends CompletableFuture<?>> F add(final F future) {
        if (futures.size() >= pruneAt) {
            pruneAt = FIRST_PRUNING + 2 * open().size();
        }
        futures.add(future);
        return future;
    }

    private synchronized List<CompletableFuture<?>> open() {
        futures.removeIf(CompletableFuture::isDone);
        return List.copyOf(futures);
    }

    /**
     * Completes when all work has ended, and also the result of the function, if that is a future. Fails if some of this work fails, and the
     * function has left no step that handles the failure.
     */
    CompletableFuture<?> await(final @Nullable Object result) {
        final CompletableFuture<?> returned =
                result instanceof CompletableFuture<?> future && (future instanceof Stage || !future.isDone())
                        ? CompletableFuture.allOf(future)
                        : Futures.done();
        return Futures.repeat(this::awaitOpen)
                .thenCompose(none -> returned)
                .thenCompose(none -> Futures.repeat(this::awaitOpen));
    }

    private CompletableFuture<Boolean> awaitOpen() {
        final List<CompletableFuture<?>> open = open();
        return open.isEmpty()
                ? CompletableFuture.completedFuture(false)
                : Futures.all(open).handle((none, error) -> {
                    for (final CompletableFuture<?> future : open) {
                        if (future instanceof Stage<?> stage && !stage.isContinued) {
                            stage.join();
                        }
                    }
                    return true;
                });
    }

    /** Fails the open reads, so that a function that waits for one continues. */
    void fail(final Throwable error) {
        for (final CompletableFuture<?> future : open()) {
            if (future instanceof Stage<?> stage && stage.isRead) {
                stage.completeExceptionally(error);
            }
        }
    }

    private final class Stage<T extends @Nullable Object> extends GuardedFuture<T> {
        private final boolean isRead;
        private volatile boolean isContinued;

        Stage(final boolean isRead) {
            super(client);
            this.isRead = isRead;
        }

        @Override
        public <U extends @Nullable Object> CompletableFuture<U> newIncompleteFuture() {
            isContinued = true;
            return add(new Stage<>(false));
        }
    }
}
