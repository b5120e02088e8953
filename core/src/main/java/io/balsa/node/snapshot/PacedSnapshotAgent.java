package io.balsa.node.snapshot;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * Limits the speed at which snapshots are written. Snapshots share the disk and its caches with the log. Without the limit, snapshots would
 * delay the syncs of the log, and clients wait for those syncs.
 *
 * <p>Threading: the snapshot thread.
 */
final class PacedSnapshotAgent implements Agent {
    private final SnapshotAgent writer;
    private final NanoClock clock;
    private final double nsPerByte;
    private long dueNs;

    PacedSnapshotAgent(final SnapshotAgent writer, final NanoClock clock, final long bytesPerSecond) {
        this.writer = writer;
        this.clock = clock;
        nsPerByte = (double) TimeUnit.SECONDS.toNanos(1) / bytesPerSecond;
        dueNs = clock.nanoTime();
    }

    @Override
    public String roleName() {
        return writer.roleName();
    }

    @Override
    public int doWork() {
        final long nowNs = clock.nanoTime();
        if (nowNs < dueNs) {
            return 0;
        }
        final long before = writer.pacedBytes();
        final int work = writer.doWork();
        final long written = Math.max(0, writer.pacedBytes() - before);
        // Unused bandwidth is not saved for later. So there is no burst after a pause.
        dueNs = nowNs + (long) (written * nsPerByte);
        return work;
    }

    /** Returns whether the agent is waiting until it may write again. */
    boolean isWaiting() {
        return writer.pacedBytes() > 0;
    }

    @Override
    public void onClose() {
        writer.onClose();
    }
}
