package io.balsa.snapshot;

import static io.balsa.snapshot.SnapshotNames.SNAPSHOT;
import static io.balsa.snapshot.SnapshotNames.name;
import static io.balsa.snapshot.SnapshotNames.nameOf;
import static io.balsa.snapshot.SnapshotNames.requireOurs;
import static io.balsa.snapshot.SnapshotNames.stem;

import io.balsa.consensus.membership.Membership;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.DiskFullException;
import io.balsa.disk.Folders;
import io.balsa.disk.SnapshotRecord;
import io.balsa.disk.SnapshotSlot;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicIntegerFieldUpdater;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import org.jspecify.annotations.Nullable;

/**
 * Manages the snapshots of a node, in the directory {@value #DIRECTORY} of its data directory.
 *
 * <pre>
 *   snapshots/
 *     00000000000000004711-00000000000000000003.snapshot     complete; the name contains index and term
 *     00000000000000004711-00000000000000000003-....files/   the files that this snapshot lists, if the state machine is on disk
 *     00000000000000009000-00000000000000000003.checkpoint/  being filled by the state machine; deleted at the next start
 *     incoming/                                              files being received, see {@link IncomingFiles}
 *     00000000000000009000-00000000000000000003.unfinished   being written; deleted at the next start
 *     00000000000000009000-....partial                       being received; continued later, see {@link SnapshotReceiver}
 *     00000000000000004000-00000000000000000002.damaged      renamed at a start, for an operator to examine; deleted if its space is needed
 * </pre>
 *
 * <p>Older snapshots are kept for two reasons. The newest one may turn out to be damaged, and other nodes may have received part of an
 * older one. In both cases, the log entries after the older snapshot are needed: {@link #neededAfter} returns where these entries start. If
 * the disk is full, only the newest snapshot is kept, even while the next one is written.
 *
 * <p>On a host, a small snapshot is a record in a {@link SnapshotSlot} instead of a file. While it is the newest snapshot, it is the only one.
 * Older ones would not help: damage to the record is damage to the log. A received snapshot is always a file.
 *
 * <p>Threading: any thread may call {@link #latest}. A writer and a receiver may run on different threads at the same time.
 *
 * <p>Errors: a {@link StorageException} at start, and later the {@link IOException} of the disk. A {@link io.balsa.disk.DiskFullException}
 * changes nothing, so the caller may try again when there is space.
 */
public final class SnapshotStore {
    private static final AtomicLongFieldUpdater<SnapshotStore> HIDDEN_AFTER =
            AtomicLongFieldUpdater.newUpdater(SnapshotStore.class, "hiddenAfter");
    private static final AtomicIntegerFieldUpdater<SnapshotStore> DISCARD_COUNT =
            AtomicIntegerFieldUpdater.newUpdater(SnapshotStore.class, "discardCount");

    /** Name of the directory. */
    public static final String DIRECTORY = Damage.SNAPSHOT_DIRECTORY;

    private static final String UNFINISHED = ".unfinished";
    private static final String SET_ASIDE = ".damaged";
    static final String PARTIAL = ".partial";

    /** Argument for {@link #open} when there is no log after the snapshots. A damaged newest snapshot is then an error. */
    public static final long NO_LOG = Long.MAX_VALUE;

    private final Disk disk;
    private final Path directory;
    private final @Nullable SnapshotSlot slot;
    private List<StorageException> damages = List.of();
    /** The last snapshot that the slot took, if any. */
    private volatile List<SnapshotFile> recorded = List.of();
    /** A damaged snapshot in the slot. */
    private volatile @Nullable SnapshotFile withdrawnRecord;
    /** All kept files, oldest first. The list is replaced, never changed. */
    private volatile List<SnapshotFile> retained = List.of();

    /** Length of the files that the newest snapshot lists. */
    private volatile long listedBytes;
    /** Index of the snapshot that remained after the last call of {@link #keepOnlyNewest}. */
    private volatile long sufficientIndex;
    /**
     * Highest index of a damaged snapshot that came from another node. The file is kept until it is replaced. The node cannot fall back to
     * an older snapshot, because the log lacks the entries between the two snapshots.
     */
    private long withdrawnIndex;
    /** Snapshots after this index are discarded, but their files may still exist. */
    private volatile long hiddenAfter = Long.MAX_VALUE;

