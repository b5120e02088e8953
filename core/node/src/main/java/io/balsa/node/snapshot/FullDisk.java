package io.balsa.node.snapshot;

import io.balsa.disk.DiskFullException;
import io.balsa.log.ReplicaLog;

/**
 * Frees space when the log or a snapshot has no room.
 *
 * <p>If the log has filled the disk, the node keeps no entries for followers, and takes a snapshot at once. If the log then still has no
 * room, the node keeps only the newest snapshot and the entries after it. None of these steps waits for new entries, because a full log
 * accepts none.
 *
 * <p>If the disk has no room for a snapshot, the node deletes entries and older snapshots in the same way. It also deletes the empty files
 * that the log keeps for reuse. If the node's own snapshot did not fit, the node then tries once more to write it. If a received snapshot
 * did not fit, the node takes a snapshot of its own. The node can then delete more entries before the leader repeats its offer.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class FullDisk {
    /**
     * Number of ticks that the node waits for the log to reuse the files of deleted entries. If the log then still has no room, the node
     * deletes older snapshots.
     */
    private static final int REUSE_TICKS = 500;
    /** Number of ticks between two attempts to shorten a log that has filled the disk. Other programs may have freed some space. */
    private static final int SHORTEN_TICKS = 6_000;

    /** Number of ticks that the node waits while the log deletes files to make room for a snapshot. */
    private static final int CLEAR_TICKS = 50;

    private final ReplicaLog log;
    private final LogRelease release;
    private final OldSnapshots older;
    private final SnapshotSchedule schedule;
    private final boolean takesSnapshots;
    /** Number of ticks for which the log has been full. */
    private int fullTicks;
    /** Remaining ticks in which the log deletes files to make room for a snapshot; 0 if it is not doing so. */
    private int clearTicks;
    /** Whether the node must take a snapshot after the log has deleted files to free disk space. */
    private boolean isSnapshotOwed;
    /**
     * Whether the next snapshot of this node is a second attempt, after the log has freed disk space. If that attempt fails, too, the node
     * waits until the {@link SnapshotSchedule} makes it up.
     */
    private boolean isSecondAttempt;

    /** @param takesSnapshots false if the node takes snapshots only on request */
    FullDisk(
            final ReplicaLog log,
            final LogRelease release,
            final OldSnapshots older,
            final SnapshotSchedule schedule,
            final boolean takesSnapshots) {
        this.log = log;
        this.release = release;
        this.older = older;
        this.schedule = schedule;
        this.takesSnapshots = takesSnapshots;
    }

    void tick() {
        fullTicks = release.isFull() ? fullTicks + 1 : 0;
        if (fullTicks > 0) {
            shortenLog();
        }
        if (clearTicks > 0) {
            clearLog();
        }
    }

    boolean needsTicks() {
        return clearTicks > 0;
    }

    void onSnapshotFailed(final Exception error) {
        if (error instanceof DiskFullException) {
            makeRoom(!isSecondAttempt);
        }
        isSecondAttempt = false;
    }

    void onSnapshotTaken() {
        isSecondAttempt = false;
        endClearing();
        if (takesSnapshots && fullTicks >= REUSE_TICKS) {
            // The disk is still full. The node had to keep the previous snapshot while the new one was being
            // written. Now it can delete the previous snapshot, too.
            older.giveUp();
        }
    }

    /** Deletes all that the node can do without, because a snapshot has no room. */
    void makeRoom(final boolean thenTakeSnapshot) {
        if (!takesSnapshots) {
            return;
        }
        isSnapshotOwed |= thenTakeSnapshot;
        if (clearTicks == 0) {
            clearTicks = CLEAR_TICKS;
            release.keepTail(false);
            older.giveUp();
        }
    }

    private void clearLog() {
        // If the log is full, keep an old file for its next segment. If that file were deleted, another program might
        // take its space.
        log.reuseFiles(release.isFull());
        release.compact();
        if (older.isBusy() || --clearTicks > 0) {
            return;
        }
        if (isSnapshotOwed) {
            isSecondAttempt = true;
            schedule.want(0);
        }
        endClearing();
    }

    private void endClearing() {
        clearTicks = 0;
        release.keepTail(true);
        isSnapshotOwed = false;
        log.reuseFiles(true);
    }

    private void shortenLog() {
        release.compact();
        if (!takesSnapshots) {
            return;
        }
        final boolean isNextAttempt = fullTicks % SHORTEN_TICKS == REUSE_TICKS;
        if (isNextAttempt) {
            older.giveUp();
        }
        if (isNextAttempt || fullTicks == 1) {
            // Request only one snapshot per attempt to free space, although a few more entries may still fit. More
            // snapshots would free nothing, because the log shrinks only by whole segments.
            schedule.want(0);
        }
    }
}
