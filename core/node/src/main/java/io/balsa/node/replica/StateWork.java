package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.ApplyPool;
import io.balsa.apply.ApplyTurns;
import io.balsa.apply.OwnedState;
import io.balsa.node.replica.turn.Agenda;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.replica.turn.Schedule;
import io.balsa.node.replica.turn.Topic;
import io.balsa.node.snapshot.SnapshotWork;
import io.balsa.node.status.StageRecorder;
import io.balsa.node.status.StageRecorder.Stage;
import io.balsa.statemachine.StateGuard;
import org.jspecify.annotations.Nullable;

/**
 * Runs the state machine of a replica, in the duty cycle or on an apply thread. It marks the parts to which applied entries give work.
 *
 * <p>Threading: the loop.
 */
final class StateWork implements Part {
    private final ApplyAgent apply;
    private final SnapshotWork snapshots;
    private final Agenda agenda;
    private final Schedule schedule;
    private final StageRecorder stageTimes;
    private final @Nullable ApplyPool slowPool;
    private final boolean hasTimers;
    /** Null while the state machine runs in the duty cycle. */
    private @Nullable ApplyTurns turns;

    private long commitIndex;
    /** The applied index when the cycle last had the state. On an apply thread, the index rises before the responses may leave. */
    private long appliedIndex;

    private long appliedTerm;
    private long hashedIndex;
    private boolean isUntidy;
    private boolean mayTidy;

    /** @param pool runs the state machine from the start; null for the duty cycle */
    StateWork(
            final ApplyAgent apply,
            final SnapshotWork snapshots,
            final Agenda agenda,
            final GroupSeat seat,
            final @Nullable ApplyPool pool,
            final @Nullable ApplyPool slowPool,
            final boolean hasTimers) {
        this.apply = apply;
        this.snapshots = snapshots;
        this.agenda = agenda;
        this.slowPool = pool == null ? slowPool : null;
        this.hasTimers = hasTimers;
        schedule = seat.schedule();
        stageTimes = seat.stageTimes();
        turns = pool == null ? null : apply.runOn(pool);
        appliedIndex = apply.appliedIndex();
    }

    ApplyAgent agent() {
        return apply;
    }

    long commitIndex() {
        return commitIndex;
    }

    long appliedIndex() {
        return appliedIndex;
    }

    void onCommit(final long index) {
        commitIndex = index;
        apply.onCommit(index);
        agenda.mark(Topic.APPLY);
    }

    /** Takes the state back if the apply thread has finished its turn. Returns the amount of work. */
    int takeBack() {
        final int work = turns == null ? 0 : turns.takeBack();
        if (work > 0) {
            agenda.onNews();
        }
        return work;
    }

    int apply() {
        if (!agenda.isMarked(Topic.APPLY)) {
            return 0;
        }
        if (slowPool != null) {
            turns = apply.moveBySpeed(slowPool);
        }
        final int work = apply.sendLateAnswers() + (turns == null ? apply.doWork() : 0);
        if (apply.isHeldUp()) {
            schedule.wakeUp();
        }
        final OwnedState state = apply.tryState();
        if (state != null) {
            appliedIndex = apply.appliedIndex();
            stageTimes.reach(Stage.APPLIED, appliedIndex);
            markOthers(state);
            tidy(state.rights().machine());
        }
        return work;
    }

    private void tidy(final @Nullable StateGuard guard) {
        isUntidy = guard != null && guard.isUntidy();
        if (guard != null && isUntidy && mayTidy) {
            mayTidy = false;
            guard.tidy();
        }
    }

    private void markOthers(final OwnedState state) {
        if (apply.appliedTerm() != appliedTerm) {
            appliedTerm = apply.appliedTerm();
            agenda.onNews();
        }
        if (state.hashes().newestIndex() != hashedIndex || state.exceptions().isInDoubt()) {
            hashedIndex = state.hashes().newestIndex();
            agenda.mark(Topic.COMPARISON);
        }
        if (state.splits().isUnderWay()) {
            agenda.mark(Topic.SPLITS);
        }
        if (snapshots.mayBeDue(appliedIndex)) {
            agenda.mark(Topic.SNAPSHOTS);
        }
        if (hasTimers) {
            agenda.mark(Topic.TIMERS);
        }
    }

    /** Lends the state to the apply thread if there is work for it. Returns the amount of work. */
    int lend() {
        final int work = turns == null ? 0 : turns.lend();
        if (work > 0) {
            agenda.mark(Topic.APPLY);
        }
        return work;
    }

    @Override
    public void tick(final long nowNs) {
        mayTidy = true;
        apply.tick();
        apply.backlog().tick(nowNs);
    }

    @Override
    public long quietTicks(final long nowNs) {
        return appliedIndex >= commitIndex && apply.isDone() && !isUntidy ? IDLE : 0;
    }

    void close() {
        if (turns != null) {
            turns.close();
        }
    }
}
