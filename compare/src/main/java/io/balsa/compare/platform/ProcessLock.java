package io.balsa.compare.platform;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A lock file. A process holds the lock until it calls {@code close} or ends.
 *
 * <p>A process id in a file would not be enough: if containers or machines share the folder, each has its own process ids.
 */
public final class ProcessLock implements AutoCloseable {
    /**
     * The files that this process has open. It must not open one of them again: closing any descriptor of a file releases the process's
     * lock. This map also keeps the garbage collector from closing a channel.
     */
    private static final Map<Path, ProcessLock> OPEN = new HashMap<>();

    private final Path file;
    private final FileChannel channel;

    private ProcessLock(final Path file) throws IOException {
        this.file = file;
        channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    /** Takes the lock. Returns {@code null} if another process, or another part of this process, holds it. */
    public static @Nullable ProcessLock tryTake(final Path file) throws IOException {
        return acquire(file, false);
    }

    /** Takes the lock. Waits if another process holds it. */
    public static ProcessLock take(final Path file) throws IOException {
        final ProcessLock lock = acquire(file, true);
        if (lock == null) {
            throw new IOException("this process already holds the lock: file=" + file);
        }
        return lock;
    }

    private static @Nullable ProcessLock acquire(final Path file, final boolean waits) throws IOException {
        final Path real = file.resolveSibling("").toRealPath().resolve(file.getFileName());
        final ProcessLock lock;
        synchronized (OPEN) {
            if (OPEN.containsKey(real)) {
                return null;
            }
            lock = new ProcessLock(real);
            OPEN.put(real, lock);
        }
        boolean isTaken = false;
        try {
            isTaken = (waits ? lock.channel.lock() : lock.channel.tryLock()) != null;
            return isTaken ? lock : null;
        } finally {
            if (!isTaken) {
                lock.close();
            }
        }
    }

    @Override
    public void close() throws IOException {
        synchronized (OPEN) {
            OPEN.remove(file, this);
            channel.close();
        }
    }
}
