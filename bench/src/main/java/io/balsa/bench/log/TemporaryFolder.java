package io.balsa.bench.log;

import io.balsa.compare.platform.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A temporary directory below {@code java.io.tmpdir}. That property therefore selects the disk to measure. The owner deletes
 * the directory. If the JVM is interrupted, a shutdown hook deletes it.
 *
 * <p>Threading: one owner.
 */
public final class TemporaryFolder implements AutoCloseable {
    /** Number of attempts to delete the directory. Other threads keep running while the JVM shuts down, and may add files. */
    private static final int MOST_TRIES = 100;

    /** On Linux, files in this directory are in memory. */
    private static final Path MEMORY = Path.of("/dev/shm");

    private final Path path;
    private final Thread hook = new Thread(this::deleteAtLast, "bench-folder-shutdown");

    /**
     * Creates an empty directory.
     *
     * @param name start of the directory's name
     * @throws IOException if it cannot be created
     */
    public TemporaryFolder(final String name) throws IOException {
        this(Files.createTempDirectory(name));
    }

    private TemporaryFolder(final Path path) {
        this.path = path;
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Creates a directory in memory, if the system supports this. Use it for benchmarks that must not depend on the speed of a disk. */
    public static TemporaryFolder inMemory(final String name) throws IOException {
        return Files.isWritable(MEMORY)
                ? new TemporaryFolder(Files.createTempDirectory(MEMORY, name))
                : new TemporaryFolder(name);
    }

    /** Returns the path. */
    public Path path() {
        return path;
    }

    /** Deletes the directory and its contents. */
    @Override
    public void close() throws IOException {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (final IllegalStateException e) {
            // The JVM is shutting down, and the hook deletes the directory.
            return;
        }
        FileTree.delete(path);
    }

    private void deleteAtLast() {
        for (int tries = 0; tries < MOST_TRIES && Files.exists(path); tries++) {
            try {
                FileTree.delete(path);
            } catch (final IOException e) {
                // Another thread added or deleted a file during this attempt. Try again.
                continue;
            }
        }
    }
}
