package io.balsa.rocksdb;

import io.balsa.statemachine.ResponseWriter;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.rocksdb.RocksDB;
import org.rocksdb.Snapshot;

/** Answers queries from snapshots of RocksDB, on threads that start with the first such query. The node limits the number of open answers. */
final class ParallelReads implements AutoCloseable {
    private static final int THREADS = 8;

    private final RocksDB rocks;
    private final Set<Snapshot> views = ConcurrentHashMap.newKeySet();
    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS, task -> {
        final Thread thread = new Thread(task, "balsa-rocksdb-reader");
        thread.setDaemon(true);
        return thread;
    });

    ParallelReads(final RocksDB rocks) {
        this.rocks = rocks;
    }

    void answer(final ResponseWriter response, final BiConsumer<Snapshot, ResponseWriter> answer) {
        final Snapshot view = rocks.getSnapshot();
        views.add(view);
        response.later(threads, late -> {
            try {
                answer.accept(view, late);
            } finally {
                views.remove(view);
                rocks.releaseSnapshot(view);
            }
        });
    }

    /** Waits for all answers, even after an interrupt: a read of a closed database would crash the process. */
    @Override
    public void close() {
        threads.shutdown();
        boolean isInterrupted = false;
        while (!threads.isTerminated()) {
            try {
                threads.awaitTermination(1, TimeUnit.DAYS);
            } catch (final InterruptedException e) {
                isInterrupted = true;
            }
        }
        // The answers of these views still wait in the node. They never run, because the executor rejects them.
        views.forEach(rocks::releaseSnapshot);
        views.clear();
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
