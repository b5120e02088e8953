package io.balsa.node.snapshot;

import io.balsa.apply.disk.DiskState;
import io.balsa.consensus.membership.Membership;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the next snapshot of a replica is due.
 *
 * <p>A snapshot is taken after a number of applied entries. The members take their snapshots at different indexes. So they do not all write
 * at the same time. This matters for the members of a quorum, and for members that share a machine or a disk.
 *
 * <p>With large entries, a snapshot is taken earlier: when the log is longer than both a configured limit and the last snapshot
 * (dissertation, 5.1.2). A node reads its log at each start, so the configured limit keeps the start fast. The comparison with the last
 * snapshot keeps the node from writing snapshots all the time. If the disk has little free space, a snapshot is taken even earlier
 * ({@link SnapshotSpace}).
 *
 * <p>A replica with a long log also takes an {@link EarlySnapshot} when it is idle or stops.
 *
 * <p>A failed snapshot is made up without new entries. The pause is half of the time since the first failure, so a lasting cause costs little.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class SnapshotSchedule {
    static final long NEVER = Long.MAX_VALUE;

    /** Number of applied entries between two checks of the length of the log. */
    private static final int LOOK_ENTRIES = 64;

    /** A snapshot is also due when the records in a state on disk reach the limit for the log, divided by this number. */
    private static final int RECORDS_SHARE = 4;

    private static final long LEAST_PAUSE_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long MOST_PAUSE_NS = TimeUnit.MINUTES.toNanos(5);

    private final SnapshotThread thread;
    private final LocalReplica replica;
    private final Runnable wakeReplica;
    private long nextIndex;
    /** Index from which the node measures the length of the log, to decide when the next snapshot is due. */
    private long plannedAfter;
    /** The next snapshot is due when the log after {@code plannedAfter} reaches this length, in bytes. */
    private long dueBytes;

    private long nextLookIndex;
    /** Minimum index of a snapshot that a client waits for. */
    private long requestedIndex;

    private long failedIndex;
    /** Null unless the last snapshot has failed. */
    private @Nullable Retry retry;

    private boolean isSupported = true;
    private boolean takesEarly = true;
    private @Nullable EarlySnapshot early;

    private record Retry(long firstFailedNs, long dueNs) {}

    SnapshotSchedule(final SnapshotThread thread, final LocalReplica replica, final Runnable wakeReplica) {
        this.thread = thread;
        this.replica = replica;
        this.wakeReplica = wakeReplica;
        planNext();
    }

    /** Requests a snapshot as soon as there are new entries, for example because a member needs a newer snapshot. */
    void want(final long minIndex) {
        nextIndex = Math.min(nextIndex, Math.max(minIndex, newestIndex() + 1));
    }

    /**
     * Requests a snapshot with at least this index, even if another snapshot is being written now. Has no effect if a snapshot with at
     * least this index exists.
     */
    void request(final long index) {
        requestedIndex = Math.max(requestedIndex, index);
        failedIndex = isSupported ? 0 : index;
    }

    /** Returns the applied index below which {@link #isDue} is false and changes nothing. */
    long dueIndex() {
        return isSupported ? Math.min(nextLookIndex, wantedIndex()) : NEVER;
    }

    private long wantedIndex() {
        return (early != null && early.isDue()) || hasShrunk()
                ? Math.min(plannedAfter + 1, neededIndex())
                : neededIndex();
    }

    /** Returns whether a new snapshot would free the space of deleted data. */
    boolean hasShrunk() {
        final DiskState state = replica.apply().diskState();
        return state != null && state.shrunkIndex() > plannedAfter && nextIndex != NEVER;
    }

    private long neededIndex() {
        return requestedIndex != 0 && requestedIndex > newestIndex() ? Math.min(requestedIndex, nextIndex) : nextIndex;
    }

    /** @param roomBytes see {@link SnapshotSpace#logBytes} */
    boolean isDue(final long roomBytes) {
        final long appliedIndex = replica.apply().appliedIndex();
        if (appliedIndex >= nextLookIndex) {
            look(appliedIndex, roomBytes);
        }
        return appliedIndex >= wantedIndex() && isSupported && appliedIndex > newestIndex();
    }

    private void look(final long appliedIndex, final long roomBytes) {
        nextLookIndex = appliedIndex + LOOK_ENTRIES;
        final DiskState state = replica.apply().diskState();
        if (replica.log().firstIndexWithin(Math.min(dueBytes, roomBytes), appliedIndex) > plannedAfter + 1
                || (state != null
                        && state.recordBytes() > Math.min(thread.policy.mostLogBytes() / RECORDS_SHARE, roomBytes))) {
            nextIndex = Math.min(nextIndex, appliedIndex);
        }
        if (early == null && takesEarly && EarlySnapshot.isWorthwhile(replica, plannedAfter)) {
            early = new EarlySnapshot(thread, wakeReplica, replica.snapshotBytes());
            // The replica must learn that it has a clock now.
            wakeReplica.run();
        }
        if (early != null) {
            early.onBusy();
        }
    }

    void tick() {
        if (early != null) {
            early.tick();
        }
        if (retryTicks() == 0) {
            want(0);
        }
    }

    /** Returns through how many ticks the replica can sleep, {@link #NEVER} for all. */
    long quietTicks() {
        return Math.min(retryTicks(), early == null ? NEVER : early.quietTicks());
    }

    private long retryTicks() {
        return retry == null || failedIndex <= newestIndex() || nextIndex <= newestIndex() + 1
                ? NEVER
                : Math.max(0, retry.dueNs - thread.clock.nanoTime()) / thread.policy.tickNs();
    }

    /** Handles a state machine without snapshots. Returns false if only an early snapshot was due, which need not be reported. */
    boolean onUnsupported() {
        takesEarly = false;
        cancelEarly();
        if (replica.apply().appliedIndex() >= neededIndex()) {
            isSupported = false;
            failedIndex = replica.apply().appliedIndex();
        }
        return !isSupported;
    }

    void cancelEarly() {
        if (early != null) {
            early.close();
            early = null;
        }
    }

    void onFailed(final long index) {
        failedIndex = index;
        if (failedIndex >= requestedIndex) {
            // Do not retry now: the cause, such as a full disk, is probably still there. The client will retry.
            requestedIndex = 0;
        }
        planAfter(replica.apply().appliedIndex());
        final long nowNs = thread.clock.nanoTime();
        final long firstNs = retry == null ? nowNs : retry.firstFailedNs;
        retry = new Retry(firstNs, nowNs + Math.max(LEAST_PAUSE_NS, Math.min((nowNs - firstNs) / 2, MOST_PAUSE_NS)));
    }

    /** Returns the index of the last failed snapshot, or 0 if none has failed since the last request. */
    long failedIndex() {
        return failedIndex;
    }

    private long newestIndex() {
        return replica.store().newestIndex();
    }

    /** Plans the snapshot after the newest one. */
    void planNext() {
        retry = null;
        planAfter(newestIndex());
    }

    private void planAfter(final long index) {
        final long everyEntries = thread.policy.everyEntries();
        if (everyEntries == 0) {
            nextIndex = NEVER;
            nextLookIndex = NEVER;
            return;
        }
        final Membership membership = replica.raft().membership();
        final int members = Math.max(1, membership.memberCount());
        final int slot = Math.floorMod(membership.slotOf(thread.policy.nodeId()), members);
        final long mostLogBytes = thread.policy.mostLogBytes();
        plannedAfter = index;
        cancelEarly();
        // Many entries may have arrived while the snapshot was written.
        nextLookIndex = 0;
        dueBytes = Math.max(mostLogBytes - mostLogBytes / 2 * slot / members, replica.snapshotBytes());
        final long offset = everyEntries * slot / members;
        // Each member has its own offset. The index of the next snapshot is this offset plus a multiple of
        // everyEntries. It is at least everyEntries / 2 after the last snapshot.
        final long earliest = index + (everyEntries + 1) / 2;
        nextIndex = offset + (earliest - offset + everyEntries - 1) / everyEntries * everyEntries;
    }
}
