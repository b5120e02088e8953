package io.balsa.disk;

import java.util.function.LongSupplier;

/**
 * Reserves free space on copy-on-write file systems, which need free space even to overwrite existing bytes. Without this space, the next
 * write of a log entry or a vote would fail, and that would stop the node. So new files must not use the reserve.
 *
 * <p>Other file systems need no such reserve. But on any file system, {@code limitNewFiles} can keep space free for other files, such as
 * the next snapshot.
 *
 * <p>Threading: one owner.
 */
public final class RoomToOverwrite {
    private final LongSupplier leftBytes;
    private final long leastBytes;
    private volatile LongSupplier mostNewBytes = () -> Long.MAX_VALUE;

    /**
     * Creates the reserve for one directory.
     *
     * @param leftBytes see {@link Disk#roomToOverwrite}
     * @param leastBytes size of the reserve, in bytes
     */
    public RoomToOverwrite(final LongSupplier leftBytes, final long leastBytes) {
        this.leftBytes = leftBytes;
        this.leastBytes = leastBytes;
    }

    /** Returns how many bytes can still be overwritten before a copy-on-write file system is full. */
    public long leftBytes() {
        return leftBytes.getAsLong();
    }

    /** Returns whether the free space is at least as large as the reserve. */
    public boolean isEnough() {
        return leftBytes() >= leastBytes;
    }

    /**
     * Limits the length of new files, because other files need the rest of the space. The given function returns the limit in bytes. By
     * default, there is no limit. Any thread may call this.
     */
    public void limitNewFiles(final LongSupplier newMostNewBytes) {
        mostNewBytes = newMostNewBytes;
    }

    /** Throws an exception if adding {@code newBytes} bytes to a file would leave too little free space. */
    public void requireBeside(final long newBytes) throws DiskFullException {
        final long mostBytes = mostNewBytes.getAsLong();
        if (newBytes > mostBytes) {
            throw new DiskFullException("a new file would use space that is reserved for the next snapshot: available="
                    + mostBytes + " bytes, needed=" + newBytes + " bytes");
        }
        final long left = leftBytes();
        if (left - newBytes < leastBytes) {
            throw new DiskFullException("the file system is copy-on-write, and a new file would leave"
                    + " too little space for overwriting files: free=" + left + " bytes, needed="
                    + (leastBytes + newBytes) + " bytes");
        }
    }
}
