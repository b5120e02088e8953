package io.balsa.ranges.backup;

import io.balsa.ranges.RangeBackup;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.agrona.LangUtil;
import org.jspecify.annotations.Nullable;

/** One pass over the parts of a backup, a few parts at a time. It counts their entries, and reports its progress. */
final class PartWork {
    private static final int THREADS = 4;

    @FunctionalInterface
    interface Step {
        void run(int part) throws IOException;
    }

    private final AtomicInteger nextPart = new AtomicInteger();
    private final AtomicInteger doneParts = new AtomicInteger();
    private final AtomicLong keys = new AtomicLong();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    /** Counts entries that are done. It also ends the calling step if another one has failed. */
    void count(final List<Map.Entry<byte[], byte[]>> entries) {
        if (failure.get() != null) {
            throw new CancellationException();
        }
        keys.addAndGet(entries.size());
        bytes.addAndGet(entries.stream()
                .mapToLong(entry -> entry.getKey().length + entry.getValue().length)
                .sum());
    }

    RangeBackup counted(final long version) {
        return new RangeBackup(version, keys.get(), bytes.get());
    }

    /** Returns or throws only after all steps have ended. */
    void run(final String name, final int partCount, final Consumer<String> progress, final Step step)
            throws IOException {
        final CountDownLatch ended = new CountDownLatch(THREADS);
        for (int i = 0; i < THREADS; i++) {
            new Thread(() -> work(partCount, step, ended), "balsa-ranges-backup").start();
        }
        boolean isInterrupted = false;
        do {
            try {
                if (!ended.await(1, TimeUnit.SECONDS) && failure.get() == null) {
                    progress.accept(
                            name + ": parts=" + doneParts + " of " + partCount + ", keys=" + keys + ", bytes=" + bytes);
                }
            } catch (final InterruptedException e) {
                isInterrupted = true;
                failure.compareAndSet(null, new InterruptedIOException("interrupted while " + name));
            } catch (final RuntimeException | Error e) {
                failure.compareAndSet(null, e);
            }
        } while (ended.getCount() > 0);
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
        final Throwable error = failure.get();
        if (error != null) {
            LangUtil.rethrowUnchecked(error);
        }
    }

    private void work(final int partCount, final Step step, final CountDownLatch ended) {
        try {
            for (int part = nextPart.getAndIncrement();
                    part < partCount && failure.get() == null;
                    part = nextPart.getAndIncrement()) {
                step.run(part);
                doneParts.incrementAndGet();
            }
        } catch (final IOException | RuntimeException | Error e) {
            failure.compareAndSet(null, e);
        } finally {
            ended.countDown();
        }
    }
}
