package io.balsa.apply;

import io.balsa.apply.disk.DiskState;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.apply.progress.OpenWork;
import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotReader;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.NoRoomException;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Copies the state of a replica into a snapshot, and loads it from a snapshot or from its own disk. This view has no state of its own.
 *
 * <p>Threading: the owner of the state, see {@link ApplyProgress}.
 */
public final class StateSnapshots {
    private final ReplicatedState state;
    private final ApplyProgress progress;
    private final Applier applier;
    private final @Nullable ApplyTurns turns;

    StateSnapshots(final ReplicatedState state, final Applier applier, final @Nullable ApplyTurns turns) {
        this.state = state;
        progress = state.progress;
        this.applier = applier;
        this.turns = turns;
    }

    /**
     * Creates a view of the current sessions and state. The snapshot thread then writes this view.
     *
     * @param head metadata of the snapshot, with the applied index, the applied term and the current membership
     * @return null if the state machine does not support snapshots
     */
    public @Nullable AppliedSnapshot beginSnapshot(final SnapshotHead head) {
        return begin(head, MemoryGauge.PLENTY);
    }

    private @Nullable AppliedSnapshot begin(final SnapshotHead head, final MemoryGauge memory) {
        progress.throwIfFailed();
        if (head.index() != progress.appliedIndex() || head.term() != progress.appliedTerm()) {
            throw new IllegalArgumentException("the head of the snapshot does not match the current state: index="
                    + head.index() + ", term=" + head.term() + ", appliedIndex=" + progress.appliedIndex()
                    + ", appliedTerm=" + progress.appliedTerm());
        }
        final DiskState disk = state.disk;
        final StateSnapshot view =
                state.calls.beginSnapshot(disk == null ? state.machine::beginSnapshot : () -> disk.beginSnapshot(head));
        if (view == null) {
            return null;
        }
        final SnapshotHead ofState = disk == null ? head : head.withFiles();
        final AppliedSnapshot snapshot = new AppliedSnapshot(
                ofState.with(state.sessions.maxResponseBytes(), progress.commandVersion()),
                state.clock.image(),
                SessionImage.of(state.sessions, state.events, state.splits.children()),
                view,
                // A checkpoint keeps its old versions on the disk.
                disk == null ? memory : MemoryGauge.PLENTY);
        applier.entries.brakeWith(snapshot.brake());
        return snapshot;
    }

    /**
     * Like {@link #beginSnapshot(SnapshotHead)}, but on the apply thread if there is one, and with a {@link SnapshotBrake} for this memory.
     * The duty cycle gives the result to the taker.
     */
    public void beginSnapshot(
            final SnapshotHead head, final MemoryGauge memory, final Consumer<@Nullable AppliedSnapshot> taker) {
        if (turns == null) {
            taker.accept(begin(head, memory));
        } else {
            turns.beginSnapshot(() -> begin(head, memory), taker);
        }
    }

    /** Passes the state to the thread that will call {@link #restore}. Until then, the replica applies nothing, and queries and replies wait. */
    public void awaitRestore() {
        progress.awaitRestore();
    }

    /**
     * Loads the sessions, the state and the applied index from a snapshot. The replica then continues with the entry after the snapshot's
     * index. If loading fails half-way, the replica stops permanently. A restart loads the snapshot again.
     *
     * @param snapshot the snapshot, positioned at its first byte, with a higher index than the applied one; it is read to its end but not
     *     closed
     * @return false if the disk has no room for a state after {@link #awaitRestore}. The caller must then repeat the call with this reader
     * @throws ApplyException if the snapshot is damaged or cannot be loaded
     */
    public boolean restore(final SnapshotReader snapshot) {
        progress.throwIfFailed();
        final SnapshotHead head = snapshot.head();
        if (head.index() <= progress.appliedIndex()) {
            throw new IllegalArgumentException("snapshot is older than the current state: index=" + head.index()
                    + ", appliedIndex=" + progress.appliedIndex());
        }
        if (progress.lacksRoom() && !progress.takeRetry()) {
            return false;
        }
        try {
            if (progress.lacksRoom()) {
                loadMachine(snapshot);
                progress.unmark(OpenWork.NO_ROOM);
            } else if (WitnessMachine.needsState(state.machine, head)) {
                state.version.restore(head.commandVersion());
                state.rights.onVersion(state.version.inForce());
                state.sessionCalls.onRestored();
                snapshot.skipFileList();
                state.splits.restore(SessionImage.load(snapshot, state.sessions, state.events, state.clock));
                state.sessions.limitResponses(head.maxResponseBytes());
                loadMachine(snapshot);
            }
            state.renumbering.onLoaded(head.index());
            applier.onRestored();
            state.calls.exceptions().onRestored(head.index());
            progress.onApplied(head.index(), head.term());
        } catch (final Throwable e) {
            if (e instanceof NoRoomException && head.hasFiles() && progress.isAwaitingRestore()) {
                progress.mark(OpenWork.NO_ROOM);
                return false;
            }
            final ApplyException failure = progress.fail(FailedEntry.exception(
                    "snapshot could not be loaded: file=" + snapshot.file().path() + ", index=" + head.index(),
                    FailedEntry.adviceOnSnapshot(e),
                    e));
            progress.onRestored();
            throw failure;
        }
        progress.onRestored();
        return true;
    }

    private void loadMachine(final SnapshotReader snapshot) throws IOException {
        final DiskState disk = state.disk;
        if (disk != null && disk.isKept()) {
            return;
        }
        if (snapshot.head().hasFiles()) {
            if (disk == null) {
                throw new IllegalStateException(
                        "the snapshot contains the files of a state on disk, so only a DiskStateMachine can load it");
            }
            disk.load(snapshot, progress.isAwaitingRestore());
            state.hashes.onLoading(disk.lengthBytes());
            return;
        }
        state.hashes.onLoading(snapshot.remaining());
        if (disk == null) {
            state.machine.loadSnapshot(snapshot);
        } else {
            disk.migrate(snapshot, snapshot.head().index());
        }
        if (snapshot.remaining() > 0) {
            throw new IllegalStateException(
                    "the state machine did not read all bytes: remaining=" + snapshot.remaining());
        }
    }

    /** Sets the state of a {@link io.balsa.statemachine.DiskStateMachine}. Called before the first entry or snapshot. */
    public void keepOnDisk(final DiskState disk) {
        state.disk = disk;
        disk.effects().replayInto(state.clock, state.events);
        disk.effects().borrowFrom(applier.memory.effects);
        state.calls.useEffects(disk.effects());
        applier.entries.keepOnDisk(disk);
    }

    /**
     * Brings sessions, timers and events to the index of the state on disk. Called at the start of the node, after the snapshot was loaded.
     * Skips membership entries, because the core starts with the membership at that index.
     */
    public void replay() {
        applier.entries.replay(applier.memory.applyScratch);
    }
}