    /** Number of calls of {@link #hideAfter}. */
    private volatile int discardCount;

    /** The readers of snapshots with files. Their folders are kept until they are closed. */
    private final List<SnapshotReader> readers = new CopyOnWriteArrayList<>();

    private final SnapshotDisk shared;
    private final QuarantineMark quarantine;
    private volatile Runnable onWithdrawn = () -> {};

    /** Whether the directory exists and is durable. */
    private volatile boolean hasDirectory;

    private SnapshotStore(final SnapshotDisk shared, final Path directory, final @Nullable SnapshotSlot slot) {
        this.directory = directory;
        this.shared = shared;
        this.slot = slot;
        disk = shared.disk;
        quarantine = new QuarantineMark(disk, directory);
    }

    /**
     * Like {@link #open(Disk, Path, StorageIdentity, SnapshotConfig, long)} for a group of a host. A group without a directory gets one with
     * its first file.
     */
    public static SnapshotStore open(
            final SnapshotDisk shared,
            final Path groupDirectory,
            final @Nullable SnapshotSlot slot,
            final long logBaseIndex) {
        final SnapshotStore store = new SnapshotStore(shared, groupDirectory.resolve(DIRECTORY), slot);
        try {
            store.recoverRecord();
            if (shared.hasFolder(groupDirectory)) {
                store.createDirectory();
                store.recover(logBaseIndex);
            }
            return store;
        } catch (final IOException e) {
            throw StorageException.of("snapshots cannot be opened", store.directory, e);
        }
    }

    /** Creates an empty store for another group of this host. Deletes all that its directory contains. It inherits a quarantine. */
    public SnapshotStore createOther(final Path groupDirectory) throws IOException {
        if (disk.exists(groupDirectory)) {
            Folders.delete(disk, groupDirectory);
        }
        final SnapshotStore store = new SnapshotStore(shared, groupDirectory.resolve(DIRECTORY), null);
        store.createDirectory();
        store.quarantine.set(quarantine.index());
        store.storeQuarantine();
        return store;
    }

    /** Returns the mark that says whether these snapshots may contain a wrong state. */
    public QuarantineMark quarantine() {
        return quarantine;
    }

    /** Makes a change of the {@link #quarantine} durable. */
    public void storeQuarantine() throws IOException {
        if (!quarantine.isStored()) {
            createDirectory();
            quarantine.write();
        }
    }

    /** Creates the directory if necessary, and makes it durable. A state machine on disk needs it before its first checkpoint. */
    public void createDirectory() throws IOException {
        if (!hasDirectory) {
            disk.createDirectories(directory);
            shared.onFolderCreated(Objects.requireNonNull(directory.getParent()));
            for (Path path = directory; path != null && path.startsWith(shared.root); path = path.getParent()) {
                disk.syncDirectory(path);
            }
            hasDirectory = true;
        }
    }

    /**
     * Opens the directory and finds the newest undamaged snapshot. Creates the directory if necessary, and deletes unfinished files.
     *
     * <p>If the log contains all entries after the newest undamaged snapshot, damaged snapshots are renamed; see {@link #damages}.
     *
     * @param dataDirectory data directory of the node
     * @param owner identity of this node; snapshots from other nodes of the same cluster are also accepted
     * @param logBaseIndex last index before the first entry of the log, or {@link #NO_LOG}
     * @throws StorageException if the newest snapshot is damaged and cannot be replaced, if a snapshot belongs to another cluster, or if
     *     the directory cannot be used
     */
    public static SnapshotStore open(
            final Disk disk,
            final Path dataDirectory,
            final StorageIdentity owner,
            final SnapshotConfig config,
            final long logBaseIndex) {
        final Path directory = dataDirectory.resolve(DIRECTORY);
        try {
            disk.createDirectories(directory);
            // Sync existing directories, too: an earlier process may have ended before it synced them. The names of the
            // snapshots must be durable before the log is compacted.
            disk.syncDirectory(dataDirectory);
            disk.syncDirectory(directory);
            final SnapshotStore store =
                    new SnapshotStore(new SnapshotDisk(disk, directory, owner, config), directory, null);
            store.hasDirectory = true;
            store.recover(logBaseIndex);
            return store;
        } catch (final IOException e) {
            throw StorageException.of("snapshots cannot be opened", directory, e);
        }
    }

