package io.balsa.log;

import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFullException;
import io.balsa.disk.DiskLock;
import io.balsa.disk.DiskLockedException;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;

/**
 * The files of a node, in one directory that only one process uses at a time.
 *
 * <pre>
 *   LOCK             locked while a process uses the directory; holds its process id
 *   node.id          the owner, whether it is a witness, and the first members, see {@link IdentityFile}
 *   hard-state       term and vote, see {@link HardStateFile}
 *   catch-up         after a loss of data: the index that the log must reach again before the node votes; otherwise 0
 *   membership       the index of the last membership that took effect, see {@link IndexMark}
 *   peers            the last known log index of each other member, see {@link PeerIndexFile}
 *   addresses        the addresses that the members announced; written by the package node; may be missing
 *   origin           the random number that identifies the cluster's log, see {@link LogOrigin}
 *   log/marker       which segments belong to the log, and up to which index they are durable
 *   log/*.log        segments 0000000001.log, 0000000002.log, ..., see {@link SegmentedLog}
 *   log/damaged-n/   the data that repair number n removed, see {@link LogRepair}
 * </pre>
 *
 * <p>In a new directory, the identity is written first, marked as incomplete. The node then creates the hard state and an empty log, and
 * marks the identity as complete. After a crash between these steps, the next start creates the directory again. This is safe, because the
 * node has not voted or acknowledged anything yet. Once the identity is complete, a missing file means lost data, and the node does not
 * start.
 *
 * <p>Threading: one owner. Errors: {@link StorageException} with one line that says what to do.
 */
public final class DataDirectory implements AutoCloseable {
    private static final String LOCK_FILE = "LOCK";
    private static final String HARD_STATE_FILE = "hard-state";
    private static final String PEERS_FILE = "peers";
    private static final String LOG_DIRECTORY = Damage.LOG_DIRECTORY;

    private final Disk disk;
    private final Path path;
    private final LogConfig config;
    private final DiskLock lock;
    private final StorageIdentity identity;
    /**
     * The files of {@code catchUpMark} and {@code membershipMark} stay open. All nodes write the membership mark when they apply
     * the same log entry. If they opened the file at that moment, a lack of file descriptors could stop all nodes together.
     */
    private final IndexMark.Writer catchUpMark;

    private final IndexMark.Writer membershipMark;

    private DataDirectory(
            final Disk disk,
            final Path path,
            final LogConfig config,
            final DiskLock lock,
            final StorageIdentity identity,
            final IndexMark.Writer catchUpMark,
            final IndexMark.Writer membershipMark) {
        this.disk = disk;
        this.path = path;
        this.config = config;
        this.lock = lock;
        this.identity = identity;
        this.catchUpMark = catchUpMark;
        this.membershipMark = membershipMark;
    }

    /**
     * Locks a directory, and creates it if it is missing.
     *
     * @param path the directory; missing parent directories are created, too
     * @param newIncarnation random number for a new directory
     * @param firstMembers first members of the cluster, in ascending order; empty if not known here
     * @throws StorageException if the directory is in use, damaged, not writable or full. Also thrown if its node id, cluster id or
     *     first members differ from the arguments
     */
    public static DataDirectory open(
            final Disk disk,
            final Path path,
            final long clusterId,
            final int nodeId,
            final long newIncarnation,
            final LogConfig config,
            final int... firstMembers) {
        final DiskLock lock = lock(disk, path);
        IndexMark.Writer catchUpMark = null;
        IndexMark.Writer membershipMark = null;
        boolean done = false;
        try {
            final StorageIdentity identity =
                    identify(disk, path, new StorageIdentity(clusterId, nodeId, newIncarnation), firstMembers, config);
            syncNames(disk, path);
            catchUpMark = IndexMark.CATCH_UP.openToWrite(disk, path, identity);
            membershipMark = IndexMark.MEMBERSHIP.openToWrite(disk, path, identity);
            prepareOrigin(disk, path, identity);
            done = true;
            return new DataDirectory(disk, path, config, lock, identity, catchUpMark, membershipMark);
        } catch (final IOException e) {
            throw unusable(path, e);
        } finally {
            if (!done) {
                CloseHelper.quietCloseAll(membershipMark, catchUpMark);
                unlock(lock, path);
            }
        }
    }

