package io.balsa.kv.tools.data;

import io.balsa.disk.Disk;
import io.balsa.disk.WholeFile;
import io.balsa.kv.tools.ClusterException;
import io.balsa.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * A backup of all groups: a folder with an ordinary backup {@code group-ID.snapshot} for each group. The file {@code groups.txt} lists the
 * ids, one per line, and ends with the line {@code end}. So an incomplete copy of the folder is noticed.
 *
 * @param files the backups by group id
 */
record GroupSet(SortedMap<Integer, SnapshotFile> files) {
    private static final String LIST = "groups.txt";
    private static final String END = "end";

    static boolean isAt(final Path folder) {
        return Files.isRegularFile(folder.resolve(LIST));
    }

    static Path fileOf(final Path folder, final int groupId) {
        return folder.resolve("group-" + groupId + ".snapshot");
    }

    static void writeList(final Disk disk, final Path folder, final Set<Integer> groupIds) throws IOException {
        final String text = groupIds.stream().map(id -> id + "\n").collect(Collectors.joining("", "", END + "\n"));
        WholeFile.replace(disk, folder.resolve(LIST), file -> file.write(0, StandardCharsets.US_ASCII.encode(text)));
    }

    /** Reads and checks all files. */
    static GroupSet verify(final Disk disk, final Path folder, final LongConsumer progress) {
        final SortedMap<Integer, SnapshotFile> files = new TreeMap<>();
        for (final int groupId : readList(folder.resolve(LIST))) {
            files.put(groupId, ClusterRestore.verify(disk, fileOf(folder, groupId), progress));
        }
        return new GroupSet(files);
    }

    private static List<Integer> readList(final Path list) {
        try {
            final List<String> lines = Files.readAllLines(list);
            final List<Integer> ids = lines.stream()
                    .takeWhile(line -> line.matches("[0-9]+"))
                    .map(Integer::valueOf)
                    .toList();
            if (!lines.subList(ids.size(), lines.size()).equals(List.of(END))) {
                throw new IOException("expected one group id per line, and then the line '" + END + "'");
            }
            return ids;
        } catch (final IOException | NumberFormatException e) {
            throw new ClusterException(
                    "the list of groups cannot be read: file=" + list + ", cause=" + e.getMessage()
                            + "; use another backup",
                    e);
        }
    }
}
