package io.balsa.apply;

import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotStore;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * The state that a command has handed to a new group.
 *
 * <p>Threading: created by the apply thread. A split thread may {@link #take} the state once, while the duty cycle may discard it.
 */
public final class Split {
    private final int groupId;
    private final UnaryOperator<SnapshotHead> completion;
    private final @Nullable ClockImage clock;
    private final SessionImage sessions;
    private final StateSnapshot state;
    private final AtomicBoolean isTaken = new AtomicBoolean();

    /** @param completion adds to a head what only the apply thread knows */
    Split(
            final int groupId,
            final UnaryOperator<SnapshotHead> completion,
            final @Nullable ClockImage clock,
            final SessionImage sessions,
            final StateSnapshot state) {
        this.groupId = groupId;
        this.completion = completion;
        this.clock = clock;
        this.sessions = sessions;
        this.state = state;
    }

    /** Returns the id of the new group. */
    public int groupId() {
        return groupId;
    }

    /** Returns the first snapshot of the new group, which the caller must close. */
    public AppliedSnapshot take(final SnapshotHead head, final Path groupDirectory) {
        if (isTaken.getAndSet(true)) {
            throw new IllegalStateException("the parent has stopped during its split: newGroup=" + groupId);
        }
        if (state instanceof PartFiles files) {
            files.folder = SnapshotStore.checkpointFolder(groupDirectory, head);
        }
        return new AppliedSnapshot(completion.apply(head), clock, sessions, state);
    }

    /** Returns whether the state was taken or discarded, so that it cannot be written again. */
    public boolean isTaken() {
        return isTaken.get();
    }

    void discard() {
        if (!isTaken.getAndSet(true)) {
            CloseHelper.closeAll(clock, sessions, state);
        }
    }

    /** Lets a part on disk take the place of a checkpoint. */
    static final class PartFiles implements StateSnapshot {
        private final DiskStateMachine.Part part;
        private @Nullable Path folder;

        PartFiles(final DiskStateMachine.Part part) {
            this.part = Objects.requireNonNull(part, "part");
        }

        @Override
        public boolean write(final SnapshotSink sink) throws IOException {
            part.write(Objects.requireNonNull(folder));
            return false;
        }

        @Override
        public void close() {
            // The snapshot store deletes the files.
        }
    }
}
