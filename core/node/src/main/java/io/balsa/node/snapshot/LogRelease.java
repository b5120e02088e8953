package io.balsa.node.snapshot;

import io.balsa.apply.ApplyAgent;
import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.progress.Progress;
import io.balsa.consensus.progress.ProgressState;
import io.balsa.log.ReplicaLog;
import io.balsa.snapshot.SnapshotStore;

/**
 * Deletes the log entries that snapshots cover.
 *
 * <p>The node keeps all log entries after the oldest snapshot, so that each snapshot can be used. It also keeps some entries before the
 * oldest snapshot. So a follower that was disconnected for a short time needs no snapshot. While a follower receives a snapshot, all later
 * entries are kept for it.
 *
 * <p>A shared log may ask for its old entries. The replica then takes a snapshot if necessary, and keeps neither older snapshots nor a tail.
 * No step needs a tick: the end of each one wakes the replica. After a failure, the replica waits until the log asks again.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class LogRelease {
    final CatchUps catchUps;
    private final SnapshotPolicy policy;
    private final LocalReplica replica;
    private final Raft raft;
    private final ReplicaLog log;
    private final SnapshotStore store;
    private final ApplyAgent apply;
    private final SnapshotJobs jobs;
    private final SnapshotSchedule schedule;
    private boolean keepsTail = true;
    /** The index up to which a shared log has asked for the entries. */
    private long unwantedIndex;
    /** The applied index at that request. A replica that lags releases only this much at first, or it would take snapshots all the time. */
    private long reachedIndex;
    /** The newest snapshot when the older ones were given up for this request. */
    private long givenUpIndex;

    private boolean hasFailed;

    LogRelease(
            final SnapshotPolicy policy,
            final LocalReplica replica,
            final SnapshotJobs jobs,
            final SnapshotSchedule schedule) {
        this.policy = policy;
        this.replica = replica;
        raft = replica.raft();
        log = replica.log();
        store = replica.store();
        apply = replica.apply();
        this.jobs = jobs;
        this.schedule = schedule;
        catchUps = new CatchUps(replica, jobs::catchUpBytes);
    }

    /** See {@link io.balsa.log.UnwantedEntries#onUnwanted}. */
    void onUnwanted(final long index) {
        unwantedIndex = index;
        reachedIndex = apply.appliedIndex();
        givenUpIndex = 0;
        hasFailed = false;
    }

    /** Returns whether a shared log waits for a snapshot. */
    boolean wantsSnapshot() {
        return unwantedIndex > store.newestIndex();
    }

    void onSnapshotEnded(final boolean isWritten) {
        hasFailed = !isWritten;
    }

    /** Returns the applied index at which {@link #doWork} can release more. */
    long dueIndex() {
        return unwantedIndex > apply.appliedIndex() ? unwantedIndex : SnapshotSchedule.NEVER;
    }

    /** Takes the next step towards deleting the entries whose space a shared log needs. */
    void doWork() {
        final long index = apply.appliedIndex() >= unwantedIndex ? unwantedIndex : reachedIndex;
        if (index == 0 || index <= log.baseIndex()) {
            return;
        }
        final long newestIndex = store.newestIndex();
        if (newestIndex < index) {
            if (!hasFailed) {
                schedule.want(index);
            }
        } else if (store.neededAfter() >= index) {
            compact();
        } else if (givenUpIndex != newestIndex) {
            givenUpIndex = newestIndex;
            jobs.older.giveUp();
        }
    }

    /** Sets whether the log keeps entries before the oldest snapshot. */
    void keepTail(final boolean keeps) {
        keepsTail = keeps;
    }

    /** Returns whether the next segment cannot be created, and the current segment will soon be full. */
    boolean isFull() {
        return !log.whyNoRoom().isEmpty() && !log.canTake(policy.leastRoomBytes());
    }

    /** Deletes the log entries that all snapshots cover, but keeps the entries that a member is known to need. */
    void compact() {
        final boolean isFull = isFull();
        final long firstNeeded = firstNeeded(isFull);
        final long tailBytes = Math.min(policy.mostLogBytes(), jobs.logBytes());
        final long firstToKeep = isFull || !keepsTail
                ? firstNeeded
                : Math.max(firstNeeded - policy.tailEntries(), log.firstIndexWithin(tailBytes, firstNeeded));
        replica.compact(Math.max(firstToKeep, Math.min(firstNeeded, unwantedIndex + 1)));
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
}
