package io.balsa.apply;

import io.balsa.apply.progress.OpenWork;

/**
 * Notices when requests wait behind earlier work that the state machine is still doing. It tells the clients.
 *
 * <p>A client cannot see the requests of other clients. If a service suddenly becomes slow, those may take longer than a timeout. Without
 * this notice, a client with the default timeout would give up on commands that a healthy cluster applies later. A state machine that hangs sends no notice.
 *
 * <p>The earlier work may be entries, queries, {@link LateAnswers}, or a snapshot for which a {@link SnapshotBrake} holds the entries back.
 * It may also be the work of followers or subscribers, for which a leader or its split waits.
 *
 * <p>Threading: the duty cycle.
 */
public final class Backlog {
    /** Shorter than the time for which a client waits for a ping's answer, because a node with a full ring reads no pings. */
    private static final long LOOK_NS = 250_000_000L;

    private final Applier applier;
    private long lookedNs;
    // The work that was waiting at the last look, and the work that was done.
    private long awaitedIndex;
    private long awaitedReadPosition;
    private long doneCount;

    /** The commit index at the look before the last. */
    private long overdueIndex;

    private boolean haveOthersWorked;

    private boolean wasHeldBack;
    private boolean isOverdue;

    Backlog(final Applier applier) {
        this.applier = applier;
    }

    /** Called while requests wait before the log, with the time since none did. */
    public void onHeldBack(final long heldNs) {
        wasHeldBack |= heldNs >= LOOK_NS;
    }

    /** Called while this leader has proof that followers or subscribers are catching up. A split may be waiting for followers. */
    public void onOthersWork() {
        haveOthersWorked |= wasHeldBack || applier.progress.has(OpenWork.SPLIT);
    }

    /** Returns whether the last look has found entries that were waiting since two looks. */
    public boolean isOverdue() {
        return isOverdue;
    }

    /** Handles a tick of a replica that has work for its state machine. */
    public void tick(final long nowNs) {
        if (Math.abs(nowNs - lookedNs) < LOOK_NS) {
            return;
        }
        final long appliedIndex = applier.progress.appliedIndex();
        final long done = appliedIndex + applier.queryCount();
        final boolean isBehind =
                wasHeldBack || appliedIndex < awaitedIndex || applier.reads.hasQueryBefore(awaitedReadPosition);
        final LateAnswers late = applier.lateAnswers();
        final boolean isExecutorBehind = late != null && late.look();
        final boolean isWorking = applier.entries.lookAtBrake() || isExecutorBehind || (isBehind && done != doneCount);
        if (isWorking || haveOthersWorked) {
            // A full ring means that the clients get answers anyway.
            applier.reply.egress().offerBacklog();
        }
        isOverdue = appliedIndex < overdueIndex;
        applier.onBehind(isOverdue);
        lookedNs = nowNs;
        overdueIndex = awaitedIndex;
        awaitedIndex = applier.progress.commitIndex();
        awaitedReadPosition = applier.reads.endPosition();
        doneCount = done;
        wasHeldBack = false;
        haveOthersWorked = false;
    }
}
