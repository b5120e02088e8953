package io.balsa.rocksdb;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Shares the last free space of a disk among the commands that write much more than their own length. Threading: any thread. */
final class CopyRoom {
    /** What was granted counts half after this time, because the free space shows it by then. */
    static final long HALF_LIFE_NS = TimeUnit.SECONDS.toNanos(5);

    /** With less, no compaction could free the space again. */
    private static final long LEAST_KEPT_BYTES = 32 << 20;

    private final LongSupplier freeBytes;
    private final long keptBytes;
    private final long amplyFreeBytes;
    private volatile long nextCheckNs;
    private volatile long lastFreeBytes;
    private long halvedNs;
    private long grantedBytes;

    CopyRoom(final LongSupplier freeBytes, final long reserveBytes, final long nowNs) {
        this.freeBytes = freeBytes;
        keptBytes = Math.max(LEAST_KEPT_BYTES, reserveBytes / 4);
        amplyFreeBytes = 16 * keptBytes;
        nextCheckNs = nowNs;
        halvedNs = nowNs;
    }

    boolean tryTake(final LongSupplier bytes, final long nowNs) {
        if (nowNs - nextCheckNs >= 0) {
            lastFreeBytes = freeBytes.getAsLong();
            nextCheckNs = nowNs + DiskReserve.CHECK_INTERVAL_NS;
        }
        return lastFreeBytes >= amplyFreeBytes || tryGrant(bytes.getAsLong(), nowNs);
    }

    /** The bytes need room twice: in the database, and in a snapshot. */
    private synchronized boolean tryGrant(final long bytes, final long nowNs) {
        for (; nowNs - halvedNs >= HALF_LIFE_NS; halvedNs += HALF_LIFE_NS) {
            grantedBytes /= 2;
        }
        if (bytes > 0 && 2 * (grantedBytes + bytes) > lastFreeBytes - keptBytes) {
            return false;
        }
        grantedBytes += bytes;
        return true;
    }
}
