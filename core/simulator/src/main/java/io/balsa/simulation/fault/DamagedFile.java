package io.balsa.simulation.fault;

import io.balsa.codec.EntryFrame;
import io.balsa.disk.Damage;
import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.disk.StorageException;
import io.balsa.log.directory.LogInspector;
import java.nio.file.Path;
import java.util.Random;

/**
 * Describes the damage on a disk, as known only to the simulator.
 *
 * @param path damaged file, or a directory if any of its files may be damaged
 * @param entryIndex log entry with the damage, 0 for none
 * @param keptIndex last entry that a repair must keep: the one before the first damaged entry
 */
public record DamagedFile(Path path, long entryIndex, long keptIndex) {
    private static final String SNAPSHOT = ".snapshot";
    /** End of the name of a snapshot that is still being received or written. Afterwards, it has its normal name. */
    private static final String INCOMPLETE = "(-[0-9a-f]+-[0-9]+\\.partial|\\.unfinished)$";

    private static final long ALL = Long.MAX_VALUE;

    /** Anything in a directory may be damaged. */
    public static DamagedFile anyIn(final Path directory) {
        return new DamagedFile(directory, 0, 0);
    }

    /** Called before a file is damaged from a position on. */
    public static DamagedFile at(final SimDisk disk, final Path dataDirectory, final Path file, final int position) {
        if (FileKind.of(file) != FileKind.SEGMENT || !file.startsWith(dataDirectory.resolve(Damage.LOG_DIRECTORY))) {
            return new DamagedFile(file, 0, ALL);
        }
        // Use a copy, because the disk may simulate read errors.
        final SimDisk copy = disk.afterPowerCut(Survival.ALL, new Random(0));
        final long before = LogInspector.inspect(copy, dataDirectory).segments().stream()
                .filter(segment -> segment.file().equals(file) && segment.firstIndex() > 0)
                .mapToLong(segment -> segment.firstIndex() - 1)
                .findAny()
                .orElse(ALL);
        final long[] hit = {0, before};
        if (before != ALL) {
            LogInspector.forEachEntry(copy, file, (index, term, type, buffer, offset, length) -> {
                hit[0] = offset <= position ? index : hit[0];
                hit[1] = offset + EntryFrame.alignedLength(length) <= position ? index : hit[1];
            });
        }
        return new DamagedFile(file, hit[0], hit[1]);
    }

    /** A file is older than the others. In a log, the damage may then seem to be in another file. */
    public static DamagedFile old(final Path file) {
        final Path directory = file.getParent();
        return new DamagedFile(directory != null && directory.endsWith(Damage.LOG_DIRECTORY) ? directory : file, 0, 0);
    }

    /** The log reuses the file of a segment under a new name, without overwriting it. So the damage moves with the file. */
    public DamagedFile afterRename(final Path from, final Path to) {
        return path.equals(from) && FileKind.of(to) == FileKind.SEGMENT
                ? new DamagedFile(to, entryIndex, keptIndex)
                : this;
    }

    /** Returns whether an error message of a node refers to this damage. If a snapshot is missing, the node cannot know which one. */
    public boolean isNamedBy(final String complaint) {
        return complaint.contains(path.toString())
                || complaint.contains(path.toString().replaceFirst(INCOMPLETE, SNAPSHOT))
                || (path.toString().endsWith(SNAPSHOT) && complaint.contains("a snapshot is missing"));
    }

    /**
     * Returns whether the log may treat the damage as a torn write. This is possible for entries that are not durable according to the
     * marker after the power cut. {@link io.balsa.log} describes what recovery cannot detect.
     */
    public boolean looksTorn(final SimDisk found, final Path dataDirectory) {
        try {
            return entryIndex > 0
                    && entryIndex > LogInspector.inspect(found, dataDirectory).durableIndex();
        } catch (final StorageException e) {
            return false;
        }
    }
}
