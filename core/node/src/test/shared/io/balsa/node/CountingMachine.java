package io.balsa.node;

import io.balsa.snapshot.SnapshotSink;
import io.balsa.snapshot.SnapshotSource;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionEnd;
import io.balsa.statemachine.SessionStateMachine;
import io.balsa.statemachine.StateSnapshot;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import io.balsa.testing.Spin;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Counts commands and timers, and answers with the count. The command {@link #TIMER} also sets a timer. */
final class CountingMachine implements TimedStateMachine, SessionStateMachine {
    static final byte[] ADD = {0};
    static final byte[] TIMER = {1};

    volatile long count;
    volatile boolean isClosed;
    volatile Runnable beforeApply = () -> {};
    volatile Runnable beforeLoad = () -> {};
    private final int commandVersion;
    private Timers timers;

    CountingMachine() {
        this(0);
    }

    CountingMachine(final int commandVersion) {
        this.commandVersion = commandVersion;
    }

    @Override
    public int commandVersion() {
        return commandVersion;
    }

    static long countOf(final CompletableFuture<byte[]> response) {
        return new UnsafeBuffer(Spin.join(response)).getLong(0);
    }

    private synchronized void increment() {
        count++;
    }

    @Override
    public void useTimers(final Timers own) {
        timers = own;
    }

    @Override
    public void onSessionOpened(final long sessionId) {}

    @Override
    public void onSessionClosed(final long sessionId, final SessionEnd reason) {}

    @Override
    public void onTimer(final long timerId, final long expiryMs) {
        increment();
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        beforeApply.run();
        increment();
        if (command.buffer().getByte(command.offset()) == TIMER[0]) {
            timers.schedule(count, timers.timeMs() + 300);
        }
        query(command.buffer(), 0, 0, response);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        response.buffer().putLong(0, count);
        response.length(Long.BYTES);
    }

    @Override
    public StateSnapshot beginSnapshot() {
        final UnsafeBuffer state = new UnsafeBuffer(new byte[Long.BYTES]);
        state.putLong(0, count);
        return new StateSnapshot() {
            @Override
            public boolean write(final SnapshotSink sink) throws IOException {
                sink.write(state, 0, Long.BYTES);
                return false;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        beforeLoad.run();
        final UnsafeBuffer state = new UnsafeBuffer(new byte[Long.BYTES]);
        source.read(state, 0, Long.BYTES);
        count = state.getLong(0);
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
