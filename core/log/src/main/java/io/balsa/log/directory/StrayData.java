package io.balsa.log.directory;

import io.balsa.codec.StoredRecord;
import io.balsa.codec.sbe.storage.ArchiveHeadDecoder;
import io.balsa.codec.sbe.storage.MessageHeaderDecoder;
import io.balsa.codec.sbe.storage.NodeIdentityDecoder;
import io.balsa.codec.sbe.storage.SegmentHeadDecoder;
import io.balsa.codec.sbe.storage.SnapshotHeadDecoder;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.PathText;
import io.balsa.disk.StorageException;
import io.balsa.log.state.StateFile;
import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Searches the place of a new node for data that the operator probably meant to serve. The node would ignore that data, and look healthy
 * with an empty state. Other files, such as notes, certificates and the application's own files, are allowed.
 *
 * <p>Threading: one owner; only reads the disk.
 */
public final class StrayData {
    /** Reaches {@code restored/node-1/data/node.id} and {@code var/lib/etcd/member/snap/db}. */
    private static final int MOST_DEPTH = 6;

    private static final int MOST_ENTRIES = 10_000;

    /** File systems keep deleted data here. */
    private static final Set<String> SKIPPED = Set.of("lost+found", ".snapshot", ".snapshots", ".zfs");

    private static final Set<String> OWN_FOLDERS =
            Set.of(Damage.LOG_DIRECTORY, Damage.LOOPS_DIRECTORY, Damage.SNAPSHOT_DIRECTORY, "groups", "state");

    /** The other entries that a node creates, also under temporary names. */
    private static final Pattern OWN_ENTRY = Pattern.compile(
            "LOCK|(node\\.id|hard-state|catch-up|membership|origin|peers|addresses|placement)(\\.\\w+)?|"
                    + LogRepair.DAMAGED + ".*");

    private static final int BOLT_MAGIC = 0xED0C_DAED;
    private static final int BOLT_MAGIC_OFFSET = 16;

    private static final Pattern ETCD_PATH =
            Pattern.compile("(.*/)?(member/(snap|wal)|\\p{XDigit}{16}-\\p{XDigit}{16}\\.(wal|snap))");
    /** A database in any other folder may be the application's own, which it opens before the node. */
    private static final Pattern TABLE_PATH = Pattern.compile("((groups/\\d+/)?state/)?\\d+\\.sst");

    /** In a subfolder, only a name that suggests a backup counts. */
    private static final Pattern PACKED_PATH = Pattern.compile("(?i)(?!.*\\b(log|txt|md|readme|notes|certs|pki|tls)\\b)"
            + "([^/]*|.*(etcd|snap|backup|\\.db).*)\\.(tar|tgz|gz|zip|zst|xz|bz2|lz4|gpg|age)");

    private static final Pattern BACKUP_PATH =
            Pattern.compile("(.*/)?(member|node-\\d+|host-\\d+|data|.*\\.(db|snap|snapshot|backup))");

    private static final String RESTORE =
            "create the data directories from it with " + PathText.command("backup restore");

    private enum Kind {
        DIRECTORY("the data directory of a node or host", "set data.dir to the folder that contains node.id"),
        PART("a part of a node's data", "set data.dir to the whole data directory, which contains node.id"),
        BACKUP("a backup or snapshot", RESTORE),
        ARCHIVE("an archive of a log", RESTORE),
        ETCD("data of etcd", "import a snapshot or member/snap/db with " + PathText.command("backup restore")),
        PACKED("a packed file, which may be a backup", "unpack and restore it"),
        UNREADABLE("data that this user may not read", "correct its permissions");

        private final String text;
        private final String advice;

        Kind(final String text, final String advice) {
            this.text = text;
            this.advice = advice;
        }
    }

    private final Disk disk;
    private final Path root;
    private final boolean hasOwner;
    private final Predicate<Path> safeToOpen;
    private final StoredRecord record = new StoredRecord();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();

    private StrayData(final Disk disk, final Path root, final boolean hasOwner) {
        this.disk = disk;
        this.root = root;
        this.hasOwner = hasOwner;
        safeToOpen = disk.safeToOpen();
    }

    /** Checks the data directory of a node or host before it is opened. A node counts as new until its first election. */
    public static void refuseIfNew(final Disk disk, final Path directory) {
        if (!disk.exists(IdentityFile.pathIn(directory))) {
            DirectoryFiles.refuseLeftovers(disk, directory, IdentityFile.pathIn(directory));
            refuse(disk, directory);
        } else if (isUnusedWithOtherFiles(disk, directory)) {
            new StrayData(disk, directory, true).lookInside();
        }
    }

