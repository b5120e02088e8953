package io.balsa.log.segment;

import io.balsa.disk.Disk;
import io.balsa.log.format.LogManifest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Iterator;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Segments that the log no longer needs, and whose files wait to be reused.
 *
 * <p>A segment is retired in two steps. First, the manifest durably records that the log begins after these segments. Only then are their
 * files reused or deleted. After a crash between these two steps, recovery recognizes the files as leftovers that do not belong to the log.
 * The deletions are not synced. If a power cut brings a file back, it is again recognized as a leftover, because no later segment gets its
 * number.
 *
 * <p>The log and the waiting files together may have twice as many files as the log has after a compaction. So a log that is regularly
 * compacted to the same size reuses all its files. Earlier compactions count too, because a snapshot of an idle node shortens the log only
 * until the load returns. The waiting files may use only a small part of the free space, because the next snapshot needs space, too.
 *
 * <p>Threading: the appender adds segments, and the {@link SegmentAgent} calls {@link #step}. Both may take segments, but not at the same
 * time.
 */
final class RetiredSegments {
    /** Files kept for reuse may use at most the free disk space divided by this number. One file is always allowed. */
    private static final int FREE_PART = 4;

    /** An earlier log counts with at most this many files, so a log that was once very long returns its space. */
    private static final int MOST_REMEMBERED_FILES = 16;

    private final Disk disk;
    private final LogManifest manifest;
    private final Queue<LogSegment> waiting = new ConcurrentLinkedQueue<>();
    private final Queue<LogSegment> reusable = new ConcurrentLinkedQueue<>();
    private volatile @Nullable LogSegment first;
    private volatile boolean isReused = true;
    private volatile long leastReusedSequence;

    /** The most files that a compaction has left in the log. */
    private long usualFiles;

    RetiredSegments(final Disk disk, final LogManifest manifest) {
        this.disk = disk;
        this.manifest = manifest;
    }

    /**
     * Adds segments.
     *
     * @param segments the segments removed from the start of the log
     * @param next the segment that the log begins with from now on
     */
    void add(final LogSegment[] segments, final LogSegment next) {
        // Set the new first segment before the old segments are queued: step() needs it to update the manifest.
        first = next;
        waiting.addAll(Arrays.asList(segments));
    }

    /** Sets whether the files are kept for reuse instead of being deleted. Any thread. */
    void reuse(final boolean reuse) {
        isReused = reuse;
    }

    /** Lets all files before a segment be deleted instead of reused. Any thread. */
    void reuseFrom(final long sequence) {
        leastReusedSequence = sequence;
    }

    /** Returns whether the file of a segment may be reused. */
    boolean mayReuse(final LogSegment segment) {
        return segment.sequence() >= leastReusedSequence;
    }

    /** Returns whether the files are kept for reuse. The result is false while a snapshot needs their space. */
    boolean isReused() {
        return isReused;
    }

    /** Returns whether {@link #step} has work to do. Any thread may call this. */
    boolean isStepDue() {
        return !waiting.isEmpty();
    }

    /** Does a small step of the pending work. Returns false if there was no work. */
    boolean step() throws IOException {
        final LogSegment kept = reusable.peek();
        // Later reads cannot pin a discarded segment, and a running one keeps its mapping.
        if (kept != null && !mayReuse(kept) && reusable.remove(kept)) {
            disk.delete(kept.path());
            return true;
        }
        final LogSegment oldest = waiting.peek();
        final LogSegment begin = first;
        if (oldest == null || begin == null) {
            return false;
        }
        if (oldest.sequence() >= manifest.firstSegment()) {
            manifest.compacted(begin.sequence(), begin.firstIndex() - 1, begin.previousTerm());
            return true;
        }
        waiting.remove();
        oldest.discard();
        if (isWanted(oldest)) {
            reusable.add(oldest);
        } else {
            disk.delete(oldest.path());
        }
        return true;
    }

    /**
     * Returns whether the file should be kept. A file is reused only if its entries are before the first index of the log. Otherwise, after
     * a reset of the log, an old entry in the file could be mistaken for a new entry with the same index.
     */
    private boolean isWanted(final LogSegment segment) {
        final long files = manifest.lastSegment() - manifest.firstSegment() + 1;
        usualFiles = Math.max(files, Math.min(usualFiles, MOST_REMEMBERED_FILES));
        return mayReuse(segment)
                && segment.lastIndex() <= manifest.baseIndex()
                && files + reusable.size() < 2 * usualFiles
                && (long) reusable.size() * segment.capacity()
                        <= disk.freeBytes(directoryOf(segment)).getAsLong() / FREE_PART;
    }

    private static Path directoryOf(final LogSegment segment) {
        return Objects.requireNonNull(segment.path().getParent());
    }

    /** Returns a segment whose file the caller may reuse, or null. A segment that is still being read is skipped. */
    @Nullable
    LogSegment take() {
        final Iterator<LogSegment> segments = reusable.iterator();
        while (segments.hasNext()) {
            final LogSegment segment = segments.next();
            if (!segment.isPinned()) {
                segments.remove();
                return segment;
            }
        }
        return null;
    }

    /** Returns whether the file of a segment waits for its reuse. */
    boolean keeps(final LogSegment segment) {
        return reusable.contains(segment);
    }

    /** Deletes the file of one reusable segment, see {@link #take}. Returns false if no segment is reusable. */
    boolean deleteOne() throws IOException {
        final LogSegment segment = take();
        if (segment == null) {
            return false;
        }
        disk.delete(segment.path());
        return true;
    }

    /** Takes back a segment that the caller got from {@code take} and has not changed. */
    void giveBack(final LogSegment segment) {
        reusable.add(segment);
    }

    /** Deletes the files of all retired segments. Called when the log is closed. */
    void close() throws IOException {
        boolean more = true;
        while (more) {
            more = step();
        }
        for (final LogSegment segment : reusable) {
            disk.delete(segment.path());
        }
        reusable.clear();
    }
}
