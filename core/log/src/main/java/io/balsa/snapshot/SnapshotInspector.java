package io.balsa.snapshot;

import io.balsa.disk.Disk;
import io.balsa.disk.SnapshotRecord;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Reads all snapshots in a data directory and reports which ones are damaged. It changes nothing, so the node can be running.
 *
 * <p>Threading: stateless; does blocking disk I/O. Errors: {@link StorageException} if the directory cannot be listed. Damaged files are
 * reported in the result.
 */
public final class SnapshotInspector {
    private SnapshotInspector() {}

    /**
     * Checks the snapshots of a node, oldest first. Skips files that are deleted in the meantime.
     *
     * @param owner the node
     * @param progress receives the number of bytes of each chunk after it was read
     */
    public static List<SnapshotReport> inspect(
            final Disk disk, final Path dataDirectory, final StorageIdentity owner, final LongConsumer progress) {
        final Path directory = dataDirectory.resolve(SnapshotStore.DIRECTORY);
        final List<SnapshotReport> reports = new ArrayList<>();
        if (!disk.isDirectory(directory)) {
            return reports;
        }
        final List<Path> files;
        try {
            files = disk.list(directory);
        } catch (final IOException e) {
            throw StorageException.of("snapshots cannot be listed", directory, e);
        }
        for (final Path file : files) {
            if (SnapshotNames.nameOf(file).endsWith(SnapshotNames.SNAPSHOT)) {
                final SnapshotReport report = inspectFile(disk, file, owner, progress);
                if (report.isWhole() || disk.exists(file)) {
                    reports.add(report);
                }
            }
        }
        return reports;
    }

    /** Checks a snapshot that is a record of the shared log in the folder {@code place}. */
    public static SnapshotReport inspect(final Disk disk, final SnapshotRecord record, final Path place) {
        try (SnapshotReader reader = SnapshotReader.of(disk, record.asFile(place))) {
            reader.verify(bytes -> {});
            return new SnapshotReport(place, reader.file(), null);
        } catch (final StorageException e) {
            return new SnapshotReport(place, null, e.getMessage());
        }
    }

    private static SnapshotReport inspectFile(
            final Disk disk, final Path file, final StorageIdentity owner, final LongConsumer progress) {
        SnapshotFile found = null;
        try (SnapshotReader reader = SnapshotReader.open(disk, file)) {
            found = reader.file();
            SnapshotNames.requireOurs(found, owner);
            found = new SnapshotFile(file, found.head(), reader.packedLength());
            reader.verify(progress);
            return new SnapshotReport(file, found, null);
        } catch (final StorageException e) {
            return new SnapshotReport(file, found, e.getMessage());
        }
    }
}
