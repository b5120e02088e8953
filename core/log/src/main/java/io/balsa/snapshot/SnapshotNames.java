package io.balsa.snapshot;

import io.balsa.disk.FileNumber;
import io.balsa.disk.SnapshotRecord;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The names of the files in a {@link SnapshotStore}.
 *
 * <p>Threading: stateless.
 */
final class SnapshotNames {
    static final String SNAPSHOT = SnapshotRecord.SUFFIX;
    static final String FILES = ".files";
    static final String CHECKPOINT = ".checkpoint";

    private SnapshotNames() {}

    /** Returns the name of a file without its suffix. Files sorted by name are also sorted by index. */
    static String name(final long index, final long term) {
        return SnapshotRecord.name(index, term);
    }

    static String checkpoint(final SnapshotHead head) {
        return name(head.index(), head.term()) + CHECKPOINT;
    }

    static String nameOf(final Path file) {
        return String.valueOf(file.getFileName());
    }

    static boolean hasIndex(final Path file, final long index) {
        return nameOf(file).startsWith(FileNumber.of(index, SnapshotRecord.DIGITS));
    }

    static boolean isAfter(final Path file, final long index) {
        return nameOf(file).compareTo(name(index + 1, 0)) >= 0;
    }

    static String stem(final Path file) {
        final String name = nameOf(file);
        return name.substring(0, name.length() - SNAPSHOT.length());
    }

    /**
     * Returns the folder with the files that a snapshot lists. Its name depends on the list. So a snapshot that replaces another one of the
     * same index leaves the other's files alone until it is published.
     */
    static Path folderOf(final Path snapshot, final List<ListedFile> files) {
        final String all = files.stream().map(ListedFile::identity).collect(Collectors.joining("/"));
        final long hash =
                UUID.nameUUIDFromBytes(all.getBytes(StandardCharsets.US_ASCII)).getLeastSignificantBits();
        return snapshot.resolveSibling(folderPrefix(snapshot) + Long.toHexString(hash) + FILES);
    }

    /** Returns whether a folder has the index and the term of a snapshot. */
    static boolean isFolderOf(final Path snapshot, final Path folder) {
        return nameOf(folder).startsWith(folderPrefix(snapshot));
    }

    private static String folderPrefix(final Path snapshot) {
        return nameOf(snapshot).split("\\.", 2)[0] + "-";
    }

    /** Checks that a file belongs to this cluster and has the right name. */
    static void requireOurs(final SnapshotFile file, final StorageIdentity owner) {
        final SnapshotHead head = file.head();
        if (head.writer().clusterId() != owner.clusterId()) {
            throw new StorageException("snapshot of another cluster: file=" + file.path() + ", expected cluster="
                    + owner.clusterId() + ", found=" + head.writer() + "; move it to the node that it belongs to");
        }
        if (!nameOf(file.path()).equals(name(head.index(), head.term()) + SNAPSHOT)) {
            throw new StorageException(
                    "the snapshot's file name does not match its content: file=" + file.path() + ", found index="
                            + head.index() + ", term=" + head.term()
                            + "; restore the file that originally had this name");
        }
    }
}
