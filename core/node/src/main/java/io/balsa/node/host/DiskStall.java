package io.balsa.node.host;

import io.balsa.client.Impairment;
import io.balsa.log.segment.LogSyncAgent;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Notices that the syncs of a loop do not end. A row of slow syncs counts as one stall.
 *
 * <p>Threading: the loop ticks, and any thread may read.
 */
public final class DiskStall implements Supplier<@Nullable Impairment> {
    private final NanoClock clock;
    private final LogSyncAgent sync;
    private final long limitNs;

    private boolean wasWaiting;
    private long waitingSinceNs;
    private long seenSyncs;
    private long syncsAtStall;
    private volatile boolean isStalled;
    private volatile long stalledSinceNs;

    /** @param limitNs time for which a sync may take, 0 for no limit */
    DiskStall(final NanoClock clock, final LogSyncAgent sync, final long limitNs) {
        this.clock = clock;
        this.sync = sync;
        this.limitNs = limitNs;
    }

    /** Returns for how long the loop has been waiting for its current sync. A full disk is no stall. */
    long tick(final long nowNs, final boolean isOutOfRoom) {
        final long startNs = sync.syncStartNs();
        final long syncs = sync.syncCount();
        final boolean isWaiting = !isOutOfRoom && (startNs != 0 || sync.isDue());
        if (!isWaiting || !wasWaiting || syncs != seenSyncs) {
            waitingSinceNs = isWaiting && startNs != 0 ? startNs : nowNs;
        }
        wasWaiting = isWaiting;
        seenSyncs = syncs;
        if (limitNs > 0 && nowNs - waitingSinceNs > limitNs) {
            syncsAtStall = syncs;
            stalledSinceNs = isStalled ? stalledSinceNs : waitingSinceNs;
            isStalled = true;
        } else if (isStalled && (!isWaiting || syncs > syncsAtStall + 1)) {
            isStalled = false;
        }
        return nowNs - waitingSinceNs;
    }

    @Override
    public @Nullable Impairment get() {
        return isStalled
                ? new Impairment(
                        Impairment.Cause.STALLED_DISK, TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - stalledSinceNs))
                : null;
    }
}
