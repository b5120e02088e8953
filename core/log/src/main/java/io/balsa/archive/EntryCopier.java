package io.balsa.archive;

import io.balsa.disk.Disk;
import io.balsa.log.segment.CommittedFrames;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Copies the applied entries of a node to the end of its archive.
 *
 * <p>Threading: one owner; does blocking disk I/O. Errors: after an exception, the caller must close the copier.
 */
final class EntryCopier implements AutoCloseable {
    /** Maximum number of bytes per sync. Longer syncs would delay the syncs of the log on the same disk. */
    private static final long MOST_SYNC_BYTES = 4 << 20;
    /**
     * The file's head stores the time up to which the archive is complete. If no new entries arrive, the head is updated at this interval.
     */
    private static final long QUIET_MS = 500;

    private final Disk disk;
    private final ArchiveConfig config;
    private final ArchiveFolder folder;
    private final CommittedFrames log;
    private final ArchiveSource node;

    private @Nullable EntryFileWriter writer;
    /** Last time at which the archive was known to contain all committed entries. */
    private long currentMs;

    private long committedMs;
    /** Index of the last entry that this copier has made durable. */
    private long copiedIndex;

    EntryCopier(
            final Disk disk,
            final ArchiveConfig config,
            final ArchiveFolder folder,
            final CommittedFrames log,
            final ArchiveSource node) {
        this.disk = disk;
        this.config = config;
        this.folder = folder;
        this.log = log;
        this.node = node;
    }

    /**
     * Copies all entries that the node has applied by now.
     *
     * @return false if the log no longer has the next entry, or if the archive already has entries that the node has not applied yet
     */
    boolean copy() throws IOException {
        // Read the three values in this order. Then appliedIndex covers every entry that was committed before
        // newCurrentMs. And every entry up to appliedIndex was committed before nowMs.
        final long newCurrentMs = node.currentMs();
        final long appliedIndex = node.appliedIndex();
        final long nowMs = node.timeMs();
        if (appliedIndex == 0) {
            return folder.isEmpty();
        }
        if (writer != null && writer.lastIndex() != folder.lastIndex()) {
            // The open file is no longer the end of the archive: a snapshot was added after a gap, or a file was
            // deleted.
            close();
        }
        while (true) {
            final EntryFileWriter file = writer == null ? resume(appliedIndex) : writer;
            if (file == null || !fill(file, appliedIndex, nowMs)) {
                return false;
            }
            if (file.lastIndex() == appliedIndex) {
                currentMs = Math.max(currentMs, newCurrentMs);
                if (file.uncommittedBytes() > 0 || currentMs - committedMs >= QUIET_MS) {
                    commit(file);
                }
                return true;
            }
            commit(file);
            close();
        }
    }

    /**
     * Appends entries up to an index, or until the file has reached its target length. Returns false if the log does not have the next
     * entry.
     */
    private boolean fill(final EntryFileWriter file, final long appliedIndex, final long nowMs) throws IOException {
        boolean isMarked = false;
        while (file.lastIndex() < appliedIndex && file.lengthBytes() < config.fileBytes()) {
            final ByteBuffer frames = log.read(file.lastIndex() + 1, appliedIndex);
            if (frames == null) {
                if (isMarked) {
                    commit(file);
                }
                return false;
            }
            if (!isMarked) {
                file.mark(new TimeMark(currentMs, nowMs));
                isMarked = true;
            }
            file.append(frames, log.lastIndex(), log.lastSeal());
            if (file.uncommittedBytes() >= MOST_SYNC_BYTES) {
                commit(file);
            }
        }
        return true;
    }

    private void commit(final EntryFileWriter file) throws IOException {
        folder.note(file.commit(node.owner(), currentMs - config.unnoticedMs()));
        committedMs = currentMs;
        copiedIndex = file.lastIndex();
    }

    /**
     * Opens the file for the next entry. Returns null if the log no longer has that entry, or if the archive is ahead of the applied index.
     */
    private @Nullable EntryFileWriter resume(final long appliedIndex) throws IOException {
        final EntryFile last = folder.lastFile();
        final long lastIndex = folder.lastIndex();
        if (lastIndex > appliedIndex || lastIndex + 1 < log.firstIndex()) {
            return null;
        }
        final int lastSeal = last == null ? 0 : last.head().lastSeal();
        if (lastSeal != 0 && log.read(lastIndex, lastIndex) != null && log.lastSeal() != lastSeal) {
            // The log and the archive have different entries at this index. A cluster that does not wait for disk syncs
            // can lose committed entries, and then commit different ones.
            throw folder.foreign("the node's log has a different entry at index=" + lastIndex);
        }
        if (lastIndex < copiedIndex) {
            // Files of the archive were deleted, so old entries are copied again. Reset currentMs, because the archive
            // no longer has all entries up to currentMs.
            currentMs = 0;
            committedMs = 0;
        }
        copiedIndex = lastIndex;
        if (last != null) {
            currentMs = Math.max(currentMs, last.head().completeMs());
        }
        final boolean hasRoom = last != null && last.head().lengthBytes() < config.fileBytes();
        writer = new EntryFileWriter(disk, last != null && hasRoom ? last : beginAfter(lastIndex, lastSeal));
        return writer;
    }

    /** Returns the archive file that starts with the entry after {@code index}. Creates the file if it does not exist. */
    EntryFile beginAfter(final long index, final int seal) throws IOException {
        return folder.begin(
                new EntryFileHead(node.owner(), index + 1, index, seal, EntryFileHead.LENGTH, node.timeMs(), 0));
    }

    /** Closes the current file. The next {@link #copy} opens it again. */
    @Override
    public void close() throws IOException {
        final EntryFileWriter file = writer;
        writer = null;
        if (file != null) {
            file.close();
        }
    }
}
