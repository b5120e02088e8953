package io.balsa.kv.tools.data;

import io.balsa.disk.Disk;
import io.balsa.kv.tools.ClusterException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Function;

/** A backup that exists only during a restore. Threading: stateless; blocks on the disk. */
final class TemporaryBackup {
    private TemporaryBackup() {}

    /**
     * Lets the writer create a backup, passes its path to the action, and then deletes the backup.
     *
     * @param place folder of the new cluster; the path of the backup is this path with the suffix
     */
    static <T> T with(
            final Disk disk,
            final Path place,
            final String suffix,
            final Consumer<Path> writer,
            final Function<Path, T> action) {
        final Path backup = place.resolveSibling(place.getFileName() + suffix);
        if (disk.isTaken(backup)) {
            throw new ClusterException(
                    "an earlier restore did not finish: file=" + backup + "; delete it and try again");
        }
        writer.accept(backup);
        try {
            return action.apply(backup);
        } finally {
            delete(disk, backup);
        }
    }

    private static void delete(final Disk disk, final Path backup) {
        try {
            disk.delete(backup);
        } catch (final IOException e) {
            throw new ClusterException("a temporary file cannot be deleted: file=" + backup + ", cause=" + e, e);
        }
    }
}
