package io.balsa.log.directory;

import io.balsa.disk.StorageException;
import io.balsa.log.LogStore;
import io.balsa.log.segment.RecoveredEntries;
import io.balsa.log.segment.SegmentedLog;
import java.nio.file.Path;

/**
 * The last entry that a node's newest intact snapshot contains. The log continues from there.
 *
 * <p>The log may overlap with the snapshot, but there must be no gap between the two. A node publishes a snapshot before it removes the log
 * entries that the snapshot contains. It also publishes a snapshot before it replaces the log with an empty one. So if the
 * {@link io.balsa.log.format.LogManifest} is lost, the snapshot shows which segments belong to the log.
 *
 * @param index index of the entry, 0 if there is no snapshot
 * @param term term of the entry, 0 if there is no snapshot
 */
public record NewestSnapshot(long index, long term) {
    /** The node has no snapshot, so its log begins with the first entry. */
    public static final NewestSnapshot NONE = new NewestSnapshot(0, 0);

    /**
     * Returns whether no entry is missing between the snapshot and a log.
     *
     * @param baseIndex index of the entry before the log's first one
     */
    public boolean reaches(final long baseIndex) {
        return index >= baseIndex;
    }

    /**
     * Makes a log continue from the snapshot. A log that does not contain the snapshot's last entry is replaced with an empty one. This
     * happens if the node received the snapshot from another node, and stopped before it replaced the log.
     *
     * @param log a log that was just opened
     * @param dataDirectory the data directory, used only in the error message
     * @throws StorageException if entries are missing between the snapshot and the log
     */
    public void join(final SegmentedLog log, final Path dataDirectory) {
        requireReaches(log, dataDirectory);
        if (isIn(log, log.baseTerm(), log.recoveredEntries())) {
            return;
        }
        if (!log.canReset()) {
            // The disk is full. The old log may occupy the space that the empty one needs.
            dropSegments(log);
        }
        if (log.canReset()) {
            log.reset(index, term);
        } else {
            dropFrom(log.firstIndex(), log);
            log.restart(index, term);
        }
    }

    /** Throws a {@link StorageException} if entries are missing between the snapshot and a log. */
    public void requireReaches(final LogStore log, final Path dataDirectory) {
        if (!reaches(log.baseIndex())) {
            throw new StorageException("gap between the snapshot and the log: directory=" + dataDirectory
                    + ", log begins after=" + log.baseIndex() + ", newest snapshot ends at=" + index
                    + "; a snapshot is missing. Restore that snapshot, or replace this node");
        }
    }

    boolean isIn(final LogStore log, final long baseTerm, final RecoveredEntries entries) {
        return index == log.baseIndex() ? term == baseTerm : index <= log.lastIndex() && term == entries.termAt(index);
    }

    /**
     * Removes all segments except the last one, to free space. Before that, truncates the log at the snapshot's index. Otherwise the
     * remaining segment could start after the snapshot, and {@link #join} would reject that gap after a crash.
     */
    private void dropSegments(final SegmentedLog log) {
        dropFrom(Math.max(index, log.firstIndex()), log);
        log.compactPrefix(log.lastIndex() + 1);
        boolean isMore = true;
        while (isMore) {
            isMore = log.prepare();
        }
    }

    private static void dropFrom(final long firstDropped, final SegmentedLog log) {
        if (firstDropped <= log.lastIndex()) {
            log.truncateSuffix(firstDropped);
        }
    }
}
