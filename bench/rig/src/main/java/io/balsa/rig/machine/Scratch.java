package io.balsa.rig.machine;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Set;

/**
 * The temporary folder of a machine, which only its owner can read. Its file {@code lock} is locked while the machine is in use. A killed
 * run leaves its folder behind, and the next run in that place deletes it.
 */
final class Scratch implements AutoCloseable {
    private static final String PREFIX = ".machine-";
    private static final String LOCK = "lock";

    /** The folders of this process. It must not open their locks again: closing any descriptor of a file releases the lock. */
    private static final Set<Path> OWN = new HashSet<>();

    private final Path path;
    private final FileChannel lock;

    Scratch(final Path place) throws IOException {
        synchronized (OWN) {
            deleteLeftovers(place);
            path = Files.createTempDirectory(place, PREFIX).toAbsolutePath().normalize();
            OWN.add(path.getFileName());
        }
        // The lock gets its name only when it is held, so that no other run takes this folder for a leftover.
        final Path next = path.resolve(LOCK + ".next");
        lock = FileChannel.open(next, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        lock.lock();
        Files.move(next, path.resolve(LOCK));
    }

    private static void deleteLeftovers(final Path place) throws IOException {
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(place, PREFIX + "*")) {
            for (final Path folder : folders) {
                if (!OWN.contains(folder.getFileName()) && isAbandoned(folder)) {
                    delete(folder);
                }
            }
        }
    }

    private static boolean isAbandoned(final Path folder) {
        try (FileChannel other = FileChannel.open(folder.resolve(LOCK), StandardOpenOption.WRITE)) {
            return !Files.isSymbolicLink(folder) && other.tryLock() != null;
        } catch (final IOException e) {
            // The folder belongs to another user, or is just being created or deleted.
            return false;
        }
    }

    Path path() {
        return path;
    }

    /** Deletes the folder. */
    @Override
    public void close() throws IOException {
        try (lock) {
            delete(path);
        }
    }

    /** Follows no link. Two runs may delete the same leftover at the same time. */
    static void delete(final Path file) throws IOException {
        if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(file)) {
                for (final Path entry : entries) {
                    delete(entry);
                }
            } catch (final NoSuchFileException e) {
                return;
            }
        }
        Files.deleteIfExists(file);
    }
}
