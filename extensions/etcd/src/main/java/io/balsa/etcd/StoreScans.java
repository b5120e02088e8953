package io.balsa.etcd;

import io.balsa.etcd.call.Status;
import io.balsa.etcd.call.StatusException;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs the work that reads the whole store: snapshots and hashes. Two scans run at a time, on threads of their own, so they need little
 * heap and delay no login. Further scans wait.
 *
 * <p>Threading: any thread.
 */
final class StoreScans implements AutoCloseable {
    /** Limit for the scans that wait, run, or keep a file for their client. */
    static final int MAX_SCANS = 64;

    private static final int THREADS = 2;

    private final HistoryHolds history;
    private final Semaphore places = new Semaphore(MAX_SCANS);
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            new DefaultThreadFactory("balsa-etcd-scans", true));

    /** The work of one call. It ends early if its thread is interrupted. */
    interface Scan {
        void run() throws IOException;
    }

    StoreScans(final HistoryHolds history) {
        this.history = history;
    }

    /**
     * Starts a scan as soon as the rights of its client are confirmed. So a client without rights takes no place from others.
     *
     * @param permission fails if the client may not start the scan
     * @param end the end of the call, which stops the scan and frees its place. If the scan fails or is refused, this future fails
     */
    void start(final CompletionStage<?> permission, final CompletableFuture<?> end, final Scan scan) {
        permission.thenRun(() -> enqueue(end, () -> run(end, scan))).whenComplete((done, failure) -> {
            if (failure != null) {
                end.completeExceptionally(failure);
            }
        });
    }

    private void enqueue(final CompletionStage<?> end, final Runnable work) {
        if (!places.tryAcquire()) {
            throw EtcdError.TOO_MANY_REQUESTS.exception();
        }
        final FutureTask<Boolean> task = new FutureTask<>(work, true);
        threads.execute(task);
        end.whenComplete((done, failure) -> {
            task.cancel(failure != null);
            threads.remove(task);
            places.release();
        });
    }

    private void run(final CompletableFuture<?> end, final Scan scan) {
        history.hold();
        try {
            scan.run();
        } catch (final RuntimeException e) {
            end.completeExceptionally(e);
        } catch (final IOException | Error e) {
            end.completeExceptionally(failure(e));
        } finally {
            history.release();
        }
    }

    /** Returns the error for the client of a scan that failed because of this node. */
    static StatusException failure(final Throwable cause) {
        return Status.INTERNAL
                .withDescription("balsa: cannot read the whole store: " + cause)
                .withCause(cause)
                .asRuntimeException();
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