    private void recoverRecord() {
        final SnapshotRecord record = slot == null ? null : slot.read();
        if (slot != null && record != null) {
            try (SnapshotReader reader = SnapshotReader.of(disk, record.asFile(slot.place()))) {
                recorded = List.of(reader.file());
            }
        }
    }

    private void recover(final long logBaseIndex) throws IOException {
        quarantine.read();
        for (final Path file : disk.list(directory)) {
            if (nameOf(file).endsWith(UNFINISHED)) {
                disk.delete(file);
            }
        }
        final List<SnapshotFile> whole = new ArrayList<>();
        damages = new ArrayList<>();
        final List<Path> damaged = new ArrayList<>();
        final List<Path> files = filesOf(SNAPSHOT);
        for (int i = files.size() - 1; i >= 0; i--) {
            final Path file = files.get(i);
            try (SnapshotReader reader = newReader(file)) {
                if (whole.isEmpty()) {
                    // Verify the whole file now, while the node can still fall back to an older snapshot.
                    reader.verifyChunks(bytes -> {});
                }
                whole.add(0, reader.file());
                listedBytes = whole.size() == 1
                        ? reader.packedLength() - reader.file().length()
                        : listedBytes;
            } catch (final StorageException e) {
                if (!e.isDamage()) {
                    // The file may be intact: perhaps it is inaccessible, or has another format version.
                    throw e;
                }
                damaged.add(file);
                damages.add(e);
            }
        }
        whole.forEach(file -> requireOurs(file, shared.owner));
        retained = List.copyOf(whole);
        if (!damaged.isEmpty() && newestIndex() < logBaseIndex) {
            throw damages.get(0);
        }
        if (newestIndex() < logBaseIndex && logBaseIndex != NO_LOG) {
            // A snapshot that the log needs is missing. Its folder must still be there when the operator brings it
            // back.
            return;
        }
        deleteCheckpoints();
        for (final Path file : damaged) {
            setAside(file);
        }
        // Delete surplus snapshots: a crash between publishing a new one and deleting an old one leaves an extra file.
        retain(whole);
    }

    private void setAside(final Path file) throws IOException {
        disk.rename(file, directory.resolve(stem(file) + SET_ASIDE));
        disk.syncDirectory(directory);
    }

    /**
     * Stops using a damaged snapshot, so that the node can take or receive another one of the same index. The damaged file is kept until it
     * is replaced: the disk may be able to read it later, and without any snapshot the node could not start again.
     */
    synchronized void withdraw(final SnapshotFile damaged) {
        if (isRecord(damaged)) {
            withdrawnRecord = damaged;
        } else {
            withdrawFile(damaged);
        }
        onWithdrawn.run();
    }

    /** Sets the listener that any thread calls when it has found damage in a snapshot. The node may then need a new one. */
    public void onWithdrawn(final Runnable listener) {
        onWithdrawn = listener;
    }

    private void withdrawFile(final SnapshotFile damaged) {
        retained = retained.stream().filter(file -> !file.equals(damaged)).toList();
        if (!damaged.head().writer().equals(shared.owner) && damaged.head().index() > withdrawnIndex) {
            withdrawnIndex = damaged.head().index();
        }
    }

    /**
     * Checks head and end of a snapshot. If they are damaged, the node no longer uses the snapshot and can receive it again.
     *
     * @return the damage, or null if there is none
     */
    public @Nullable StorageException withdrawIfDamaged(final SnapshotFile file) {
        try {
            newReader(file).close();
            return null;
        } catch (final StorageException e) {
            if (!e.isDamage()) {
                return null;
            }
            withdraw(file);
            return e;
        }
    }

    /** Returns the newest snapshot, or null if there is none yet. */
    public @Nullable SnapshotFile latest() {
        final List<SnapshotFile> files = visible();
        return files.isEmpty() ? null : files.get(files.size() - 1);
    }

    /** Returns about the length of the newest snapshot with the files that it lists, or 0 if there is none yet. */
    public long newestBytes() {
        final SnapshotFile newest = latest();
        return newest == null ? 0 : newest.length() + (newest.head().hasFiles() ? listedBytes : 0);
    }

    /** Returns the index of the newest snapshot, or 0 if there is none yet. */
    public long newestIndex() {
        final SnapshotFile newest = latest();
        return newest == null ? 0 : newest.head().index();
    }

