package io.balsa.tools.data;

import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.disk.WholeFile;
import io.balsa.snapshot.BackupDigest;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.tools.ClusterException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.concurrent.SystemNanoClock;

/**
 * A backup of all groups: a folder with an ordinary backup {@code group-ID.snapshot} for each group, and the manifest {@code groups.txt}.
 *
 * <p>Each line of the manifest has the id of a group and the SHA-256 of its file. The last line is {@code end}. So an incomplete copy of the
 * folder is noticed, and so is a copy over another backup. The manifests of older releases have only the ids.
 *
 * @param files the backups by group id
 */
record GroupSet(SortedMap<Integer, SnapshotFile> files) {
    private static final String MANIFEST = "groups.txt";
    private static final String END = "end";
    private static final Pattern LINE = Pattern.compile("([0-9]+)(| [0-9a-f]{64})");
    private static final Pattern FILE = Pattern.compile("group-[0-9]+\\.snapshot");
    private static final String NO_CHECKSUM = "";

    /**
     * The sequence number of each file that was written with a checksum. It exposes such a file under the manifest of an older release. A
     * restore does not use the sequence number.
     */
    private static final long PART_SEQUENCE = 1L << 62;

    /** Also recognises a backup that has lost its manifest. */
    static boolean isAt(final Path folder) {
        return Files.isRegularFile(folder.resolve(MANIFEST)) || !filesIn(folder).isEmpty();
    }

    static Path fileOf(final Path folder, final int groupId) {
        return folder.resolve("group-" + groupId + ".snapshot");
    }

    /** Returns the head for the copy of a snapshot in a new set. */
    static SnapshotHead asPart(final SnapshotHead head) {
        return new SnapshotHead(
                head.writer(),
                PART_SEQUENCE,
                head.index(),
                head.term(),
                head.membership(),
                head.chunkLength(),
                head.maxResponseBytes(),
                head.commandVersion(),
                head.hasState(),
                head.hasFiles());
    }

    static void writeManifest(final Disk disk, final Path folder, final Set<Integer> groupIds, final PrintWriter err)
            throws IOException {
        final LongConsumer progress = new ReadingProgress(err, SystemNanoClock.INSTANCE);
        final String text = groupIds.stream()
                .map(id -> id + " " + BackupDigest.ofFile(disk, fileOf(folder, id), progress) + "\n")
                .collect(Collectors.joining("", "", END + "\n"));
        WholeFile.replace(
                disk, folder.resolve(MANIFEST), file -> file.write(0, StandardCharsets.US_ASCII.encode(text)));
    }

    /** Reads and checks all files. */
    static GroupSet verify(final Disk disk, final Path folder, final PrintWriter err) {
        final Map<Integer, String> checksums = readManifest(folder);
        final SortedSet<Path> unlisted = filesIn(folder);
        checksums.keySet().forEach(id -> unlisted.remove(fileOf(folder, id)));
        if (!unlisted.isEmpty()) {
            throw mixture(unlisted.first(), "only the groups in " + MANIFEST, "unlisted files: " + unlisted.size());
        }
        return verify(disk, folder, checksums, err);
    }

    /** Reads and checks the file of one group. */
    static GroupSet verifyOne(final Disk disk, final Path folder, final int groupId, final PrintWriter err) {
        final String checksum = readManifest(folder).get(groupId);
        if (checksum == null) {
            throw new ClusterException("the backup has no such group: --group=" + groupId + "; choose an id from "
                    + folder.resolve(MANIFEST));
        }
        return verify(disk, folder, Map.of(groupId, checksum), err);
    }

    private static GroupSet verify(
            final Disk disk, final Path folder, final Map<Integer, String> checksums, final PrintWriter err) {
        final LongConsumer progress = new ReadingProgress(err, SystemNanoClock.INSTANCE);
        final TreeMap<Integer, SnapshotFile> files = new TreeMap<>();
        checksums.forEach((id, checksum) -> {
            final SnapshotFile file = verifyFile(disk, fileOf(folder, id), checksum, progress);
            files.put(id, file);
            final long expected = files.firstEntry().getValue().head().writer().clusterId();
            final long found = file.head().writer().clusterId();
            if (found != expected) {
                throw mixture(file.path(), "cluster " + expected, "cluster " + found);
            }
        });
        if (checksums.containsValue(NO_CHECKSUM)) {
            err.println("note: an older release wrote " + MANIFEST + " without checksums. Each file is intact,"
                    + " but nothing proves that all are from the same backup");
        }
        return new GroupSet(files);
    }

    private static SnapshotFile verifyFile(
            final Disk disk, final Path path, final String checksum, final LongConsumer progress) {
        if (!Files.isRegularFile(path)) {
            throw new ClusterException(
                    "a file of the backup is missing: file=" + path + "; copy the backup again, or use another backup");
        }
        final SnapshotFile file = ClusterRestore.verify(disk, path, progress);
        if (!checksum.equals(NO_CHECKSUM)) {
            final String found = BackupDigest.ofFile(disk, path, progress);
            if (!found.equals(checksum)) {
                throw mixture(path, "checksum " + checksum, found);
            }
        } else if (file.head().sequence() == PART_SEQUENCE) {
            throw mixture(path, "a file of the older release that wrote " + MANIFEST, "a newer file");
        }
        return file;
    }

    private static ClusterException mixture(final Path file, final String expected, final String found) {
        return new ClusterException(
                "a file belongs to another backup or another group: file=" + file + ", expected=" + expected
                        + ", found=" + found + "; copy the backup again into an empty folder, or use another backup");
    }

    private static SortedSet<Path> filesIn(final Path folder) {
        try (Stream<Path> files = Files.isDirectory(folder) ? Files.list(folder) : Stream.empty()) {
            return files.filter(file ->
                            FILE.matcher(String.valueOf(file.getFileName())).matches())
                    .collect(Collectors.toCollection(TreeSet::new));
        } catch (final IOException e) {
            throw StorageException.of("the folder cannot be listed", folder, e);
        }
    }

    /** Returns the checksums by group id. */
    private static Map<Integer, String> readManifest(final Path folder) {
        final Path manifest = folder.resolve(MANIFEST);
        try {
            final List<String> lines = Files.readAllLines(manifest);
            if (lines.isEmpty() || !lines.get(lines.size() - 1).equals(END)) {
                throw new IOException("the last line is not '" + END + "'");
            }
            final Map<Integer, String> checksums = new TreeMap<>();
            for (int i = 0; i < lines.size() - 1; i++) {
                final Matcher line = LINE.matcher(lines.get(i));
                if (!line.matches()
                        || checksums.put(
                                        Integer.valueOf(line.group(1)),
                                        line.group(2).strip())
                                != null) {
                    throw new IOException("expected a new group id and its checksum in line " + (i + 1));
                }
            }
            return checksums;
        } catch (final IOException | NumberFormatException e) {
            throw new ClusterException(
                    "the list of groups cannot be read: file=" + manifest + ", cause="
                            + (e instanceof NoSuchFileException ? "it is missing" : e.getMessage())
                            + "; copy the backup again, or use another backup",
                    e);
        }
    }
}
