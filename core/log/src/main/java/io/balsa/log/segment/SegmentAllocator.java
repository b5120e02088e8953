package io.balsa.log.segment;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.DiskFullException;
import io.balsa.disk.RoomToOverwrite;
import io.balsa.disk.StorageException;
import io.balsa.disk.StorageIdentity;
import io.balsa.log.format.LogConfig;
import io.balsa.log.format.LogManifest;
import io.balsa.log.format.SectorTable;
import io.balsa.log.format.SegmentLayout;
import io.balsa.log.format.StaleSectors;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.agrona.BitUtil;
import org.jspecify.annotations.Nullable;

/**
 * Creates segment files in advance, so that later writes need no disk space and change no metadata. The allocator reuses the file of an old
 * segment if there is one, see {@link StaleSectors}. Otherwise, it creates a file and fills it with zeroes.
 *
 * <p>The next file, the spare, is prepared in steps: for each byte of new entries, the allocator prepares two bytes of the spare. So the
 * spare is ready when the active segment is half full, and the change to the next segment needs no system call. Steps are short, so that
 * the disk is soon free for a sync. The steps get longer if the log grows faster. An unfinished spare has a temporary file name, or still
 * has the name of the old segment.
 *
 * <p>If the spare cannot be created, the allocator tries again later. The cause may be a full disk, a quota or too many open files. No
 * entry depends on the spare yet, and the log keeps working until it needs the spare. There is one exception: the log stops if a sync fails
 * for a reason other than a full disk.
 *
 * <p>Entries that are appended together go into the same segment. Such a group is a single entry, or all entries of a message. The caller
 * first checks that there is room for the group. If the group is longer than a segment, the next segment and all later ones become longer.
 * If the spare is too short, a longer file replaces it in one rename. So the spare file that the log's manifest lists never disappears.
 *
 * <p>Threading: safe for all threads. The {@link SegmentAgent} calls {@link #step}, and the appender or the sync thread
 * calls the other methods.
 */
final class SegmentAllocator {
    /** Minimum bytes to prepare per step: about 1 ms of work. */
    private static final int LEAST_STEP_BYTES = 1 << 20;
    /**
     * Maximum bytes to prepare per step. With the default settings, one sync of the log writes at most this much. So the allocator is fast
     * enough even under full load.
     */
    private static final int MOST_STEP_BYTES = LogConfig.DEFAULT_BUFFER_BYTES;
    /** Number of steps to skip after a failure. The pause lasts some seconds on an idle node, and less than a second under load. */
    private static final int STEPS_BEFORE_RETRY = 32;

    private final Disk disk;
    private final Path directory;
    private final StorageIdentity identity;
    private final OpenSegments open;
    private final LogManifest manifest;
    private final RetiredSegments retired;
    private final RoomToOverwrite roomToOverwrite;
    private final StaleSectors stale = new StaleSectors();
    private final SectorTables tables;
    /** Length of a new file in bytes. */
    private volatile int segmentBytes;

    /** Length in bytes of the longest group of frames that has asked for room. */
    private volatile int wantedBytes;

    private long nextSequence;
    private volatile @Nullable LogSegment spare;
    /** The last spare that was made as a new file. A reused file keeps old bytes. */
    private volatile @Nullable LogSegment zeroed;

    private volatile boolean wantsZeroed;
    /**
     * The segment that the log most recently took from this allocator, or null after {@code cut} has truncated the log. See
     * {@link #isNextAllowed}.
     */
    private volatile @Nullable LogSegment taken;

    private @Nullable DiskFile unfinished;
    /** The old segment whose file the unfinished spare reuses, or null for a new file. */
    private @Nullable LogSegment reused;

    /** Whether the checksums of the reused file are in memory, so that it need not be read. */
    private boolean isKnown;

    private volatile int laidBytes;
    /** Cause of the last failure to create the spare; null if there was none. */
    private volatile @Nullable IOException refusal;

    private int stepsUntilRetry;

    /** @param roomToOverwrite checks the free space on copy-on-write file systems; not shared with other objects */
    SegmentAllocator(
            final Disk disk,
            final Path directory,
            final StorageIdentity identity,
            final OpenSegments open,
            final LogManifest manifest,
            final RetiredSegments retired,
            final RoomToOverwrite roomToOverwrite,
            final int segmentBytes) {
        this.disk = disk;
        this.directory = directory;
        this.identity = identity;
        this.open = open;
        this.manifest = manifest;
        this.retired = retired;
        this.roomToOverwrite = roomToOverwrite;
        this.segmentBytes = segmentBytes;
        tables = new SectorTables(segment -> segment.file().isDiscarded() && !retired.keeps(segment));
    }

