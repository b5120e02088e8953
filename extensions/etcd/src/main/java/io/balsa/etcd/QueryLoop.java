package io.balsa.etcd;

import io.balsa.client.ReadMode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Sends one query after another. Neither the stack nor a chain of futures grows with their number, and no response is kept.
 *
 * <p>Threading: the reader is called by one thread at a time, which it must not block.
 */
final class QueryLoop {
    private final StoreAccess access;
    private final ReadMode mode;
    private final Reader reader;
    private final CompletableFuture<Void> done = new CompletableFuture<>();

    /** Chooses the queries. An exception ends the loop. */
    interface Reader {
        /** Returns the next query, or null after the last one. */
        byte @Nullable [] nextQuery();

        void onResponse(byte[] response);
    }

    private QueryLoop(final StoreAccess access, final ReadMode mode, final Reader reader) {
        this.access = access;
        this.mode = mode;
        this.reader = reader;
    }

    /** Completes when the reader has no more queries. */
    static CompletableFuture<Void> run(final StoreAccess access, final ReadMode mode, final Reader reader) {
        final QueryLoop loop = new QueryLoop(access, mode, reader);
        loop.advance();
        return loop.done;
    }

    private void advance() {
        try {
            for (byte[] query = reader.nextQuery(); query != null; query = reader.nextQuery()) {
                final CompletableFuture<Void> step = access.query(query, mode).thenAccept(reader::onResponse);
                if (!step.isDone() || step.isCompletedExceptionally()) {
                    final CompletionStage<Void> later = step;
                    later.thenRun(this::advance).exceptionally(this::fail);
                    return;
                }
            }
            done.complete(null);
        } catch (final RuntimeException | Error e) {
            fail(e);
        }
    }

    private @Nullable Void fail(final Throwable failure) {
        done.completeExceptionally(failure);
        return null;
    }
}
