package io.balsa.bench.jmh;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.ReadQueue;
import io.balsa.apply.SessionTable;
import io.balsa.client.EgressRing;
import io.balsa.statemachine.CommittedCommand;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.TimedStateMachine;
import io.balsa.statemachine.Timers;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Cost of a timer on one replica, by the number of pending timers. In each millisecond of replicated time, 1,000 timers expire and start again,
 * or 1,000 timers that have not expired get a later time. The score is for one of them.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class TimerBenchmark {
    /** What happens to the timers. */
    public enum Use {
        /** They expire, and the state machine starts them again. */
        EXPIRE,
        /** A command gives them a later time, as when leases are renewed. */
        RENEW
    }

    private static final int TIMERS_PER_MS = 1_000;
    private static final int ENTRIES_PER_MS = 2;
    private static final int RING_BYTES = 1 << 20;
    private static final int MAX_QUERY_BYTES = 64;
    private static final int COMMAND_BYTES = 16;
    private static final long INITIAL_REPLY_BYTES = 1 << 20;

    /** Whether the timers expire or are renewed. */
    @Param
    public Use use;

    /** Number of pending timers, a multiple of 1,000. */
    @Param({"1000", "1000000"})
    public int pending;

    private ApplyAgent agent;
    private long commitIndex;

    /** Opens the session and starts the timers. */
    @Setup
    public void start() {
        agent = new ApplyAgent(
                EndlessCommands.withClock(COMMAND_BYTES),
                new TimerLoad(use, pending),
                new SessionTable(INITIAL_REPLY_BYTES),
                (index, buffer, offset, length) -> {},
                new ReadQueue(ReadQueue.minCapacity(MAX_QUERY_BYTES), MAX_QUERY_BYTES),
                new EgressRing(RING_BYTES),
                EndlessCommands.GATEWAY_ID,
                Integer.MAX_VALUE,
                COMMAND_BYTES);
        apply(1 + ENTRIES_PER_MS);
    }

    /** Applies the entries of the next millisecond. */
    @Benchmark
    @OperationsPerInvocation(TIMERS_PER_MS)
    public long millisecond() {
        apply(ENTRIES_PER_MS);
        return agent.nextTimerMs();
    }

    private void apply(final int count) {
        commitIndex += count;
        agent.onCommit(commitIndex);
        while (agent.appliedIndex() < commitIndex) {
            agent.doWork();
        }
    }

    /** The first command starts all timers. */
    private static final class TimerLoad implements TimedStateMachine {
        /** Distance between two timers that are renewed one after the other. It is a prime number, so all timers get their turn. */
        private static final int STRIDE = 618_031;

        private final Use use;
        private final int pending;
        /** Time in which each timer is used once. */
        private final int periodMs;

        private @Nullable Timers clock;
        private int nextId;

        private TimerLoad(final Use use, final int pending) {
            this.use = use;
            this.pending = pending;
            periodMs = pending / TIMERS_PER_MS;
        }

        @Override
        public void useTimers(final Timers timers) {
            clock = timers;
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            final Timers timers = Objects.requireNonNull(clock);
            if (timers.count() == 0) {
                for (int id = 0; id < pending; id++) {
                    timers.schedule(id, timers.timeMs() + 1 + id % periodMs + (use == Use.RENEW ? periodMs : 0));
                }
            } else if (use == Use.RENEW) {
                for (int i = 0; i < TIMERS_PER_MS; i++) {
                    nextId = (nextId + STRIDE) % pending;
                    timers.schedule(nextId, timers.timeMs() + 2L * periodMs);
                }
            }
        }

        @Override
        public void onTimer(final long timerId, final long expiryMs) {
            if (use == Use.RENEW) {
                throw new IllegalStateException("a timer expired before it was renewed: timerId=" + timerId);
            }
            Objects.requireNonNull(clock).schedule(timerId, expiryMs + periodMs);
        }

        @Override
        public void query(final DirectBuffer query, final int offset, final int length, final ResponseWriter response) {
            throw new IllegalStateException("no query was sent");
        }

        @Override
        public void close() {
            // There are no resources to release.
        }
    }
}