    /** Returns the memory outside the heap that the reuse of files needs, in bytes. */
    long memoryBytes() {
        return StaleSectors.MEMORY_BYTES + tables.memoryBytes();
    }

    /** Returns the object that decides whether there is enough free space for a new file. */
    RoomToOverwrite roomToOverwrite() {
        return roomToOverwrite;
    }

    /**
     * Sets the next segment of the log.
     *
     * @param sequence number of the next segment
     * @param found the next segment, pinned, if it already exists; otherwise null
     */
    synchronized void continueAt(final long sequence, final @Nullable LogSegment found) {
        nextSequence = sequence;
        spare = found;
    }

    /**
     * Does part of the work to prepare the spare segment, if necessary. If disk space is low, first deletes the old files that were kept
     * for reuse. A snapshot may need their space. On a copy-on-write file system, the log may also need that space to overwrite files.
     *
     * @param usedBytes used bytes of the active segment
     * @return whether a step was done
     */
    synchronized boolean step(final long usedBytes) throws IOException {
        if (!(roomToOverwrite.isEnough() && retired.isReused()) && retired.deleteOne()) {
            return true;
        }
        lengthenFor(wantedBytes);
        final boolean replacesSpare = lacksZeroed();
        if ((isSpareReady() && !replacesSpare) || !isNextAllowed() || (refusal != null && --stepsUntilRetry > 0)) {
            return false;
        }
        if (replacesSpare && reused != null) {
            discardUnfinished();
        }
        // After a failure, prepare the whole spare, not only a part of it: the appender may already need it.
        final long missingBytes = missingBytes(refusal != null ? segmentBytes : usedBytes);
        if (missingBytes <= 0 && !replacesSpare) {
            return false;
        }
        lay((int) Math.min(BitUtil.align(Math.max(1, missingBytes), LEAST_STEP_BYTES), MOST_STEP_BYTES));
        return true;
    }

    /** Returns whether {@link #step} has work to do. False after a failure: {@code step} then retries only from time to time. */
    boolean isStepDue(final long usedBytes) {
        final boolean isDue = (!isSpareReady() && missingBytes(usedBytes) > 0) || lacksZeroed();
        return isDue && refusal == null && isNextAllowed();
    }

    /** Lets {@link #step} make the next spare as a new file, or replace the spare with one. Does not wait. */
    void wantZeroed() {
        wantsZeroed = true;
    }

    /** Returns whether the spare is complete, and has never held entries. */
    boolean isSpareZeroed() {
        return isSpareReady() && Objects.equals(spare, zeroed);
    }

    private boolean lacksZeroed() {
        return wantsZeroed && !isSpareZeroed();
    }

    /** Returns whether there is a spare of the current segment size. */
    private boolean isSpareReady() {
        final LogSegment made = spare;
        return made != null && made.capacity() >= StaleSectors.capacity(segmentBytes);
    }

    /**
     * Returns whether the spare may be created. A spare has no header, and only the last file of the log may be without a header. So the
     * previous segment must already have its header. The caller cannot check this in advance, because the log may move to another segment
     * at any time.
     */
    private boolean isNextAllowed() {
        final LogSegment last = taken;
        return last == null || last.hasHeader();
    }

    private long missingBytes(final long usedBytes) {
        return Math.min(2 * usedBytes, segmentBytes) - laidBytes;
    }

    /**
     * Returns whether the next segment exists and has room for this many bytes of frames. Does not wait for a segment that is being
     * prepared.
     */
    boolean isSpareMade(final int frameBytes) {
        final LogSegment made = spare;
        return made != null && made.capacity() - SegmentLayout.FRAMES_OFFSET >= frameBytes;
    }

    /**
     * Returns whether the next segment exists and has room for this many bytes of frames. Creates it if necessary. After a failure, only
     * {@link #step} tries again, so that the appender is not delayed.
     */
    synchronized boolean hasSpare(final int frameBytes) {
        lengthenFor(frameBytes);
        if (!isSpareMade(frameBytes)) {
            laySpare();
        }
        return isSpareMade(frameBytes);
    }

    /** Notes that the spare must have room for this many bytes of frames. Appender only; does not wait. */
    void want(final int frameBytes) {
        final int before = wantedBytes;
        wantedBytes = Math.max(before, frameBytes);
    }

    int wantedBytes() {
        return wantedBytes;
    }

