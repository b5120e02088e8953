package io.balsa.log.directory;

import io.balsa.codec.StoredRecord;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.EntryConsumer;
import io.balsa.log.format.SegmentHeader;
import io.balsa.log.format.SegmentLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Finds all entries that can still be read in a data directory. This includes entries after a damaged place, and entries that a
 * {@link LogRepair} has removed. The class changes nothing and takes no lock. The entries may be uncommitted, and may belong to different
 * logs.
 *
 * <p>Threading: one owner. Errors: {@link StorageException} if the directory does not belong to a node, or a file cannot be opened.
 */
public final class LogSalvage implements EntryConsumer {
    private final Path file;
    private final List<EntryRun> runs = new ArrayList<>();
    private @Nullable SegmentHeader header;
    private boolean isForeign;

    private LogSalvage(final Path file) {
        this.file = file;
    }

    /**
     * Returns the entries of all segment files.
     *
     * @param progress called after each read, with the number of bytes of that read
     */
    public static List<EntryRun> runsOf(final Disk disk, final Path dataDirectory, final LongConsumer progress) {
        final StorageIdentity identity = DirectoryFiles.identityOf(disk, dataDirectory);
        final List<EntryRun> runs = new ArrayList<>();
        for (final Path file : segmentsIn(disk, DirectoryFiles.logOf(dataDirectory))) {
            final LogSalvage salvage = new LogSalvage(file);
            progress.accept(SalvageScan.scan(disk, file, record -> salvage.onHeader(record, identity), salvage));
            runs.addAll(salvage.runs);
        }
        return runs;
    }

    private static List<Path> segmentsIn(final Disk disk, final Path directory) {
        final List<Path> segments = new ArrayList<>();
        try {
            for (final Path path : disk.list(directory)) {
                final String name = String.valueOf(path.getFileName());
                if (name.startsWith(LogRepair.DAMAGED) && disk.isDirectory(path)) {
                    segments.addAll(segmentsIn(disk, path));
                } else if (SegmentLayout.sequence(name) >= 0) {
                    segments.add(path);
                }
            }
        } catch (final IOException e) {
            throw StorageException.of("log cannot be read", directory, e);
        }
        return segments;
    }

    private void onHeader(final StoredRecord record, final StorageIdentity identity) {
        try {
            SegmentHeader.requireOwn(record, file, identity);
        } catch (final StorageException e) {
            isForeign = true;
        }
        header = SegmentHeader.intact(record);
    }

    @Override
    public void onEntry(
            final long index,
            final long term,
            final int type,
            final DirectBuffer buffer,
            final int frameOffset,
            final int payloadLength) {
        if (isForeign) {
            return;
        }
        if (runs.isEmpty() || runs.get(runs.size() - 1).lastIndex() != index - 1) {
            runs.add(new EntryRun(file, header != null && header.firstIndex() == index ? header.previousTerm() : term));
        }
        runs.get(runs.size() - 1).add(index, term);
    }
}
