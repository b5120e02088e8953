package io.balsa.simulation.fault;

import io.balsa.disk.SimDisk;
import io.balsa.simulation.SimRandom;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Damages one of the files that a node reads: log, marker, hard state, identity, marks or snapshots. */
public final class DiskRot {
    private static final String LOCK = "LOCK";
    /** Directory for files that a repair moved aside, which the node no longer reads. */
    private static final String REMOVED = "damaged-";
    /**
     * Only the node itself knows the content of these files. So if such a file is replaced with an older version, no node can detect it.
     */
    private static final List<String> PROMISES = List.of("catch-up", "membership", "hard-state");

    private DiskRot() {}

    /** Flips a bit in the used part of a file. Returns a description, or null if there was nothing to damage. */
    public static @Nullable DamagedFile flipBit(final SimDisk disk, final Path dataDirectory, final SimRandom random) {
        final Path file = choose(disk, random, any -> any.startsWith(dataDirectory));
        final byte[] content = file == null ? new byte[0] : disk.contentOf(file);
        int end = content.length;
        while (end > 0 && content[end - 1] == 0) {
            end--;
        }
        if (file == null || end == 0) {
            return null;
        }
        final int position = random.below(end);
        final DamagedFile damaged = DamagedFile.at(disk, dataDirectory, file, position);
        disk.damage(file, position, new byte[] {(byte) (content[position] ^ (1 << random.below(8)))});
        return damaged;
    }

    /** Makes a page of a file unreadable. Returns a description, or null if there was none. */
    public static @Nullable DamagedFile wearOut(final SimDisk disk, final Path dataDirectory, final SimRandom random) {
        final Path file = choose(disk, random, any -> any.startsWith(dataDirectory));
        final int length = file == null ? 0 : disk.contentOf(file).length;
        if (file == null || length == 0) {
            return null;
        }
        final int page = random.below(length) / SimDisk.PAGE * SimDisk.PAGE;
        final DamagedFile damaged = DamagedFile.at(disk, dataDirectory, file, page);
        disk.wearOut(file, page);
        return damaged;
    }

    /** Deletes a file. Returns a description, or null if there was none. */
    public static @Nullable DamagedFile loseFile(final SimDisk disk, final Path dataDirectory, final SimRandom random) {
        final Path file = choose(disk, random, any -> any.startsWith(dataDirectory));
        if (file == null) {
            return null;
        }
        final DamagedFile damaged = DamagedFile.at(disk, dataDirectory, file, 0);
        disk.lose(file);
        return damaged;
    }

    /** Returns a file whose current content may replace a newer version later, or null if there is none. */
    public static @Nullable Path chooseToKeep(final SimDisk disk, final SimRandom random) {
        return choose(disk, random, file -> PROMISES.stream().noneMatch(file::endsWith));
    }

    private static @Nullable Path choose(final SimDisk disk, final SimRandom random, final Predicate<Path> isWanted) {
        final List<Path> files = disk.files().stream()
                .filter(file -> !file.endsWith(LOCK) && !file.toString().contains(REMOVED) && isWanted.test(file))
                .toList();
        return files.isEmpty() ? null : files.get(random.below(files.size()));
    }
}
