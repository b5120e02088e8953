package io.balsa.apply;

import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.call.ThrownExceptions;
import io.balsa.apply.disk.DiskState;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.apply.progress.OpenWork;
import io.balsa.client.EgressRing;
import io.balsa.codec.CommandFrame;
import io.balsa.log.LogCursor;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.StateMachine;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The duty cycle's access to the state of one replica. It applies committed entries in log order, sends replies to clients, and executes
 * queries when they are ready. The {@link Applier} does that work, either in {@link #doWork} or on an apply thread.
 *
 * <p>Each entry is applied once. If the egress ring is full, the agent waits until its current reply is sent. A node that does not send
 * replies still applies the same entries and stores the same replies in the {@link SessionTable}. Such a node can later answer a client
 * that sends a command again.
 *
 * <p>Threading: the duty cycle, at any time; the agent never moves to another thread. The state does move, see {@link ApplyProgress}. The
 * cycle may call a method that "needs the state" only while the state {@link #isAtHand}.
 *
 * <p>Ownership: the agent owns the cursor, the state machine, the session table and the consumer side of the read queue. {@link #onClose}
 * closes only the state machine and the timers.
 *
 * <p>Errors: if applying an entry throws an exception, the agent wraps it in an {@link ApplyException} that names the entry. Each later
 * {@link #doWork} throws it again, so no entry is ever skipped. Most exceptions of the state machine do not stop the agent, and are only
 * reported to the client, see {@link MachineCalls}. Exceptions about a damaged log are not wrapped.
 */
public final class ApplyAgent implements Agent {
    /** Number of ticks between two attempts to store the state on a full disk. */
    private static final int RETRY_TICKS = 20;

    private final ApplyMemory memory;
    private final ReplicatedState state;
    private final ApplyProgress progress;
    private final MachineCalls calls;
    private final RightsGuard rights;
    private final Applier applier;
    private @Nullable ApplyTurns turns;
    private int fullTicks;

    /**
     * Creates an agent that starts with the first entry of the log.
     *
     * @param memberships receives each membership entry when it is applied
     * @param gatewayId id of this node's gateway, which identifies the sessions that were opened through this node
     * @param batchLimit maximum number of entries, and of queries, per {@link #doWork}, at least 1
     * @param maxResponseLength maximum length of a response to a query in bytes, at least 1. This limit also applies to responses to
     *     commands, until the log sets a limit for them
     */
    public ApplyAgent(
            final LogCursor cursor,
            final StateMachine stateMachine,
            final SessionTable sessions,
            final MembershipHandler memberships,
            final ReadQueue reads,
            final EgressRing egress,
            final long gatewayId,
            final int batchLimit,
            final int maxResponseLength) {
        this(
                cursor,
                stateMachine,
                sessions,
                memberships,
                reads,
                egress,
                gatewayId,
                new ApplyMemory(ApplyLimits.reserved(batchLimit, maxResponseLength)));
    }

    /** Creates an agent that shares memory with the other agents of its loop. */
    public ApplyAgent(
            final LogCursor cursor,
            final StateMachine stateMachine,
            final SessionTable sessions,
            final MembershipHandler memberships,
            final ReadQueue reads,
            final EgressRing egress,
            final long gatewayId,
            final ApplyMemory memory) {
        PendingReply.requireFit(memory.maxResponseLength, egress);
        this.memory = memory;
        state = new ReplicatedState(stateMachine, sessions, memory.scratch());
        progress = state.progress;
        calls = state.calls;
        rights = state.rights;
        final PendingReply reply = new PendingReply(egress, calls, memory.replies, gatewayId);
        applier = new Applier(state, cursor, memberships, reads, reply, memory);
    }

    @Override
    public String roleName() {
        return "apply";
    }

    /** Limits how long a turn spends on entries. The same limit applies separately to queries and to events. By default, there is no limit. */
    public void limitTime(final NanoClock clock, final long maxNs) {
        applier.limit.limitTime(clock, maxNs);
    }

    /** Sets the action that wakes the duty cycle when another thread has ended a turn, or has written an answer. */
    public void wakeWith(final Runnable action) {
        applier.wakeWith(action);
    }

    /** Sets the commit index, which must never decrease. */
    public void onCommit(final long index) {
        progress.onCommit(index);
        rights.onCommit(index);
    }

    /** Enables or disables replies to commands and to session requests. A leader enables them, and so does a node whose clients wait. */
    public void respond(final boolean on) {
        applier.reply.respond(on);
    }

    /**
     * Sends a waiting reply, applies a batch of entries and executes queries.
     *
     * @throws ApplyException if an entry or a query has failed, now or earlier
     */
    @Override
    public int doWork() {
        return applier.doWork(memory.applyScratch);
    }

    /** Sends the answers that other threads have written, and returns their number. */
    public int sendLateAnswers() {
        final LateAnswers late = applier.lateAnswers();
        return late == null ? 0 : late.send(applier.reply.egress());
    }

    /** Counts a tick. */
    public void tick() {
        if (lacksRoom() && ++fullTicks == RETRY_TICKS) {
            fullTicks = 0;
            progress.mark(OpenWork.RETRY);
        }
        if (turns != null) {
            turns.tick();
        }
        final LateAnswers late = applier.lateAnswers();
        if (late != null) {
            late.tick();
        }
        final QueryRunner queries = memory.limits.reservesMemory() || isLent() ? null : applier.openQueries();
        if (queries != null) {
            queries.dropAbandoned();
        }
    }

    /** Returns whether the state machine delays the duty cycle, and {@link #runOn} is possible now. */
    public boolean needsThread() {
        return turns == null && applier.limit.isSlow() && isAtHand() && !applier.entries.isInEntry();
    }

    /** Moves the work of this agent to the apply thread. The duty cycle must then run the result in place of {@link #doWork}. */
    public ApplyTurns runOn(final ApplyPool pool) {
        turns = new ApplyTurns(applier, pool);
        return turns;
    }

    /** Returns whether the apply thread has the state; see {@link ApplyTurns}. */
    public boolean isLent() {
        return progress.isLent();
    }

    /** Returns whether the snapshot thread has the state; see {@link StateSnapshots#awaitRestore}. Any thread may call this. */
    public boolean isAwaitingRestore() {
        return progress.isAwaitingRestore();
    }

    /** Returns whether the replica applies nothing until its disk has room for the state. Any thread may call this. */
    public boolean lacksRoom() {
        return progress.lacksRoom();
    }

    /** Returns whether the duty cycle may use the state: neither the apply thread nor the snapshot thread has it. */
    public boolean isAtHand() {
        return progress.isAtHand();
    }

    /** Like {@link #isAtHand}, for a caller that retries at the end of each cycle. Under load, the state is otherwise always lent then. */
    public boolean tryKeepAtHand() {
        if (turns != null) {
            turns.want();
        }
        return isAtHand();
    }

    /** Returns whether an answer waits for room in the egress ring. No thread reports that room, so the next cycle must try again. */
    public boolean isHeldUp() {
        return turns == null && isAtHand() && applier.hasWork(applier.readableIndex()) && !applier.canSend();
    }

    /** Returns whether work is left, or another thread could hang. Needs the state. */
    public boolean needsTicks() {
        final LateAnswers late = applier.lateAnswers();
        return (late != null && late.isOpen())
                || hangingTicks() > 0
                || lacksRoom()
                || applier.hasWork(applier.readableIndex());
    }

    /** Returns for how many ticks the apply thread has been in its current turn, or {@link #unansweredTicks} if that is more. */
    public long hangingTicks() {
        return Math.max(turns == null ? 0 : turns.lentTicks(), unansweredTicks());
    }

    /** Returns for how many ticks other threads have had answers to write, and have finished none. Any thread may call this. */
    public long unansweredTicks() {
        final LateAnswers late = applier.lateAnswers();
        return late == null ? 0 : late.silentTicks();
    }

    /** Returns for about how many ticks committed entries wait for the apply thread; 0 without that thread. */
    public long behindTicks() {
        return turns == null ? 0 : turns.behindTicks();
    }

    /** Returns whether new commands must wait for the apply thread or for a split. */
    public boolean isBackPressured() {
        return (turns != null && (isLent() || turns.isFarBehind())) || progress.has(OpenWork.SPLIT);
    }

    /**
     * Returns whether the state machine accepts a command for the log; see {@link StateMachine#canTake}. Needs the state.
     *
     * @param offset offset of the payload of the command's entry
     * @param length length of that payload, including the header before the command
     */
    public boolean canTake(final DirectBuffer buffer, final int offset, final int length, final long pendingBytes) {
        progress.requireNotLent();
        if (progress.isAwaitingRestore() || progress.hasFailed()) {
            return true;
        }
        final int headLength = CommandFrame.ENTRY_HEAD_LENGTH;
        return !lacksRoom()
                && (!progress.has(OpenWork.TIMERS) || state.clock.hasRoom())
                && calls.canTake(buffer, offset + headLength, length - headLength, pendingBytes);
    }

    /** Returns whether a query may be queued. If the loop's memory for queries is used up, only a replica that can answer gets more. */
    public boolean takesQueries() {
        return !memory.queries.isExhausted() || (isAtHand() && applier.canAnswer());
    }

    /**
     * Answers a query from the current state, even if other queries are waiting. Needs the state.
     *
     * @return false if the node must first do other work; the caller may try again after the next {@link #doWork}
     */
    public boolean tryAnswer(
            final long connectionId,
            final long correlationId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        progress.requireNotLent();
        return applier.tryAnswer(connectionId, correlationId, buffer, offset, length);
    }

    /** Returns the index of the last applied entry, or 0 before the first one. Any thread may call this. */
    public long appliedIndex() {
        return progress.appliedIndex();
    }

    /** Returns the term of the last applied entry, or 0 before the first one. */
    public long appliedTerm() {
        return progress.termOnCycle();
    }

    /** Returns the active command version. */
    public int commandVersion() {
        return progress.versionOnCycle();
    }

    /** Returns the number of commands applied since the start, not counting duplicates. Any thread may call this. */
    public long commandCount() {
        return progress.commandCount();
    }

    /** Returns the number of queries executed since the start, not counting rejected ones. Any thread may call this. */
    public long queryCount() {
        return applier.queryCount();
    }

    /** Returns the state. It belongs to the duty cycle only while it {@link #isAtHand}. */
    public ReplicatedState state() {
        return state;
    }

    /** Returns a new view that takes and loads snapshots. Do not keep it, because {@link #runOn} outdates it. */
    public StateSnapshots snapshots() {
        return new StateSnapshots(state, applier, turns);
    }

    /** Returns the exceptions that the state machine has thrown for entries. */
    public ThrownExceptions exceptions() {
        return calls.exceptions();
    }

    /** Returns whether the last applied command had the mark of a {@link io.balsa.codec.SplitVerdict}; false unless the state is at hand. */
    public boolean wasLastCommandMarked() {
        return isAtHand() && applier.entries.wasLastCommandMarked();
    }

    /** Returns the splits of this replica. */
    public Splits splits() {
        return state.splits;
    }

    /** Returns the object that keeps the rights of the state machine in force. */
    public RightsGuard rights() {
        return rights;
    }

    /** Returns the state on disk, or null for a state machine in memory. Any thread may call this. */
    public @Nullable DiskState diskState() {
        return state.disk;
    }

    /** Returns the memory of this agent's loop. */
    public ApplyMemory memory() {
        return memory;
    }

    /**
     * Returns all shared memory, and leaves the state machine and the timers open. Returns false while an apply thread has the state; that
     * thread then wakes the duty cycle for another call. The agent must not run any more.
     */
    public boolean tryClose() {
        if (turns != null && !turns.tryClose()) {
            return false;
        }
        applier.close();
        return true;
    }

    @Override
    public void onClose() {
        CloseHelper.closeAll(state.machine, state::closeTimers);
    }
}
