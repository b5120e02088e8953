package io.balsa.etcd;

import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs the parts of calls that block, on a few threads. A cancelled call leaves the queue at once, because the memory of its request is no
 * longer counted.
 *
 * <p>Threading: any thread.
 */
final class BlockingCalls implements AutoCloseable {
    static final int THREADS = 4;

    private final ThreadPoolExecutor threads;

    BlockingCalls(final String threadName) {
        threads = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                0,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                new DefaultThreadFactory(threadName, true),
                (task, pool) -> {
                    throw EtcdError.STOPPED.exception();
                });
    }

    /** Runs a task of the gateway itself. {@link #close} interrupts it. */
    void execute(final Runnable task) {
        threads.execute(task);
    }

    /** Runs a task without a further step; see {@link #submit(Supplier, Function)}. */
    <A> CompletableFuture<A> submit(final Supplier<A> task) {
        return submit(task, CompletableFuture::completedFuture);
    }

    /**
     * Runs a task, and then a step that does not block. Cancelling the result discards the task if it still waits.
     *
     * @throws io.balsa.etcd.call.StatusException if the gateway has stopped
     */
    <T, A> CompletableFuture<A> submit(final Supplier<T> task, final Function<T, CompletionStage<A>> next) {
        final CompletableFuture<Supplier<T>> start = new CompletableFuture<>();
        final CompletableFuture<A> result = start.thenApply(Supplier::get).thenCompose(next);
        final Runnable queued = () -> start.complete(task);
        threads.execute(queued);
        final CompletionStage<A> end = result;
        end.whenComplete((answer, failure) -> threads.remove(queued));
        return result;
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