    private static boolean isUnusedWithOtherFiles(final Disk disk, final Path directory) {
        try {
            return disk.exists(StateFile.HARD_STATE.pathIn(directory))
                    && !disk.list(directory).stream().map(StrayData::nameOf).allMatch(StrayData::isOwn)
                    && !DirectoryFiles.hasTerm(
                            disk, directory, IdentityFile.read(disk, directory).identity());
        } catch (final IOException | StorageException e) {
            // Opening the directory reports or repairs this.
            return false;
        }
    }

    /** Throws a {@link StorageException} if a folder holds such data, or is inside a data directory. The folder need not exist. */
    public static void refuse(final Disk disk, final Path folder) {
        final StrayData search = new StrayData(disk, folder, false);
        search.lookAbove();
        if (disk.isDirectory(folder)) {
            search.lookInside();
        }
    }

    private void lookAbove() {
        final Path start = root.toAbsolutePath().normalize();
        Path child = start;
        for (Path parent = child.getParent(); parent != null; parent = parent.getParent()) {
            if ((child.equals(start) || OWN_FOLDERS.contains(nameOf(child))) && isDataDirectory(parent)) {
                throw new StorageException("a new data directory would be inside an existing one: path=" + root
                        + ", found=" + IdentityFile.pathIn(parent) + "; to serve that data, set data.dir=" + parent
                        + "; to start without it, use a directory outside");
            }
            child = parent;
        }
    }

    private boolean isDataDirectory(final Path path) {
        return disk.exists(IdentityFile.pathIn(path))
                && (disk.exists(StateFile.HARD_STATE.pathIn(path))
                        || disk.exists(path.resolve(Damage.LOOPS_DIRECTORY)));
    }

    /** Visits the nearest entries first. So the error names a data directory, and not one of its snapshots. */
    private void lookInside() {
        final Queue<Path> waiting = new ArrayDeque<>(List.of(root));
        for (int count = 0; count < MOST_ENTRIES && !waiting.isEmpty(); count++) {
            final Path path = waiting.remove();
            final Kind kind = visit(path, waiting);
            if (kind != null) {
                throw new StorageException("the directory holds data that a new node would not serve: path=" + root
                        + ", found=" + kind.text + " at " + path + "; to serve it, " + kind.advice
                        + "; to start without it, move it away or use another directory");
            }
        }
    }

    private @Nullable Kind visit(final Path path, final Queue<Path> waiting) {
        final Path relative = root.relativize(path);
        final String name = relative.toString().replace('\\', '/');
        if (hasOwner && isOwn(name)) {
            return null;
        }
        if (ETCD_PATH.matcher(name).matches()) {
            return Kind.ETCD;
        }
        try {
            if (disk.isDirectory(path) && relative.getNameCount() < MOST_DEPTH) {
                disk.list(path).stream()
                        .filter(inner -> !SKIPPED.contains(nameOf(inner)))
                        .limit(MOST_ENTRIES - waiting.size())
                        .forEach(waiting::add);
            }
            return safeToOpen.test(path) ? kindOfFile(path, name) : null;
        } catch (final IOException e) {
            // For example, only etcd's own user may read etcd's folders and snapshots.
            return BACKUP_PATH.matcher(name).matches() ? Kind.UNREADABLE : null;
        }
    }

    private @Nullable Kind kindOfFile(final Path path, final String name) throws IOException {
        if (TABLE_PATH.matcher(name).matches()) {
            return Kind.PART;
        }
        if (PACKED_PATH.matcher(name).matches()) {
            return Kind.PACKED;
        }
        // Closing a file releases all locks that this process has on it, and not every disk knows the open files.
        if (nameOf(path).toLowerCase(Locale.ROOT).endsWith("lock")) {
            return null;
        }
        try (DiskFile file = disk.openToRead(path)) {
            record.clear();
            file.read(0, record.bytes().limit((int) Math.min(StoredRecord.LENGTH, file.size())));
        }
        if (record.holds(NodeIdentityDecoder.TEMPLATE_ID, header)) {
            // A crash during the first start may leave an identity under a temporary name.
            return path.endsWith(IdentityFile.NAME) ? Kind.DIRECTORY : null;
        }
        if (record.holds(SnapshotHeadDecoder.TEMPLATE_ID, header)) {
            return Kind.BACKUP;
        }
        if (record.holds(ArchiveHeadDecoder.TEMPLATE_ID, header)) {
            // The owner's archive.dir may be here.
            return hasOwner ? null : Kind.ARCHIVE;
        }
        if (record.holds(SegmentHeadDecoder.TEMPLATE_ID, header)) {
            return Kind.PART;
        }
        return record.buffer().getInt(BOLT_MAGIC_OFFSET, ByteOrder.LITTLE_ENDIAN) == BOLT_MAGIC ? Kind.ETCD : null;
    }

    private static boolean isOwn(final String name) {
        return OWN_FOLDERS.contains(name) || OWN_ENTRY.matcher(name).matches();
    }

    private static String nameOf(final Path path) {
        return String.valueOf(path.getFileName());
    }
}