    private void lengthenFor(final int frameBytes) {
        final int needed = StaleSectors.fileLength(frameBytes);
        if (needed > segmentBytes) {
            // Discard the unfinished spare, because a reused file cannot get the new length.
            discardUnfinished();
            segmentBytes = needed;
        }
    }

    /** Returns the cause of the last failure to create the spare; empty if there was none. */
    String refusal() {
        final IOException reason = refusal;
        return reason == null ? "" : String.valueOf(reason.getMessage());
    }

    private void refused(final IOException reason) {
        // The log has not needed a zeroed file, so it must not count as full. Its own attempt may still fail.
        refusal = wantsZeroed ? refusal : reason;
        wantsZeroed = false;
        stepsUntilRetry = STEPS_BEFORE_RETRY;
        discardUnfinished();
    }

    /**
     * Returns the spare as the next segment, and first finishes the spare if necessary. The segment is empty and pinned (open and mapped),
     * and has room for {@code frameBytes} bytes of frames.
     */
    synchronized LogSegment take(final int frameBytes) {
        lengthenFor(frameBytes);
        if (!isSpareMade(frameBytes)) {
            makeSpare();
        }
        final LogSegment next = Objects.requireNonNull(spare);
        taken = next;
        wantsZeroed &= !next.equals(zeroed);
        spare = null;
        nextSequence++;
        return next;
    }

    /** Completes the spare. */
    synchronized void makeSpare() {
        refusal = null;
        laySpare();
        final IOException reason = refusal;
        if (reason != null) {
            throw unmakable(reason);
        }
    }

    private void laySpare() {
        try {
            while (!isSpareReady() && refusal == null) {
                lay(segmentBytes);
            }
        } catch (final IOException e) {
            throw unmakable(e);
        }
    }

    private StorageException unmakable(final IOException e) {
        discardUnfinished();
        return StorageException.of("the next log segment (" + segmentBytes + " bytes) cannot be created", directory, e);
    }

    /**
     * Durably makes a segment the last one of the log. Updates the manifest first, then removes the spare and all later segments. One of
     * their files becomes the new spare, see {@link SuffixCut}. No other spare may be created between these steps, because the next spare
     * gets the number of the first removed segment.
     *
     * @param sequence number of the segment; its header page must already contain the record "cut from here"
     * @param lastIndex last index that the segment keeps
     * @param later the segments after that segment, at least one
     */
    synchronized void cut(final long sequence, final long lastIndex, final LogSegment[] later) throws IOException {
        manifest.cut(sequence, lastIndex);
        final List<LogSegment> removed = new ArrayList<>(List.of(later));
        removed.forEach(LogSegment::discard);
        final LogSegment finished = spare;
        if (finished == null) {
            deleteSpare();
        } else {
            releaseSpare();
            discardUnfinished();
            removed.add(finished);
        }
        nextSequence = sequence + 1;
        taken = null;
        final LogSegment kept = SuffixCut.keepLongest(disk, removed);
        open.openAmongOthers(() -> SuffixCut.empty(disk, sparePath(), kept.written()));
        open.openAmongOthers(() -> disk.syncDirectory(directory));
        final LogSegment made = tryNewSegment(kept.capacity());
        if (made != null) {
            useAsSpare(made);
        }
    }

    private void deleteSpare() throws IOException {
        releaseSpare();
        discardUnfinished();
        // The file of the spare may exist even if spare was null, because opening the file may have failed.
        if (disk.exists(sparePath())) {
            disk.delete(sparePath());
        }
    }

    /**
     * Durably changes the start index of an empty log that has one segment, and keeps its file. The header of the segment is cleared before
     * the manifest changes, because the header contains the old start. Only the last file may lack a header, so later files are removed
     * first.
     */
    synchronized void restart(final LogSegment only, final long index, final long term) throws IOException {
        manifest.cut(only.sequence(), only.firstIndex() - 1);
        deleteSpare();
        open.openAmongOthers(() -> disk.syncDirectory(directory));
        only.clearHeader();
        manifest.reset(only.sequence(), index, term);
        only.begin(index + 1, term);
        taken = only;
    }

    /** Closes the spare. If the spare is complete, its file is kept, because the log needs that disk space after a restart. */
    synchronized void close() {
        releaseSpare();
        discardUnfinished();
    }

    private void releaseSpare() {
        final LogSegment finished = spare;
        if (finished != null) {
            spare = null;
            release(finished);
        }
    }

    private static void release(final LogSegment segment) {
        segment.discard();
        segment.unpin();
    }

