package io.balsa.rocksdb;

import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.typed.TypedStateMachine;
import org.agrona.DirectBuffer;

/**
 * A {@link RocksStateMachine} that works with objects. Its clients use a {@link io.balsa.typed.TypedClient}.
 *
 * @param <C> commands, which change the state
 * @param <Q> queries, which only read the state
 * @param <R> results of commands and queries
 */
public abstract class TypedRocksStateMachine<C, Q, R> extends RocksStateMachine implements TypedStateMachine<C, Q, R> {
    /** Creates a state machine with 256 MiB for the cache and the write buffers. */
    protected TypedRocksStateMachine() {}

    /** Creates a state machine with the given memory, see {@link RocksStateMachine#RocksStateMachine(long)}. */
    protected TypedRocksStateMachine(final long memoryBytes) {
        super(memoryBytes);
    }

    /** Creates the state machine of a group in the database of its host. */
    protected TypedRocksStateMachine(final SharedDatabase database, final int groupId) {
        super(database, groupId);
    }

    /**
     * Applies a committed command, and returns its result. May throw a {@link io.balsa.statemachine.CommandRejectedException} at any point.
     *
     * @param entry the position of the command in the log; borrowed until the method returns
     */
    protected abstract R apply(C command, CommittedCommand entry, Batch batch);

    /** Answers a query. */
    protected abstract R query(Q query, StateReader state);

    /** Returns whether a query runs on a reader thread, see {@link #later}. Choose this for scans, and for keys that are rarely in the cache. */
    protected boolean isSlow(final Q query) {
        return false;
    }

    @Override
    protected final void apply(final CommittedCommand command, final Batch batch, final ResponseWriter response) {
        TypedStateMachine.super.apply(command, response);
    }

    @Override
    public final R apply(final C command, final CommittedCommand entry) {
        return apply(command, entry, calls);
    }

    @Override
    protected final void query(
            final DirectBuffer query,
            final int offset,
            final int length,
            final StateReader state,
            final ResponseWriter response) {
        final byte[] bytes = new byte[length];
        query.getBytes(offset, bytes);
        final Q decoded = codecs().queries().decode(bytes);
        if (isSlow(decoded)) {
            later(response, (view, late) -> answer(decoded, view, late));
        } else {
            answer(decoded, state, response);
        }
    }

    private void answer(final Q query, final StateReader state, final ResponseWriter response) {
        final byte[] result = codecs().results().encode(query(query, state));
        if (result.length <= response.capacity()) {
            response.buffer().putBytes(0, result);
        }
        response.length(result.length);
    }

    @Override
    public final R query(final Q query) {
        return query(query, calls);
    }

    /** Not supported: the node takes checkpoints instead. */
    @Override
    public final byte[] save() {
        throw new UnsupportedOperationException("a state in RocksDB is saved as a checkpoint");
    }

    /** Not supported: the node restores checkpoints instead. */
    @Override
    public final void load(final byte[] state) {
        throw new UnsupportedOperationException("a state in RocksDB is restored from a checkpoint");
    }
}
