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
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Holds coins. A split hands over half of them and the timer 2. A timer adds a thousand times its id. Each answer is the number of coins. */
@SuppressWarnings("NonAtomicVolatileUpdate") // Only one thread at a time changes the coins.
final class PurseMachine implements TimedStateMachine, SessionStateMachine {
    enum Kind {
        ADD,
        SPLIT,
        SPLIT_WITH_TIMERS,
        SPLIT_AND_THROW
    }

    volatile long coins;
    volatile boolean hasOpenPart;
    /** While this is false, a handed part makes no progress. */
    volatile boolean writesParts = true;

    volatile boolean failsParts;
    volatile boolean hasHash;
    volatile long commandNs;
    volatile Runnable beforeSplit = () -> {};
    volatile Runnable beforeWrite = () -> {};
    private Timers timers;

    static byte[] command(final Kind kind, final int number) {
        return new byte[] {(byte) kind.ordinal(), (byte) number};
    }

    @Override
    public void apply(final CommittedCommand command, final ResponseWriter response) {
        LockSupport.parkNanos(commandNs);
        final Kind kind = Kind.values()[command.buffer().getByte(command.offset())];
        final int number = command.buffer().getByte(command.offset() + 1);
        if (kind == Kind.SPLIT_WITH_TIMERS) {
            timers.schedule(1, timers.timeMs() + 50);
            timers.schedule(2, timers.timeMs() + 50);
        }
        if (kind == Kind.ADD) {
            coins += number;
        } else {
            beforeSplit.run();
            command.split(number, new Coins(coins / 2, true), 2);
            coins -= coins / 2;
            hasOpenPart = true;
        }
        if (kind == Kind.SPLIT_AND_THROW) {
            throw new IllegalStateException("thrown by the test");
        }
        query(command.buffer(), 0, 0, response);
    }

    @Override
    public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
        response.buffer().putLong(0, coins);
        response.length(Long.BYTES);
    }

    @Override
    public void useTimers(final Timers own) {
        timers = own;
    }

    @Override
    public void onTimer(final long timerId, final long expiryMs) {
        coins += 1000 * timerId;
    }

    @Override
    public void onSessionOpened(final long sessionId) {}

    @Override
    public void onSessionClosed(final long sessionId, final SessionEnd reason) {}

    @Override
    public long quickHash() {
        return hasHash ? coins : 0;
    }

    @Override
    public StateSnapshot beginSnapshot() {
        return new Coins(coins, false);
    }

    @Override
    public void loadSnapshot(final SnapshotSource source) {
        final UnsafeBuffer state = new UnsafeBuffer(new byte[Long.BYTES]);
        source.read(state, 0, Long.BYTES);
        coins = state.getLong(0);
    }

    @Override
    public void close() {
        if (hasOpenPart) {
            throw new AssertionError("a part is still open");
        }
    }

    private final class Coins implements StateSnapshot {
        private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[Long.BYTES]);
        private final boolean isPart;

        Coins(final long count, final boolean isPart) {
            bytes.putLong(0, count);
            this.isPart = isPart;
        }

        @Override
        public boolean write(final SnapshotSink sink) throws IOException {
            beforeWrite.run();
            if (isPart && failsParts) {
                throw new IOException("failed by the test");
            }
            if (isPart && !writesParts) {
                LockSupport.parkNanos(1_000_000);
                return true;
            }
            sink.write(bytes, 0, Long.BYTES);
            return false;
        }

        @Override
        public void close() {
            if (isPart) {
                hasOpenPart = false;
            }
        }
    }
}
