package io.balsa.node.snapshot;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.OwnedState;
import io.balsa.consensus.Raft;
import io.balsa.disk.StorageException;
import io.balsa.log.ReplicaLog;
import io.balsa.log.directory.LogOrigin;
import io.balsa.snapshot.SnapshotFile;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.statemachine.StateMemory;

/** Replaces the log and the state of a replica with a received snapshot. Threading: the consensus duty cycle. */
final class SnapshotInstaller {
    private final int nodeId;
    private final LocalReplica replica;
    private final Raft raft;
    private final ReplicaLog log;
    private final LogOrigin origin;
    private final SnapshotStore store;
    private final ApplyAgent apply;
    private final SnapshotJobs jobs;
    private final SnapshotSchedule schedule;
    /** Index of the last received snapshot that could not be installed, 0 for none. The failure is logged only once per snapshot. */
    private long refusedIndex;

    SnapshotInstaller(
            final int nodeId, final LocalReplica replica, final SnapshotJobs jobs, final SnapshotSchedule schedule) {
        this.nodeId = nodeId;
        this.replica = replica;
        raft = replica.raft();
        log = replica.log();
        origin = replica.origin();
        store = replica.store();
        apply = replica.apply();
        this.jobs = jobs;
        this.schedule = schedule;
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
        final OwnedState state = apply.tryState();
        if (state == null || state.splits().isUnderWay()) {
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
            replica.compact(apply.appliedIndex() + 1);
            jobs.older.giveUp();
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
        jobs.loader.offer(state, snapshot);
        jobs.wake();
        SnapshotEvents.installed(nodeId, file);
        schedule.planNext();
        return Installation.DONE;
    }

    private Installation refuse(final long index, final String reason) {
        if (index != refusedIndex) {
            refusedIndex = index;
            SnapshotEvents.refused(nodeId, index, reason);
        }
        return Installation.REFUSED;
    }
}