    /** Returns the index of the oldest snapshot, or 0 if there is none yet. */
    public long oldestIndex() {
        final List<SnapshotFile> files = visible();
        return files.isEmpty() ? 0 : files.get(0).head().index();
    }

    /** Returns the snapshot with the given id, or null if this node does not have it. */
    public @Nullable SnapshotFile find(final SnapshotId id) {
        for (final SnapshotFile file : visible()) {
            if (file.id().equals(id)) {
                return file;
            }
        }
        return null;
    }

    /** Returns the snapshot with the given index, or null if this node does not have it. */
    public @Nullable SnapshotFile find(final long index) {
        for (final SnapshotFile file : visible()) {
            if (file.head().index() == index) {
                return file;
            }
        }
        return null;
    }

    /** Opens a snapshot as one file, as in a backup. The content stays readable until the file is closed, even if it is deleted. */
    public DiskFile open(final SnapshotFile file) throws IOException {
        if (isRecord(file)) {
            return openRecord(file);
        }
        return file.head().hasFiles() ? new PackedView(newReader(file)) : disk.openToKeep(file.path());
    }

    /** Returns whether a snapshot is a record of a shared log instead of a file. */
    public boolean isRecord(final SnapshotFile file) {
        return slot != null && file.path().equals(slot.place());
    }

    private DiskFile openRecord(final SnapshotFile file) {
        final SnapshotRecord record = Objects.requireNonNull(slot).read();
        if (record == null || record.index() != file.head().index()) {
            throw new StorageException("a newer snapshot has replaced this one: file=" + file.path());
        }
        return record.asFile(file.path());
    }

    /** Returns the length of the longest record that {@link #tryPublish} takes. Only for the duty cycle. */
    public int recordBytes() {
        return slot == null ? 0 : slot.capacityBytes();
    }

    /**
     * Stores a small snapshot of this node in the shared log, unless the store has a newer one. The log may be compacted at once. Only for
     * the duty cycle; takes no lock.
     *
     * @param onFilesReplaced runs on the duty cycle when {@link #keepOnlyNewest} can delete the older files, if there are any
     * @return the newest snapshot, or null if the log cannot take the record now
     */
    public @Nullable SnapshotFile tryPublish(
            final SnapshotHead head, final SnapshotRecord record, final Runnable onFilesReplaced) {
        if (!isNewer(head.index())) {
            return latest();
        }
        if (slot == null || !slot.tryStore(record)) {
            return null;
        }
        recorded = List.of(new SnapshotFile(slot.place(), head, record.bytes().length));
        withdrawnRecord = null;
        if (!retained.isEmpty()) {
            slot.whenDurable(onFilesReplaced);
        }
        return latest();
    }

    /**
     * Returns the index up to which the log may be deleted. The log must keep all entries after the oldest snapshot, so that the node can
     * fall back to it. The result is 0 until the store has the configured number of snapshots. Until then, the empty initial state counts
     * as the oldest snapshot. After {@link #keepOnlyNewest}, no entry before the remaining snapshot is needed.
     */
    public long neededAfter() {
        if (hiddenAfter != Long.MAX_VALUE) {
            return 0;
        }
        final SnapshotFile newest = latest();
        if (newest != null && isRecord(newest)) {
            return newest.head().index();
        }
        return Math.max(sufficientIndex, retained.size() < shared.config.retainedCount() ? 0 : oldestIndex());
    }

    /**
     * Returns the free bytes on the disk minus the length of the newest snapshot. Older snapshots count as free space, because
     * {@link #write} deletes them if necessary. A negative result means that another snapshot of that length does not fit. Thread-safe.
     */
    public long spareBytes() {
        final List<SnapshotFile> files = visible();
        long bytes = shared.freeBytes.getAsLong();
        if (bytes == Long.MAX_VALUE) {
            // The free space is not known. Return half the maximum, so that the caller's sums do not overflow.
            return bytes / 2;
        }
        for (int i = 0; i < files.size(); i++) {
            bytes +=
                    i < files.size() - 1 ? files.get(i).length() : -files.get(i).length();
        }
        return bytes;
    }

    /** Returns the errors of the damaged snapshots that {@link #open} renamed, newest first. */
    public List<StorageException> damages() {
        return List.copyOf(damages);
    }

    /** Returns the settings. */
    public SnapshotConfig config() {
        return shared.config;
    }

