package io.balsa.log.directory;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The text file {@code location} of a node or host, which says where its data directory was last started.
 *
 * <pre>
 *   format=1
 *   self=3=10.0.0.3:7400:7401
 *   local=true
 *   members=1=10.0.0.1:7400:7401,2=10.0.0.2:7400:7401,3=10.0.0.3:7400:7401
 *   listening=0.0.0.0:7400:7401
 *   directory=%2Fvar%2Flib%2Fbalsa
 *   crc32c=that of the lines above
 * </pre>
 *
 * <p>Threading: any thread that may wait for the disk.
 *
 * @param self the id and address of the node
 * @param isLocal whether that address has belonged to the node's machine, and not to a proxy
 * @param members the entries of the setting {@code members}
 * @param listening the address on which the node has listened
 * @param directory the absolute path of the directory, in a form without line ends
 */
public record LocationMark(String self, boolean isLocal, List<String> members, String listening, String directory) {
    private static final int MAX_BYTES = 1 << 20;
    private static final int LINES = 7;

    public static Path pathIn(final Path dataDirectory) {
        return dataDirectory.resolve("location");
    }

    /** Returns the mark, or null if it is missing or damaged. */
    public static @Nullable LocationMark read(final Disk disk, final Path dataDirectory) {
        if (!disk.exists(pathIn(dataDirectory))) {
            return null;
        }
        try (DiskFile file = disk.openToRead(pathIn(dataDirectory))) {
            final ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(file.size(), MAX_BYTES));
            file.read(0, bytes);
            final String text = new String(bytes.array(), StandardCharsets.UTF_8);
            final List<String> values = text.lines()
                    .map(line -> line.substring(line.indexOf('=') + 1))
                    .toList();
            if (values.size() != LINES) {
                return null;
            }
            final LocationMark mark = new LocationMark(
                    values.get(1),
                    Boolean.parseBoolean(values.get(2)),
                    List.of(values.get(3).split(",", -1)),
                    values.get(4),
                    values.get(5));
            return mark.text().equals(text) ? mark : null;
        } catch (final IOException e) {
            return null;
        }
    }

    /** Returns whether the node of a directory has had a term, or its host has known a group. A copy of any other one is just empty. */
    public static boolean hasTakenPart(final Disk disk, final Path dataDirectory) {
        try {
            final IdentityFile stored = IdentityFile.readAny(disk, dataDirectory);
            return stored.isOfHost()
                    ? disk.exists(dataDirectory.resolve("inventory"))
                    : stored.complete() && DirectoryFiles.hasTerm(disk, dataDirectory, stored.identity());
        } catch (final IOException e) {
            // The start reports a directory that cannot be read.
            return false;
        }
    }

    /** Replaces the mark, atomically and durably. */
    public void write(final Disk disk, final Path dataDirectory) throws IOException {
        final ByteBuffer bytes = StandardCharsets.UTF_8.encode(text());
        WholeFile.replace(disk, pathIn(dataDirectory), file -> file.write(0, bytes));
    }

    private String text() {
        final String lines = "format=1\nself=" + self + "\nlocal=" + isLocal + "\nmembers=" + String.join(",", members)
                + "\nlistening=" + listening + "\ndirectory=" + directory + "\n";
        final CRC32C checksum = new CRC32C();
        checksum.update(lines.getBytes(StandardCharsets.UTF_8));
        return lines + "crc32c=" + Long.toHexString(checksum.getValue()) + "\n";
    }
}
