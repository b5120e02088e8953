package io.balsa.apply;

/**
 * Tells the clients of a replica when their requests wait behind earlier work that the state machine is still doing.
 *
 * <p>A client cannot see the requests of other clients. If a service suddenly becomes slow, those may take longer than a timeout. Without
 * this notice, the client would give up on commands that a healthy cluster applies later. A state machine that hangs sends no notice.
 *
 * <p>The earlier work may be entries, queries, {@link LateAnswers}, or a snapshot for which a {@link SnapshotBrake} holds the entries back.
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

    private boolean wasHeldBack;

    Backlog(final Applier applier) {
        this.applier = applier;
    }

    /** Called when a command must stay out of the log until more entries are applied. */
    public void onHeldBack() {
        wasHeldBack = true;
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
        if (applier.entries.lookAtBrake() || isExecutorBehind || (isBehind && done != doneCount)) {
            // A full ring means that the clients get answers anyway.
            applier.reply.egress().offerBacklog();
        }
        lookedNs = nowNs;
        awaitedIndex = applier.progress.commitIndex();
        awaitedReadPosition = applier.reads.endPosition();
        doneCount = done;
        wasHeldBack = false;
    }
}
