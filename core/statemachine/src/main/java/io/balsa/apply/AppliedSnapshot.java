package io.balsa.apply;

import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.statemachine.DiskStateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The state of a replica at its applied index. It consists of the clock and timers (if any), the sessions and the state machine, in this
 * order. All parts are from the same index, so commands are still applied exactly once after the snapshot was loaded.
 *
 * <p>Threading: created by the apply thread, then used and closed by one other thread.
 */
public final class AppliedSnapshot implements AutoCloseable {
    private SnapshotHead head;
    private volatile @Nullable ClockImage clock;
    private final SessionImage sessions;
    private final StateSnapshot state;
    private final SnapshotBrake brake;
    private boolean sessionsWritten;

    AppliedSnapshot(
            final SnapshotHead head,
            final @Nullable ClockImage clock,
            final SessionImage sessions,
            final StateSnapshot state) {
        this(head, clock, sessions, state, MemoryGauge.PLENTY);
    }

    AppliedSnapshot(
            final SnapshotHead head,
            final @Nullable ClockImage clock,
            final SessionImage sessions,
            final StateSnapshot state,
            final MemoryGauge memory) {
        brake = new SnapshotBrake(memory, this::keptBytes);
        this.head = head;
        this.clock = clock;
        this.sessions = sessions;
        this.state = state;
    }

    private long keptBytes() {
        final ClockImage timers = clock;
        final long timerBytes = timers == null ? 0 : timers.keptBytes();
        return Math.min(state.keptBytes(), Long.MAX_VALUE - timerBytes) + timerBytes;
    }

    /** Returns the metadata of the snapshot, such as its index, term and membership. */
    public SnapshotHead head() {
        return head;
    }

    /** Returns what slows the replica down while this snapshot is open. */
    public SnapshotBrake brake() {
        return brake;
    }

    /** Raises the index of the snapshot, as if this many entries without effect had followed. Must be called before it is written. */
    public void skipEntries(final long count) {
        head = new SnapshotHead(
                head.writer(),
                head.sequence(),
                Math.addExact(head.index(), count),
                head.term(),
                head.membership(),
                head.chunkLength(),
                head.maxResponseBytes(),
                head.commandVersion(),
                head.hasState(),
                head.hasFiles());
    }

    /** See {@link DiskStateMachine.Checkpoint#step}. */
    public long stepCheckpoint() throws IOException {
        return state instanceof DiskStateMachine.Checkpoint checkpoint ? checkpoint.step() : 0;
    }

    /** Completes the files of a state machine on disk. For a snapshot with files, this must precede {@link #write}. */
    public void finishCheckpoint() throws IOException {
        state.write((buffer, offset, length) -> {
            throw new IllegalStateException("a checkpoint has files instead of bytes");
        });
    }

    /** Writes the next part of the snapshot. Returns whether more bytes follow. */
    public boolean write(final SnapshotSink sink) throws IOException {
        brake.onWrite();
        if (clock != null) {
            if (!clock.write(sink)) {
                closeClock();
            }
            return true;
        }
        if (!sessionsWritten) {
            sessionsWritten = !sessions.write(sink);
            return true;
        }
        return !head.hasFiles() && state.write(sink);
    }

    @Override
    public void close() {
        try {
            closeClock();
            sessions.close();
            state.close();
        } finally {
            brake.release();
        }
    }

    private void closeClock() {
        if (clock != null) {
            clock.close();
            clock = null;
        }
    }
}
