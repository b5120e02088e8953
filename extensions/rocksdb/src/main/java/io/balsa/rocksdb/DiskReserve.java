package io.balsa.rocksdb;

import io.balsa.monitoring.Logs;
import java.io.File;

/** Keeps space free for flushes and compactions. Otherwise a growing state would pause all replicas at about the same time. */
final class DiskReserve {
    static final long CHECK_INTERVAL_NS = 100_000_000;

    private static final System.Logger LOG = Logs.named("io.balsa.rocksdb");
    private static final long MAX_BYTES = 2L << 30;

    private final File folder;
    private long nextCheckNs;
    private boolean isIntact = true;

    DiskReserve(final File folder, final long nowNs) {
        this.folder = folder;
        nextCheckNs = nowNs;
    }

    static long bytesOf(final File folder) {
        return Math.min(MAX_BYTES, folder.getTotalSpace() / 10);
    }

    /** Returns whether a full disk explains an error. Java provides no error codes. */
    static boolean isUsedUp(final File folder) {
        return folder.getUsableSpace() < 1 << 20 && folder.getTotalSpace() > 0;
    }

    boolean isIntact(final long nowNs) {
        if (nowNs - nextCheckNs >= 0) {
            nextCheckNs = nowNs + CHECK_INTERVAL_NS;
            final long freeBytes = folder.getUsableSpace();
            final long neededBytes = bytesOf(folder);
            if (isIntact && freeBytes < neededBytes) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "the disk is nearly full, so the leader rejects commands: folder=" + folder + ", freeBytes="
                                + freeBytes + ", neededBytes=" + neededBytes + "; free some space");
            }
            isIntact = freeBytes >= neededBytes;
        }
        return isIntact;
    }
}
