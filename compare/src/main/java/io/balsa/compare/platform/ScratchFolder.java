package io.balsa.compare.platform;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * A temporary directory of a run, such as for the data of its nodes, or for its copy of a jar.
 *
 * <pre>
 *   .nodes-N/       the data
 *   .nodes-N.lock   held by the run for as long as it lasts
 * </pre>
 *
 * <p>A run that is killed leaves the folder and its lock file behind. The next run in the same place deletes every folder whose lock is
 * free.
 */
public final class ScratchFolder implements AutoCloseable {
    private static final String PREFIX = ".nodes-";
    private static final String LOCK = ".lock";

    private final Path path;
    private final Path lockFile;
    private final ProcessLock lock;

    private ScratchFolder(final Path lockFile, final ProcessLock lock) {
        path = folderOf(lockFile);
        this.lockFile = lockFile;
        this.lock = lock;
    }

    /**
     * Creates a folder, and deletes the folders that killed runs have left behind.
     *
     * @param place the parent directory
     * @throws IOException if the folder cannot be created
     */
    public static ScratchFolder create(final Path place) throws IOException {
        removeLeftovers(place);
        // Take the lock before creating the folder. Another run deletes every folder whose lock is free.
        while (true) {
            final Path file =
                    Files.createTempFile(place, PREFIX, LOCK).toAbsolutePath().normalize();
            final ProcessLock lock = ProcessLock.tryTake(file);
            if (lock != null) {
                final ScratchFolder folder = new ScratchFolder(file, lock);
                // Only the owner can read a temporary directory. This one may hold private keys.
                Files.move(Files.createTempDirectory(place, PREFIX), folder.path);
                return folder;
            }
        }
    }

    /** Creates a folder that lasts until this process ends. The caller marks each of its files with {@code deleteOnExit}. */
    public static Path untilExit(final Path place) throws IOException {
        final ScratchFolder folder = create(place);
        folder.lockFile.toFile().deleteOnExit();
        folder.path.toFile().deleteOnExit();
        return folder.path;
    }

    private static void removeLeftovers(final Path place) throws IOException {
        final List<Path> lockFiles;
        try (Stream<Path> entries = Files.list(place)) {
            lockFiles = entries.filter(entry -> entry.getFileName().toString().startsWith(PREFIX)
                            && entry.getFileName().toString().endsWith(LOCK))
                    .filter(Files::isWritable) // Other users may share the place.
                    .toList();
        }
        for (final Path file : lockFiles) {
            final ProcessLock lock = ProcessLock.tryTake(file);
            if (lock != null) {
                new ScratchFolder(file, lock).close();
            }
        }
    }

    private static Path folderOf(final Path lockFile) {
        final String name = lockFile.getFileName().toString();
        return lockFile.resolveSibling(name.substring(0, name.length() - LOCK.length()));
    }

    /** Returns the path. */
    public Path path() {
        return path;
    }

    /** Deletes the folder and its contents. */
    @Override
    public void close() throws IOException {
        try (lock) {
            FileTree.delete(path);
            Files.deleteIfExists(lockFile);
        }
    }
}
