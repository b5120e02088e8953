package io.balsa.apply;

import io.balsa.apply.progress.OpenWork;

/**
 * Notices when requests wait behind earlier work that the state machine is still doing. It tells the clients, and keeps the log short.
 *
 * <p>A client cannot see the requests of other clients. If a service suddenly becomes slow, those may take longer than a timeout. Without
 * this notice, the client would give up on commands that a healthy cluster applies later. A state machine that hangs sends no notice.
 *
 * <p>The earlier work may be entries, queries, {@link LateAnswers}, or a snapshot for which a {@link SnapshotBrake} holds the entries back.
 * It may also be the work of followers, for which a leader or its split waits.
 *
 * <p>Commands should wait before the log, not in it. Behind a long unapplied log, reads and hand-overs wait too, and all members count as
 * lagging. So before a slow state machine, the leader keeps only as many entries unapplied as it applies between two looks.
 *
 * <p>Threading: the duty cycle.
 */
public final class Backlog {
    /** Shorter than the time for which a client waits for a ping's answer, because a node with a full ring reads no pings. */
    public static final long LOOK_NS = 250_000_000L;

    /** The state machine still gets batches, and has work while the next entries are committed. */
    private static final int LEAST_UNAPPLIED = 8;

    private final Applier applier;
    private final PaceMeter pace = new PaceMeter();
    private long lookedNs;
    // The work that was waiting at the last look, and the work that was done.
    private long awaitedIndex;
    private long awaitedReadPosition;
    private long doneCount;

    /** The commit index at the look before the last. */
    private long overdueIndex;

    private boolean haveFollowersWorked;

    private long lookedIndex;
    private int mostUnapplied = Integer.MAX_VALUE;
    private boolean wasLate;
    private boolean wasHeldBack;

    Backlog(final Applier applier) {
        this.applier = applier;
    }

    /** Returns whether the next command must stay out of the log, because the state machine is slow. */
    public boolean isFull(final long unappliedCount) {
        return unappliedCount >= mostUnapplied;
    }

    /** Called when a command must stay out of the log until more entries are applied. */
    public void onHeldBack() {
        wasHeldBack = true;
        // A state machine that has become fast again may have no work at any tick.
        tick(applier.limit.nowNs());
    }

    /** Called while this leader has proof that followers are working through earlier entries. A split may be waiting for them. */
    public void onFollowersWork(final boolean doCommandsWait) {
        haveFollowersWorked |= doCommandsWait || applier.progress.has(OpenWork.SPLIT);
    }

    /** Returns the commands per minute, once after each look that has found entries waiting since two looks. Otherwise returns 0. */
    public int takePace() {
        return pace.take();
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
        if (isWorking || haveFollowersWorked) {
            // A full ring means that the clients get answers anyway.
            applier.reply.egress().offerBacklog();
        }
        limitLog(appliedIndex < awaitedIndex, (double) (appliedIndex - lookedIndex) * LOOK_NS / (nowNs - lookedNs));
        applier.onBehind(appliedIndex < overdueIndex);
        pace.look(applier.progress.commandCount(), appliedIndex < awaitedIndex, appliedIndex < overdueIndex, nowNs);
        lookedIndex = appliedIndex;
        lookedNs = nowNs;
        overdueIndex = awaitedIndex;
        awaitedIndex = applier.progress.commitIndex();
        awaitedReadPosition = applier.reads.endPosition();
        doneCount = done;
        wasHeldBack = false;
        haveFollowersWorked = false;
    }

    /** @param isLate whether entries that were committed at the last look still wait; a single pause of the process can cause that once */
    private void limitLog(final boolean isLate, final double appliedPerLook) {
        if (isLate && wasLate) {
            mostUnapplied = (int) Math.max(LEAST_UNAPPLIED, appliedPerLook / 2);
        } else if (!isLate && wasHeldBack) {
            mostUnapplied = (int) Math.max(mostUnapplied * 1.25, appliedPerLook);
        }
        wasLate = isLate;
    }
}
