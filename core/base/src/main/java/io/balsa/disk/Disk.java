package io.balsa.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The operations that Balsa needs from a file system.
 *
 * <p>Creating, renaming or deleting a file changes its directory. Such a change is durable only after {@link #syncDirectory}. The bytes of a
 * file are durable only after {@link DiskFile#force}.
 *
 * <p>Threading: safe for all threads. Errors: an {@link IOException} that names the file, or a {@link DiskFullException} if there is not
 * enough space.
 */
public interface Disk {
    /**
     * See {@link #tryOpenDirect}.
     *
     * @hidden only the node uses it
     */
    int DIRECT_ALIGNMENT = 4096;

    /** Creates a directory inside an existing one. Does nothing if the directory already exists. */
    void createDirectory(Path directory) throws IOException;

    /** Creates a directory and its missing parents, and makes them durable. Does nothing if the directory already exists. */
    default void createDirectories(final Path directory) throws IOException {
        final Path above = directory.toAbsolutePath().getParent();
        if (above == null || isDirectory(directory)) {
            return;
        }
        createDirectories(above);
        createDirectory(directory);
        syncDirectory(above);
    }

    /** Returns whether a file or directory exists. */
    boolean exists(Path path);

    /**
     * Returns whether a name is in use. Unlike {@link #exists}, this method also returns true for a symbolic link whose target is missing.
     */
    default boolean isTaken(final Path path) {
        return exists(path);
    }

    /** Returns whether the path exists and is a directory. */
    boolean isDirectory(Path path);

    /**
     * Returns a test for files that can be opened without harm. Opening a pipe or a device may block. Closing a file that this process
     * already has open releases its locks on that file.
     *
     * @hidden only the node uses it
     */
    default Predicate<Path> safeToOpen() {
        return path -> exists(path) && !isDirectory(path);
    }

    /** Returns the files and directories in a directory, sorted by name. */
    List<Path> list(Path directory) throws IOException;

    /** Creates an empty file and opens it. Fails if the file already exists. */
    DiskFile create(Path file) throws IOException;

    /** Opens a file for reading and writing. Fails if the file does not exist. */
    DiskFile open(Path file) throws IOException;

    /**
     * Opens an existing file for writes that bypass the page cache. Their offsets, lengths and memory addresses must be multiples of
     * {@link #DIRECT_ALIGNMENT}. Such a write waits for the device. A sync of the result covers only its own writes.
     *
     * @return null if the file cannot be opened in this way
     * @hidden only the node uses it
     */
    default @Nullable DiskFile tryOpenDirect(final Path file) {
        return null;
    }

    /** Opens a file only for reading, so the process needs no permission to write. Fails if the file does not exist. */
    DiskFile openToRead(Path file) throws IOException;

    /**
     * Opens a file only for reading and protects its content until the file is closed. The content then stays complete even if any process
     * {@linkplain #deleteInPieces deletes the file in pieces}. Fails if the file does not exist.
     */
    default DiskFile openToKeep(final Path file) throws IOException {
        return openToRead(file);
    }

    /** Returns whether a file has other names, that is, other hard links. */
    default boolean hasOtherNames(final Path file) throws IOException {
        return false;
    }

    /** Gives a file another name, a hard link. Fails if that name is in use. */
    default void link(final Path existing, final Path name) throws IOException {
        throw new IOException("the disk does not support hard links: file=" + name);
    }

    /** Returns the number of names of a file, or 0 if it is not known. */
    default int linkCount(final Path file) throws IOException {
        return 0;
    }

    /** Returns whether two existing names are known to be links to the same file. */
    default boolean isSameFile(final Path one, final Path other) throws IOException {
        return one.equals(other);
    }

    /** Deletes a file or an empty directory. Fails if it does not exist. */
    void delete(Path file) throws IOException;

    /**
     * Deletes a large file in small steps, so that syncs of other files do not wait long. Fails if the file does not exist.
     *
     * <p>The method first removes the name and syncs the directory. So a process that opens the file finds either the whole file or no
     * file. A process that already has the file open sees it become shorter, unless it used {@link #openToKeep}. The file may already have
     * other names, for example hard links in a backup. The content then stays complete under those names.
     */
    default void deleteInPieces(final Path file) throws IOException {
        delete(file);
    }

    /** Renames a file atomically, so other processes see either the old or the new state. Replaces the target if it exists. */
    void rename(Path from, Path to) throws IOException;

    /**
     * Returns whether {@link #rename} can replace a file that is open or mapped.
     *
     * @hidden only the node uses it
     */
    default boolean replacesOpenFiles() {
        return true;
    }

    /** Makes all creations, renames and deletions in a directory durable. */
    void syncDirectory(Path directory) throws IOException;

    /**
     * Syncs all directories above this one, so that the whole path is durable. An earlier process may have created these directories and
     * stopped before it synced them.
     */
    default void syncWayTo(final Path directory) throws IOException {
        final Path parent = directory.toAbsolutePath().getParent();
        if (parent != null) {
            syncWayTo(parent);
            syncDirectory(parent);
        }
    }

    /**
     * Returns a function that reports the free bytes on this directory's file system, or {@link Long#MAX_VALUE} if they are not known. Any
     * thread may call the function.
     */
    default LongSupplier freeBytes(final Path directory) {
        return () -> Long.MAX_VALUE;
    }

    /**
     * Returns a function that reports the free bytes that are available for overwriting files in this directory. A copy-on-write file
     * system needs free space even to overwrite existing bytes. On other file systems, the function returns {@link Long#MAX_VALUE}.
     */
    default LongSupplier roomToOverwrite(final Path directory) throws IOException {
        return () -> Long.MAX_VALUE;
    }

    /**
     * Locks {@code file} exclusively, until the lock is closed or the process ends.
     *
     * @param file lock file in an existing directory; created if it does not exist
     * @param holder text that identifies the process, for example a process id; it is padded with spaces and written to the file
     * @throws DiskLockedException if this or another process already holds the lock
     */
    DiskLock lock(Path file, String holder) throws IOException;
}
