package io.balsa.simulation.fault;

import io.balsa.disk.SimDisk;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.log.directory.LogInspector;
import io.balsa.log.format.SegmentReport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * Flips bits in the files of a log, and remembers them. Recovery ignores a flip in some unused bytes of a segment. It reports that flip
 * later, if a cut turns the file into the spare.
 *
 * <p>Threading: one thread.
 */
public final class FlippedBytes {
    /** A flip has no file name, because a cut may rename the file. */
    private record Flip(int position, byte original, byte value) {
        /** Returns whether the file holds this flip, and the log is sound without it. */
        boolean explains(final SimDisk disk, final Path dataDirectory, final Path file) {
            final byte[] content = disk.contentOf(file);
            if (position >= content.length || content[position] != value) {
                return false;
            }
            final SimDisk copy = disk.afterPowerCut(Survival.ALL, new Random(0));
            copy.damage(file, position, new byte[] {original});
            return LogInspector.inspect(copy, dataDirectory).isSound();
        }
    }

    private final List<Flip> flips = new ArrayList<>();

    public void flip(final SimDisk disk, final Path file, final int position, final int bit) {
        final byte original = disk.contentOf(file)[position];
        final byte value = (byte) (original ^ (1 << bit));
        disk.damage(file, position, new byte[] {value});
        flips.add(new Flip(position, original, value));
    }

    /** Returns the damage of the log if an earlier flip is its only cause, otherwise null. A repair must keep all entries. */
    public @Nullable DamagedFile uncovered(final SimDisk disk, final Path dataDirectory) {
        final SegmentReport segment = flips.isEmpty()
                ? null
                : LogInspector.inspect(disk, dataDirectory).firstDamaged();
        if (segment == null || !disk.exists(segment.file())) {
            return null;
        }
        return flips.stream().anyMatch(flip -> flip.explains(disk, dataDirectory, segment.file()))
                ? new DamagedFile(segment.file(), 0, Long.MAX_VALUE)
                : null;
    }
}
