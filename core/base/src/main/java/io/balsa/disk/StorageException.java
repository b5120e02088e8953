package io.balsa.disk;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The data directory cannot be used, or can no longer be used. The directory may be damaged, belong to another node or be on a full disk.
 * Or a read, write or sync has failed.
 *
 * <p>The message is one line. It names file, offset, expected value and found value if they are known, and says what to do.
 */
public final class StorageException extends RuntimeException {
    private final String finding;
    private final boolean damage;

    /** Creates an exception without a cause. */
    public StorageException(final String message) {
        this(message, null);
    }

    /** Creates an exception for an error of the file system. */
    public StorageException(final String message, final @Nullable Throwable cause) {
        this(message, message, cause, false);
    }

    private StorageException(
            final String message, final String finding, final @Nullable Throwable cause, final boolean damage) {
        super(message, cause);
        this.finding = finding;
        this.damage = damage;
    }

    static StorageException ofDamage(final String finding, final String wayOut, final @Nullable Throwable cause) {
        return new StorageException(finding + "; " + wayOut, finding, cause, true);
    }

    /**
     * Returns the description of the damage, without the advice for the node's operator. Use it for files that do not belong to a node,
     * because the advice does not apply to them. If the exception is not about damage, returns the whole message.
     */
    public String finding() {
        return finding;
    }

    /**
     * Returns whether bytes or files are lost. Returns false if the files are only inaccessible, belong to another node or have another
     * version.
     */
    public boolean isDamage() {
        return damage;
    }

    /**
     * Returns the exception for an error of the file system. The message says what to do.
     *
     * @param what the failed operation, for example {@code hard state cannot be created}
     */
    public static StorageException of(final String what, final Path path, final IOException e) {
        if (e instanceof DiskFullException) {
            return new StorageException(
                    "disk is full: " + what + ", path=" + path + "; make room on that disk, and try again", e);
        }
        if (e instanceof MappingRefusedException) {
            return new StorageException(
                    what + ": path=" + path + ", reason=" + e.getMessage()
                            + "; use a file system that maps files into memory, such as ext4 or xfs",
                    e);
        }
        return new StorageException(
                what + ": path=" + path + ", reason=" + e.getClass().getSimpleName() + ": " + e.getMessage()
                        + "; check that the disk works, that the user who runs the node has write access, and"
                        + " that the process may open enough files (ulimit -n)",
                e);
    }
}