    /**
     * Locks an existing directory of any node.
     *
     * @throws StorageException if the directory is not a data directory, is not fully initialized, is in use or is damaged
     */
    public static DataDirectory openExisting(final Disk disk, final Path path, final LogConfig config) {
        final StorageIdentity identity = identityOf(disk, path);
        return open(disk, path, identity.clusterId(), identity.nodeId(), identity.incarnation(), config);
    }

    /** Returns the identity of the node that owns the directory. */
    public StorageIdentity identity() {
        return identity;
    }

    /** Returns the directory. */
    public Path path() {
        return path;
    }

    /**
     * Durably records whether the directory belongs to a witness or to a full node. This cannot change once the node has voted or stored an
     * entry. The log must not be open.
     *
     * @throws StorageException if the directory belongs to the other kind of node, and this can no longer change
     */
    public void useAsWitness(final boolean isWitness) {
        try {
            final IdentityFile stored = IdentityFile.read(disk, path);
            if (stored.isWitness() == isWitness) {
                return;
            }
            if (DirectoryOwner.hasPromised(disk, path, identity, config)) {
                throw DirectoryOwner.otherKind(path, stored.isWitness());
            }
            new IdentityFile(identity, true, stored.firstMembers(), isWitness).write(disk, path);
        } catch (final IOException e) {
            throw unusable(path, e);
        }
    }

    /** Opens the hard state. The caller must close it. */
    public HardStateFile openHardState() {
        return HardStateFile.open(disk, path.resolve(HARD_STATE_FILE), identity);
    }

    /** Opens and recovers the log. The caller must close it. */
    public SegmentedLog openLog() {
        return SegmentedLog.open(disk, path.resolve(LOG_DIRECTORY), identity, config);
    }

    /** Opens the file with the log indexes of the other members. The caller must close the file. */
    public PeerIndexFile openPeerIndexes() {
        try {
            return PeerIndexFile.open(disk, path.resolve(PEERS_FILE), identity);
        } catch (final IOException e) {
            throw unusable(path, e);
        }
    }

    /**
     * Finds the origin of a log: the random number that identifies the log of this cluster.
     *
     * @param log the recovered log of this directory
     * @param random provides the number for a new origin; if it returns 0, this node creates no origin and leaves that to a later leader
     */
    public LogOrigin openOrigin(final SegmentedLog log, final LongSupplier random) {
        return new LogOrigin(log, OriginMark.read(disk, path, identity), random, this::noteOrigin);
    }

    /**
     * Records that the node was restored from a backup, and that its new log starts after {@code index}. The origin (random id) of the
     * earlier log is no longer valid.
     */
    public void beginAfter(final long index) {
        noteOrigin(new OriginMark(new Origin(Origin.NONE.number(), index, 0), false));
    }

    private void noteOrigin(final OriginMark mark) {
        try {
            OriginMark.write(disk, path, identity, mark);
        } catch (final DiskFullException | FileSystemException e) {
            // The disk is full or too many files are open. Ignore the failed write: the origin is also in the log, or a
            // leader sends it again.
        } catch (final IOException e) {
            throw unusable(path, e);
        }
    }

    /** Returns the index that a repaired node must reach again before it votes, campaigns or counts for a majority; 0 for none. */
    public long mustCatchUpTo() {
        try {
            return IndexMark.CATCH_UP.read(disk, path, identity);
        } catch (final IOException e) {
            throw unusable(path, e);
        }
    }

    /**
     * Durably records that the node acknowledged entries up to an index but no longer has them.
     *
     * @param index the last lost index, not below {@link #mustCatchUpTo}
     */
    public void mustCatchUp(final long index) {
        mark(catchUpMark, index, 0);
    }

    /** Durably records that the node again has the entries that it had lost. */
    public void caughtUp() {
        mark(catchUpMark, 0, 0);
    }

    /** Returns the index of the last membership change that took effect, 0 for none. The log is committed up to this index. */
    public long membershipIndex() {
        try {
            return IndexMark.MEMBERSHIP.read(disk, path, identity);
        } catch (final IOException e) {
            throw unusable(path, e);
        }
    }