    /**
     * Returns the head for the next snapshot of this node.
     *
     * @param index index of the last applied entry
     * @param term term of that entry
     * @param membership membership at that entry
     */
    public SnapshotHead nextHead(final long index, final long term, final Membership membership) {
        final SnapshotFile newest = latest();
        final long sequence = newest == null ? 1 : newest.head().sequence() + 1;
        return new SnapshotHead(shared.owner, sequence, index, term, membership, shared.config.chunkLength());
    }

    /** Creates the file for a new snapshot of this node. */
    DiskFile createFile(final SnapshotHead head) throws IOException {
        createDirectory();
        deleteHidden();
        if (!isNewer(head.index())) {
            throw new IllegalArgumentException(
                    "snapshot would not be the newest: index=" + head.index() + ", newest=" + latest());
        }
        final Path file = directory.resolve(name(head.index(), head.term()) + UNFINISHED);
        if (disk.exists(file)) {
            // Delete the file that an earlier, failed attempt has left.
            disk.delete(file);
        }
        return disk.create(file);
    }

    /**
     * Opens a snapshot for reading and checks its head and end. Its folder is kept while the reader is open.
     *
     * @throws StorageException if the snapshot is damaged, cannot be opened, or needs more memory than available; the last two causes can
     *     be temporary
     */
    public SnapshotReader newReader(final SnapshotFile file) {
        return isRecord(file) ? SnapshotReader.of(disk, openRecord(file)) : newReader(file.path());
    }

    private SnapshotReader newReader(final Path file) {
        final SnapshotReader reader = SnapshotReader.open(disk, file);
        if (reader.head().hasFiles()) {
            reader.onFolderKept();
            readers.add(reader);
        }
        return reader;
    }

    /** Same as {@link #newReader(SnapshotFile)}, but fails if another thread may already be deleting the folder. */
    public SnapshotReader openToLoad(final SnapshotFile file) {
        final SnapshotReader reader = newReader(file);
        if (file.head().hasFiles() && find(file.id()) == null) {
            reader.close();
            throw new StorageException("a newer snapshot has replaced this one: file=" + file.path());
        }
        return reader;
    }

    /** Returns the folder that a state machine on disk must create for this snapshot. Does not access the disk. */
    public static Path checkpointFolder(final Path dataDirectory, final SnapshotHead head) {
        return dataDirectory.resolve(DIRECTORY).resolve(SnapshotNames.checkpoint(head));
    }

    /** Deletes each {@link #checkpointFolder}, and what a failed publication has left. No checkpoint may be under way. */
    public synchronized void deleteCheckpoints() throws IOException {
        for (final Path folder : filesOf(SnapshotNames.CHECKPOINT)) {
            folders().delete(folder);
        }
        deleteUnlistedFolders();
    }

    /** Deletes the folders that were kept only for readers that are now closed. */
    public void deleteReleasedFolders() throws IOException {
        if (readers.removeIf(SnapshotReader::isClosed)) {
            deleteUnlistedFolders();
        }
    }

    /** Deletes the folders that have neither a snapshot nor a reader. */
    synchronized void deleteUnlistedFolders() throws IOException {
        final List<Path> unlisted = filesOf(SnapshotNames.FILES);
        filesOf(SNAPSHOT).forEach(file -> unlisted.removeIf(folder -> SnapshotNames.isFolderOf(file, folder)));
        readers.removeIf(SnapshotReader::isClosed);
        for (final SnapshotReader reader : readers) {
            unlisted.removeIf(folder -> SnapshotNames.isFolderOf(reader.file().path(), folder));
        }
        for (final Path folder : unlisted) {
            folders().delete(folder);
        }
    }

    /** Returns the files that a snapshot lists, or none if it cannot be read. The callers then only miss a saving. */
    List<ListedFile> filesListedIn(final Path snapshot) {
        try (SnapshotReader reader = SnapshotReader.open(disk, snapshot)) {
            return reader.files();
        } catch (final StorageException e) {
            return List.of();
        }
    }

    SnapshotFolders folders() {
        return new SnapshotFolders(disk, directory);
    }

    Disk disk() {
        return disk;
    }

    Path directory() {
        return directory;
    }

    StorageIdentity owner() {
        return shared.owner;
    }

