package io.balsa.typed;

import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateMachine;
import io.balsa.statemachine.StateSnapshot;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A replicated service that works with objects. Implement its five methods, and pass it to {@link io.balsa.node.RaftNode#launch
 * RaftNode.launch}.
 *
 * <p>All nodes apply the same commands in the same order, and must reach the same state:
 *
 * <ul>
 *   <li>Do not use random numbers or external data. Let the client put such values into the command. To use the current time, see
 *       {@link io.balsa.statemachine.TimedStateMachine}.
 *   <li>Do not depend on the order of a {@code HashMap} or {@code HashSet}. The order can change with a restart. Use a {@code TreeMap}.
 *   <li>Check a command before you change anything. An exception does not undo changes.
 * </ul>
 *
 * <p>If a new build adds a command or applies one differently, the build must raise {@link StateMachine#commandVersion}; see
 * {@link Codecs#needing}.
 *
 * <p>Every method of {@link StateMachine} can be overridden. If saving the state takes longer than some tens of milliseconds, override
 * {@link #beginSnapshot}, {@link #loadSnapshot} and {@link #stateHash}.
 *
 * <p>Threading: called by one thread at a time. Each call sees the effects of earlier calls.
 *
 * @param <C> commands, which change the state
 * @param <Q> queries, which only read the state. The separate type prevents a client from sending a command as a query, which would
 *     change the state on only one node
 * @param <R> results of commands and queries
 */
public interface TypedStateMachine<C, Q, R> extends StateMachine {
    /** Returns the codecs of the service. Its clients must use the same codecs. */
    Codecs<C, Q, R> codecs();

    /**
     * Applies a committed command, once, and returns its result.
     *
     * <p>To reject a command, throw a {@link CommandRejectedException} before anything is changed. The client gets the message of the
     * exception.
     *
     * @param entry the position of the command in the log; borrowed until the method returns
     */
    R apply(C command, CommittedCommand entry);

    /** Answers a query, and changes nothing. The answer reflects all commands that were answered before the query was sent. */
    R query(Q query);

    /**
     * Returns the whole state as bytes, for a snapshot. Snapshots let the node delete old parts of the log, so that the node starts
     * quickly.
     *
     * <p>The node applies no command while this method runs, so the state cannot change. The node also does no other work, so this method should
     * take less than 100 ms.
     *
     * <p>Equal states must give equal bytes, because the nodes compare a hash of these bytes. A node that differs from the majority
     * answers no client.
     */
    byte[] save();

    /**
     * Replaces the whole state with a state that {@link #save} has returned. That call may have run on this node or on another one.
     *
     * <p>The state may come from an earlier build. During a rolling upgrade it may also come from the next build, but only while the new
     * command version of that build is not active yet.
     */
    void load(byte[] state);

    @Override
    default void apply(final CommittedCommand command, final ResponseWriter response) {
        final Codecs<C, Q, R> codecs = codecs();
        final R result = apply(CommandBytes.decode(codecs, command), command);
        respond(codecs.results(), result, response);
    }

    @Override
    default void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        final Codecs<C, Q, R> codecs = codecs();
        final R result = query(codecs.queries().decodeFrom(query, offset, length));
        respond(codecs.results(), result, response);
    }

    /** {@inheritDoc} By default, it is a hash of the result of {@link #save}. */
    @Override
    default long stateHash() {
        final byte[] state = save();
        return StateHash.mix(StateHash.SEED, new UnsafeBuffer(state), 0, state.length);
    }

    /** {@inheritDoc} By default, the snapshot contains the result of {@link #save}. */
    @Override
    default StateSnapshot beginSnapshot() {
        return SavedState.of(this::save);
    }

    @Override
    default void loadSnapshot(final SnapshotSource source) {
        final byte[] state = new byte[Math.toIntExact(source.remaining())];
        source.read(new UnsafeBuffer(state), 0, state.length);
        load(state);
    }

    @Override
    default void close() {}

    private static <R> void respond(final Codec<R> codec, final R result, final ResponseWriter response) {
        response.length(codec.encodeInto(result, response.buffer(), 0, response.capacity()));
    }
}
