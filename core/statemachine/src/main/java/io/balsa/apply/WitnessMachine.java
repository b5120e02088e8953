package io.balsa.apply;

import io.balsa.snapshot.SnapshotHead;
import io.balsa.snapshot.SnapshotSink;
import io.balsa.statemachine.ApplyException;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import org.agrona.DirectBuffer;

/**
 * The state machine that a witness runs instead of the service's state machine. It has no state, because the log of a witness contains no
 * commands. The node still applies the log, so that it knows the membership. It also takes snapshots, so that the log stays short.
 *
 * <p>Threading: stateless.
 */
public final class WitnessMachine implements StateMachine {
    /** The reason that a client gets for each request that needs the state. */
    public static final String NO_STATE = "the node is a witness, which has no state; ask another node";

    /** Creates the state machine. */
    public WitnessMachine() {
        // There is no state.
    }

    /**
     * Skips an entry whose payload was removed because the entry was meant for a witness. Throws an exception if the
     * state machine is not that of a witness, because a real state machine needs the command in that entry.
     */
    static void skipEntry(final StateMachine machine) {
        if (!(machine instanceof WitnessMachine)) {
            throw new IllegalStateException("the entry comes from the log of a witness, and has no payload");
        }
    }

    /**
     * Returns whether a state machine must load the content of a snapshot. Throws an exception if the state machine needs a state, but the
     * snapshot has none.
     */
    static boolean needsState(final StateMachine machine, final SnapshotHead head) {
        final boolean isNeeded = !(machine instanceof WitnessMachine);
        if (isNeeded && !head.hasState()) {
            throw new IllegalStateException("the snapshot comes from a witness, and has no state");
        }
        return isNeeded;
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        throw new ApplyException("the log of a witness contains a command", new IllegalStateException(NO_STATE));
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        throw new CommandRejectedException(NO_STATE);
    }

    @Override
    public void checkAdministrator(final byte[] credentials) {
        throw new CommandRejectedException(NO_STATE);
    }

    @Override
    public StateSnapshot beginSnapshot() {
        return new StateSnapshot() {
            @Override
            public boolean write(final SnapshotSink sink) {
                return false;
            }

            @Override
            public void close() {
                // There is nothing to release.
            }
        };
    }

    @Override
    public void close() {
        // There is nothing to release.
    }
}
