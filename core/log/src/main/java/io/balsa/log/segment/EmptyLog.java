package io.balsa.log.segment;

import io.balsa.disk.Disk;
import io.balsa.disk.RoomToOverwrite;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.format.LogConfig;
import io.balsa.log.format.LogManifest;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Creates the files of a log without entries.
 *
 * <p>Threading: stateless.
 */
public final class EmptyLog {
    private EmptyLog() {}

    /**
     * Creates the manifest and the first, empty segment of a new log.
     *
     * @param directory directory of the log; created if it is missing, otherwise emptied
     * @throws StorageException if the log cannot be created, for example because the disk is full
     */
    static void makeLog(final Disk disk, final Path directory, final StorageIdentity identity, final LogConfig config) {
        try {
            disk.createDirectories(directory);
            for (final Path file : disk.list(directory)) {
                disk.delete(file);
            }
            try (LogManifest manifest = LogManifest.create(disk, directory, identity)) {
                makeFirst(disk, directory, identity, config, manifest);
            }
        } catch (final IOException e) {
            throw StorageException.of("log cannot be created", directory, e);
        }
    }

    /** Creates the first, empty segment of a new log. */
    public static void makeFirst(
            final Disk disk,
            final Path directory,
            final StorageIdentity identity,
            final LogConfig config,
            final LogManifest manifest) {
        final SegmentAllocator allocator = new SegmentAllocator(
                disk,
                directory,
                identity,
                new OpenSegments(config.maxMappedSegments()),
                manifest,
                new RetiredSegments(disk, manifest),
                new RoomToOverwrite(() -> Long.MAX_VALUE, 0),
                config.segmentBytes());
        allocator.continueAt(manifest.firstSegment(), null);
        allocator.makeSpare();
        allocator.close();
    }
}
