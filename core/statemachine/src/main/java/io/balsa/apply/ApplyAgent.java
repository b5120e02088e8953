package io.balsa.apply;

import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.call.RunningCall;
import io.balsa.apply.disk.DiskState;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.apply.progress.OpenWork;
import io.balsa.apply.share.ApplyTimer;
import io.balsa.apply.share.CommandShares;
import io.balsa.client.request.WaitReason;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.log.LogCursor;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.Renumbering;
import io.balsa.statemachine.StateMachine;
import java.util.List;
import org.agrona.CloseHelper;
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
 * <p>Threading: the duty cycle, at any time; the agent never moves to another thread. The state does move, see {@link ApplyProgress}.
 * {@link #tryState} is its guard: it hands out the state only while the duty cycle owns it.
 *
 * <p>Ownership: the agent owns the cursor, the state machine, the session table and the consumer side of the read queue. {@link #onClose}
 * closes only the state machine, and calls {@link #freeState}.
 *
 * <p>Errors: if applying an entry throws an exception, the agent wraps it in an {@link ApplyException} that names the entry. Each later
 * {@link #doWork} throws it again, so no entry is ever skipped. Most exceptions of the state machine do not stop the agent, and are only
 * reported to the client, see {@link MachineCalls}. Exceptions about a damaged log are not wrapped.
 */
public final class ApplyAgent implements Agent {

    /** Number of ticks between two attempts to store the state on a full disk. */
    private static final int RETRY_TICKS = 20;
    /** A group with this many unapplied entries is worth the memory of its {@link #shares}. */
    private static final int BUSY_ENTRIES = 8;

    private final ApplyMemory memory;
    private final ReplicatedState state;
    private final ApplyProgress progress;
    private final RightsGuard rights;
    private final Applier applier;
    private final Backlog backlog;
    final OwnedState owned;
    private @Nullable ApplyTurns turns;
    private int fullTicks;
    private long heldTicks;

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
        rights = state.rights;
        final PendingReply reply = new PendingReply(egress, state.calls, memory.replies, gatewayId);
        applier = new Applier(state, cursor, memberships, reads, reply, memory);
        owned = new OwnedState(state, applier);
        backlog = new Backlog(applier);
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
        final ApplyTimer timer = applier.entries.timer;
        if (timer != null) {
            timer.onCommit(index);
        }
    }

    /**
     * Returns the shares of a leader's term. A group of a host has none until it is busy, or until a command with a deadline finds others
     * before it. The state must be at hand. The caller must report each command that it appends from now on.
     */
    public @Nullable CommandShares openShares(final long term, final long lastIndex, final boolean hasDeadline) {
        final EntryBatches entries = applier.entries;
        if (entries.timer == null || entries.timer.term() != term) {
            final boolean isBusy = lastIndex - appliedIndex() >= (hasDeadline ? 2 : BUSY_ENTRIES);
            entries.timer = memory.limits.reservesMemory() || isBusy
                    ? new ApplyTimer(
                            new CommandShares(id -> state.sessions.find(id) != null),
                            term,
                            lastIndex + 1,
                            applier.limit::nowNs)
                    : null;
        }
        return entries.timer == null ? null : entries.timer.shares();
    }

    /** Enables or disables replies to commands and to session requests. A leader enables them, and so does a node whose clients wait. */
    public void respond(final boolean on) {
        applier.reply.respond(on);
    }

    /** See {@link OwnedState#quarantine}. Any thread may call this. */
    public boolean isQuarantined() {
        return applier.reply.isQuarantined();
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
        heldTicks = applier.entries.isHeld() ? heldTicks + 1 : 0;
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
        final QueryRunner queries = memory.limits.reservesMemory() || progress.isLent() ? null : applier.openQueries();
        if (queries != null) {
            queries.dropAbandoned();
        }
    }

    /** Returns the object that tells the clients when they wait behind earlier work. */
    public Backlog backlog() {
        return backlog;
    }

    /**
     * Moves a state machine that delays the duty cycle to a pool, and back when it has become quick; see {@link Slowness}.
     *
     * @return as {@link #runOn}, or null while the work belongs to {@link #doWork}
     */
    public @Nullable ApplyTurns moveBySpeed(final ApplyPool pool) {
        if (!progress.isAtHand() || applier.entries.isInEntry()) {
            return turns;
        }
        final boolean isSlow = applier.limit.slowness.isSlow();
        if (turns == null) {
            return isSlow ? runOn(pool) : null;
        }
        if (!isSlow && turns.tryReturnToCycle()) {
            turns = null;
            owned.runOn(null);
        }
        return turns;
    }

    /** Moves the work of this agent to the apply thread. The duty cycle must then run the result in place of {@link #doWork}. */
    public ApplyTurns runOn(final ApplyPool pool) {
        turns = new ApplyTurns(applier, pool);
        owned.runOn(turns);
        return turns;
    }

    /** Returns the state, or null while an apply thread or the snapshot thread has it. That thread wakes the duty cycle when it is done. */
    public @Nullable OwnedState tryState() {
        return progress.isAtHand() ? owned : null;
    }

    /** Like {@link #tryState}, for a caller that retries at the end of each cycle. Under load, the state is otherwise always lent then. */
    public @Nullable OwnedState tryKeepState() {
        if (turns != null) {
            turns.want();
        }
        return tryState();
    }

    /** Like {@link #tryState}, for a caller that assembles a replica, or runs the agent without other threads. It throws instead. */
    public OwnedState state() {
        if (!progress.isAtHand()) {
            throw new IllegalStateException("the duty cycle uses the state while another thread has it");
        }
        return owned;
    }

    /** Returns whether a received snapshot is being loaded. Unlike a turn of the apply thread, that can take long. Any thread may call this. */
    public boolean isLoading() {
        return progress.isAwaitingRestore();
    }

    /** Returns whether the replica applies nothing until its disk has room for the state. Any thread may call this. */
    public boolean lacksRoom() {
        return progress.lacksRoom();
    }

    /** Returns whether an answer waits for room in the egress ring. No thread reports that room, so the next cycle must try again. */
    public boolean isHeldUp() {
        return turns == null && progress.isAtHand() && applier.hasWork(applier.readableIndex()) && !applier.canSend();
    }

    /** Returns whether the duty cycle has the state, no work is left, and no other thread could hang. */
    public boolean isDone() {
        final LateAnswers late = applier.lateAnswers();
        return progress.isAtHand()
                && whyNoCommands() == null
                && (late == null || !late.isOpen())
                && hangingTicks() == 0
                && !lacksRoom()
                && !applier.hasWork(applier.readableIndex())
                && !owned.exceptions().isInDoubt();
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

    /** Returns for about how many ticks committed entries wait for the apply thread, or for a {@link SnapshotBrake}. */
    public long behindTicks() {
        return Math.max(heldTicks, turns == null ? 0 : turns.behindTicks());
    }

    /** Returns why the state can take no new commands, or null. */
    public @Nullable WaitReason whyNoCommands() {
        if (progress.has(OpenWork.SPLIT)) {
            return WaitReason.SPLIT;
        }
        if (applier.entries.isHeld()) {
            return WaitReason.SNAPSHOT;
        }
        return progress.isLent() ? WaitReason.SERVICE : null;
    }

    /** Returns whether a query may be queued. If the loop's memory for queries is used up, only a replica that can answer gets more. */
    public boolean takesQueries() {
        return !memory.queries.isExhausted() || (progress.isAtHand() && applier.canAnswer());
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

    /** Returns the number of exceptions that the state machine has thrown for entries since the start. Any thread may call this. */
    public long exceptionCount() {
        return state.calls.exceptions().totalCount();
    }

    /** Returns the number of events that clients were told they have missed, since the start. Any thread may call this. */
    public long missedEventCount() {
        return applier.missedEventCount();
    }

    /** Returns the memory reserved for stored replies and events, in bytes. Any thread may call this. */
    public long reservedReplyBytes() {
        return state.sessions.reservedReplyBytes() + state.events.reservedBytes();
    }

    /** Returns whether any command version of the state machine supports users. Any thread may call this. */
    public boolean knowsUsers() {
        return state.users.areKnown();
    }

    /** Returns whether a restored state waits for its {@link Renumbering}. Any thread may call this. */
    public boolean awaitsRenumbering() {
        return state.renumbering.isDue();
    }

    /** Returns whether that state must also wait for a newer command version. Any thread may call this. */
    public boolean isRenumberingBlocked() {
        return awaitsRenumbering() && commandVersion() < state.renumbering.sinceVersion();
    }

    /** Returns the ids of the groups that have split off from this one. Any thread may call this. */
    public List<Integer> childIds() {
        return state.splits.children().stream().map(ChildGroup::groupId).toList();
    }

    /** Returns the mark for a call from the duty cycle to the service. During a turn, the watched mark belongs to the apply thread. */
    public RunningCall runningCall() {
        return progress.isLent() ? new RunningCall() : state.calls.running();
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

    /** Frees the timers, the stored replies and events, and the handed state of an open split. No thread may use the state any more. */
    public void freeState() {
        CloseHelper.closeAll(state.splits::discard, state.clock::close, state.events::clear, state.sessions::free);
    }

    @Override
    public void onClose() {
        CloseHelper.closeAll(state.machine, this::freeState);
    }
}
