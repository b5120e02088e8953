package io.balsa.snapshot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.WholeFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A text file beside the snapshots of a replica whose state differs from that of the majority. The replica serves nothing while the file
 * exists, and its snapshots must not leave it.
 *
 * <p>Threading: the duty cycle sets the mark in memory, and any thread may read it. Methods that may throw an {@link IOException} wait for
 * the disk.
 */
public final class QuarantineMark {
    private static final String NAME = "quarantine";
    private static final String TEXT = """
            The state of this replica differs from that of the majority: index=%s
            It answers no client while this file exists. See docs/operate/failures.md#replicas-that-differ
            """;
    private static final Pattern INDEX = Pattern.compile("index=([1-9]\\d{0,17})");

    private final Disk disk;
    private final Path directory;
    private volatile long index;
    private volatile boolean isOnDisk;

    QuarantineMark(final Disk disk, final Path directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /** Returns the path of the mark of a node's data directory, or of a group's folder. */
    public static Path pathIn(final Path folder) {
        return folder.resolve(Damage.SNAPSHOT_DIRECTORY).resolve(NAME);
    }

    /** Returns the file, which exists only during a quarantine. */
    public Path path() {
        return directory.resolve(NAME);
    }

    /** Returns whether the replica is quarantined. */
    public boolean isSet() {
        return index != 0;
    }

    /** Returns the log index at which the state differed, 0 without a mark. */
    public long index() {
        return index;
    }

    /** Sets the mark in memory, or clears it with 0. */
    public void set(final long differentIndex) {
        index = differentIndex;
    }

    /** Returns whether the disk agrees with the memory. */
    public boolean isStored() {
        return isOnDisk == isSet();
    }

    /** A damaged file counts as a mark. */
    void read() throws IOException {
        isOnDisk = disk.exists(path());
        if (isOnDisk) {
            try (DiskFile file = disk.openToRead(path())) {
                final ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(file.size(), TEXT.length()));
                file.read(0, bytes);
                final Matcher found = INDEX.matcher(new String(bytes.array(), UTF_8));
                index = found.find() ? Long.parseLong(found.group(1)) : 1;
            }
        }
    }

    synchronized void write() throws IOException {
        final long wanted = index;
        if (wanted != 0) {
            WholeFile.replace(
                    disk, path(), file -> file.write(0, UTF_8.encode(String.format(Locale.ROOT, TEXT, wanted))));
        } else if (disk.exists(path())) {
            disk.delete(path());
            disk.syncDirectory(directory);
        }
        isOnDisk = wanted != 0;
    }
}
