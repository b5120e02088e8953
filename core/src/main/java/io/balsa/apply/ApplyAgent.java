package io.balsa.apply;

import io.balsa.apply.call.CallScratch;
import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.call.RunningCall;
import io.balsa.apply.call.ServiceCall;
import io.balsa.apply.call.ThrownExceptions;
import io.balsa.apply.disk.DiskState;
import io.balsa.client.EgressRing;
import io.balsa.codec.CommandFrame;
import io.balsa.codec.EntryType;
import io.balsa.log.LogCursor;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.StateGuard;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.Timers;
import io.balsa.statemachine.UnknownVersionException;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Applies committed entries in log order, sends replies to clients, and executes queries when they are ready.
 *
 * <p>Each entry is applied once. If the egress ring is full, the agent waits until its current reply is sent. A node that does not send
 * replies still applies the same entries and stores the same replies in the {@link SessionTable}. Such a node can later answer a client
 * that sends a command again.
 *
 * <p>Threading: one thread (the consensus duty cycle) calls {@link #onCommit} and {@link #respond}. Any thread may read the counters and
 * {@link #appliedIndex}. All other methods run on the thread that owns the agent, between calls of {@link #doWork}. That is the duty
 * cycle, unless the agent {@link #isLent}. The commit index is published with a release store after the entries are in the log. The agent reads it with an acquire
 * load before it reads the entries.
 *
 * <p>Ownership: the agent owns the cursor, the state machine, the session table and the consumer side of the read queue. {@link #onClose}
 * closes only the state machine and the timers.
 *
 * <p>Errors: if applying an entry throws an exception, the agent wraps it in an {@link ApplyException} that names the entry. Each later
 * {@link #doWork} throws it again, so no entry is ever skipped. Most exceptions of the state machine do not stop the agent, and are only
 * reported to the client, see {@link MachineCalls}. Exceptions about a damaged log are not wrapped.
 */
public final class ApplyAgent implements Agent {
    private final EgressRing egress;
    private final ApplyMemory memory;
    private final StateMachine stateMachine;
    private final SessionTable sessions;
    private final WorkLimit limit;

    private final PendingReply reply;
    private final MachineCalls calls;
    private final StateHashes hashes;
    private final ThrownExceptions exceptions;
    private final QueryRunner queries;
    private final CommandVersion version;
    private final ReplicatedClock clock;
    private final CommandEntries commandEntries;
    private final SessionEntries sessionEntries;
    private final SessionUsers users;
    private final RightsGuard rights;
    private final SessionCalls sessionCalls;
    private final SessionEvents events;
    private final EventSender eventSender;
    private final Splits splits;

    private final AtomicLong commitIndex = new AtomicLong();
    private final AtomicLong appliedIndex = new AtomicLong();
    private volatile boolean awaitingRestore;
    private boolean placed;
    /** Whether the current entry is an unfinished time entry: more timers may be due. */
    private boolean isInEntry;
    /** Whether the state machine has changed since the last call of {@link StateMachine#onBatchEnd}. */
    private boolean hasChanged;

    private LogCursor cursor;
    private MembershipHandler memberships;
    private @Nullable ApplyTurns turns;
    private long appliedTerm;
    private @Nullable DiskState diskState;
    private @Nullable ApplyException failure;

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
                new ApplyMemory(batchLimit, maxResponseLength, 0, false));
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
        final int maxResponseLength = memory.maxResponseLength;
        this.memory = memory;
        PendingReply.requireFit(maxResponseLength, egress);
        this.cursor = cursor;
        this.egress = egress;
        this.stateMachine = stateMachine;
        calls = new MachineCalls(stateMachine, memory.scratch());
        exceptions = calls.exceptions();
        // First, because the command version may depend on it.
        final StateGuard guard = stateMachine.stateGuard();
        hashes = new StateHashes(stateMachine, calls);
        if (!memory.hasGroups) {
            hashes.reserve();
        }
        version = new CommandVersion(stateMachine.commandVersion());
        clock = new ReplicatedClock(stateMachine, calls);
        events = new SessionEvents(sessions, calls);
        sessionCalls = new SessionCalls(stateMachine, calls, version, events);
        sessions.report(sessionCalls);
        this.sessions = sessions;
        this.memberships = memberships;
        limit = new WorkLimit(memory.batchLimit);
        splits = new Splits(calls, sessions, clock);
        reply = new PendingReply(egress, calls, splits, memory.replies, gatewayId);
        commandEntries = new CommandEntries(sessions, calls, version, clock, reply, splits, maxResponseLength);
        users = new SessionUsers(stateMachine.usersSince(), version, sessions);
        rights = new RightsGuard(guard, sessions, version, this::appliedIndex);
        sessionEntries = new SessionEntries(sessions, users, reply, gatewayId);
        eventSender = new EventSender(
                sessions, events, egress, stateMachine instanceof SessionStateMachine ? maxResponseLength : 0);
        queries = new QueryRunner(reads, calls, reply, eventSender, users, memory);
    }

    @Override
    public String roleName() {
        return "apply";
    }

    /**
     * Limits how long each {@link #doWork} spends on entries. The same limit applies separately to queries and to events. By default, there
     * is no limit.
     */
    public void limitTime(final NanoClock clock, final long maxNs) {
        limit.limitTime(clock, maxNs);
    }

    /** Sets the state of a {@link io.balsa.statemachine.DiskStateMachine}. Called before the first entry or snapshot. */
    public void keepOnDisk(final DiskState state) {
        diskState = state;
        state.effects().replayInto(clock, events);
        state.effects().borrowFrom(memory.effects);
        calls.useEffects(state.effects());
    }

    /** Returns the state on disk, or null for a state machine in memory. Any thread may call this. */
    public @Nullable DiskState diskState() {
        return diskState;
    }

    /**
     * Brings sessions, timers and events to the index of the state on disk. Called at the start of the node, after the snapshot was loaded.
     * Skips membership entries, because the core starts with the membership at that index.
     */
    public void replay() {
        final DiskState state = Objects.requireNonNull(diskState);
        state.replay(appliedIndex(), cursor, child -> splits.add(ChildGroup.decode(child)), () -> {
            do {
                applyEntry();
            } while (isInEntry);
        });
        hasChanged = false;
        hashes.onLoading(state.lengthBytes());
        exceptions.onRestored(appliedIndex());
    }

    /** Moves the work of this agent to the apply thread. The duty cycle must then run the result in place of {@link #doWork}. */
    public ApplyTurns runOn(final ApplyPool pool) {
        turns = new ApplyTurns(this, pool, cursor, memberships);
        memberships = turns::onMembershipEntry;
        queries.queueAnswersIn(pool.newProvenQueries(memory));
        // A slow hash does not pause the duty cycle, so the other nodes need no warning.
        hashes.beforeFirstStateHash(null);
        return turns;
    }

    /** Returns whether the state machine delays the duty cycle, and {@link #runOn} is possible now. */
    public boolean needsThread() {
        return turns == null && limit.isSlow() && !awaitingRestore && !isInEntry;
    }

    /** Returns whether an answer waits for room in the egress ring. No thread reports that room, so the next cycle must try again. */
    public boolean isHeldUp() {
        return turns == null && isAtHand() && !(reply.hasRoom() && eventSender.isReady()) && hasWork(readableIndex());
    }

    /** Returns whether work is left, or another thread could hang. The state must be {@linkplain #isAtHand at hand}. */
    public boolean needsTicks() {
        final LateAnswers late = queries.late();
        return (late != null && late.isOpen()) || hangingTicks() > 0 || hasWork(readableIndex());
    }

    /** Returns the memory of this agent's loop. */
    public ApplyMemory memory() {
        return memory;
    }

    void readFrom(final LogCursor entries) {
        cursor = entries;
    }

    void use(final CallScratch scratch) {
        calls.use(scratch);
    }

    void wake() {
        queries.wake();
    }

    void trim() {
        queries.trim();
    }

    boolean isInEntry() {
        return isInEntry;
    }

    /** Returns the index up to which entries may be applied. */
    long readableIndex() {
        return Math.min(commitIndex(), rights.lastSafeIndex());
    }

    /**
     * Returns all shared memory, and leaves the state machine and the timers open. Returns false while an apply thread has the state; that
     * thread then wakes the duty cycle for another call. The agent must not run any more.
     */
    public boolean tryClose() {
        if (turns != null && !turns.tryClose()) {
            return false;
        }
        queries.close();
        reply.clear();
        return true;
    }

    /** Returns whether the apply thread has this agent, so that the duty cycle must not use the state; see {@link ApplyTurns}. */
    public boolean isLent() {
        return turns != null && turns.isLent();
    }

    /** Counts a tick. Threading: the duty cycle, at any time. */
    public void tick() {
        if (turns != null) {
            turns.tick();
        }
        final LateAnswers late = queries.late();
        if (late != null) {
            late.tick();
        }
        if (memory.hasGroups && !isLent()) {
            queries.dropAbandoned();
        }
    }

    /** Returns for how many ticks the apply thread has been in its current turn, or {@link #unansweredTicks} if that is more. */
    public long hangingTicks() {
        return Math.max(turns == null ? 0 : turns.lentTicks(), unansweredTicks());
    }

    /** Returns for how many ticks other threads have had answers to write, and have finished none. Any thread may call this. */
    public long unansweredTicks() {
        final LateAnswers late = queries.late();
        return late == null ? 0 : late.silentTicks();
    }

    /** Returns for about how many ticks committed entries wait for the apply thread; 0 without that thread. */
    public long behindTicks() {
        return turns == null ? 0 : turns.behindTicks();
    }

    /** Returns whether the duty cycle may use the state: neither the apply thread nor the snapshot thread has it. */
    public boolean isAtHand() {
        return !isLent() && !awaitingRestore;
    }

    /** Like {@link #isAtHand}, for a caller that retries at the end of each cycle. Under load, the agent is otherwise always lent then. */
    public boolean tryKeepAtHand() {
        if (turns != null) {
            turns.want();
        }
        return isAtHand();
    }

    /** Returns whether new commands must wait for the apply thread or for a split. */
    public boolean isBackPressured() {
        return (turns != null && (turns.isLent() || turns.isFarBehind())) || splits.isUnderWay();
    }

    /** Returns whether a query may be queued. If the loop's memory for queries is used up, only a replica that can answer gets more. */
    public boolean takesQueries() {
        return !memory.queries.isExhausted() || (isAtHand() && !isPaused() && queries.isReady());
    }

    void requireNotLent() {
        if (isLent()) {
            throw new IllegalStateException("the duty cycle uses the state while the apply thread has it");
        }
    }

    /** Returns whether {@link #doWork} would do anything, if it could read the entries up to an index. */
    boolean hasWork(final long readableIndex) {
        if (failure != null || isPaused()) {
            return failure != null;
        }
        final long index = appliedIndex.getPlain();
        return index < readableIndex
                || !placed
                || splits.isUnderWay()
                || !reply.isSent()
                || exceptions.isJustConfirmed()
                || (!exceptions.isInDoubt() && (queries.hasWork(index) || eventSender.hasWork()));
    }

    /** Sets the action that wakes the duty cycle when another thread has ended a turn, or has written an answer. */
    public void wakeWith(final Runnable action) {
        queries.wakeWith(action);
    }

    /** Returns whether {@link #sendLateAnswers} has work. Threading: the duty cycle, at any time. */
    public boolean hasLateAnswers() {
        final LateAnswers late = queries.late();
        return late != null && late.isPending();
    }

    /** Sends the answers that other threads have written, and returns their number. Threading: the duty cycle, at any time. */
    public int sendLateAnswers() {
        final LateAnswers late = queries.late();
        return late == null ? 0 : late.send(egress);
    }

    long commitIndex() {
        return commitIndex.getPlain();
    }

    /** Sets the commit index, which must never decrease. */
    public void onCommit(final long index) {
        if (index < commitIndex.getPlain()) {
            throw new IllegalArgumentException(
                    "commit index decreases: index=" + index + ", commitIndex=" + commitIndex.getPlain());
        }
        rights.onCommit(index);
        commitIndex.setRelease(index);
    }

    /**
     * Enables or disables replies to commands and to session requests. The caller enables the replies if the node is
     * the leader or has clients that wait for replies.
     */
    public void respond(final boolean on) {
        reply.respond(on);
    }

    /**
     * Returns whether the state machine accepts a command for the log; see {@link StateMachine#canTake}.
     *
     * <p>Threading: the thread that runs the agent, between calls of {@link #doWork}.
     *
     * @param offset offset of the payload of the command's entry
     * @param length length of that payload, including the header before the command
     */
    public boolean canTake(final DirectBuffer buffer, final int offset, final int length, final long pendingBytes) {
        requireNotLent();
        if (awaitingRestore || failure != null) {
            return true;
        }
        final int headLength = CommandFrame.ENTRY_HEAD_LENGTH;
        return clock.hasRoom() && calls.canTake(buffer, offset + headLength, length - headLength, pendingBytes);
    }

    /** See {@link io.balsa.statemachine.DiskStateMachine#isDiskFull}. The state must be {@linkplain #isAtHand at hand}. */
    public boolean isDiskFull() {
        requireNotLent();
        return calls.isDiskFull();
    }

    /**
     * Answers a query from the current state, even if other queries are waiting.
     *
     * <p>Threading: the thread that runs the agent, between calls of {@link #doWork}, and not while {@link #isAwaitingRestore}.
     *
     * @return false if the node must first do other work; the caller may try again after the next {@link #doWork}
     */
    public boolean tryAnswer(
            final long connectionId,
            final long correlationId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        requireNotLent();
        return failure == null
                && !splits.isUnderWay()
                && queries.answer(appliedIndex.getPlain(), limit, connectionId, correlationId, buffer, offset, length);
    }

    /** Returns the index of the last applied entry, or 0 before the first one. */
    public long appliedIndex() {
        return appliedIndex.getAcquire();
    }

    /** Returns the term of the last applied entry, or 0 before the first one. Threading: the duty cycle, at any time. */
    public long appliedTerm() {
        return turns != null && turns.isLent() ? turns.appliedTerm : appliedTerm;
    }

    /** Returns the recent hashes of the state, by log index. Threading: the thread that runs the agent. */
    public StateHashes hashes() {
        return hashes;
    }

    /** Returns the exceptions that the state machine has thrown for entries. */
    public ThrownExceptions exceptions() {
        return exceptions;
    }

    /** Returns the mark that shows which call to the service is running. */
    public RunningCall runningCall() {
        return calls.running();
    }

    /** Returns the object that knows the user of each session and connection. */
    public SessionUsers users() {
        return users;
    }

    /** Returns the object that keeps the rights of the state machine in force. */
    public RightsGuard rights() {
        return rights;
    }

    /** Returns the object that checks whether a client may administer the cluster. */
    public AdministratorCheck administrators() {
        return new AdministratorCheck(stateMachine, this);
    }

    /**
     * Creates a view of the current sessions and state. The snapshot thread then writes this view to a file.
     *
     * <p>Threading: the thread that runs the agent, between calls of {@link #doWork}.
     *
     * @param head metadata of the snapshot, with {@link #appliedIndex}, {@link #appliedTerm} and the current membership
     * @return null if the state machine does not support snapshots
     */
    public @Nullable AppliedSnapshot beginSnapshot(final SnapshotHead head) {
        if (failure != null) {
            throw failure;
        }
        if (head.index() != appliedIndex.getPlain() || head.term() != appliedTerm) {
            throw new IllegalArgumentException("the head of the snapshot does not match the current state: index="
                    + head.index() + ", term=" + head.term() + ", appliedIndex=" + appliedIndex.getPlain()
                    + ", appliedTerm=" + appliedTerm);
        }
        final StateSnapshot state = calls.beginSnapshot(
                diskState == null
                        ? stateMachine::beginSnapshot
                        : () -> Objects.requireNonNull(diskState).beginSnapshot(head));
        return state == null
                ? null
                : new AppliedSnapshot(
                        (diskState == null ? head : head.withFiles())
                                .with(sessions.maxResponseBytes(), version.inForce()),
                        clock.image(),
                        SessionImage.of(sessions, events, splits.children()),
                        state);
    }

    /** Like {@link #beginSnapshot(SnapshotHead)}, but on the apply thread if there is one. The duty cycle gives the result to the taker. */
    public void beginSnapshot(final SnapshotHead head, final Consumer<@Nullable AppliedSnapshot> taker) {
        requireNotLent();
        if (turns == null) {
            taker.accept(beginSnapshot(head));
        } else {
            turns.beginSnapshot(head, taker);
        }
    }

    /**
     * Loads the sessions, the state and the applied index from a snapshot. The agent then continues with the entry
     * after the snapshot's index. If loading fails half-way, the agent stops permanently. A restart loads the snapshot
     * again.
     *
     * <p>Threading: the thread that runs the agent, between calls of {@link #doWork}. After {@link #awaitRestore}, any other thread may
     * call this.
     *
     * @param snapshot the snapshot, positioned at its first byte, with a higher index than {@link #appliedIndex}; it is read to its end but
     *     not closed
     * @throws ApplyException if the snapshot is damaged or cannot be loaded
     */
    public void restore(final SnapshotReader snapshot) {
        if (failure != null) {
            throw failure;
        }
        final SnapshotHead head = snapshot.head();
        if (head.index() <= appliedIndex.getPlain()) {
            throw new IllegalArgumentException("snapshot is older than the current state: index=" + head.index()
                    + ", appliedIndex=" + appliedIndex.getPlain());
        }
        try {
            if (WitnessMachine.needsState(stateMachine, head)) {
                version.restore(head.commandVersion());
                rights.onVersion(version.inForce());
                sessionCalls.onRestored();
                snapshot.skipFileList();
                splits.restore(SessionImage.load(snapshot, sessions, events, clock));
                eventSender.onRestored();
                sessions.limitResponses(head.maxResponseBytes());
                loadState(snapshot);
            }
            placed = false;
            isInEntry = false;
            appliedTerm = head.term();
            exceptions.onRestored(head.index());
            appliedIndex.setRelease(head.index());
        } catch (final Throwable e) {
            throw failed(
                    "snapshot could not be loaded: file=" + snapshot.file().path() + ", index=" + head.index(),
                    FailedEntry.adviceOnSnapshot(e),
                    e);
        } finally {
            awaitingRestore = false;
        }
    }

    private void loadState(final SnapshotReader snapshot) throws IOException {
        if (diskState != null && diskState.isKept()) {
            return;
        }
        if (snapshot.head().hasFiles()) {
            if (diskState == null) {
                throw new IllegalStateException(
                        "the snapshot contains the files of a state on disk, so only a DiskStateMachine can load it");
            }
            diskState.load(snapshot, awaitingRestore);
            hashes.onLoading(diskState.lengthBytes());
            return;
        }
        hashes.onLoading(snapshot.remaining());
        if (diskState == null) {
            stateMachine.loadSnapshot(snapshot);
        } else {
            diskState.migrate(snapshot, snapshot.head().index());
        }
        if (snapshot.remaining() > 0) {
            throw new IllegalStateException(
                    "the state machine did not read all bytes: remaining=" + snapshot.remaining());
        }
    }

    /**
     * Pauses the agent until another thread has finished {@link #restore}, which may take a long time. Until then, {@link #doWork} does
     * nothing, and queries and replies wait.
     *
     * <p>Threading: the thread that runs the agent, between calls of {@link #doWork}.
     */
    public void awaitRestore() {
        requireNotLent();
        awaitingRestore = true;
    }

    /** Returns whether the agent is waiting for {@link #restore}. Any thread may call this. */
    public boolean isAwaitingRestore() {
        return awaitingRestore;
    }

    /** Returns the active command version. Threading: the duty cycle, at any time. */
    public int commandVersion() {
        return turns != null && turns.isLent() ? turns.commandVersion : version.inForce();
    }

    /** Returns the time of the cluster, see {@link Timers#timeMs}. */
    public long timeMs() {
        return clock.timeMs();
    }

    /**
     * Returns a lower bound for the time at which the next timer expires, or {@link Timers#NOT_SCHEDULED} if there is
     * no timer.
     */
    public long nextTimerMs() {
        requireNotLent();
        return clock.nextExpiryMs();
    }

    /** Returns the number of commands applied since the start, not counting duplicates. */
    public long commandCount() {
        return commandEntries.count();
    }

    /** Returns the number of queries executed since the start, not counting rejected ones. */
    public long queryCount() {
        return queries.count();
    }

    /** Returns the number of open sessions. */
    public int sessionCount() {
        return sessions.sessionCount();
    }

    /** Returns the memory reserved for stored replies, in bytes. */
    public long reservedReplyBytes() {
        return sessions.reservedReplyBytes();
    }

    /** Returns the memory used by stored replies, in bytes. */
    public long replyBytes() {
        return sessions.replyBytes();
    }

    /**
     * Returns a hash of the replicated state: sessions and state machine. It is equal on nodes with the same {@link #appliedIndex}.
     *
     * <p>Threading: the thread that runs the agent, between calls of {@link #doWork}.
     */
    public long stateHash() {
        final long hash =
                StateHash.mix(sessions.stateHash() + clock.stateHash() + events.stateHash(), stateMachine.stateHash());
        return StateHash.mix(hash, appliedIndex.getPlain() + ((long) version.inForce() << Integer.SIZE));
    }

    /**
     * Sends a waiting reply, applies a batch of entries and executes queries.
     *
     * @throws ApplyException if an entry or a query has failed, now or earlier
     */
    @Override
    public int doWork() {
        if (awaitingRestore || (failure == null && isPaused())) {
            return 0;
        }
        if (failure != null) {
            throw failure;
        }
        int flushed = splits.isUnderWay() ? endSplit() : 0;
        if (!reply.isSent()) {
            if (!reply.flush()) {
                return 0;
            }
            flushed = 1;
        }
        if (turns != null) {
            reply.beginStaging();
        }
        // After a confirmation, queries and snapshots get a turn before the next entry can put the state in doubt
        // again.
        final int applied = exceptions.takeConfirmation() ? 1 : applyCommitted();
        final boolean isSettled = !exceptions.isInDoubt() && !splits.isUnderWay();
        if (diskState != null && !diskState.isWritten() && !isInEntry && isSettled) {
            writeBatch(diskState);
        }
        if (turns != null) {
            // The responses leave now, even if a slow query follows.
            reply.endStaging();
        }
        return flushed + applied + (isSettled ? serveQueries() + eventSender.run(limit) : 0);
    }

    private boolean isPaused() {
        return exceptions.isWaiting() || splits.awaited() != null;
    }

    private int endSplit() {
        final ChildGroup child = splits.end();
        if (diskState != null) {
            diskState.effects().addChild(child.encode());
            writeBatch(diskState);
        }
        return 1;
    }

    /** Returns the splits of this replica. The state must be {@linkplain #isAtHand at hand}. */
    public Splits splits() {
        return splits;
    }

    @Override
    public void onClose() {
        CloseHelper.closeAll(stateMachine, this::closeTimers);
    }

    /** Frees the memory of the timers. The agent must not run any more. */
    public void closeTimers() {
        clock.close();
    }

    private int applyCommitted() {
        if (!placed) {
            // Position the cursor here, not in the constructor: a snapshot may be loaded first, and the log may no
            // longer contain index 1.
            cursor.seek(appliedIndex.getPlain() + 1);
            hashes.restart(appliedIndex.getPlain());
            placed = true;
        }
        final long untilIndex = Math.min(commitIndex.getAcquire(), hashes.nextIndex());
        final boolean wasInEntry = isInEntry;
        limit.begin();
        while (limit.isOpen() && reply.hasRoom() && !isPaused() && (isInEntry || cursor.tryNext(untilIndex))) {
            if (!isInEntry && turns == null && rights.mustWait(cursor)) {
                cursor.seek(cursor.index());
                break;
            }
            applyEntry();
            limit.onDone();
            // A state on disk is written only between two entries. So batches must not always end inside one.
            if (diskState != null && !isInEntry && (wasInEntry || diskState.isBatchFull())) {
                break;
            }
        }
        if (hasChanged) {
            hasChanged = false;
            endBatch();
        }
        hashes.onApplied(appliedIndex.getPlain());
        return limit.count();
    }

    private void endBatch() {
        final long index = appliedIndex.getPlain();
        calls.running().begin(ServiceCall.BATCH_END);
        try {
            stateMachine.onBatchEnd(index);
        } catch (final Throwable e) {
            throw failed(
                    "the state machine failed in onBatchEnd: appliedIndex=" + index,
                    "fix the cause, and start the node again",
                    e);
        } finally {
            calls.running().end();
        }
    }

    private void writeBatch(final DiskState state) {
        final long index = appliedIndex.getPlain();
        calls.running().begin(ServiceCall.BATCH_END);
        try {
            state.writeBatch(index);
        } catch (final Throwable e) {
            throw failed("the state could not be written: appliedIndex=" + index, FailedEntry.advice(e), e);
        } finally {
            calls.running().end();
        }
    }

    private int serveQueries() {
        final long index = appliedIndex.getPlain();
        try {
            final int count = queries.run(index, limit);
            if (turns == null) {
                trim();
            }
            return count;
        } catch (final Error e) {
            throw failed("query failed: appliedIndex=" + index, "its state is unknown", e);
        }
    }

    private void applyEntry() {
        try {
            if (cursor.index() != appliedIndex.getPlain() + 1) {
                throw new IllegalStateException("entry out of order: appliedIndex=" + appliedIndex.getPlain());
            }
            if (diskState != null && !isInEntry) {
                diskState.onEntry(cursor);
            }
            switch (cursor.type()) {
                case EntryType.COMMAND -> hasChanged |= commandEntries.apply(cursor);
                case EntryType.SESSION_OPEN -> sessionEntries.open(cursor);
                case EntryType.SESSION_CLOSE -> sessionEntries.close(cursor);
                case EntryType.MEMBERSHIP -> {
                    if (!calls.isReplaying()) {
                        memberships.onMembershipEntry(
                                cursor.index(), cursor.buffer(), cursor.payloadOffset(), cursor.payloadLength());
                    }
                }
                case EntryType.NO_OP -> sessionEntries.startTerm(cursor);
                case EntryType.VERSION -> {
                    final int previousVersion = version.inForce();
                    version.onEntry(cursor);
                    rights.onVersion(previousVersion);
                    sessionCalls.onVersion(previousVersion, sessions);
                }
                case EntryType.TIME -> {
                    isInEntry = !clock.onEntry(cursor);
                    if (isInEntry) {
                        hasChanged = true;
                        return;
                    }
                }
                case EntryType.WITHHELD -> WitnessMachine.skipEntry(stateMachine);
                default -> throw new UnknownVersionException("entry of a type that this version does not know");
            }
            hasChanged |= sessionCalls.takeCalled();
            appliedTerm = cursor.term();
            exceptions.onApplied(cursor.index());
            appliedIndex.setRelease(cursor.index());
        } catch (final Throwable e) {
            throw failed(FailedEntry.text(cursor), FailedEntry.advice(e), e);
        }
    }

    private ApplyException failed(final String what, final String usualReason, final Throwable cause) {
        failure = FailedEntry.exception(what, usualReason, cause);
        return failure;
    }
}