    /**
     * Writes a part of a new snapshot. If the disk has no room for it, deletes other files first. Without this deletion, no new snapshot
     * could be completed, and the log would grow until the node accepts no more entries.
     */
    void write(final DiskFile file, final long position, final ByteBuffer part) throws IOException {
        final int from = part.position();
        boolean isWritten = false;
        while (!isWritten) {
            try {
                writeIfRoom(file, position, part.position(from));
                isWritten = true;
            } catch (final DiskFullException e) {
                if (!deletesUnusedBeside(file.path()) && !deletesOlder(e)) {
                    throw e;
                }
            }
        }
    }

    private void writeIfRoom(final DiskFile file, final long position, final ByteBuffer part) throws IOException {
        synchronized (shared.roomToOverwrite) {
            shared.roomToOverwrite.requireBeside(part.remaining());
        }
        file.write(position, part);
    }

    /** Deletes damaged snapshots and partly received ones, except the file being written. Returns whether it deleted any file. */
    private boolean deletesUnusedBeside(final Path written) throws IOException {
        final boolean isIncoming = written.startsWith(folders().incoming());
        final boolean dropsIncoming = !isIncoming && disk.isDirectory(folders().incoming());
        if (dropsIncoming) {
            folders().delete(folders().incoming());
        }
        // While files are received, the only partial snapshot is the one that lists them.
        final List<Path> unused = isIncoming ? new ArrayList<>() : filesOf(PARTIAL);
        unused.addAll(filesOf(SET_ASIDE));
        unused.remove(written);
        for (final Path file : unused) {
            disk.deleteInPieces(file);
        }
        return dropsIncoming || !unused.isEmpty();
    }

    /** Deletes all snapshots except the newest. Deletes nothing if the newest is damaged. Returns whether it deleted any file. */
    private boolean deletesOlder(final DiskFullException reason) throws IOException {
        if (retained.size() < 2) {
            return false;
        }
        try {
            keepOnlyNewest();
            return retained.size() < 2;
        } catch (final StorageException e) {
            reason.addSuppressed(e);
            return false;
        }
    }

    /**
     * Deletes all snapshots except the newest, because the disk is full. The node then no longer needs the log before that snapshot. The
     * method first verifies the whole newest snapshot, because no other snapshot will be left.
     *
     * @throws StorageException if the newest snapshot cannot be read; all snapshots are then kept. If it is damaged, the node no longer uses
     *     it
     */
    public synchronized void keepOnlyNewest() throws IOException {
        final SnapshotFile newest = latest();
        if (newest != null && isRecord(newest)) {
            // A power cut before the sync of the record would otherwise leave no snapshot.
            if (Objects.requireNonNull(slot).isDurable()) {
                retain(List.of());
            }
            return;
        }
        if (newest == null || (newest.head().index() == sufficientIndex && retained.size() == 1)) {
            return;
        }
        try (SnapshotReader reader = newReader(newest)) {
            reader.verifyChunks(bytes -> {});
        } catch (final StorageException e) {
            if (e.isDamage()) {
                withdraw(newest);
            }
            throw e;
        }
        sufficientIndex = newest.head().index();
        retain(List.of(newest));
    }

    /**
     * Stops using the snapshots after the given index, because they belong to another log. If a snapshot is being received, that
     * transfer will fail, see {@link SnapshotReceiver#offeredAt}. This method takes no lock. The caller must also run {@link #deleteHidden}.
     */
    public void hideAfter(final long index) {
        DISCARD_COUNT.incrementAndGet(this);
        HIDDEN_AFTER.accumulateAndGet(this, index, Math::min);
    }

    List<SnapshotFile> visible() {
        final List<SnapshotFile> files = visibleFiles();
        final List<SnapshotFile> record = recorded;
        if (record.isEmpty() || record.get(0).equals(withdrawnRecord)) {
            return files;
        }
        return files.isEmpty()
                        || files.get(files.size() - 1).head().index()
                                < record.get(0).head().index()
                ? record
                : files;
    }

    private List<SnapshotFile> visibleFiles() {
        final long index = hiddenAfter;
        return index == Long.MAX_VALUE
                ? retained
                : retained.stream().filter(file -> file.head().index() <= index).toList();
    }

