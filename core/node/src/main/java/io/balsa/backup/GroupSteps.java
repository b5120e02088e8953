package io.balsa.backup;

import io.balsa.client.ClientException;
import io.balsa.client.hosts.ToolEnvironment;
import io.balsa.disk.StorageException;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/** Runs a step for each of many groups or hosts, several at a time, because a step mostly waits for syncs. Reports the progress. This class is internal. */
public final class GroupSteps {
    private static final int THREADS = 8;
    private static final long TELL_SECONDS = 2;

    private GroupSteps() {}

    /** After a failure or an interruption, no further step begins. The failure is thrown when the running steps have ended. */
    public static void run(
            final Set<Integer> groupIds, final String kind, final Consumer<String> notes, final IntConsumer step) {
        final ExecutorService threads = ToolEnvironment.current().newThreads(THREADS);
        final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();
        final AtomicInteger doneCount = new AtomicInteger();
        groupIds.forEach(groupId -> threads.execute(() -> {
            try {
                if (failure.get() == null) {
                    step.accept(groupId);
                    doneCount.incrementAndGet();
                }
            } catch (final RuntimeException | Error e) {
                final String text = kind + " " + groupId + ": " + e.getMessage();
                failure.compareAndSet(
                        null,
                        e instanceof StorageException ? new StorageException(text, e) : new ClientException(text, e));
            }
        }));
        threads.shutdown();
        try {
            while (!threads.awaitTermination(TELL_SECONDS, TimeUnit.SECONDS)) {
                notes.accept(doneCount.get() + " of " + groupIds.size() + " " + kind + "s ...");
            }
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            failure.set(new ClientException("interrupted", e));
        } finally {
            end(threads);
        }
        final RuntimeException first = failure.get();
        if (first != null) {
            throw first;
        }
    }

    /** Waits even if this thread is interrupted, because the caller may next delete the folder in which the steps write. */
    private static void end(final ExecutorService threads) {
        threads.shutdownNow();
        boolean isInterrupted = false;
        while (!threads.isTerminated()) {
            try {
                threads.awaitTermination(TELL_SECONDS, TimeUnit.SECONDS);
            } catch (final InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
