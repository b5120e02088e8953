package io.balsa.log.directory;

import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFullException;
import io.balsa.disk.DiskLock;
import io.balsa.disk.DiskLockedException;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.SegmentedLog;
import io.balsa.log.state.ConflictMark;
import io.balsa.log.state.OriginMark;
import io.balsa.log.state.PeerIndexFile;
import io.balsa.log.state.ReplicaFiles;
import io.balsa.log.state.StateFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * The files of a node, in one directory that only one process uses at a time.
 *
 * <pre>
 *   LOCK             locked while a process uses the directory; holds its process id
 *   node.id          the owner, whether it is a witness, and the first members, see {@link IdentityFile}
 *   hard-state       term and vote, see {@link StateFile}
 *   catch-up         after a loss of data: the index that the log must reach again before the node votes; otherwise 0
 *   membership       the index of the last membership that took effect
 *   peers            the last known log index of each other member, and the commit mark, see {@link PeerIndexFile}
 *   conflict         exists only after a leader has contradicted committed entries, see {@link ConflictMark}
 *   addresses        the addresses that the members announced; written by the package node; may be missing
 *   location         where the directory was last started, see {@link LocationMark}; may be missing
 *   origin           the random number that identifies the cluster's log, see {@link LogOrigin}
 *   log/marker       which segments belong to the log, and up to which index they are durable
 *   log/*.log        segments 0000000001.log, 0000000002.log, ..., see {@link SegmentedLog}
 *   log/damaged-n/   the data that repair number n removed, see {@link LogRepair}
 *   state/           the files of a state machine on disk; state-invalid/ exists while they are being replaced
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
    private static final String LOG_DIRECTORY = Damage.LOG_DIRECTORY;

    private final Disk disk;
    private final Path path;
    private final LogConfig config;
    private final DiskLock lock;
    private final StorageIdentity identity;
    private @Nullable ReplicaFiles state;

    private DataDirectory(
            final Disk disk,
            final Path path,
            final LogConfig config,
            final DiskLock lock,
            final StorageIdentity identity) {
        this.disk = disk;
        this.path = path;
        this.config = config;
        this.lock = lock;
        this.identity = identity;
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
        boolean done = false;
        try {
            final StorageIdentity identity =
                    identify(disk, path, new StorageIdentity(clusterId, nodeId, newIncarnation), firstMembers, config);
            syncNames(disk, path);
            // Check the marks here: without them, even a repair of the log cannot save this node.
            StateFile.CATCH_UP.read(disk, path, identity);
            StateFile.MEMBERSHIP.read(disk, path, identity);
            prepareOrigin(disk, path, identity);
            done = true;
            return new DataDirectory(disk, path, config, lock, identity);
        } catch (final IOException e) {
            throw DirectoryFiles.unusable(path, e);
        } finally {
            if (!done) {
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
        final StorageIdentity identity = DirectoryFiles.identityOf(disk, path);
        return open(disk, path, identity.clusterId(), identity.nodeId(), identity.incarnation(), config);
    }

    /**
     * Checks that a node may use a directory. Takes no lock, writes nothing, and does not read the log.
     *
     * @throws StorageException if the directory belongs to another node or to a host, or holds {@link StrayData}
     */
    public static void check(
            final Disk disk, final Path path, final long clusterId, final int nodeId, final boolean isWitness) {
        StrayData.refuseIfNew(disk, path);
        refuseConflict(disk, path);
        if (!disk.exists(IdentityFile.pathIn(path))) {
            return;
        }
        try {
            final IdentityFile stored = IdentityFile.read(disk, path);
            if (stored.complete() && DirectoryFiles.hasTerm(disk, path, stored.identity())) {
                final StorageIdentity asked =
                        new StorageIdentity(clusterId, nodeId, stored.identity().incarnation());
                if (!isSame(asked, stored.identity())) {
                    throw another(path, asked, stored.identity());
                }
                if (stored.isWitness() != isWitness) {
                    throw otherKind(path, stored.isWitness());
                }
            }
        } catch (final IOException e) {
            throw DirectoryFiles.unusable(path, e);
        }
    }

    /** Returns the cluster that the directory of a node or host belongs to, or 0 if any cluster may still use it. Takes no lock. */
    public static long clusterIdIn(final Disk disk, final Path path) {
        if (!disk.exists(IdentityFile.pathIn(path))) {
            return 0;
        }
        try {
            final IdentityFile stored = IdentityFile.readAny(disk, path);
            return stored.complete() && (stored.isOfHost() || DirectoryFiles.hasTerm(disk, path, stored.identity()))
                    ? stored.identity().clusterId()
                    : 0;
        } catch (final IOException e) {
            throw DirectoryFiles.unusable(path, e);
        }
    }

    /** Throws a {@link StorageException} if the directory has a {@link ConflictMark}. */
    public static void refuseConflict(final Disk disk, final Path path) {
        final String conflict = ConflictMark.find(disk, path);
        if (conflict != null) {
            throw new StorageException(conflict);
        }
    }

    /** Returns the identity of the node that owns the directory. */
    public StorageIdentity identity() {
        return identity;
    }

    /** Returns the stored first members; empty if they are not known. */
    public int[] firstMembers() throws IOException {
        return IdentityFile.read(disk, path).firstMembers();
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
            if (hasPromised(disk, path, identity, config)) {
                throw otherKind(path, stored.isWitness());
            }
            new IdentityFile(identity, true, stored.firstMembers(), isWitness).write(disk, path);
        } catch (final IOException e) {
            throw DirectoryFiles.unusable(path, e);
        }
    }

    /** Returns the state in the small files. The first call opens them, and they are closed with the directory. */
    public ReplicaFiles state() {
        try {
            if (state == null) {
                state = new ReplicaFiles(disk, path, identity);
            }
            return state;
        } catch (final IOException e) {
            throw DirectoryFiles.unusable(path, e);
        }
    }

    /** Opens and recovers the log. The caller must close it. */
    public SegmentedLog openLog() {
        return SegmentedLog.open(disk, path.resolve(LOG_DIRECTORY), identity, config);
    }

    /**
     * Finds the origin of a log: the random number that identifies the log of this cluster.
     *
     * @param log the recovered log of this directory
     * @param random provides the number for a new origin; if it returns 0, this node creates no origin and leaves that to a later leader
     */
    public LogOrigin openOrigin(final SegmentedLog log, final LongSupplier random) {
        return new LogOrigin(log, log.recoveredEntries(), state(), random);
    }

    /**
     * Repairs a damaged log, which must not be open. Afterwards the node may not vote until it has caught up.
     *
     * @param snapshot newest snapshot in this data directory
     * @throws StorageException if the log is intact, or if one of its files belongs to another node or version
     */
    public LogRepair.Outcome repairLog(final NewestSnapshot snapshot) {
        // The repair changes the loss mark, so the state must be read again.
        CloseHelper.close(state);
        state = null;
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

    /** Returns whether another directory shares these files through hard links. If so, changes here also change that directory. */
    public boolean isShared() {
        try {
            return disk.hasOtherNames(StateFile.HARD_STATE.pathIn(path));
        } catch (final IOException e) {
            throw DirectoryFiles.unusable(path, e);
        }
    }

    /** Unlocks the directory; the log must already be closed. */
    @Override
    public void close() {
        CloseHelper.close(state);
        unlock(lock, path);
    }

    static DiskLock lock(final Disk disk, final Path path) {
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
            throw DirectoryFiles.unusable(path, e);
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

    static void unlock(final DiskLock lock, final Path path) {
        try {
            lock.close();
        } catch (final IOException e) {
            throw DirectoryFiles.unusable(path, e);
        }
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
            final boolean isOwner = isSame(asked, stored.identity());
            if (isOwner && stored.complete()) {
                settleFirstMembers(disk, path, stored, firstMembers, config);
                return stored.identity();
            }
            if (!isOwner && stored.complete() && hasPromised(disk, path, stored.identity(), config)) {
                throw another(path, asked, stored.identity());
            }
        } else {
            DirectoryFiles.refuseLeftovers(disk, path, file);
        }
        make(disk, path, asked, firstMembers, config);
        return asked;
    }

    /**
     * Returns whether node id and cluster id are equal. Ignores the incarnation (the random number of the directory), which a starting node
     * does not know yet.
     */
    static boolean isSame(final StorageIdentity asked, final StorageIdentity found) {
        return found.clusterId() == asked.clusterId() && found.nodeId() == asked.nodeId();
    }

    /** Returns the exception for a directory that has another owner. */
    static StorageException another(final Path path, final StorageIdentity asked, final StorageIdentity found) {
        return found.clusterId() == asked.clusterId()
                ? new StorageException("data directory belongs to another node: path=" + path + ", expected node "
                        + asked.nodeId() + ", found node " + found.nodeId()
                        + "; use another directory, or correct the node id")
                : new StorageException("data directory belongs to another cluster: path=" + path + ", expected cluster "
                        + asked.clusterId() + ", found cluster " + found.clusterId()
                        + "; use another directory, or correct the cluster id");
    }

    /** Returns the exception for a full node that opens a witness's directory, or a witness that opens a full node's directory. */
    static StorageException otherKind(final Path path, final boolean isOfWitness) {
        return new StorageException((isOfWitness
                        ? "data directory belongs to a witness, and contains no data: path=" + path + "; set witness=1"
                        : "data directory belongs to a full node: path=" + path + "; remove the setting witness")
                + ", or remove this member and add a new one, with another id and an empty directory");
    }

    /**
     * Returns whether a node has voted or stored an entry in a directory. If not, a node with another id may use the directory. Such an
     * unused directory was probably created with a wrong node id or cluster id.
     */
    private static boolean hasPromised(
            final Disk disk, final Path path, final StorageIdentity identity, final LogConfig config) {
        return DirectoryFiles.hasTerm(disk, path, identity) || hasEntries(disk, path, identity, config);
    }

    /** Returns whether the log of a node has, or had, any entries. */
    private static boolean hasEntries(
            final Disk disk, final Path path, final StorageIdentity identity, final LogConfig config) {
        try (SegmentedLog log = SegmentedLog.open(disk, DirectoryFiles.logOf(path), identity, config)) {
            return log.lastIndex() > 0;
        }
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
        if (stored.firstMembers().length > 0 && hasEntries(disk, path, stored.identity(), config)) {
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

    private static void make(
            final Disk disk,
            final Path path,
            final StorageIdentity identity,
            final int[] firstMembers,
            final LogConfig config)
            throws IOException {
        new IdentityFile(identity, false, firstMembers, false).write(disk, path);
        for (final Path old : List.of(OriginMark.pathIn(path), PeerIndexFile.pathIn(path))) {
            if (disk.exists(old)) {
                disk.delete(old);
            }
        }
        for (final StateFile file : StateFile.values()) {
            file.create(disk, path, identity);
        }
        SegmentedLog.create(disk, path.resolve(LOG_DIRECTORY), identity, config);
        disk.syncDirectory(path);
        new IdentityFile(identity, true, firstMembers, false).write(disk, path);
    }

    /**
     * Syncs the directory, to make the file names from an earlier process durable. If that process was killed between a rename and the
     * sync, the new names are visible but a power cut would undo them. All later steps rely on these names.
     */
    static void syncNames(final Disk disk, final Path path) throws IOException {
        disk.syncDirectory(path);
        disk.syncWayTo(path);
    }
}
