package io.balsa.node.replica.requests;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.OwnedState;
import io.balsa.apply.ReplyRoom;
import io.balsa.apply.share.Allowance;
import io.balsa.apply.share.Lines;
import io.balsa.apply.share.Lines.Line;
import io.balsa.apply.share.WorkMeter;
import io.balsa.client.request.WaitReason;
import io.balsa.client.request.WaitTimes;
import io.balsa.consensus.Raft;
import io.balsa.node.replica.turn.Agenda;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.replica.turn.Schedule;
import io.balsa.node.replica.turn.Topic;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Decides which commands wait before the log of a leader, and names the reason; see {@link #whyWait}.
 *
 * <p>Commands should wait before the log, not in it. Behind a long unapplied log, all other clients, reads and hand-overs wait too. So a
 * command that must wait moves to the {@linkplain Lines line} of its session, and later requests pass it.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class CommandGate implements Part {
    /**
     * While other groups are in use, a group takes at most this much, and one request more, per turn and per sync. The commands of the others
     * wait for the same sync, so a flood must not make it long.
     */
    public static final int SYNC_SHARE_BYTES = 64 << 10;

    /** The term of a line whose commands go back to their client. */
    private static final long RETURNING = -1;

    /** Takes the oldest command of a line. */
    interface Exit {
        /** Returns whether the node cannot decide about a command of this length yet, and records the reason. */
        boolean mustWait(int payloadLength);

        /** Returns whether the node would not accept the command if it arrived now. */
        boolean isUnwanted(@Nullable OwnedState state, Line line);

        /** Returns false if the log cannot take the command now. */
        boolean tryAppend(OwnedState state, Line line);

        /** Tells the client to send the command again. Returns false if the egress ring is full. */
        boolean tryReturn(Line line);
    }

    private final Raft raft;
    private final ApplyAgent apply;
    private final FollowerLag followers;
    private final Agenda agenda;
    private final Schedule schedule;
    private final int batch;
    // Both are null until they are needed, because most groups of a host never wait.
    private WaitTimes.@Nullable Timer timer;
    private @Nullable Lines lines;
    private long nowNs;
    /** The first entry from the lines that is not synced yet, and the bytes since then. */
    private long unsyncedIndex;

    private int unsyncedBytes;

    // What the last call of whyWait has found. The session is null unless its own allowance has decided.
    private @Nullable Allowance session;
    private int sessionCount;

    /** @param batch maximum number of commands that leave the lines in a turn */
    public CommandGate(
            final Raft raft,
            final ApplyAgent apply,
            final FollowerLag followers,
            final Agenda agenda,
            final Schedule schedule,
            final int batch) {
        this.raft = raft;
        this.apply = apply;
        this.followers = followers;
        this.agenda = agenda;
        this.schedule = schedule;
        this.batch = batch;
    }

    /** Returns why the next command of a session must stay out of the log, or null. If it is then appended, call {@link #onAppended}. */
    @Nullable
    WaitReason whyWait(final OwnedState state, final long sessionId, final long sequence, final long ackedSequence) {
        final long count = unappliedCount();
        final WaitReason ofState = apply.whyNoCommands();
        session = null;
        if (ofState != null) {
            return ofState;
        }
        if (followers.isExceeded()) {
            return WaitReason.FOLLOWERS;
        }
        if (count < Allowance.LEAST_COUNT && lineCount() == 0) {
            return null;
        }
        if (!state.sessions().isOpen(sessionId)) {
            // The state machine will not get this command, unless an earlier leader has opened its session.
            return state.isCurrent(raft.term()) ? null : WaitReason.SERVICE;
        }
        if (ReplyRoom.mustWait(state.sessions(), count)) {
            return WaitReason.REPLIES;
        }
        final long doneSequence = Math.max(ackedSequence, state.sessions().lastSequenceOf(sessionId));
        sessionCount = (int) Math.min(count, sequence - 1 - doneSequence);
        // A repeated command only fetches its stored reply.
        return sequence <= doneSequence ? null : whyNoTime(state.sessions().allowanceOf(sessionId), count);
    }

    private @Nullable WaitReason whyNoTime(final Allowance own, final long count) {
        final WorkMeter meter = apply.meter();
        meter.enter(raft.term());
        final long budgetNs = meter.budgetNs(nowNs);
        final long halfLifeNs = WorkMeter.QUEUE_NS + 2 * meter.roundNs(nowNs);
        if (!meter.group().fits(count, budgetNs)) {
            return WaitReason.SERVICE;
        }
        if (!meter.group().trusts(count, budgetNs, halfLifeNs, nowNs)) {
            return WaitReason.BURST;
        }
        session = own;
        final long shareNs = shareOf(budgetNs);
        if (lineCount() > 1) {
            // Other sessions keep the state machine busy, so this one needs no spare command.
            sessionCount++;
        }
        if (!own.fits(sessionCount, shareNs)) {
            return WaitReason.SHARE;
        }
        return own.trusts(sessionCount, shareNs, halfLifeNs, nowNs) ? null : WaitReason.BURST;
    }

    void onAppended() {
        if (session != null) {
            final WorkMeter meter = apply.meter();
            meter.onAppended(raft.lastIndex(), nowNs);
            meter.group().onTaken(unappliedCount(), meter.budgetNs(nowNs), nowNs);
            session.onTaken(sessionCount + 1L, shareOf(meter.budgetNs(nowNs)), nowNs);
        }
    }

    /** Records why a request waits, unless an earlier one of this turn does. Returns false, which leaves a request in the ring. */
    public boolean waitFor(final WaitReason reason) {
        if (reason() == null) {
            timer = timer != null ? timer : apply.memory().waits().newTimer();
            timer.set(reason, nowNs);
            agenda.mark(Topic.GATE);
        }
        return false;
    }

    /** Returns whether earlier commands of a connection wait. Discards those of an older connection, because the client repeats them. */
    boolean hasLine(final long connectionId, final long sessionId) {
        final Line line = lines == null ? null : lines.find(sessionId);
        if (lines != null && line != null && line.connectionId != connectionId) {
            lines.discard(line);
            return false;
        }
        return line != null;
    }

    /** Copies a command to the line of its session. Returns that line, or null if it has no room. */
    @Nullable
    Line tryHold(
            final long connectionId,
            final long sessionId,
            final long sequence,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (lines == null) {
            lines = new Lines(apply.memory().lines(), apply.backlog()::onHeldBack);
        }
        final boolean isNew = lines.find(sessionId) == null;
        final Line line = lines.tryAdd(sessionId, sequence, buffer, offset, length, nowNs);
        if (line != null) {
            line.connectionId = connectionId;
            line.term = isNew ? raft.term() : line.term;
        }
        return line;
    }

    /** Returns whether all lines will soon be empty. A command without room may then hold the ring, which costs less than sending it again. */
    boolean isMovingQuickly() {
        return lines != null
                && reason() != WaitReason.FOLLOWERS
                && reason() != WaitReason.SNAPSHOT
                && lines.requestCount() * apply.roundNs(nowNs) < Math.max(1, unappliedCount()) * WorkMeter.QUEUE_NS;
    }

    /** Begins a turn: takes the commands from the lines that need not wait any longer. Returns their number. */
    int release(final Exit exit, final long currentNs) {
        nowNs = currentNs;
        final OwnedState state = apply.tryState();
        if (timer != null) {
            // Nothing is decided while the apply thread has the state, so the last reason still holds.
            timer.set(state == null && lineCount() > 0 ? reason() : null, nowNs);
        }
        if (lines == null || lines.size() == 0) {
            return 0;
        }
        if (raft.status().persistedIndex() >= Math.min(unsyncedIndex, raft.lastIndex()) || schedule.isAlone()) {
            unsyncedIndex = raft.lastIndex() + 1;
            unsyncedBytes = 0;
        }
        final int before = lines.requestCount();
        Line line = lines.next();
        while (line != null && before - lines.requestCount() < batch && tryRelease(lines, line, state, exit)) {
            line = lines.next();
        }
        lines.endSkips();
        return before - lines.requestCount();
    }

    /** Returns false if the other lines must wait, too. */
    private boolean tryRelease(final Lines all, final Line line, final @Nullable OwnedState state, final Exit exit) {
        if (line.number() <= line.ackedSequence) {
            // The client has given this command up.
            all.remove(0, nowNs);
            return true;
        }
        if (exit.mustWait(line.length())) {
            return false;
        }
        if (line.term != raft.term() || exit.isUnwanted(state, line)) {
            // The client then repeats its oldest command, which finds no line and gets the proper refusal.
            line.term = RETURNING;
            final boolean isReturned = exit.tryReturn(line);
            if (isReturned) {
                all.remove(0, nowNs);
            }
            return isReturned;
        }
        if (state == null) {
            return waitFor(WaitReason.SERVICE);
        }
        if (unsyncedBytes >= SYNC_SHARE_BYTES && !schedule.isAlone()) {
            return waitFor(WaitReason.GROUPS);
        }
        final WaitReason reason = whyWait(state, line.key(), line.number(), line.knownSequence);
        if (reason != null) {
            all.skip();
            return waitFor(reason) || session != null;
        }
        if (!exit.tryAppend(state, line)) {
            return false;
        }
        unsyncedBytes += line.length();
        all.remove(session == null ? 0 : session.costNs(), nowNs);
        return true;
    }

    /** Gives the memory of the lines back, when the replica stops. */
    public void close() {
        if (lines != null) {
            lines.clear();
        }
    }

    @Override
    public long quietTicks(final long currentNs) {
        return reason() != null || lineCount() > 0 ? 0 : IDLE;
    }

    private @Nullable WaitReason reason() {
        return timer == null ? null : timer.reason();
    }

    private long shareOf(final long budgetNs) {
        return lineCount() > 1 ? budgetNs / lineCount() : budgetNs;
    }

    private int lineCount() {
        return lines == null ? 0 : lines.size();
    }

    private long unappliedCount() {
        return raft.lastIndex() - apply.appliedIndex();
    }
}
