package io.balsa.statemachine;

import io.balsa.snapshot.SnapshotSink;
import java.io.IOException;

/**
 * The state of a state machine at one log index. It is written while the state machine continues.
 *
 * <p>The view may keep old versions of what changes meanwhile. If they use up the heap or the {@link StateMemory}, the node applies no
 * commands until the view is closed; see {@link #keptBytes}.
 *
 * <p>Threading: created by {@link StateMachine#beginSnapshot} on the apply thread. One other thread then calls {@link #write} and
 * {@link #close}, in parallel to {@link StateMachine#apply} and {@link StateMachine#query}. That thread sees all earlier changes of the apply
 * thread.
 */
public interface StateSnapshot extends AutoCloseable {
    /**
     * Returns a snapshot of what {@code content} writes during this call. The bytes are copied to the heap, so this suits a state of a few
     * megabytes.
     */
    static StateSnapshot copyOf(final StateWriter content) {
        return CopiedState.of(content);
    }

    /** Writes a whole state at once, for {@link #copyOf}. */
    @FunctionalInterface
    interface StateWriter {
        /** Writes the state. Ownership: the sink is borrowed until the method returns. */
        void writeTo(SnapshotSink sink) throws IOException;
    }

    /**
     * Writes the next bytes of the state, at most about 100 KB. Each call must be short, because the node can stop the snapshot only
     * between two calls. Also, the node pauses between calls, so that the snapshot does not delay other work on the same disk.
     *
     * @return whether more bytes follow
     * @throws IOException if the sink throws it; the snapshot is then closed
     */
    boolean write(SnapshotSink sink) throws IOException;

    /**
     * Returns at most how many bytes of memory this view keeps for old versions of what has changed since it began. A view that is a copy,
     * or reads from a disk, should return 0: it then never delays a command.
     *
     * <p>By default, the size is unknown. The node then counts what the commands allocate, as far as the free memory falls, too.
     *
     * <p>Threading: the apply thread calls this, possibly during {@link #write} or {@link #close}. It must not block or throw.
     */
    default long keptBytes() {
        return Long.MAX_VALUE;
    }

    /**
     * Releases this view of the state. Called once, even if not all bytes were written, and before the state machine is
     * closed. The apply thread may reuse the released memory, so this method must synchronize with that thread.
     */
    @Override
    void close();
}