    /** Returns the term of the entry at {@link #membershipIndex()}, 0 if unknown. */
    public long membershipTerm() {
        try {
            return IndexMark.MEMBERSHIP.readTerm(disk, path, identity);
        } catch (final IOException e) {
            throw unusable(path, e);
        }
    }

    /** Durably records a committed entry that changes the membership. */
    public void membershipIndex(final long index, final long term) {
        mark(membershipMark, index, term);
    }

    private void mark(final IndexMark.Writer mark, final long index, final long term) {
        try {
            mark.write(index, term);
        } catch (final IOException e) {
            throw unusable(path, e);
        }
    }

    /**
     * Repairs a damaged log, which must not be open. Afterwards the node may not vote until it has caught up.
     *
     * @param snapshot newest snapshot in this data directory
     * @throws StorageException if the log is intact, or if one of its files belongs to another node or version
     */
    public LogRepair.Outcome repairLog(final NewestSnapshot snapshot) {
        try {
            return new LogRepair(disk, path, identity, config, snapshot).run();
        } catch (final IOException e) {
            throw StorageException.of("log cannot be repaired", path, e);
        }
    }

    /** Returns what {@link #repairLog} would do; changes nothing. */
    public LogRepair.Outcome previewRepair(final NewestSnapshot snapshot) {
        try {
            return new LogRepair(disk, path, identity, config, snapshot).preview();
        } catch (final IOException e) {
            throw StorageException.of("log cannot be inspected", path, e);
        }
    }

    /** Returns the path of the file with term and vote. */
    static Path hardStateOf(final Path dataDirectory) {
        return dataDirectory.resolve(HARD_STATE_FILE);
    }

    /** Returns the path of the file with the log indexes of the other members. */
    static Path peersOf(final Path dataDirectory) {
        return dataDirectory.resolve(PEERS_FILE);
    }

    /** Returns the path of the log directory. */
    static Path logOf(final Path dataDirectory) {
        return dataDirectory.resolve(LOG_DIRECTORY);
    }

    /** Returns the identity of the node that owns a directory, without locking the directory. */
    static StorageIdentity identityOf(final Disk disk, final Path dataDirectory) {
        final Path file = IdentityFile.pathIn(dataDirectory);
        try {
            if (!disk.exists(file)) {
                refuseLeftovers(disk, dataDirectory, file);
                throw new StorageException("not the data directory of a node: path=" + dataDirectory + ", expected="
                        + file + ", found=nothing; specify the directory that holds node.id");
            }
            final IdentityFile stored = IdentityFile.read(disk, dataDirectory);
            if (!stored.complete()) {
                throw new StorageException("data directory is not fully initialized, and holds no data yet: path="
                        + dataDirectory + "; start the node to initialize it");
            }
            return stored.identity();
        } catch (final IOException e) {
            throw unusable(dataDirectory, e);
        }
    }

    /** Returns whether another directory shares these files through hard links. If so, changes here also change that directory. */
    public boolean isShared() {
        try {
            return disk.hasOtherNames(hardStateOf(path));
        } catch (final IOException e) {
            throw unusable(path, e);
        }
    }

    /** Unlocks the directory; log and hard state must already be closed. */
    @Override
    public void close() {
        CloseHelper.quietCloseAll(membershipMark, catchUpMark);
        unlock(lock, path);
    }

    private static DiskLock lock(final Disk disk, final Path path) {
        try {
            if (disk.exists(path) && !disk.isDirectory(path)) {
                throw new StorageException("data directory is not a directory: path=" + path + "; name another one");
            }
            disk.createDirectories(path);
            return disk.lock(
                    path.resolve(LOCK_FILE),
                    Long.toString(ProcessHandle.current().pid()));
        } catch (final DiskLockedException e) {
            throw new StorageException("data directory is in use by a running process: path=" + path + ", pid="
                    + e.holder() + "; " + e.advice() + " or name another directory");
        } catch (final IOException e) {
            throw unusable(path, e);
        }
    }

