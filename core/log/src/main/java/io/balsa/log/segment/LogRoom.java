package io.balsa.log.segment;

import io.balsa.disk.RoomToOverwrite;

/**
 * Decides whether the log has room for more entries. The room is the free part of the active segment, plus the next segment if its file
 * exists.
 *
 * <p>Some file systems need free space even to overwrite the zeroes of a segment. If little space is left on such a file system, the log
 * accepts no more entries. It also creates no segment that would use up the remaining space.
 *
 * <p>Threading: the appender.
 */
final class LogRoom {
    /**
     * Minimum number of bytes that a segment reserves for the first entries of new leaders. With this reserve, a cluster can elect a
     * leader even if its disks are full. A segment of the default size reserves more than this minimum: enough for 32,768 elections.
     */
    private static final int LEAST_RESERVED_BYTES = 4096;

    private static final int RESERVED_PART = 64;

    /** The next file is overdue in the last quarter of a segment. That quarter takes the entries that arrive until the file exists. */
    private static final int LAST_PART = 4;

    /**
     * Free space that is reserved on a copy-on-write file system: several times the default append buffer, plus the small files of the
     * node.
     */
    static final long LEAST_BYTES_TO_OVERWRITE = 32 << 20;

    /** Ample space for the records of a cut and the manifest. */
    private static final int CUT_RECORDS_BYTES = 1 << 20;

    private final AppendBuffer tail;
    private final SegmentAllocator allocator;
    private final Runnable flush;
    private final RoomToOverwrite roomToOverwrite;

    /** Length of the entries that queued cuts will overwrite with zeroes. */
    private long cutBytes;

    /**
     * Creates the check for one log.
     *
     * @param flush writes the waiting frames. It runs before another file is created, because only the last file may be without a header
     */
    LogRoom(
            final AppendBuffer tail,
            final SegmentAllocator allocator,
            final Runnable flush,
            final RoomToOverwrite roomToOverwrite) {
        this.tail = tail;
        this.allocator = allocator;
        this.flush = flush;
        this.roomToOverwrite = roomToOverwrite;
    }

    /** Returns whether the log has room to append a batch of frames with the given total length. May create the next segment's file. */
    boolean isFor(final int frameBytes) {
        return existsFor(frameBytes) || (wantSpareFor(frameBytes) && hasSpare(frameBytes + LEAST_RESERVED_BYTES));
    }

    /** Like {@link #isFor}, but counts only the files that exist. */
    boolean existsFor(final int frameBytes) {
        return roomToOverwrite.isEnough()
                && (freeBytes() >= frameBytes || allocator.isSpareMade(frameBytes + LEAST_RESERVED_BYTES));
    }

    /**
     * Asks for the next file if frames of this length need it, or reach the last part of the active segment while that file is missing.
     *
     * @return whether the file should be created now. After a failure, only the segment agent tries again
     */
    boolean wantSpareFor(final int frameBytes) {
        final int leftBytes = freeBytes() - frameBytes;
        if (leftBytes >= tail.segment().capacity() / LAST_PART) {
            return false;
        }
        final int neededBytes = leftBytes < 0 ? frameBytes + LEAST_RESERVED_BYTES : 0;
        if (allocator.isSpareMade(neededBytes) || !roomToOverwrite.isEnough()) {
            return false;
        }
        allocator.want(neededBytes);
        return allocator.refusal().isEmpty();
    }

    private int freeBytes() {
        return tail.room() - Math.max(LEAST_RESERVED_BYTES, tail.segment().capacity() / RESERVED_PART);
    }

    /**
     * Returns whether the next segment's file is ready. When the log is replaced by an empty log, this file becomes its first segment.
     * May create a file.
     */
    boolean isForNewLog() {
        return hasSpare(0);
    }

    boolean isCopyOnWrite() {
        return roomToOverwrite.leftBytes() != Long.MAX_VALUE;
    }

    void wantForCut(final long bytes) {
        cutBytes = bytes;
    }

    boolean isCutWanted() {
        return cutBytes > 0;
    }

    /** Returns whether the queued cuts fit. The file system may release the old bytes only when all of them are overwritten. */
    boolean isForCut() {
        return cutBytes == 0 || roomToOverwrite.leftBytes() >= cutBytes + CUT_RECORDS_BYTES;
    }

    /** Returns why there is no room. */
    String refusal() {
        return roomToOverwrite.isEnough() && isForCut()
                ? allocator.refusal()
                : "the file system is copy-on-write, so it needs space for"
                        + " overwriting files, but has no more than " + roomToOverwrite.leftBytes() + " bytes left";
    }

    private boolean hasSpare(final int frameBytes) {
        if (allocator.isSpareMade(frameBytes)) {
            return true;
        }
        flush.run();
        return allocator.hasSpare(frameBytes);
    }
}