    /**
     * Durably deletes the hidden snapshots. This also happens before a new snapshot, which would otherwise be hidden, too.
     *
     * @throws StorageException if a file cannot be deleted
     */
    public synchronized void deleteHidden() {
        for (long index = hiddenAfter; index != Long.MAX_VALUE; index = hiddenAfter) {
            deleteAfter(index);
            HIDDEN_AFTER.compareAndSet(this, index, Long.MAX_VALUE);
        }
    }

    private void deleteAfter(final long index) {
        if (!hasDirectory) {
            return;
        }
        retained =
                retained.stream().filter(file -> file.head().index() <= index).toList();
        sufficientIndex = Math.min(sufficientIndex, newestIndex());
        try {
            for (final Path file : filesOf(SNAPSHOT)) {
                if (SnapshotNames.isAfter(file, index)) {
                    disk.delete(file);
                }
            }
            disk.syncDirectory(directory);
        } catch (final IOException e) {
            throw StorageException.of("snapshots of another log cannot be deleted", directory, e);
        }
    }

    /** Returns the number of calls of {@link #hideAfter}. */
    public int discardCount() {
        return discardCount;
    }

    boolean isNewer(final long index) {
        return index > newestIndex();
    }

    /**
     * Renames a complete and synced file to its final name, and deletes older snapshots. If the store already has a newer snapshot, deletes
     * this file instead.
     *
     * @return the newest snapshot
     */
    synchronized SnapshotFile publish(
            final Path unfinished, final SnapshotHead head, final long length, final SyncedFiles listed)
            throws IOException {
        final SnapshotFile newest = latest();
        if (newest != null && head.index() <= newest.head().index()) {
            if (disk.exists(unfinished)) {
                disk.delete(unfinished);
            }
            return newest;
        }
        final Path path = directory.resolve(name(head.index(), head.term()) + SNAPSHOT);
        final boolean replacesDamaged = disk.exists(path);
        if (head.hasFiles()) {
            folders().fill(path, listed);
        }
        disk.rename(unfinished, path);
        try {
            disk.syncDirectory(directory);
        } catch (final IOException e) {
            if (!replacesDamaged) {
                // Delete the file. Otherwise each failed attempt would leave a file, and these could fill the disk.
                disk.delete(path);
            }
            throw e;
        }
        final SnapshotFile published = new SnapshotFile(path, head, length);
        listedBytes = FileList.bytesOf(listed.list());
        final List<SnapshotFile> files = new ArrayList<>(retained);
        files.add(published);
        retain(files);
        return published;
    }

    /**
     * Keeps the configured number of newest snapshots, and deletes all other snapshot files. It also deletes files that could not be
     * published, and partly received snapshots that are not newer than the kept ones.
     *
     * @param files all valid snapshots, oldest first
     */
    private void retain(final List<SnapshotFile> files) throws IOException {
        final List<SnapshotFile> kept =
                List.copyOf(files.subList(Math.max(0, files.size() - shared.config.retainedCount()), files.size()));
        retained = kept;
        final List<Path> replaceable = filesOf(SNAPSHOT);
        replaceable.removeIf(file -> isNewer(withdrawnIndex) && SnapshotNames.hasIndex(file, withdrawnIndex));
        for (final Path present : replaceable) {
            if (kept.stream().noneMatch(file -> file.path().equals(present))) {
                // Rename before deleting. Otherwise a backup could hard-link a file that the deletion then truncates.
                disk.rename(present, directory.resolve(nameOf(present) + UNFINISHED));
            }
        }
        // Delete the files renamed above, and files that could not be deleted earlier.
        for (final Path deleted : filesOf(SNAPSHOT + UNFINISHED)) {
            disk.deleteInPieces(deleted);
        }
        // A partly received snapshot is useless unless it is newer than the newest complete one.
        for (final Path partial : filesOf(PARTIAL)) {
            if (!SnapshotNames.isAfter(partial, newestIndex())) {
                disk.deleteInPieces(partial);
            }
        }
        if (filesOf(PARTIAL).isEmpty()) {
            folders().delete(folders().incoming());
        }
        deleteUnlistedFolders();
    }

    /** Returns the files whose names end with the given suffix, oldest first. */
    List<Path> filesOf(final String suffix) throws IOException {
        final List<Path> files = new ArrayList<>(hasDirectory ? disk.list(directory) : List.of());
        files.removeIf(file -> !nameOf(file).endsWith(suffix));
        files.sort(null);
        return files;
    }
}
