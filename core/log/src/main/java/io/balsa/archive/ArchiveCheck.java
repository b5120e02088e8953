package io.balsa.archive;

import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.StorageException;
import io.balsa.log.EntryConsumer;
import io.balsa.log.format.FrameReader;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Reads an archive without changing it. Nodes may write to the archive meanwhile. This class verifies every checksum. It also checks that each
 * entry can be replayed from a snapshot or from the empty state.
 *
 * <p>Threading: one owner; does blocking disk I/O. Errors: damage is reported in the result. A {@link StorageException} means that a folder
 * cannot be listed, that a file has another format, or that the files belong to different logs.
 */
public final class ArchiveCheck {
    /** Maximum number of attempts. A check is repeated if a running node has deleted its oldest files during the check. */
    private static final int ATTEMPTS = 3;

    private static final ArchiveOwner NO_OWNER = new ArchiveOwner(0, 0, "");

    private final Disk disk;
    private final Path folder;
    private final LongConsumer progress;
    private final List<String> problems = new ArrayList<>();

    private ArchiveOwner owner = NO_OWNER;
    private long bytes;
    private long highestIndex;

    private ArchiveCheck(final Disk disk, final Path folder, final LongConsumer progress) {
        this.disk = disk;
        this.folder = folder;
        this.progress = progress;
    }

    /**
     * Checks the folders of all nodes in an archive.
     *
     * @param archive the {@code archive.dir} of one or more nodes, or one node's folder in that directory
     * @param progress called after each read, with the number of bytes of that read
     * @return one report for each node, at least one
     * @throws IllegalArgumentException if the directory contains no archive
     */
    public static List<ArchiveReport> of(final Disk disk, final Path archive, final LongConsumer progress) {
        final List<Path> folders = foldersWithFiles(disk, archive);
        if (folders.isEmpty()) {
            throw new IllegalArgumentException(
                    "no archive in this folder: path=" + archive + "; pass a backup file or the archive.dir of a node");
        }
        return folders.stream().map(folder -> ofNode(disk, folder, progress)).toList();
    }

    /** Returns whether {@link #of} finds an archive at a path. */
    public static boolean isArchive(final Disk disk, final Path path) {
        return disk.isDirectory(path) && !foldersWithFiles(disk, path).isEmpty();
    }

    private static List<Path> foldersWithFiles(final Disk disk, final Path archive) {
        final List<Path> folders = new ArrayList<>(List.of(archive));
        list(disk, archive).stream()
                .filter(path -> ArchiveNames.isNodeFolder(path) && disk.isDirectory(path))
                .forEach(folders::add);
        folders.removeIf(folder -> filesOf(disk, folder).isEmpty());
        return folders;
    }

    private static ArchiveReport ofNode(final Disk disk, final Path folder, final LongConsumer progress) {
        for (int attempt = 1; ; attempt++) {
            final List<Path> files = filesOf(disk, folder);
            final ArchiveReport report = new ArchiveCheck(disk, folder, progress).check(files);
            if (report.problems().isEmpty()
                    || attempt == ATTEMPTS
                    || files.stream().allMatch(disk::exists)) {
                return report;
            }
        }
    }

    /**
     * Reads the folder of a node, and passes its time marks and entries to the consumers. This method skips damaged parts, and may repeat
     * entries. So the consumer must ignore each entry whose index is not the next one that it expects.
     *
     * @param fromIndex files that end before this index are skipped
     * @param isDone called before each file; if it returns true, the file is skipped
     */
    public static void forEachEntry(
            final Disk disk,
            final Path folder,
            final long fromIndex,
            final BooleanSupplier isDone,
            final Consumer<TimeMark> marks,
            final EntryConsumer entries) {
        final FrameReader reader = new FrameReader();
        final ArchiveCheck check = new ArchiveCheck(disk, folder, length -> {});
        for (final Path path : filesOf(disk, folder)) {
            if (ArchiveNames.isEntries(path) && !isDone.getAsBoolean()) {
                check.noteDamage(() -> {
                    final EntryFile file = check.open(path);
                    if (file.head().lastIndex() >= fromIndex) {
                        file.read(disk, reader, marks, entries);
                    }
                });
            }
        }
    }

