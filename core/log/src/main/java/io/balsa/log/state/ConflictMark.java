package io.balsa.log.state;

import io.balsa.disk.Disk;
import io.balsa.disk.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A text file in the folder of a replica whose committed entries a leader has contradicted. The replica does not start until an operator
 * deletes the file. A later leader might no longer show the conflict, and would replace the entries.
 *
 * <p>Threading: any thread that may wait for the disk.
 */
public final class ConflictMark {
    public static final String NAME = "conflict";

    private ConflictMark() {}

    /** Writes the mark durably. Returns the message for the operator, which also reports a failed write. */
    public static String write(final Disk disk, final Path folder, final Throwable conflict) {
        final Path path = folder.resolve(NAME);
        final byte[] text = (conflict.getMessage() + "\n").getBytes(StandardCharsets.UTF_8);
        try {
            disk.createDirectories(folder);
            WholeFile.replace(disk, path, file -> file.write(0, ByteBuffer.wrap(text)));
            disk.syncWayTo(folder);
            return conflict.getMessage() + " (the replica does not start while " + path + " exists)";
        } catch (final IOException e) {
            return conflict.getMessage() + " (do not restart it, because " + path + " cannot be written: " + e + ")";
        }
    }

    /** Returns why the replica must not start, or null if it has no mark. */
    public static @Nullable String find(final Disk disk, final Path folder) {
        final Path path = folder.resolve(NAME);
        return disk.exists(path)
                ? "a committed entry must not be removed, but a leader had another history: file=" + path
                        + "; this member may have the last copy of acknowledged commands."
                        + " Keep its data, and follow docs/operate/failures.md#an-old-copy-of-a-disk"
                : null;
    }
}
