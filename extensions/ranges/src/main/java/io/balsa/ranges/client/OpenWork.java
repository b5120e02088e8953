package io.balsa.ranges.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
    private volatile @Nullable Throwable failure;

    OpenWork(final StoreClient client) {
        this.client = client;
    }

    /** Returns the future of a read for the function. */
    <T extends @Nullable Object> CompletableFuture<T> deliver(final CompletableFuture<T> read) {
        final Stage<T> stage = add(new Stage<>(true));
        // The call may have been stopped since the read was sent.
        final Throwable earlier = failure;
        if (earlier != null) {
            stage.completeExceptionally(earlier);
        }
        // This future also waits for the callbacks of futures that the function has combined, as with allOf.
        Futures.ignore(add(read.handle(
                (value, error) -> error == null ? stage.complete(value) : stage.completeExceptionally(error))));
        return stage;
    }

    private synchronized <F extends CompletableFuture<?>> F add(final F future) {
        if (futures.size() >= pruneAt) {
            open();
            pruneAt = FIRST_PRUNING + 2 * futures.size();
        }
        futures.add(future);
        return future;
    }

    /** Returns the open futures, and forgets the others unless they have failed unseen. */
    private synchronized List<CompletableFuture<?>> open() {
        final List<CompletableFuture<?>> open = new ArrayList<>();
        futures.removeIf(future -> {
            if (!future.isDone()) {
                open.add(future);
                return false;
            }
            return !isLostFailure(future);
        });
        return open;
    }

    private static boolean isLostFailure(final CompletableFuture<?> future) {
        return future instanceof OpenWork.Stage<?> stage
                && stage.isCompletedExceptionally()
                && !stage.isCancelled()
                && !stage.isWatched;
    }

    /**
     * Completes when all work has ended, and also the result of the function, if that is a future. Fails if some of this work has failed, and
     * the function has neither asked for its result nor added a further step.
     */
    CompletableFuture<?> await(final @Nullable Object result) {
        final CompletableFuture<?> returned =
                result instanceof CompletableFuture<?> future ? CompletableFuture.allOf(future) : Futures.done();
        return returned.thenCompose(none -> Futures.repeat(this::awaitOpen)).thenRun(this::throwLostFailure);
    }

    private CompletableFuture<Boolean> awaitOpen() {
        final List<CompletableFuture<?>> open = open();
        return open.isEmpty()
                ? CompletableFuture.completedFuture(false)
                : Futures.all(open).handle((none, error) -> true);
    }

    private synchronized void throwLostFailure() {
        for (final CompletableFuture<?> future : futures) {
            try {
                if (isLostFailure(future)) {
                    future.join();
                }
            } catch (final CompletionException e) {
                if (!(Futures.causeOf(e) instanceof Unneeded)) {
                    throw e;
                }
            }
        }
    }

    /** Fails the open reads, so that a function that waits for one continues. */
    void fail(final Throwable error) {
        failure = error;
        for (final CompletableFuture<?> future : open()) {
            if (future instanceof Stage<?> stage && stage.isRead) {
                stage.completeExceptionally(error);
            }
        }
    }

    /** The function may cancel a step that it no longer needs. Any other cancellation is a failure, and leaves the work incomplete. */
    private static final class Unneeded extends CancellationException {
        private static final long serialVersionUID = 1;
    }

    private final class Stage<T extends @Nullable Object> extends GuardedFuture<T> {
        private final boolean isRead;

        /** Whether the function gets its outcome, in a further step or by asking. */
        private volatile boolean isWatched;

        Stage(final boolean isRead) {
            super(client);
            this.isRead = isRead;
        }

        @Override
        public <U extends @Nullable Object> CompletableFuture<U> newIncompleteFuture() {
            isWatched = true;
            return add(new Stage<>(false));
        }

        /** The JDK's own minimal stage would hide its further steps. */
        @Override
        public CompletionStage<T> minimalCompletionStage() {
            return copy();
        }

        @Override
        public boolean cancel(final boolean mayInterrupt) {
            return completeExceptionally(new Unneeded()) || isCancelled();
        }

        @Override
        public T get(final long timeout, final TimeUnit unit)
                throws InterruptedException, ExecutionException, TimeoutException {
            try {
                return super.get(timeout, unit);
            } catch (final ExecutionException e) {
                isWatched = true;
                throw e;
            }
        }

        /** The JDK calls this for a stage that another future is composed or combined with. */
        @Override
        public CompletableFuture<T> toCompletableFuture() {
            isWatched = true;
            return this;
        }

        @Override
        void beforeWait() {
            super.beforeWait();
            isWatched = true;
        }
    }
}