    private ArchiveReport check(final List<Path> files) {
        final List<SnapshotFile> snapshots = new ArrayList<>();
        files.stream().filter(ArchiveNames::isSnapshot).forEach(path -> noteDamage(() -> snapshots.add(verify(path))));
        snapshots.sort(
                (one, other) -> Long.compare(one.head().index(), other.head().index()));
        final SpanFinder finder = new SpanFinder(snapshots, problems::add);
        final FrameReader reader = new FrameReader();
        files.stream().filter(ArchiveNames::isEntries).forEach(path -> noteDamage(() -> scan(path, reader, finder)));
        final List<ArchiveSpan> spans = finder.spans();
        for (int i = 1; i < spans.size(); i++) {
            problems.add("gap: the states between index " + spans.get(i - 1).lastIndex() + " and "
                    + spans.get(i).firstIndex()
                    + " cannot be restored; to restore one of them, use the archive of another node");
        }
        final long lastIndex = spans.isEmpty() ? 0 : spans.get(spans.size() - 1).lastIndex();
        if (highestIndex > lastIndex && spans.isEmpty()) {
            problems.add("nothing can be restored, because there is no snapshot before the entries;"
                    + " if the archive is new, wait until the node has copied a snapshot");
        } else if (highestIndex > lastIndex) {
            problems.add("gap: the states after index " + lastIndex
                    + " cannot be restored, although the archive once had entries up to " + highestIndex
                    + "; to restore one of them, use the archive of another node");
        }
        return new ArchiveReport(folder, owner, spans, problems, highestIndex, bytes);
    }

    private SnapshotFile verify(final Path path) {
        final SnapshotFile snapshot = SnapshotCopy.verify(disk, path, progress);
        noteOwner(path, new ArchiveOwner(snapshot.head().writer().clusterId(), 0, ""));
        bytes += snapshot.length();
        return snapshot;
    }

    private void scan(final Path path, final FrameReader reader, final SpanFinder finder) {
        // If the head is damaged, only the file name tells which entries the file has.
        final long knownIndex = highestIndex;
        highestIndex = Math.max(knownIndex, ArchiveNames.indexOf(path));
        final EntryFile file = open(path);
        final EntryFileHead head = file.head();
        noteOwner(path, head.owner());
        bytes += head.lengthBytes();
        highestIndex = Math.max(knownIndex, head.lastIndex());
        finder.onFile(head);
        file.read(disk, reader, finder::onMark, finder);
        finder.onFileEnd(head);
        progress.accept(head.lengthBytes());
    }

    private EntryFile open(final Path path) {
        try {
            return EntryFile.open(disk, path);
        } catch (final IOException e) {
            throw Damage.unreadable(path, e);
        }
    }

    private void noteOwner(final Path file, final ArchiveOwner found) {
        if (!owner.equals(NO_OWNER) && found.differsFrom(owner)) {
            throw new StorageException("the folder contains files of different logs: file=" + file + ", expected="
                    + owner + ", found=" + found + "; keep the files of only one log in this folder");
        }
        owner = new ArchiveOwner(
                found.clusterId(), found.origin() == 0 ? owner.origin() : found.origin(), found.stateMachine());
    }

    private void noteDamage(final Runnable reading) {
        try {
            reading.run();
        } catch (final StorageException e) {
            if (!e.isDamage() && !(e.getCause() instanceof IOException)) {
                throw e;
            }
            problems.add(
                    e.isDamage()
                            ? e.finding() + "; move this file away, so that the node continues without it"
                            : e.finding());
        }
    }

    private static List<Path> filesOf(final Disk disk, final Path folder) {
        return list(disk, folder).stream()
                .filter(path -> ArchiveNames.isEntries(path) || ArchiveNames.isSnapshot(path))
                .toList();
    }

    private static List<Path> list(final Disk disk, final Path folder) {
        try {
            return disk.list(folder);
        } catch (final IOException e) {
            throw StorageException.of("archive cannot be listed", folder, e);
        }
    }
}
