package io.balsa.disk;

import java.nio.file.Path;

/** The format version in every file of a data directory. A release of Balsa rejects a file of another version instead of misreading it. */
public final class StorageFormat {
    /** Format version that this release reads and writes, in all files. */
    public static final int VERSION = 1;

    private StorageFormat() {}

    /**
     * Checks that this release supports the format of a file.
     *
     * @throws StorageException if it does not; the message names the file and both versions
     */
    public static void check(final Path file, final int found) {
        if (found != VERSION) {
            throw new StorageException("unknown format version: file=" + file + ", expected=" + VERSION + ", found="
                    + found + "; start the node with the version of Balsa that wrote this directory");
        }
    }
}
