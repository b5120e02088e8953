package io.balsa.node.snapshot;

import io.balsa.apply.AppliedSnapshot;
import io.balsa.apply.ApplyAgent;
import io.balsa.apply.disk.DiskState;
import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.progress.Progress;
import io.balsa.consensus.progress.ProgressState;
import io.balsa.disk.DiskFullException;
import io.balsa.disk.StorageException;
import io.balsa.log.ReplicaLog;
import io.balsa.log.directory.LogOrigin;
import io.balsa.pool.Permits;
import io.balsa.snapshot.CheckpointScan;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.statemachine.StateMemory;
import org.jspecify.annotations.Nullable;

/**
 * Decides when this node takes a snapshot. Also deletes old log entries, and installs received snapshots.
 *
 * <p>A snapshot is taken after a number of applied entries. The members take their snapshots at different indexes. So they do not all write
 * at the same time. This matters for the members of a quorum, and for members that share a machine or a disk.
 *
 * <p>With large entries, a snapshot is taken earlier: when the log is longer than both a configured limit and the last snapshot
 * (dissertation, 5.1.2). A node reads its log at each start, so the configured limit keeps the start fast. The comparison with the last
 * snapshot keeps the node from writing snapshots all the time. If the disk has little free space, a snapshot is taken even earlier
 * ({@link SnapshotSpace}).
 *
 * <p>The node keeps all log entries after the oldest snapshot, so that each snapshot can be used. It also keeps some entries before the
 * oldest snapshot. So a follower that was disconnected for a short time needs no snapshot. While a follower receives a snapshot, all later
 * entries are kept for it.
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
final class SnapshotKeeper {
    /** The result of installing a received snapshot. */
    enum Installation {
        /** The snapshot was installed, or it is not needed because the log is already newer. */
        DONE,
        /** Another thread uses the state, or the log waits for a sync; try again later. */
        LATER,
        /**
         * The snapshot was not installed, for example because the disk has no space for an empty log or the file cannot be read now. A later
         * attempt may succeed.
         */
        REFUSED
    }

    /**
     * Number of ticks between two requests for a snapshot that replaces a damaged one. The node needs an intact snapshot for its next
     * start.
     */
    private static final int REPLACE_TICKS = 50;

    /**
     * Number of ticks that the node waits for the log to reuse the files of deleted entries. If the log then still has no room, the node
     * deletes older snapshots.
     */
    private static final int REUSE_TICKS = 500;
    /** Number of ticks between two attempts to shorten a log that has filled the disk. Other programs may have freed some space. */
    private static final int SHORTEN_TICKS = 6_000;

    /** Number of ticks that the node waits while the log deletes files to make room for a snapshot. */
    private static final int CLEAR_TICKS = 50;

    /** Number of applied entries between two checks of the length of the log. */
    private static final int LOOK_ENTRIES = 64;

    /** A snapshot is also due when the records in a state on disk reach the limit for the log, divided by this number. */
    private static final int RECORDS_SHARE = 4;

    /** Number of ticks for which a replica keeps its permit to write while another thread has its state. */
    private static final int PERMIT_TICKS = 20;

    /** Number of ticks that the snapshot thread gets for a step towards a shorter shared log. */
    private static final int RELEASE_TICKS = 5;

    private final int nodeId;
    private final Raft raft;
    private final ReplicaLog log;
    private final LogOrigin origin;
    private final SnapshotStore store;
    private final ApplyAgent apply;
    private final SnapshotAgent writer;
    private final SnapshotLoader loader;
    private final OldSnapshots older;
    private final SnapshotJobs jobs;
    final CatchUps catchUps;
    private final Permits.Ticket permit;
    private final long everyEntries;
    private final long tailEntries;
    private final long mostLogBytes;
    private final int leastRoomBytes;
    private final boolean isWitness;
    private long nextIndex;
    /** Index from which the node measures the length of the log, to decide when the next snapshot is due. */
    private long plannedAfter;
    /** The next snapshot is due when the log after {@code plannedAfter} reaches this length, in bytes. */
    private long dueBytes;

    private long nextLookIndex;
    /** Minimum index of a snapshot that a client waits for. */
    private long requestedIndex;

    private long failedIndex;
    /** Index of the last received snapshot that could not be installed, 0 for none. The failure is logged only once per snapshot. */
    private long refusedIndex;

    private boolean isSupported = true;
    private int permitTicks;

    /** Remaining ticks until the next step of {@link #releaseSharedFiles}. */
    private int releaseTicks;

    /** Number of ticks for which there has been a gap between the newest snapshot and the start of the log. */
    private int ticksWithout;
    /** Number of ticks for which {@code isFull()} has been true. */
    private int fullTicks;
    /** Remaining ticks in which the log deletes files to make room for a snapshot; 0 if it is not doing so. */
    private int clearTicks;
    /** Whether the node must take a snapshot after the log has deleted files to free disk space. */
    private boolean isSnapshotOwed;
    /**
     * Whether the next snapshot of this node is a second attempt, after the log has freed disk space. If that attempt fails, too, the node
     * waits until the next regular snapshot is due.
     */
    private boolean isSecondAttempt;

    SnapshotKeeper(
            final SnapshotPolicy policy,
            final LocalReplica replica,
            final SnapshotJobs jobs,
            final Permits.Ticket permit) {
        this.nodeId = policy.nodeId();
        raft = replica.raft();
        log = replica.log();
        origin = replica.origin();
        store = replica.store();
        apply = replica.apply();
        this.jobs = jobs;
        this.permit = permit;
        writer = jobs.writer;
        loader = jobs.loader;
        older = jobs.older;
        catchUps = new CatchUps(replica, jobs::catchUpBytes);
        everyEntries = policy.everyEntries();
        tailEntries = policy.tailEntries();
        mostLogBytes = policy.mostLogBytes();
        leastRoomBytes = policy.leastRoomBytes();
        isWitness = policy.isWitness();
        planNext();
    }

    /** Returns whether the snapshot thread has a result. */
    boolean isPending() {
        return writer.isEnded();
    }

    int doWork() {
        int work = 0;
        final SnapshotResult ended = writer.poll();
        if (ended != null) {
            permit.release();
            onEnded(ended);
            work++;
        }
        if (releaseTicks == 0 && holdsSharedFiles()) {
            releaseSharedFiles();
        }
        if (isDue()) {
            if (permit.tryTake()) {
                take();
                work++;
            }
        } else if (permit.isHeld() && !writer.isBusy() && (apply.isAtHand() || permitTicks > PERMIT_TICKS)) {
            permit.release();
        }
        return work;
    }

    /**
     * Handles a tick. In two cases, a snapshot is needed even if no new entries arrive, and this method requests it. In the first case,
     * damaged snapshots have left a gap between the newest intact snapshot and the start of the log. The request is repeated while the gap
     * remains. In the second case, the log has filled the disk.
     */
    void tick() {
        permitTicks = permit.isHeld() && !writer.isBusy() ? permitTicks + 1 : 0;
        releaseTicks = Math.max(0, releaseTicks - 1);
        ticksWithout = newestIndex() < log.baseIndex() ? ticksWithout + 1 : 0;
        if (ticksWithout == REPLACE_TICKS) {
            ticksWithout = 0;
            want(0);
        }
        fullTicks = isFull() ? fullTicks + 1 : 0;
        if (fullTicks > 0) {
            shortenLog();
        }
        if (clearTicks > 0) {
            clearLog();
        }
    }

    private boolean holdsSharedFiles() {
        return isSupported && Math.min(log.unwantedIndex(), apply.appliedIndex()) > log.baseIndex();
    }

    /** Takes the next step towards deleting the entries whose space a shared log needs. */
    private void releaseSharedFiles() {
        releaseTicks = RELEASE_TICKS;
        final long index = Math.min(log.unwantedIndex(), apply.appliedIndex());
        if (newestIndex() < index) {
            want(index);
        } else if (store.neededAfter() < index) {
            older.giveUp();
        } else {
            compact();
        }
    }

    /** Returns whether work is under way that counts ticks. */
    boolean needsTicks() {
        return permit.isHeld() || clearTicks > 0 || newestIndex() < log.baseIndex() || holdsSharedFiles();
    }

    void close() {
        permit.release();
    }

    /** Handles the case that the disk had no room to receive a snapshot. */
    void onNoRoomToReceive() {
        makeRoom(apply.appliedIndex() > Math.max(failedIndex, newestIndex()));
    }

    private void makeRoom(final boolean thenTakeSnapshot) {
        if (everyEntries == 0) {
            return;
        }
        isSnapshotOwed |= thenTakeSnapshot;
        if (clearTicks == 0) {
            clearTicks = CLEAR_TICKS;
            older.giveUp();
        }
    }

    private void clearLog() {
        // If the log is full, keep an old file for its next segment. If that file were deleted, another program might
        // take its space.
        log.reuseFiles(isFull());
        compact();
        if (older.isBusy() || --clearTicks > 0) {
            return;
        }
        if (isSnapshotOwed) {
            isSecondAttempt = true;
            want(0);
        }
        endClearing();
    }

    private void endClearing() {
        clearTicks = 0;
        isSnapshotOwed = false;
        log.reuseFiles(true);
    }

    private void shortenLog() {
        compact();
        if (everyEntries == 0) {
            return;
        }
        final boolean isNextAttempt = fullTicks % SHORTEN_TICKS == REUSE_TICKS;
        if (isNextAttempt) {
            older.giveUp();
        }
        if (isNextAttempt || fullTicks == 1) {
            // Request only one snapshot per attempt to free space, although a few more entries may still fit. More
            // snapshots would free nothing, because the log shrinks only by whole segments.
            want(0);
        }
    }

    /** Returns whether the next segment cannot be created, and the current segment will soon be full. */
    private boolean isFull() {
        return !log.whyNoRoom().isEmpty() && !log.canTake(leastRoomBytes);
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

    boolean mayBeDue(final long appliedIndex) {
        return isSupported
                && (appliedIndex >= Math.min(nextLookIndex, nextIndex)
                        || (requestedIndex != 0 && requestedIndex > newestIndex()));
    }

    private boolean isDue() {
        final DiskState state = apply.diskState();
        final long appliedIndex = apply.appliedIndex();
        if (appliedIndex >= nextLookIndex) {
            nextLookIndex = appliedIndex + LOOK_ENTRIES;
            if (log.firstIndexWithin(Math.min(dueBytes, jobs.logBytes()), appliedIndex) > plannedAfter + 1
                    || (state != null
                            && state.recordBytes() > Math.min(mostLogBytes / RECORDS_SHARE, jobs.logBytes()))) {
                nextIndex = Math.min(nextIndex, appliedIndex);
            }
        }
        if (appliedIndex < nextIndex && requestedIndex == 0) {
            // The normal case: no snapshot is due or requested.
            return false;
        }
        final long newest = newestIndex();
        final long dueIndex = requestedIndex > newest ? Math.min(requestedIndex, nextIndex) : nextIndex;
        return isSupported
                && appliedIndex >= dueIndex
                && appliedIndex > newest
                && !writer.isBusy()
                && (state == null || state.isWritten())
                && apply.isAtHand()
                && !apply.splits().isUnderWay()
                // A snapshot would keep a wrong state beyond a restart, and pass it to other nodes.
                && !apply.exceptions().isInDoubt();
    }

    private void take() {
        final SnapshotHead head = store.nextHead(apply.appliedIndex(), apply.appliedTerm(), raft.membership());
        apply.snapshots().beginSnapshot(isWitness ? head.withoutState() : head, this::onBegun);
    }

    private void onBegun(final @Nullable AppliedSnapshot taken) {
        if (taken == null) {
            isSupported = false;
            failedIndex = apply.appliedIndex();
            permit.release();
            SnapshotEvents.unsupported(nodeId);
            return;
        }
        writer.offer(taken);
        jobs.wake();
    }

    private void onEnded(final SnapshotResult ended) {
        final SnapshotFile file = ended.file();
        final Exception error = ended.error();
        if (error instanceof CheckpointScan.ChangedFileException) {
            throw new StorageException(String.valueOf(error.getMessage()), error);
        }
        if (error instanceof DiskFullException) {
            makeRoom(!isSecondAttempt);
        }
        isSecondAttempt = false;
        releaseTicks = error == null ? 0 : REUSE_TICKS;
        if (error != null) {
            failedIndex = ended.head().index();
            SnapshotEvents.failed(nodeId, failedIndex, error);
            if (failedIndex >= requestedIndex) {
                // Do not retry now: the cause, such as a full disk, is probably still there. The client will retry.
                requestedIndex = 0;
            }
            // Compact the log despite the error. The new snapshot may exist: perhaps only the deletion of an older
            // snapshot has failed.
            compact();
            planAfter(apply.appliedIndex());
            return;
        } else if (file != null) {
            SnapshotEvents.taken(nodeId, file);
            compact();
            endClearing();
            if (everyEntries > 0 && fullTicks >= REUSE_TICKS) {
                // The disk is still full. The node had to keep the previous snapshot while the new one was being
                // written. Now it can delete the previous snapshot, too.
                older.giveUp();
            }
        }
        planNext();
    }

    /** Deletes the log entries that all snapshots cover, but keeps the entries that a member is known to need. */
    private void compact() {
        final boolean isFull = isFull();
        final long firstNeeded = firstNeeded(isFull);
        final long tailBytes = Math.min(mostLogBytes, jobs.logBytes());
        final long firstToKeep = isFull || clearTicks > 0
                ? firstNeeded
                : Math.max(firstNeeded - tailEntries, log.firstIndexWithin(tailBytes, firstNeeded));
        final long firstIndex =
                log.compactPrefix(Math.max(firstToKeep, Math.min(firstNeeded, log.unwantedIndex() + 1)));
        raft.onCompacted(firstIndex - 1);
    }

    private long firstNeeded(final boolean isFull) {
        // Keep all entries that are not applied yet. A received snapshot may already cover them, but they are needed
        // until that snapshot is installed.
        long first = Math.min(store.neededAfter(), apply.appliedIndex()) + 1;
        if (raft.isLeader() && !isFull) {
            first = Math.min(first, catchUps.firstNeeded());
            final Membership membership = raft.membership();
            for (int slot = 0; slot < membership.memberCount(); slot++) {
                final Progress progress = raft.status().progressAt(slot);
                if (progress.state() == ProgressState.SNAPSHOT) {
                    first = Math.min(first, progress.pendingSnapshotIndex() + 1);
                }
            }
        }
        return first;
    }

    /** Installs a received snapshot, unless the log is already newer. */
    Installation install(final SnapshotFile file) {
        final long index = file.head().index();
        final long term = file.head().term();
        if (!raft.wantsSnapshot(index)) {
            // Return DONE even if this snapshot is still being loaded, so that the leader learns that the transfer has
            // ended. Until then, the leader sends no entries.
            return Installation.DONE;
        }
        if (!apply.isAtHand() || apply.splits().isUnderWay()) {
            return Installation.LATER;
        }
        final long snapshotOrigin = origin.awaitedNumber();
        final boolean inLog = raft.holdsSnapshot(index, term, snapshotOrigin);
        if (inLog ? log.isBehind() : !log.isIdle()) {
            return Installation.LATER;
        }
        if (!inLog && !log.canReset()) {
            // Installing the snapshot needs a new segment for an empty log. There is no space for that segment, so the
            // installation would stop the node. Refuse for now, and delete old entries and older snapshots to free
            // space.
            raft.onCompacted(log.compactPrefix(apply.appliedIndex() + 1) - 1);
            older.giveUp();
            return refuse(index, log.whyNoRoom());
        }
        if (index == refusedIndex && StateMemory.freeBytes() < file.head().chunkLength()) {
            // There is still too little memory to read the file. Do not try again yet: the JVM would search for free
            // memory, and block this thread for half a second.
            return Installation.REFUSED;
        }
        final SnapshotReader snapshot;
        try {
            // Open the snapshot file before the log is replaced. An open file stays readable even if a newer snapshot
            // replaces it.
            snapshot = store.openToLoad(file);
        } catch (final StorageException e) {
            return refuse(index, String.valueOf(e.getMessage()));
        }
        if (!inLog && !log.tryReset(index, term)) {
            snapshot.close();
            return Installation.LATER;
        }
        raft.installSnapshot(index, term, snapshotOrigin, file.head().membership());
        if (!inLog) {
            // Acknowledge only after the reset. While the old log is on disk, a starting node returns to it if the
            // snapshot is damaged or has another origin.
            log.requestSync(raft.holdMessages());
            origin.onLogReplaced(index);
        }
        loader.offer(snapshot);
        jobs.wake();
        SnapshotEvents.installed(nodeId, file);
        planNext();
        return Installation.DONE;
    }

    private Installation refuse(final long index, final String reason) {
        if (index != refusedIndex) {
            refusedIndex = index;
            SnapshotEvents.refused(nodeId, index, reason);
        }
        return Installation.REFUSED;
    }

    /** Returns the index of the newest snapshot, or 0 if there is none yet. */
    long newestIndex() {
        return store.newestIndex();
    }

    /** Returns the index of the last failed snapshot, or 0 if none has failed since the last request. */
    long failedIndex() {
        return failedIndex;
    }

    private void planNext() {
        planAfter(newestIndex());
    }

    private void planAfter(final long index) {
        if (everyEntries == 0) {
            nextIndex = Long.MAX_VALUE;
            nextLookIndex = Long.MAX_VALUE;
            return;
        }
        final int members = Math.max(1, raft.membership().memberCount());
        final int slot = Math.floorMod(raft.membership().slotOf(nodeId), members);
        plannedAfter = index;
        final SnapshotFile newest = store.latest();
        dueBytes = Math.max(mostLogBytes - mostLogBytes / 2 * slot / members, newest == null ? 0 : newest.length());
        final long offset = everyEntries * slot / members;
        // Each member has its own offset. The index of the next snapshot is this offset plus a multiple of
        // everyEntries. It is at least everyEntries / 2 after the last snapshot.
        final long earliest = index + (everyEntries + 1) / 2;
        nextIndex = offset + (earliest - offset + everyEntries - 1) / everyEntries * everyEntries;
    }
}
