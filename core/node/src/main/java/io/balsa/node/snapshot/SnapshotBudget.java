package io.balsa.node.snapshot;

import io.balsa.pool.BufferPool;
import io.balsa.pool.Permits;
import io.balsa.snapshot.BandwidthBudget;
import io.balsa.snapshot.SnapshotFile;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * What the snapshots of all replicas of a host may use together. Snapshots share the disk and the network with the log. Without these limits,
 * they would delay the syncs and the messages that clients wait for.
 *
 * <p>Threading: any thread may use the permits, the pools and the methods about disk space. The rest belongs to the snapshot thread.
 */
final class SnapshotBudget {
    /** Snapshots that are written at a time. Each holds a view of its state. With several, small ones can pass a large one. */
    static final int MOST_WRITES = 4;

    /** Further snapshots that a shared log has asked for, and that are probably small. Each waits for two cycles of its loop. */
    static final int MOST_SMALL_WRITES = 64;
    /** Snapshots that are received at a time. */
    static final int MOST_RECEIPTS = 4;

    final Permits writes = new Permits(MOST_WRITES);
    final Permits smallWrites = new Permits(MOST_SMALL_WRITES);
    final Permits receipts = new Permits(MOST_RECEIPTS);

    // Two pools, so that a slow peer cannot take the buffers for the parts that this host has requested.
    final BufferPool incomingParts = SnapshotQueue.newPartPool();
    final BufferPool outgoingParts = SnapshotQueue.newPartPool();

    final BandwidthBudget sending;

    private final AtomicLong longestBytes = new AtomicLong();
    private final double nsPerWrittenByte;
    private long writeDueNs;
    private long tickNs;

    SnapshotBudget(final long writeBytesPerSecond, final long sendBytesPerSecond, final long nowNs) {
        sending = new BandwidthBudget(sendBytesPerSecond, SnapshotTransfer.TICK_NS);
        nsPerWrittenByte = (double) TimeUnit.SECONDS.toNanos(1) / writeBytesPerSecond;
        writeDueNs = nowNs;
        tickNs = nowNs;
    }

    void takeInTime(final long nowNs) {
        final long ticks = (nowNs - tickNs) / SnapshotTransfer.TICK_NS;
        tickNs += ticks * SnapshotTransfer.TICK_NS;
        sending.tick((int) Math.min(ticks, Integer.MAX_VALUE));
    }

    /** Lets a writer do one step if the bandwidth allows it. Returns the amount of work. */
    int write(final SnapshotAgent writer, final long nowNs) {
        if (nowNs < writeDueNs) {
            return 0;
        }
        final long before = writer.pacedBytes();
        final int work = writer.doWork();
        // Unused bandwidth is not saved for later. So there is no burst after a pause.
        writeDueNs = nowNs + (long) (Math.max(0, writer.pacedBytes() - before) * nsPerWrittenByte);
        return work;
    }

    /** Reserves disk space for the successor of a snapshot. */
    void reserveAfter(final @Nullable SnapshotFile newest) {
        if (newest != null) {
            longestBytes.accumulateAndGet(newest.length(), Math::max);
        }
    }

    long reservedBytes() {
        return longestBytes.get();
    }
}
