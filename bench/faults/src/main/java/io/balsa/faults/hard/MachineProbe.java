package io.balsa.faults.hard;

import io.balsa.rig.Background;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Measures how slow the machine is outside the containers. That tells a busy machine from a slow system. Threading: one thread. */
public final class MachineProbe implements AutoCloseable {
    private static final long SLEEP_MS = 20;
    private static final long SYNC_PAUSE_MS = 200;

    private final CompletableFuture<Long> lateMs;
    private final CompletableFuture<Long> syncMs;
    private volatile boolean isClosed;

    /** @param folder on the disk that holds the disks of the servers */
    public MachineProbe(final Path folder) {
        lateMs = Background.supply(() -> longestMs(() -> sleep(SLEEP_MS), 0) - SLEEP_MS);
        syncMs = Background.supply(() -> longestMs(() -> sync(folder.resolve("probe")), SYNC_PAUSE_MS));
    }

    /** Repeats a step, and returns its longest time without the collections of this JVM. */
    private long longestMs(final Runnable step, final long pauseMs) {
        long longestMs = 0;
        while (!isClosed) {
            final long beginMs = ownMs();
            step.run();
            longestMs = Math.max(longestMs, ownMs() - beginMs);
            sleep(pauseMs);
        }
        return longestMs;
    }

    private static long ownMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime())
                - ManagementFactory.getGarbageCollectorMXBeans().stream()
                        .mapToLong(GarbageCollectorMXBean::getCollectionTime)
                        .sum();
    }

    private static void sleep(final long ms) {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(ms));
    }

    private static void sync(final Path file) {
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rwd")) {
            out.write(0);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends the measurement, and describes its worst cases. */
    public String finish() {
        close();
        return "the machine was up to " + lateMs.join() + " ms late, and synced in up to " + syncMs.join() + " ms";
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
