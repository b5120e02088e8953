package io.balsa.apply;

import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.call.ServiceCall;
import io.balsa.apply.disk.DiskState;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.apply.progress.OpenWork;
import io.balsa.apply.share.ApplyTimer;
import io.balsa.codec.EntryType;
import io.balsa.codec.SplitVerdict;
import io.balsa.log.LogCursor;
import io.balsa.statemachine.NoRoomException;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.UnknownVersionException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Applies committed entries to the {@link ReplicatedState}, in log order and in batches. Writes a state on disk between two batches.
 *
 * <p>Threading: the owner of the state.
 */
final class EntryBatches {
    private final ReplicatedState state;
    // What each command needs is at hand here, so that it does not load the state's object.
    private final ApplyProgress progress;
    private final MachineCalls calls;
    private final StateMachine stateMachine;
    private final boolean tracksSessions;
    private final PendingReply reply;
    private final CommandEntries commandEntries;
    private final SessionEntries sessionEntries;

    /** Null until this replica has been a busy leader. The duty cycle sets it while it has the state. */
    @Nullable
    ApplyTimer timer;

    private LogCursor cursor;
    private MembershipHandler memberships;
    /** Decides which entries wait for this node's disk; null if {@link ApplyTurns} does that. */
    private @Nullable RightsGuard rights;

    private @Nullable DiskState diskState;
    /** Null unless a snapshot is open, or was until the last batch. */
    private volatile @Nullable SnapshotBrake brake;

    private long nextHashIndex;
    /** Whether the current entry is an unfinished time entry: more timers may be due. */
    private boolean isInEntry;
    /** Whether the state machine has changed since the last call of {@link StateMachine#onBatchEnd}. */
    private boolean hasChanged;
    /** Whether the batch that waits for room ends a split. */
    private boolean endsSplit;

    EntryBatches(
            final ReplicatedState state,
            final LogCursor cursor,
            final MembershipHandler memberships,
            final PendingReply reply,
            final int maxResponseLength) {
        this.state = state;
        progress = state.progress;
        calls = state.calls;
        stateMachine = state.machine;
        tracksSessions = stateMachine instanceof SessionStateMachine;
        rights = state.rights;
        this.cursor = cursor;
        this.memberships = memberships;
        this.reply = reply;
        commandEntries = new CommandEntries(state.sessions, calls, reply, state.splits, maxResponseLength);
        sessionEntries = new SessionEntries(state.sessions, state.users, reply);
    }

    LogCursor cursor() {
        return cursor;
    }

    void readFrom(final LogCursor entries) {
        cursor = entries;
    }

    /** Prepares for the apply thread, which must not call the core. Returns the previous handler. */
    MembershipHandler leaveCycle(final MembershipHandler queue) {
        final MembershipHandler previous = memberships;
        memberships = queue;
        rights = null;
        state.hashes.runInCycle(false);
        return previous;
    }

    void returnToCycle(final LogCursor log, final MembershipHandler handler) {
        cursor = log;
        memberships = handler;
        rights = state.rights;
        state.hashes.runInCycle(true);
    }

    void keepOnDisk(final DiskState disk) {
        diskState = disk;
    }

    void brakeWith(final SnapshotBrake ofSnapshot) {
        brake = ofSnapshot;
    }

    /** Returns whether entries wait for the end of a snapshot. Queries do not wait. Any thread may call this. */
    boolean isHeld() {
        final SnapshotBrake open = brake;
        return open != null && open.isHolding();
    }

    /** See {@link SnapshotBrake#look}. */
    boolean lookAtBrake() {
        final SnapshotBrake open = brake;
        return open != null && open.look();
    }

    boolean wasLastCommandMarked() {
        return commandEntries.wasMarked();
    }

    boolean isInEntry() {
        return isInEntry;
    }

    /** Returns whether the next entry must wait for the confirmation of an exception, or for a split. */
    boolean isPaused() {
        return progress.has(OpenWork.EXCEPTIONS | OpenWork.SPLIT | OpenWork.NO_ROOM)
                && (calls.exceptions().isWaiting() || state.splits.awaited() != null || isSplitUnwritten());
    }

    /** Returns whether queries must wait for room on the disk, because they could still see what a split has handed over. */
    boolean isSplitUnwritten() {
        return progress.lacksRoom() && endsSplit;
    }

    void onRestored() {
        progress.mark(OpenWork.CURSOR);
        isInEntry = false;
        endsSplit = false;
    }

    /** See {@link StateSnapshots#replay}. */
    void replay(final ApplyScratch scratch) {
        final DiskState disk = Objects.requireNonNull(diskState);
        disk.replay(progress.appliedIndex(), cursor, child -> state.splits.add(ChildGroup.decode(child)), () -> {
            do {
                applyEntry(scratch);
            } while (isInEntry);
        });
        hasChanged = false;
        state.hashes.onLoading(disk.lengthBytes());
        calls.exceptions().onRestored(progress.appliedIndex());
    }

    /** Applies one batch, and returns its number of entries and timers. */
    int applyCommitted(final WorkLimit limit, final ApplyScratch scratch) {
        if (progress.has(OpenWork.CURSOR)) {
            // Position the cursor here, not in the constructor: a snapshot may be loaded first, and the log may no
            // longer contain index 1.
            cursor.seek(progress.appliedIndex() + 1);
            state.hashes.restart(progress.appliedIndex());
            nextHashIndex = state.hashes.nextIndex();
            progress.unmark(OpenWork.CURSOR);
        }
        final long untilIndex = Math.min(progress.commitIndex(), nextHashIndex);
        final int count =
                progress.appliedIndex() < untilIndex && hasRoom() ? applyUntil(untilIndex, limit, scratch) : 0;
        if (progress.appliedIndex() == nextHashIndex && !state.splits.isTentative()) {
            state.hashes.onApplied(nextHashIndex);
            nextHashIndex = state.hashes.nextIndex();
        }
        return count;
    }

