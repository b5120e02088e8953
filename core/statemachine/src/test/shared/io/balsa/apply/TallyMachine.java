package io.balsa.apply;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommandRejectedException;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.Events;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.StateHash;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import java.io.IOException;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Counts commands and timers. Each call changes timers and sends events; the first byte of a command selects how it ends. */
public class TallyMachine implements TimedStateMachine, SessionStateMachine {
    static final byte REJECT = 1;
    static final byte THROW = 2;
    static final byte TOO_LONG = 3;
    public static final byte LONGEST = 4;

    /** The number of commands, a hash of all calls, and the newest session. */
    private final UnsafeBuffer state = new UnsafeBuffer(new byte[3 * Long.BYTES]);

    private Timers timers;
    private Events events;
    private int callCount;

    /** Returns the number of calls that this object has got. */
    public int callCount() {
        return callCount;
    }

    @Override
    public void useTimers(final Timers newTimers) {
        timers = newTimers;
    }

    @Override
    public void useEvents(final Events newEvents) {
        events = newEvents;
    }

    private void note(final long value) {
        callCount++;
        state.putLong(8, StateHash.mix(state.getLong(8), value));
        events.send(state.getLong(16), state, 8, (int) (value % 9));
        timers.cancel((value + 5) % 16);
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        note(command.index());
        timers.schedule(command.index() % 16, command.timeMs() + 100_000 * (1 + command.index() % 3));
        state.putLong(0, state.getLong(0) + 1);
        query(state, 0, 0, response);
        switch (command.buffer().getByte(command.offset())) {
            case REJECT -> throw new CommandRejectedException("no");
            case THROW -> throw new IllegalStateException("asked to throw");
            case TOO_LONG -> response.length(response.capacity() + 1);
            case LONGEST -> response.length(response.capacity());
            default -> response.length(Long.BYTES);
        }
    }

    @Override
    public void onTimer(final long timerId, final long expiryMs) {
        note(timerId);
        if (timerId % 2 == 0) {
            timers.schedule(timerId, expiryMs);
        }
    }

    @Override
    public void onSessionOpened(final long sessionId) {
        state.putLong(16, sessionId);
        note(sessionId);
    }

    @Override
    public void onSessionClosed(final long sessionId, final SessionEnd reason) {
        note(sessionId);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        response.buffer().putLong(0, state.getLong(0), ByteOrder.BIG_ENDIAN);
        response.length(Long.BYTES);
    }

    @Override
    public long stateHash() {
        return state.getLong(8);
    }

    @Override
    public StateSnapshot beginSnapshot() {
        final UnsafeBuffer copy = new UnsafeBuffer(state.byteArray().clone());
        return new StateSnapshot() {
            @Override
            public boolean write(final SnapshotSink sink) throws IOException {
                sink.write(copy, 0, copy.capacity());
                return false;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        source.read(state, 0, state.capacity());
    }

    @Override
    public void close() {}
}
