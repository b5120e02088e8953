package io.balsa.simulation;

import io.balsa.disk.SimDisk;
import io.balsa.log.LogInspector;
import io.balsa.log.SegmentReport;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Flips bits in the files of a log, and remembers them. Recovery ignores a flip in some unused bytes of a segment. It reports that flip
 * later, if a cut turns the file into the spare.
 *
 * <p>Threading: one thread.
 */
final class FlippedBytes {
    /** A flip has no file name, because a cut may rename the file. */
    private record Flip(int position, byte value) {
        boolean isIn(final byte[] content) {
            return position < content.length && content[position] == value;
        }
    }

    private final List<Flip> flips = new ArrayList<>();

    void flip(final SimDisk disk, final Path file, final int position, final int bit) {
        final byte value = (byte) (disk.contentOf(file)[position] ^ (1 << bit));
        disk.damage(file, position, new byte[] {value});
        // A zero byte is no evidence of a flip: most bytes of an unused file are zero.
        if (value != 0) {
            flips.add(new Flip(position, value));
        }
    }

    /** Returns the damage if the first damaged segment still holds an earlier flip, otherwise null. A repair must keep all entries. */
    @Nullable
    DamagedFile uncovered(final SimDisk disk, final Path dataDirectory) {
        final SegmentReport segment = flips.isEmpty()
                ? null
                : LogInspector.inspect(disk, dataDirectory).firstDamaged();
        if (segment == null || !disk.exists(segment.file())) {
            return null;
        }
        final byte[] content = disk.contentOf(segment.file());
        return flips.stream().anyMatch(flip -> flip.isIn(content))
                ? new DamagedFile(segment.file(), 0, Long.MAX_VALUE)
                : null;
    }
}