    /** Returns whether there is room for what the next batch writes and sends. */
    boolean hasRoom() {
        return !progress.lacksRoom() && !(tracksSessions && state.events.isPaused());
    }

    private int applyUntil(final long untilIndex, final WorkLimit limit, final ApplyScratch scratch) {
        final boolean wasInEntry = isInEntry;
        final SnapshotBrake open = brake;
        if (open != null && open.isReleased()) {
            brake = null;
        } else if (open != null) {
            open.beginBatch();
        }
        limit.begin();
        while (limit.isOpen()
                && reply.hasRoom()
                && !isPaused()
                && (open == null || !open.isHolding())
                && (isInEntry || cursor.tryNext(untilIndex))) {
            if (!isInEntry && rights != null && rights.mustWait(cursor)) {
                cursor.seek(cursor.index());
                break;
            }
            applyEntry(scratch);
            countKeptMemory(open);
            limit.onDone();
            // A state on disk is written only between two entries. So batches must not always end inside one.
            if (diskState != null && !isInEntry && (wasInEntry || diskState.isBatchFull())) {
                break;
            }
        }
        if (timer != null) {
            timer.onEntriesApplied();
        }
        if (hasChanged) {
            hasChanged = false;
            endBatch();
            countKeptMemory(open);
        }
        return limit.end();
    }

    private static void countKeptMemory(final @Nullable SnapshotBrake open) {
        if (open != null) {
            open.count();
        }
    }

    private void applyEntry(final ApplyScratch scratch) {
        try {
            if (cursor.index() != progress.appliedIndex() + 1) {
                throw new IllegalStateException("entry out of order: appliedIndex=" + progress.appliedIndex());
            }
            if (diskState != null && !isInEntry) {
                diskState.onEntry(cursor);
            }
            if (cursor.type() == EntryType.COMMAND) {
                hasChanged |= commandEntries.apply(cursor, scratch, timer);
            } else {
                applyOther(scratch);
            }
            if (!isInEntry) {
                hasChanged |= tracksSessions && state.sessionCalls.takeCalled();
                progress.onApplied(cursor.index(), cursor.term());
            }
        } catch (final Throwable e) {
            throw progress.fail(FailedEntry.exception(FailedEntry.text(cursor), FailedEntry.advice(e), e));
        }
    }

    private void applyOther(final ApplyScratch scratch) {
        switch (cursor.type()) {
            case EntryType.SESSION_OPEN -> sessionEntries.open(cursor, scratch);
            case EntryType.SESSION_CLOSE -> sessionEntries.close(cursor, scratch);
            case EntryType.MEMBERSHIP -> {
                if (!calls.isReplaying()) {
                    memberships.onMembershipEntry(
                            cursor.index(), cursor.buffer(), cursor.payloadOffset(), cursor.payloadLength());
                }
            }
            case EntryType.NO_OP -> sessionEntries.startTerm(cursor);
            case EntryType.VERSION -> {
                final int previousVersion = state.version.inForce();
                state.version.onEntry(cursor);
                state.rights.onVersion(previousVersion);
                state.sessionCalls.onVersion(previousVersion, state.sessions);
            }
            case EntryType.TIME -> {
                isInEntry = !state.clock.onEntry(cursor, scratch);
                hasChanged |= isInEntry;
            }
            case EntryType.SPLIT_VERDICT ->
                state.splits.onVerdict(
                        SplitVerdict.decode(cursor.buffer(), cursor.payloadOffset(), cursor.payloadLength()));
            case EntryType.EVENTS_RELEASE -> state.events.onRelease(cursor, scratch);
            case EntryType.WITHHELD -> WitnessMachine.skipEntry(stateMachine);
            default -> throw new UnknownVersionException("entry of a type that this version does not know");
        }
    }

    private void endBatch() {
        final long index = progress.appliedIndex();
        calls.running().begin(ServiceCall.BATCH_END);
        try {
            stateMachine.onBatchEnd(index);
        } catch (final Throwable e) {
            throw progress.fail(FailedEntry.exception(
                    "the state machine failed in onBatchEnd: appliedIndex=" + index,
                    "fix the cause, and start the node again",
                    e));
        } finally {
            calls.running().end();
        }
    }

    /** Ends a split whose state is durable, and returns the amount of work. */
    int endSplit() {
        final ChildGroup child = state.splits.end();
        if (diskState != null) {
            diskState.effects().addChild(child.encode());
            write(diskState);
            endsSplit = progress.lacksRoom();
        }
        return 1;
    }

    /** Writes the changes of a state on disk. The state must not be in doubt, and no split may be under way. */
    void writeChanges() {
        if (diskState != null && !diskState.isWritten() && !isInEntry) {
            write(diskState);
        }
    }

    private void write(final DiskState disk) {
        final long index = progress.appliedIndex();
        calls.running().begin(ServiceCall.BATCH_END);
        try {
            disk.writeBatch(index);
            progress.unmark(OpenWork.NO_ROOM);
            endsSplit = false;
        } catch (final NoRoomException e) {
            progress.mark(OpenWork.NO_ROOM);
        } catch (final Throwable e) {
            throw progress.fail(FailedEntry.exception(
                    "the state could not be written: appliedIndex=" + index, FailedEntry.advice(e), e));
        } finally {
            calls.running().end();
        }
    }
}
