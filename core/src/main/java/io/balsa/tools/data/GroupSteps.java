package io.balsa.tools.data;

import io.balsa.tools.ClusterException;
import java.io.PrintWriter;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Runs a step for each of many groups, several at a time, because a step mostly waits for syncs. Reports the progress. */
final class GroupSteps {
    private static final int THREADS = 8;
    private static final long TELL_SECONDS = 2;

    private GroupSteps() {}

    /** After a failure, no further step begins. The failure is thrown when the running steps have ended. */
    static void run(final Set<Integer> groupIds, final PrintWriter err, final IntConsumer step) {
        final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        final AtomicReference<@Nullable ClusterException> failure = new AtomicReference<>();
        final AtomicInteger doneCount = new AtomicInteger();
        groupIds.forEach(groupId -> threads.execute(() -> {
            try {
                if (failure.get() == null) {
                    step.accept(groupId);
                    doneCount.incrementAndGet();
                }
            } catch (final RuntimeException | Error e) {
                failure.compareAndSet(null, new ClusterException("group " + groupId + ": " + e.getMessage(), e));
            }
        }));
        threads.shutdown();
        try {
            while (!threads.awaitTermination(TELL_SECONDS, TimeUnit.SECONDS)) {
                err.println(doneCount.get() + " of " + groupIds.size() + " groups ...");
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            failure.set(new ClusterException("interrupted", e));
        }
        final ClusterException first = failure.get();
        if (first != null) {
            throw first;
        }
    }
}
