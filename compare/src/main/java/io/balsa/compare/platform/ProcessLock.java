package io.balsa.compare.platform;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/**
 * A lock file. A process holds the lock until it calls {@code close} or ends.
 *
 * <p>A process id in a file would not be enough: if containers or machines share the folder, each has its own process ids.
 */
public final class ProcessLock implements AutoCloseable {
    private final FileChannel channel;

    private ProcessLock(final FileChannel channel) {
        this.channel = channel;
    }

    /** Takes the lock. Returns {@code null} if another process, or another part of this process, holds it. */
    public static @Nullable ProcessLock tryTake(final Path file) throws IOException {
        final FileChannel channel = open(file);
        try {
            if (channel.tryLock() != null) {
                return new ProcessLock(channel);
            }
        } catch (final OverlappingFileLockException e) {
            channel.close();
            return null;
        }
        channel.close();
        return null;
    }

    /** Takes the lock. Waits if another process holds it. */
    public static ProcessLock take(final Path file) throws IOException {
        final FileChannel channel = open(file);
        channel.lock();
        return new ProcessLock(channel);
    }

    private static FileChannel open(final Path file) throws IOException {
        return FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }
}
