package io.balsa.backup;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageException;
import io.balsa.disk.WholeFile;
import io.balsa.snapshot.BackupDigest;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotHead;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A backup of all groups: a folder with an ordinary backup {@code group-ID.snapshot} for each group, and the manifest {@code groups.txt}.
 *
 * <p>Each line of the manifest has the id of a group and the SHA-256 of its file. The last line is {@code end}. So an incomplete copy of the
 * folder is noticed, and so is a copy over another backup. The manifests of older releases have only the ids.
 *
 * <p>In a partial backup, a group that was not saved has the word {@code missing} in place of its checksum. The line {@code silent hosts}
 * says that further groups may have existed. This class is internal.
 *
 * @param files the backups by group id
 * @param missingIds the groups that were not saved
 * @param mayLackOthers whether whole groups may have been on hosts that did not answer
 */
public record GroupSet(SortedMap<Integer, SnapshotFile> files, SortedSet<Integer> missingIds, boolean mayLackOthers) {
    private static final String MISSING = "missing";
    private static final String SILENT = "silent hosts";
    private static final String MANIFEST = "groups.txt";
    /** Names the silent hosts. Earlier releases would reject a further line in the manifest. */
    private static final String SILENT_HOSTS = "silent-hosts.txt";

    private static final int MOST_MANIFEST_BYTES = 128 << 20;
    private static final int MOST_IDS_IN_TEXT = 20;
    private static final String END = "end";
    private static final Pattern LINE = Pattern.compile("([0-9]+)(| [0-9a-f]{64}| missing)");
    private static final Pattern FILE = Pattern.compile("group-[0-9]+\\.snapshot");
    private static final String NO_CHECKSUM = "";

    /**
     * The sequence number of each file that was written with a checksum. It exposes such a file under the manifest of an older release. A
     * restore does not use the sequence number.
     */
    private static final long PART_SEQUENCE = 1L << 62;

    private record Manifest(
            SortedMap<Integer, String> checksums, SortedSet<Integer> missingIds, boolean mayLackOthers) {}

    /** Returns the set with only this file. */
    public static GroupSet of(final int groupId, final SnapshotFile file) {
        return new GroupSet(new TreeMap<>(Map.of(groupId, file)), new TreeSet<>(), false);
    }

    /** Returns what a partial backup lacks; empty for a whole one. */
    public String gaps() {
        return Stream.of(
                        missingIds.isEmpty() ? "" : "groups " + textOf(missingIds),
                        mayLackOthers ? "any group that was only on silent hosts" : "")
                .filter(gap -> !gap.isEmpty())
                .collect(Collectors.joining(", and "));
    }

    /** Lists the first few ids, for a message. */
    static String textOf(final Collection<Integer> groupIds) {
        return groupIds.stream().limit(MOST_IDS_IN_TEXT).toList()
                + (groupIds.size() > MOST_IDS_IN_TEXT ? " and " + (groupIds.size() - MOST_IDS_IN_TEXT) + " more" : "");
    }

    /** Also recognises a backup that has lost its manifest. */
    public static boolean isAt(final Disk disk, final Path folder) {
        return disk.exists(folder.resolve(MANIFEST)) || !filesIn(disk, folder).isEmpty();
    }

    static Path fileOf(final Path folder, final int groupId) {
        return folder.resolve("group-" + groupId + ".snapshot");
    }

    /** Returns whether the name of a file says that it is the backup of another group. */
    static boolean isOfOtherGroup(final Path file, final int groupId) {
        return FILE.matcher(String.valueOf(file.getFileName())).matches()
                && !file.endsWith(fileOf(file, groupId).getFileName());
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

    static void writeManifest(
            final Disk disk,
            final Path folder,
            final Set<Integer> groupIds,
            final Set<Integer> missingIds,
            final List<String> silentHosts,
            final Consumer<String> notes)
            throws IOException {
        if (!silentHosts.isEmpty()) {
            write(disk, folder.resolve(SILENT_HOSTS), String.join("\n", silentHosts) + "\n");
        }
        final LongConsumer progress = new ReadingProgress(notes);
        final String text = groupIds.stream()
                .map(id -> id + " "
                        + (missingIds.contains(id) ? MISSING : BackupDigest.ofFile(disk, fileOf(folder, id), progress))
                        + "\n")
                .collect(Collectors.joining("", "", (silentHosts.isEmpty() ? "" : SILENT + "\n") + END + "\n"));
        write(disk, folder.resolve(MANIFEST), text);
    }

    private static void write(final Disk disk, final Path path, final String text) throws IOException {
        WholeFile.replace(disk, path, file -> file.write(0, StandardCharsets.US_ASCII.encode(text)));
    }

    /** Reads and checks all files. */
    public static GroupSet verify(final Disk disk, final Path folder, final Consumer<String> notes) {
        final Manifest manifest = readManifest(disk, folder);
        if (manifest.mayLackOthers && disk.exists(folder.resolve(SILENT_HOSTS))) {
            try {
                lines(disk, folder.resolve(SILENT_HOSTS)).forEach(host -> notes.accept("during the backup: " + host));
            } catch (final IOException e) {
                notes.accept("the names of the silent hosts cannot be read: cause=" + e.getMessage());
            }
        }
        final Map<Integer, String> checksums = manifest.checksums;
        final SortedSet<Path> unlisted = filesIn(disk, folder);
        checksums.keySet().forEach(id -> unlisted.remove(fileOf(folder, id)));
        if (!unlisted.isEmpty()) {
            throw mixture(unlisted.first(), "only the groups in " + MANIFEST, "unlisted files: " + unlisted.size());
        }
        return new GroupSet(verify(disk, folder, checksums, notes), manifest.missingIds, manifest.mayLackOthers);
    }

    /** Reads and checks a backup file, or the file of one group in the folder of a set. */
    public static SnapshotFile verifyGroup(
            final Disk disk, final Path source, final int groupId, final Consumer<String> notes) {
        return isAt(disk, source)
                ? verifyOne(disk, source, groupId, notes)
                : verifyFile(disk, source, new ReadingProgress(notes));
    }

    private static SnapshotFile verifyOne(
            final Disk disk, final Path folder, final int groupId, final Consumer<String> notes) {
        final Manifest manifest = readManifest(disk, folder);
        if (manifest.missingIds.contains(groupId)) {
            throw new StorageException("the backup is partial, and lacks this group: groupId=" + groupId + ", folder="
                    + folder + "; use another backup");
        }
        final String checksum = manifest.checksums.get(groupId);
        if (checksum == null) {
            throw new StorageException("the backup has no such group: groupId=" + groupId + "; choose an id from "
                    + folder.resolve(MANIFEST));
        }
        return Objects.requireNonNull(
                verify(disk, folder, Map.of(groupId, checksum), notes).get(groupId));
    }

    private static SortedMap<Integer, SnapshotFile> verify(
            final Disk disk, final Path folder, final Map<Integer, String> checksums, final Consumer<String> notes) {
        final LongConsumer progress = new ReadingProgress(notes);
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
            notes.accept("note: an older release wrote " + MANIFEST + " without checksums. Each file is intact,"
                    + " but nothing proves that all are from the same backup");
        }
        return files;
    }