    private void lay(final int mostBytes) throws IOException {
        final DiskFile file;
        final int until;
        try {
            file = unfinished == null ? begin() : unfinished;
            final SectorTable table = tables.next();
            until = isKnown ? segmentBytes : Math.min(laidBytes + mostBytes, segmentBytes);
            if (reused == null) {
                file.writeZeroes(laidBytes, until - laidBytes);
            } else if (!isKnown && !stale.read(file, laidBytes, until, table)) {
                discardUnfinished();
                return;
            } else if (until == segmentBytes) {
                stale.seal(file, segmentBytes, table);
            }
        } catch (final IOException e) {
            refused(e);
            return;
        }
        try {
            if (reused == null || until == segmentBytes) {
                file.force();
            }
        } catch (final DiskFullException e) {
            refused(e);
            return;
        }
        laidBytes = until;
        if (laidBytes == segmentBytes) {
            finish(file);
        }
    }

    private DiskFile begin() throws IOException {
        reused = null;
        DiskFile file = wantsZeroed ? null : openRetired();
        if (file == null) {
            roomToOverwrite.requireBeside(segmentBytes);
            final Path path = directory.resolve(SegmentLayout.fileName(nextSequence) + SegmentLayout.UNFINISHED_SUFFIX);
            if (disk.exists(path)) {
                disk.delete(path);
            }
            file = disk.create(path);
        }
        unfinished = file;
        laidBytes = 0;
        isKnown = tables.begin(reused, segmentBytes);
        return file;
    }

    /** Opens the file of an old segment, if there is one with the correct length. */
    private @Nullable DiskFile openRetired() throws IOException {
        LogSegment segment = retired.take();
        while (segment != null) {
            final DiskFile file = openOrGiveBack(segment);
            if (file.size() == segmentBytes && retired.mayReuse(segment)) {
                reused = segment;
                return file;
            }
            file.close();
            disk.delete(segment.path());
            segment = retired.take();
        }
        return null;
    }

    /**
     * Opens the file of an old segment. This may fail, for example because there are too many open files. The allocator then tries the same
     * file again for the next spare.
     */
    private DiskFile openOrGiveBack(final LogSegment segment) throws IOException {
        boolean done = false;
        try {
            final DiskFile file = disk.open(segment.path());
            done = true;
            return file;
        } finally {
            if (!done) {
                retired.giveBack(segment);
            }
        }
    }

    private void finish(final DiskFile file) throws IOException {
        final LogSegment made = tryNewSegment(reused != null ? StaleSectors.capacity(segmentBytes) : segmentBytes);
        if (made == null) {
            return;
        }
        if (!disk.replacesOpenFiles()) {
            releaseSpare();
        }
        try {
            disk.rename(file.path(), made.path());
        } catch (final IOException e) {
            // Some file systems need free space for a new name.
            refused(e);
            return;
        }
        unfinished = null;
        laidBytes = 0;
        file.close();
        releaseSpare();
        tables.lendTo(made);
        zeroed = reused == null ? made : null;
        useAsSpare(made);
    }

    /** Returns the object for the next segment, or null if there is no memory for it. */
    private @Nullable LogSegment tryNewSegment(final int capacity) {
        try {
            return new LogSegment(open, identity, nextSequence, new SegmentFile(disk, sparePath(), capacity));
        } catch (final OutOfMemoryError e) {
            // Only the direct memory is used up, perhaps by the state machine. The heap is not affected, so try again
            // later.
            refused(new IOException(e));
            return null;
        }
    }

    /** Makes a segment the spare. Its file must be durably empty, and have its final name. */
    private void useAsSpare(final LogSegment made) throws IOException {
        try {
            // Pin the segment here, not when the appender needs it: opening and mapping take time.
            made.pin();
        } catch (final IOException e) {
            // The file remains, and the next attempt replaces it.
            made.discard();
            refused(e);
            return;
        }
        boolean done = false;
        try {
            disk.syncDirectory(directory);
            manifest.segmentMade(nextSequence);
            done = true;
        } catch (final FileSystemException e) {
            // The directory could not be opened. No sync has failed, so a retry is safe.
            refused(e);
            return;
        } finally {
            if (!done) {
                release(made);
            }
        }
        spare = made;
        refusal = null;
    }

    private void discardUnfinished() {
        final DiskFile file = unfinished;
        unfinished = null;
        laidBytes = 0;
        if (file != null) {
            try {
                file.close();
                disk.delete(file.path());
            } catch (final IOException e) {
                // Ignore the error. The file's name marks it as unfinished or old, so it is deleted later.
                return;
            }
        }
    }

    private Path sparePath() {
        return directory.resolve(SegmentLayout.fileName(nextSequence));
    }
}
