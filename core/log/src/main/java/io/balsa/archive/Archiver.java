package io.balsa.archive;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskFullException;
import io.balsa.disk.DiskLockedException;
import io.balsa.disk.StorageException;
import io.balsa.log.segment.CommittedFrames;
import io.balsa.snapshot.SnapshotCopy;
import io.balsa.snapshot.SnapshotFile;
import java.io.IOException;
import java.util.concurrent.CancellationException;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Writes the archive of a running node. Each call of {@link #doWork} brings the archive up to date.
 *
 * <p>Threading: one thread. The thread must have no other work, because the disk may block it for an unlimited time. Any thread may call
 * {@link #failure}, {@link #lagNs}, {@link #bytes} and {@link #cancelSnapshots}.
 *
 * <p>Errors: none are thrown. After a failure, the archiver closes its files. The next attempt reads them again from the disk.
 */
public final class Archiver implements AutoCloseable {
    /** Time between two calls of {@link #doWork}. */
    public static final long INTERVAL_NS = 100_000_000L;
    /** Time between two checks of the folder. It is also the delay before a retry after a failure. */
    static final long SURVEY_NS = 1_000_000_000L;
    /** Time between two attempts to copy a snapshot. */
    static final long SNAPSHOT_RETRY_NS = 10_000_000_000L;

    private final Disk disk;
    private final ArchiveConfig config;
    private final CommittedFrames log;
    private final ArchiveSource node;
    private final NanoClock clock;

    private @Nullable OpenArchive open;
    private boolean isOwn;
    private long measuredIndex;
    private long measuredLength;
    private long nextSurveyNs;
    private long nextSnapshotNs;
    private long nextCopyNs;

    private volatile @Nullable String failure;
    private volatile @Nullable String snapshotFailure;
    private volatile long copiedNs;
    private volatile long bytes;
    private volatile boolean isCancelled;

    /** Creates an archiver. The constructor does not access the disk. */
    public Archiver(
            final Disk disk,
            final ArchiveConfig config,
            final CommittedFrames log,
            final ArchiveSource node,
            final NanoClock clock) {
        this.disk = disk;
        this.config = config;
        this.log = log;
        this.node = node;
        this.clock = clock;
        copiedNs = clock.nanoTime();
        nextSurveyNs = copiedNs;
        nextSnapshotNs = copiedNs;
    }

    /** Copies the new entries and, if necessary, a snapshot. */
    public void doWork() {
        try {
            if (isDue(nextSurveyNs) || (open != null && !isOwn)) {
                nextSurveyNs = clock.nanoTime() + SURVEY_NS;
                survey();
            }
            final OpenArchive archive = open;
            if (archive != null && isOwn) {
                copyEntries(archive);
                copySnapshot(archive);
                // Clear the failure, unless the archive is closed now. A closed archive means that copying entries
                // failed while the snapshot was being copied.
                failure = open == null ? failure : null;
            }
        } catch (final IOException | RuntimeException | OutOfMemoryError e) {
            fail(e);
        }
    }

    private void survey() throws IOException {
        OpenArchive archive = open;
        if (archive == null) {
            final ArchiveFolder folder = new ArchiveFolder(disk, config);
            archive = new OpenArchive(folder, new EntryCopier(disk, config, folder, log, node));
            open = archive;
        }
        archive.folder().refresh();
        isOwn = archive.folder().belongsTo(node.owner());
        if (isOwn) {
            archive.folder().shrinkTo(config.maxBytes());
            bytes = archive.folder().bytes();
        }
    }

    private void copyEntries(final OpenArchive archive) throws IOException {
        final long startNs = clock.nanoTime();
        if (archive.entries().copy()) {
            copiedNs = startNs;
        }
        nextCopyNs = clock.nanoTime() + INTERVAL_NS;
    }

    /**
     * Copies the newest snapshot if the log no longer has the entry that the archive needs next. Also copies it if the entries after the
     * last archived snapshot use too many bytes.
     */
    private void copySnapshot(final OpenArchive archive) throws IOException {
        final ArchiveFolder folder = archive.folder();
        final SnapshotFile snapshot = node.newestSnapshot();
        if (snapshot == null || snapshot.head().index() <= folder.baseIndex()) {
            snapshotFailure = null;
            return;
        }
        final long index = snapshot.head().index();
        final long lastIndex = folder.lastIndex();
        if (lastIndex + 1 < log.firstIndex() && lastIndex < index) {
            final boolean isGap = !folder.isEmpty();
            // Create the entry file before the snapshot, because only that file names the log's origin (its random id).
            // Otherwise, after a crash, entries of another log could be appended after the snapshot.
            archive.entries().beginAfter(index, 0);
            if (tryAdd(archive, snapshot) && isGap) {
                node.onGap(lastIndex + 1, index);
            }
        } else if (folder.bytesAfterBase() < Math.max(config.bytesPerBase(), lengthOf(snapshot))) {
            snapshotFailure = null;
        } else if (index <= lastIndex) {
            tryAdd(archive, snapshot);
        }
    }

    /** Returns the length of a snapshot with its files. Reads the list of files once. */
    private long lengthOf(final SnapshotFile snapshot) {
        try {
            if (measuredIndex != snapshot.head().index()) {
                measuredLength = SnapshotCopy.lengthOfCopy(disk, snapshot);
                measuredIndex = snapshot.head().index();
            }
            return measuredLength;
        } catch (final StorageException e) {
            // The node may have deleted the snapshot. If it is damaged, the attempt to copy it reports that.
            return 0;
        }
    }

    /**
     * Tries to copy a snapshot. If that fails, the archiver still continues to copy entries. Returns whether the archive has the snapshot.
     */
    private boolean tryAdd(final OpenArchive archive, final SnapshotFile snapshot) {
        if (isCancelled || !isDue(nextSnapshotNs)) {
            return false;
        }
        try {
            archive.folder().add(node, snapshot, copiedBytes -> betweenChunks(archive));
            snapshotFailure = null;
            return true;
        } catch (final CancellationException e) {
            return false;
        } catch (final IOException | StorageException e) {
            // Report the error only if this snapshot is still the newest. The node may have deleted an older one.
            if (snapshot.equals(node.newestSnapshot())) {
                snapshotFailure = describe(e);
                nextSnapshotNs = clock.nanoTime() + SNAPSHOT_RETRY_NS;
            }
            return false;
        }
    }

    /** Called between the chunks of a snapshot copy. Copies new entries, so that they do not wait until a large snapshot is copied. */
    private void betweenChunks(final OpenArchive archive) {
        if (isCancelled) {
            throw new CancellationException();
        }
        try {
            if (isDue(nextCopyNs)) {
                copyEntries(archive);
            }
        } catch (final IOException | StorageException e) {
            fail(e);
            throw new CancellationException();
        }
    }

    private boolean isDue(final long timeNs) {
        return clock.nanoTime() - timeNs >= 0;
    }

    private void fail(final Throwable cause) {
        failure = describe(cause);
        close();
    }

    private String describe(final Throwable cause) {
        if (cause instanceof DiskFullException || cause.getCause() instanceof DiskFullException) {
            return "disk is full: archive.dir=" + config.directory()
                    + "; make room on that disk, or lower archive.bytes";
        }
        if (cause instanceof DiskLockedException) {
            return "another process uses the archive: " + cause.getMessage() + "; set another archive.dir";
        }
        return cause instanceof StorageException
                ? String.valueOf(cause.getMessage())
                : "the archive cannot be read or written: archive.dir=" + config.directory() + ", cause=" + cause
                        + "; check that its disk works, and that the user who runs the node has write access";
    }

    /** Returns a message that says why the archive cannot be written and what to do. Returns null if the last attempt has succeeded. */
    public @Nullable String failure() {
        final String reason = failure;
        return reason == null ? snapshotFailure : reason;
    }

    /**
     * Returns the time in nanoseconds since the archive last contained all applied entries. If the archive has never caught up, returns
     * the time since the start of the archiver.
     */
    public long lagNs() {
        return Math.max(0, clock.nanoTime() - copiedNs);
    }

    /** Returns the length of the node's files in the archive, in bytes. */
    public long bytes() {
        return bytes;
    }

    /** Stops copying snapshots, because the node is about to close. */
    public void cancelSnapshots() {
        isCancelled = true;
    }

    @Override
    public void close() {
        final OpenArchive archive = open;
        open = null;
        if (archive != null) {
            CloseHelper.quietCloseAll(archive.entries(), archive.folder());
        }
    }

    /** The folder and its copier, which are opened and closed together. */
    private record OpenArchive(ArchiveFolder folder, EntryCopier entries) {}
}