    private static void prepareOrigin(final Disk disk, final Path path, final StorageIdentity identity)
            throws IOException {
        try {
            OriginMark.prepare(disk, path, identity);
        } catch (final DiskFullException e) {
            // A directory from an older release has no file for the log's origin (its random id) yet. If the disk is
            // too full to create the file, the node starts without it.
        }
    }

    private static void unlock(final DiskLock lock, final Path path) {
        try {
            lock.close();
        } catch (final IOException e) {
            throw unusable(path, e);
        }
    }

    private static StorageException unusable(final Path path, final IOException e) {
        return StorageException.of("data directory cannot be used", path, e);
    }

    private static StorageIdentity identify(
            final Disk disk,
            final Path path,
            final StorageIdentity asked,
            final int[] firstMembers,
            final LogConfig config)
            throws IOException {
        final Path file = IdentityFile.pathIn(path);
        if (disk.exists(file)) {
            final IdentityFile stored = IdentityFile.read(disk, path);
            final boolean isOwner = DirectoryOwner.isSame(asked, stored.identity());
            if (isOwner && stored.complete()) {
                settleFirstMembers(disk, path, stored, firstMembers, config);
                return stored.identity();
            }
            if (!isOwner && stored.complete() && DirectoryOwner.hasPromised(disk, path, stored.identity(), config)) {
                throw DirectoryOwner.another(path, asked, stored.identity());
            }
        } else {
            refuseLeftovers(disk, path, file);
        }
        make(disk, path, asked, firstMembers, config);
        return asked;
    }

    /**
     * Checks or stores the first members. The log does not list the voters until the first membership change. So every start must use the
     * same first members. If the list could grow later, new nodes with empty logs could form a majority and outvote the nodes that have the
     * committed entries. While the log is still empty, the list may be corrected.
     */
    private static void settleFirstMembers(
            final Disk disk,
            final Path path,
            final IdentityFile stored,
            final int[] firstMembers,
            final LogConfig config)
            throws IOException {
        if (firstMembers.length == 0 || Arrays.equals(firstMembers, stored.firstMembers())) {
            return;
        }
        if (stored.firstMembers().length > 0 && DirectoryOwner.hasEntries(disk, path, stored.identity(), config)) {
            final String began = text(stored.firstMembers());
            throw new StorageException("the cluster began with other members: path=" + path + ", then=" + began
                    + ", now first.members=" + text(firstMembers) + "; set first.members=" + began
                    + " on every node, and add further nodes with a membership change");
        }
        new IdentityFile(stored.identity(), true, firstMembers, stored.isWitness()).write(disk, path);
    }

    private static String text(final int[] nodeIds) {
        return Arrays.stream(nodeIds).mapToObj(Integer::toString).collect(Collectors.joining(","));
    }

    private static void refuseLeftovers(final Disk disk, final Path path, final Path file) {
        for (final String name : new String[] {HARD_STATE_FILE, LOG_DIRECTORY}) {
            if (disk.exists(path.resolve(name))) {
                throw Damage.missing(file, path.resolve(name).toString());
            }
        }
    }

    private static void make(
            final Disk disk,
            final Path path,
            final StorageIdentity identity,
            final int[] firstMembers,
            final LogConfig config)
            throws IOException {
        new IdentityFile(identity, false, firstMembers, false).write(disk, path);
        for (final Path old : List.of(OriginMark.pathIn(path), path.resolve(PEERS_FILE))) {
            if (disk.exists(old)) {
                disk.delete(old);
            }
        }
        HardStateFile.create(disk, path.resolve(HARD_STATE_FILE), identity);
        IndexMark.CATCH_UP.create(disk, path, identity);
        IndexMark.MEMBERSHIP.create(disk, path, identity);
        SegmentedLog.create(disk, path.resolve(LOG_DIRECTORY), identity, config);
        disk.syncDirectory(path);
        new IdentityFile(identity, true, firstMembers, false).write(disk, path);
    }

    /**
     * Syncs the directory, to make the file names from an earlier process durable. If that process was killed between a rename and the
     * sync, the new names are visible but a power cut would undo them. All later steps rely on these names.
     */
    private static void syncNames(final Disk disk, final Path path) throws IOException {
        disk.syncDirectory(path);
        disk.syncWayTo(path);
    }
}
