package io.balsa.log.segment;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The open and mapped segment files: all files that are in use, and a limited number of recently used files.
 *
 * <p>Every reader and writer pins a segment first and unpins it afterwards. A pinned segment keeps its memory address, for any thread. If a
 * segment is not pinned, it may be closed to make room for another one; the next pin opens it again. The limit is exceeded only if the
 * pinned segments alone exceed it.
 *
 * <p>Threading: safe for all threads. A reader pins only when it moves to another segment, not for each entry.
 */
final class OpenSegments {
    private final int most;
    private final List<SegmentFile> open = new ArrayList<>();
    private long clock;

    /** Creates an empty set. {@code most} limits the number of open files; pinned files may exceed that limit. */
    OpenSegments(final int most) {
        this.most = most;
    }

    /**
     * Opens and maps a file if necessary, and keeps it open until {@link #unpin}.
     *
     * @return false if the file was discarded
     */
    synchronized boolean pin(final SegmentFile file) throws IOException {
        if (file.isDiscarded()) {
            return false;
        }
        if (!file.isOpen()) {
            makeRoom();
            openAmongOthers(file::open);
            open.add(file);
        }
        file.pinned(++clock);
        return true;
    }

    /**
     * Runs an action that opens a file. The action can fail if the process has too many open files.
     * After a failure, this method closes an unused segment, if there is one, and tries again.
     */
    void openAmongOthers(final Opening opening) throws IOException {
        boolean done = false;
        while (!done) {
            try {
                opening.run();
                done = true;
            } catch (final FileSystemException e) {
                if (!closeLeastRecent()) {
                    throw e;
                }
            }
        }
    }

    private synchronized boolean closeLeastRecent() {
        final SegmentFile least = leastRecent();
        if (least != null) {
            close(least);
        }
        return least != null;
    }

    /** An action that opens a file. If the file cannot be opened, the action throws a {@link FileSystemException} and changes nothing. */
    @FunctionalInterface
    interface Opening {
        void run() throws IOException;
    }

    /** Releases a pin. Afterwards, the caller must not use the memory of the file. */
    synchronized void unpin(final SegmentFile file) {
        if (file.unpinned() && file.isDiscarded()) {
            close(file);
        }
    }

    /** Returns whether a file is pinned. */
    synchronized boolean isPinned(final SegmentFile file) {
        return file.isPinned();
    }

    /** Permanently closes a file, now or as soon as the last pin is released. */
    synchronized void discard(final SegmentFile file) {
        if (file.discarded()) {
            close(file);
        }
    }

    /** Closes all files, pinned or not, because the log is closed. */
    synchronized void closeAll() {
        for (final SegmentFile file : open) {
            file.close();
        }
        open.clear();
    }

    private void makeRoom() {
        SegmentFile least = leastRecent();
        while (open.size() >= most && least != null) {
            close(least);
            least = leastRecent();
        }
    }

    private @Nullable SegmentFile leastRecent() {
        SegmentFile least = null;
        for (final SegmentFile file : open) {
            if (!file.isPinned() && (least == null || file.lastUse() < least.lastUse())) {
                least = file;
            }
        }
        return least;
    }

    private void close(final SegmentFile file) {
        if (open.remove(file)) {
            file.close();
        }
        if (file.isDiscarded()) {
            file.index().free();
        }
    }

    /** Returns the number of open files. */
    synchronized int count() {
        return open.size();
    }

    /** Returns the size of all mappings in bytes. */
    synchronized long mappedBytes() {
        long sum = 0;
        for (final SegmentFile file : open) {
            sum += file.capacity();
        }
        return sum;
    }
}
