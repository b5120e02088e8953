package io.balsa.node.snapshot;

import io.balsa.apply.AppliedSnapshot;
import io.balsa.apply.ApplyAgent;
import io.balsa.apply.OwnedState;
import io.balsa.apply.SnapshotBrake;
import io.balsa.apply.disk.DiskState;
import io.balsa.consensus.Raft;
import io.balsa.disk.SnapshotRecord;
import io.balsa.disk.StorageException;
import io.balsa.log.ReplicaLog;
import io.balsa.pool.Permits;
import io.balsa.snapshot.CheckpointScan;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotStore;
import org.jspecify.annotations.Nullable;

/**
 * Takes the snapshots that the {@link SnapshotSchedule} asks for, and passes their results to {@link LogRelease} and {@link FullDisk}.
 *
 * <p>A replica needs no turn and no tick while it waits for its permit or for the snapshot thread. Both wake it.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class SnapshotKeeper {
    /**
     * Number of ticks between two requests for a snapshot that replaces a damaged one. The node needs an intact snapshot for its next
     * start.
     */
    private static final int REPLACE_TICKS = 50;

    /** Number of ticks for which a replica keeps its permit to write while another thread has its state. */
    private static final int PERMIT_TICKS = 20;

    /** A state that has grown by fewer bytes of entries since a small snapshot is probably still small. */
    private static final int SMALL_LOG_BYTES = 1 << 20;

    final LogRelease release;
    private final SnapshotPolicy policy;
    private final Raft raft;
    private final ReplicaLog log;
    private final SnapshotStore store;
    private final ApplyAgent apply;
    private final SnapshotJobs jobs;
    private final SnapshotAgent writer;
    private final SnapshotSchedule schedule;
    private final FullDisk fullDisk;
    private final Permits.Ticket usualPermit;
    private final Permits.Ticket smallPermit;
    /** The one of the two that was asked for last. */
    private Permits.Ticket permit;
    /** Whether the log has refused the last snapshot as a record. */
    private boolean needsFile;

    /** The brake of the open snapshot, until it was reported. */
    private @Nullable SnapshotBrake unreported;

    private int permitTicks;
    /** Whether a snapshot is due, but the state is not ready for it. */
    private boolean isHeldUp;
    /** Number of ticks for which there has been a gap between the newest snapshot and the start of the log. */
    private int ticksWithout;

    SnapshotKeeper(
            final SnapshotPolicy policy,
            final LocalReplica replica,
            final SnapshotJobs jobs,
            final SnapshotSchedule schedule,
            final Permits.Ticket usualPermit,
            final Permits.Ticket smallPermit) {
        this.policy = policy;
        raft = replica.raft();
        log = replica.log();
        store = replica.store();
        apply = replica.apply();
        this.jobs = jobs;
        this.schedule = schedule;
        this.usualPermit = usualPermit;
        this.smallPermit = smallPermit;
        permit = usualPermit;
        writer = jobs.writer;
        release = new LogRelease(policy, replica, jobs, schedule);
        fullDisk = new FullDisk(log, release, jobs.older, schedule, policy.everyEntries() > 0);
    }

    /** Returns whether the snapshot thread has a result. */
    boolean isPending() {
        return writer.isEnded();
    }

    int doWork() {
        int work = 0;
        final SnapshotResult ended = writer.poll();
        reportHold();
        if (ended != null) {
            unreported = null;
            permit.release();
            onEnded(ended);
            work++;
        }
        release.doWork();
        final boolean isDue = schedule.isDue(jobs.logBytes()) && !isWaiting();
        final OwnedState state = apply.tryState();
        isHeldUp = isDue && (state == null || !isReady(state));
        if (isDue && state != null && !isHeldUp) {
            if (tryTakePermit()) {
                take(state);
                work++;
            }
        } else if (permit.isHeld() && !writer.isBusy() && (state != null || permitTicks > PERMIT_TICKS)) {
            permit.release();
        }
        return work;
    }

    private void reportHold() {
        if (unreported != null && unreported.hasHeld()) {
            unreported = null;
            SnapshotEvents.held(policy.nodeId());
        }
    }

    private boolean tryTakePermit() {
        if (!permit.isHeld()) {
            permit = release.wantsSnapshot() && isProbablySmall() ? smallPermit : usualPermit;
        }
        return permit.tryTake();
    }

    private boolean isProbablySmall() {
        final SnapshotFile newest = store.latest();
        return recordBytes() > 0
                && apply.diskState() == null
                && (newest == null || store.isRecord(newest))
                && log.firstIndexWithin(SMALL_LOG_BYTES, apply.appliedIndex()) <= store.newestIndex() + 1;
    }

    private int recordBytes() {
        return needsFile ? 0 : store.recordBytes();
    }

    private boolean isWaiting() {
        return writer.isBusy() || permit.isWaiting();
    }

    /** Returns the applied index below which {@link #doWork} is needed only after a wake-up or a tick. */
    long dueIndex() {
        return isWaiting() ? SnapshotSchedule.NEVER : Math.min(schedule.dueIndex(), release.dueIndex());
    }

    /** Handles a tick. If damaged snapshots have left a gap before the start of the log, requests a snapshot until the gap is closed. */
    void tick() {
        permitTicks = permit.isHeld() && !writer.isBusy() ? permitTicks + 1 : 0;
        ticksWithout = hasGap() ? ticksWithout + 1 : 0;
        if (ticksWithout == REPLACE_TICKS) {
            ticksWithout = 0;
            schedule.want(0);
        }
        fullDisk.tick();
        reportHold();
    }

    private boolean hasGap() {
        return store.newestIndex() < log.baseIndex();
    }

    /** Returns whether work is under way that counts ticks. */
    boolean needsTicks() {
        return fullDisk.needsTicks() || (!isWaiting() && (isHeldUp || permit.isHeld() || hasGap()));
    }

    void close() {
        permit.release();
    }

    /** Handles the case that the disk had no room to receive a snapshot. */
    void onNoRoomToReceive() {
        fullDisk.makeRoom(apply.appliedIndex() > Math.max(schedule.failedIndex(), store.newestIndex()));
    }

    private boolean isReady(final OwnedState state) {
        final DiskState disk = apply.diskState();
        return (disk == null || disk.isWritten())
                && !state.splits().isUnderWay()
                // A snapshot would keep a wrong state beyond a restart, and pass it to other nodes.
                && !state.exceptions().isInDoubt();
    }

    private void take(final OwnedState state) {
        final SnapshotHead head = store.nextHead(apply.appliedIndex(), apply.appliedTerm(), raft.membership());
        state.snapshots().beginSnapshot(policy.isWitness() ? head.withoutState() : head, jobs.memory(), this::onBegun);
    }

    private void onBegun(final @Nullable AppliedSnapshot taken) {
        if (taken == null) {
            permit.release();
            if (schedule.onUnsupported()) {
                SnapshotEvents.unsupported(policy.nodeId());
            }
            return;
        }
        unreported = taken.brake();
        writer.offer(taken, recordBytes());
        jobs.wake();
    }

    private void onEnded(final SnapshotResult ended) {
        final SnapshotRecord record = ended.record();
        final SnapshotFile file =
                record == null ? ended.file() : store.tryPublish(ended.head(), record, jobs.older::giveUp);
        needsFile = record != null && file == null;
        if (needsFile) {
            // The snapshot is still due.
            return;
        }
        final Exception error = ended.error();
        if (error instanceof CheckpointScan.ChangedFileException) {
            throw new StorageException(String.valueOf(error.getMessage()), error);
        }
        release.onSnapshotEnded(error == null);
        if (error != null) {
            fullDisk.onSnapshotFailed(error);
            SnapshotEvents.failed(policy.nodeId(), ended.head().index(), error);
            // Compact the log despite the error. The new snapshot may exist: perhaps only the deletion of an older
            // snapshot has failed.
            release.compact();
            schedule.onFailed(ended.head().index());
            return;
        } else if (file != null) {
            if (file.head().index() > ended.head().index()) {
                SnapshotEvents.superseded(policy.nodeId(), ended.head().index(), file);
            } else {
                SnapshotEvents.taken(policy.nodeId(), file, record != null);
            }
            release.compact();
            fullDisk.onSnapshotTaken();
        }
        schedule.planNext();
    }
}