    private static SnapshotFile verifyFile(
            final Disk disk, final Path path, final String checksum, final LongConsumer progress) {
        if (!disk.exists(path)) {
            throw new StorageException(
                    "a file of the backup is missing: file=" + path + "; copy the backup again, or use another backup");
        }
        final SnapshotFile file = verifyFile(disk, path, progress);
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

    private static StorageException mixture(final Path file, final String expected, final String found) {
        return new StorageException(
                "a file belongs to another backup or another group: file=" + file + ", expected=" + expected
                        + ", found=" + found + "; copy the backup again into an empty folder, or use another backup");
    }

    /** Reads a whole backup file to check it. */
    public static SnapshotFile verifyFile(final Disk disk, final Path backup, final LongConsumer progress) {
        try {
            return SnapshotCopy.verify(disk, backup, progress);
        } catch (final StorageException e) {
            throw e.isDamage()
                    ? new StorageException(
                            e.finding() + "; use another backup, or unpack this one if it is compressed", e)
                    : e;
        }
    }

    private static SortedSet<Path> filesIn(final Disk disk, final Path folder) {
        try {
            return (disk.isDirectory(folder) ? disk.list(folder).stream() : Stream.<Path>empty())
                    .filter(file ->
                            FILE.matcher(String.valueOf(file.getFileName())).matches())
                    .collect(Collectors.toCollection(TreeSet::new));
        } catch (final IOException e) {
            throw StorageException.of("the folder cannot be listed", folder, e);
        }
    }

    private static List<String> lines(final Disk disk, final Path path) throws IOException {
        try (DiskFile file = disk.openToRead(path)) {
            final ByteBuffer bytes = ByteBuffer.allocate((int) Math.min(file.size(), MOST_MANIFEST_BYTES));
            file.read(0, bytes);
            return new String(bytes.array(), StandardCharsets.US_ASCII).lines().toList();
        }
    }

    private static Manifest readManifest(final Disk disk, final Path folder) {
        final Path manifest = folder.resolve(MANIFEST);
        try {
            return parse(lines(disk, manifest));
        } catch (final IOException | NumberFormatException e) {
            throw new StorageException(
                    "the list of groups cannot be read: file=" + manifest + ", cause="
                            + (e instanceof NoSuchFileException ? "it is missing" : e.getMessage())
                            + "; copy the backup again, or use another backup",
                    e);
        }
    }

    private static Manifest parse(final List<String> lines) throws IOException {
        if (lines.isEmpty() || !lines.get(lines.size() - 1).equals(END)) {
            throw new IOException("the last line is not '" + END + "'");
        }
        final boolean isSilent = lines.size() > 1 && lines.get(lines.size() - 2).equals(SILENT);
        final SortedMap<Integer, String> checksums = new TreeMap<>();
        for (int i = 0; i < lines.size() - (isSilent ? 2 : 1); i++) {
            final Matcher line = LINE.matcher(lines.get(i));
            if (!line.matches()
                    || checksums.put(
                                    Integer.valueOf(line.group(1)),
                                    line.group(2).strip())
                            != null) {
                throw new IOException("expected a new group id and its checksum in line " + (i + 1));
            }
        }
        final SortedSet<Integer> missingIds = new TreeSet<>(checksums.keySet());
        checksums.values().removeIf(MISSING::equals);
        missingIds.removeAll(checksums.keySet());
        return new Manifest(checksums, missingIds, isSilent);
    }
}
