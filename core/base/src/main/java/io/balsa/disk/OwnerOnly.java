package io.balsa.disk;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;

/**
 * Creates files and directories that only their owner can access. Logs, snapshots and their copies contain all data of a service,
 * including the secrets of its users.
 *
 * <p>The mode is set by the call that creates the file, so no other user can open the file in between. Existing files and directories keep
 * their mode, except in {@link #enclose} and {@link #closeIfOpen}. A file system without POSIX modes applies its own defaults.
 *
 * <p>Threading: any thread.
 */
public final class OwnerOnly {
    private OwnerOnly() {}

    /** Creates a directory and its missing parents with mode 0700. Does nothing if the directory exists. */
    public static void createDirectories(final Path directory) throws IOException {
        Files.createDirectories(directory, mode(directory, "rwx------"));
    }

    /**
     * Creates a directory, or closes an existing one to the group and to others. It then protects files whose modes Balsa cannot choose, such
     * as those of RocksDB.
     *
     * @throws IOException if every user may still enter the directory, because it belongs to another user
     */
    public static Path enclose(final Path directory) throws IOException {
        createDirectories(directory);
        if (!hasModes(directory)) {
            return directory;
        }
        final Set<PosixFilePermission> found = Files.getPosixFilePermissions(directory);
        final Set<PosixFilePermission> ofOwner = PosixFilePermissions.fromString("rwx------");
        try {
            if (!ofOwner.containsAll(found)) {
                Files.setPosixFilePermissions(directory, ofOwner);
            }
        } catch (final FileSystemException e) {
            // A mounted volume often belongs to root, and admits this user through its group.
            if (found.contains(PosixFilePermission.OTHERS_EXECUTE)) {
                throw new IOException(
                        "every user could read the data in this folder, and its mode cannot be changed: folder="
                                + directory
                                + "; run chmod o-rwx as its owner, or name a folder that belongs to this user",
                        e);
            }
        }
        return directory;
    }

    /** Creates an empty file with mode 0600. Does nothing if the file exists. */
    public static void createFile(final Path file) throws IOException {
        open(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND).close();
    }

    /** Opens a file. If the options create the file, it gets mode 0600. */
    public static FileChannel open(final Path file, final OpenOption... options) throws IOException {
        return FileChannel.open(file, Set.of(options), mode(file, "rw-------"));
    }

    /** Replaces a file with a new one of mode 0600, and returns the stream that fills it. */
    public static OutputStream replace(final Path file) throws IOException {
        Files.deleteIfExists(file);
        return Channels.newOutputStream(open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
    }

    /**
     * Closes a directory to other users if everyone may read its lock file. Such a directory comes from an earlier release, or from a copy
     * that has not kept the modes. Access for a group alone is the choice of an operator, and stays.
     */
    static void closeIfOpen(final Path directory, final Path lockFile) {
        try {
            if (hasModes(lockFile)
                    && Files.getPosixFilePermissions(directory).contains(PosixFilePermission.OTHERS_EXECUTE)
                    && Files.getPosixFilePermissions(lockFile).contains(PosixFilePermission.OTHERS_READ)) {
                Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwx------"));
                Files.setPosixFilePermissions(lockFile, PosixFilePermissions.fromString("rw-------"));
            }
        } catch (final IOException e) {
            // The directory belongs to another user, or the mount fixes the modes. The node must still start.
        }
    }

    private static boolean hasModes(final Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }

    /** Returns whether this user may not enter a directory, or one of its parents. All files in it then seem to be missing. */
    public static boolean isClosed(final Path directory) {
        final Path parent = directory.toAbsolutePath().getParent();
        return Files.isDirectory(directory) ? !Files.isExecutable(directory) : parent != null && isClosed(parent);
    }

    private static FileAttribute<?>[] mode(final Path path, final String permissions) {
        if (!hasModes(path)) {
            return new FileAttribute<?>[0];
        }
        return new FileAttribute<?>[] {
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        };
    }
}
