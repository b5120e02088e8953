package io.balsa.rocksdb;

import io.balsa.statemachine.ResponseWriter;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Phaser;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import org.rocksdb.RocksDB;
import org.rocksdb.Snapshot;

/** Answers queries from snapshots of RocksDB, on the reader threads. The node limits the number of open answers. */
final class ParallelReads implements AutoCloseable {
    private final RocksDB rocks;
    private final Set<Snapshot> views = ConcurrentHashMap.newKeySet();
    private final Executor threads;
    /** Has one party until {@link #close}, and one for each answer that the threads have accepted. */
    private final Phaser users = new Phaser(1);

    private volatile boolean isClosing;

    ParallelReads(final RocksDB rocks, final Executor threads) {
        this.rocks = rocks;
        this.threads = threads;
    }

    private void execute(final Runnable answer) {
        if (isClosing || users.register() < 0) {
            throw new RejectedExecutionException("the state was closed or replaced");
        }
        threads.execute(() -> {
            try {
                answer.run();
            } finally {
                users.arriveAndDeregister();
            }
        });
    }

    void answer(final ResponseWriter response, final BiConsumer<Snapshot, ResponseWriter> answer) {
        final Snapshot view = rocks.getSnapshot();
        views.add(view);
        response.later(this::execute, late -> {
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
        isClosing = true;
        users.awaitAdvance(users.arriveAndDeregister());
        // The answers of these views still wait in the node. They never run, because the executor rejects them.
        views.forEach(rocks::releaseSnapshot);
        views.clear();
    }
}
