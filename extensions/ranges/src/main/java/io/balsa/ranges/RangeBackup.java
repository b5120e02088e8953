package io.balsa.ranges;

import io.balsa.ranges.backup.BackupReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * What a backup contains; see {@link RangeStore#backup}.
 *
 * @param version its moment, as in {@link KeyReader#version}. A restored store continues above it
 * @param keys number of keys
 * @param bytes length of all keys and values
 */
public record RangeBackup(long version, long keys, long bytes) {
    /**
     * Reads a whole backup, and checks its checksums. Needs no store.
     *
     * @param progress gets a line of text about once a second, on the calling thread
     * @throws IOException if the backup is incomplete, damaged or not readable
     */
    public static RangeBackup verify(final Path folder, final Consumer<String> progress) throws IOException {
        return new BackupReader(folder, progress).verify();
    }
}
