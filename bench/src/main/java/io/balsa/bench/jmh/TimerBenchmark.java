package io.balsa.bench.jmh;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.EndlessLog;
import io.balsa.apply.ReadQueue;
import io.balsa.apply.SessionTable;
import io.balsa.gateway.ring.EgressRing;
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
 * Cost of a timer on one replica, for several numbers of pending timers. In each millisecond of replicated time, the benchmark processes
 * 1,000 timers. {@link Use} says what happens to them. The score is for one timer.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class TimerBenchmark {
    /** What happens to the timers. */
    public enum Use {
        /**
         * A command starts timers with new ids from a counter, and a later command cancels them. This is typical for the time-outs of
         * requests.
         */
        CANCEL,
        /** A command starts timers with new ids from a counter, and the timers expire. This is typical for delayed jobs. */
        DELAY,
        /** The timers expire, and the state machine starts them again. Their ids are far apart. */
        EXPIRE,
        /** A command gives the timers a later expiry time, as when leases are renewed. The timers' ids are far apart. */
        RENEW
    }

    private static final int TIMERS_PER_MS = 1_000;
    private static final int ENTRIES_PER_MS = 2;
    private static final int RING_BYTES = 1 << 20;
    private static final int MAX_QUERY_BYTES = 64;
    private static final int COMMAND_BYTES = 16;
    private static final long INITIAL_REPLY_BYTES = 1 << 20;

    /** What happens to the timers. */
    @Param
    public Use use;

    /** Number of pending timers, a multiple of 1,000. */
    @Param({"1000", "1000000"})
    public int pending;

    private ApplyAgent agent;
    private long commitIndex;

    /** Opens the session, starts the timers, and processes each once. Their order in that first cycle is not the lasting one. */
    @Setup
    public void start() {
        agent = new ApplyAgent(
                EndlessLog.ofOneSession(COMMAND_BYTES, true),
                new TimerLoad(use, pending),
                new SessionTable(INITIAL_REPLY_BYTES),
                (index, buffer, offset, length) -> {},
                new ReadQueue(ReadQueue.minCapacity(MAX_QUERY_BYTES), MAX_QUERY_BYTES),
                new EgressRing(RING_BYTES),
                EndlessLog.GATEWAY_ID,
                Integer.MAX_VALUE,
                COMMAND_BYTES);
        apply(1 + ENTRIES_PER_MS);
        for (int ms = 0; ms < pending / TIMERS_PER_MS; ms++) {
            millisecond();
        }
    }

    /** Applies the entries of the next millisecond. */
    @Benchmark
    @OperationsPerInvocation(TIMERS_PER_MS)
    public long millisecond() {
        apply(ENTRIES_PER_MS);
        return agent.state().nextTimerMs();
    }

    private void apply(final int count) {
        commitIndex += count;
        agent.onCommit(commitIndex);
        while (agent.appliedIndex() < commitIndex) {
            agent.doWork();
        }
    }

    /** A state machine that uses timers. The first command starts all timers. */
    private static final class TimerLoad implements TimedStateMachine {
        /**
         * Difference between the ids of two timers that are renewed one after the other. It is a prime number, so every timer is renewed
         * once before any timer is renewed again.
         */
        private static final int STRIDE = 618_031;

        private final Use use;
        private final int pending;
        /** Length of one cycle in milliseconds. In each cycle, the benchmark processes every pending timer once. */
        private final int periodMs;
        /** Time that is added to the expiry time, so that timers are cancelled or renewed before they expire. */
        private final int slackMs;

        private @Nullable Timers clock;
        private boolean isStarted;
        private long nextId;

        private TimerLoad(final Use use, final int pending) {
            this.use = use;
            this.pending = pending;
            periodMs = pending / TIMERS_PER_MS;
            slackMs = use == Use.RENEW || use == Use.CANCEL ? periodMs : 0;
        }

        @Override
        public void useTimers(final Timers timers) {
            clock = timers;
        }

        @Override
        public void apply(final CommittedCommand command, final ResponseWriter response) {
            final Timers timers = Objects.requireNonNull(clock);
            if (!isStarted) {
                startAll(timers);
                return;
            }
            final long expiryMs = timers.timeMs() + periodMs + slackMs;
            if (use == Use.RENEW) {
                renew(timers, expiryMs);
            } else if (use != Use.EXPIRE) {
                startNew(timers, expiryMs);
            }
        }

        private void startAll(final Timers timers) {
            final boolean isCounted = use == Use.CANCEL || use == Use.DELAY;
            for (int id = 0; id < pending; id++) {
                timers.schedule(id, timers.timeMs() + 1 + slackMs + (isCounted ? id / TIMERS_PER_MS : id % periodMs));
            }
            nextId = isCounted ? pending : 0;
            isStarted = true;
        }

        private void renew(final Timers timers, final long expiryMs) {
            for (int i = 0; i < TIMERS_PER_MS; i++) {
                nextId = (nextId + STRIDE) % pending;
                timers.schedule(nextId, expiryMs);
            }
        }

        private void startNew(final Timers timers, final long expiryMs) {
            for (int i = 0; i < TIMERS_PER_MS; i++, nextId++) {
                if (use == Use.CANCEL) {
                    timers.cancel(nextId - pending);
                }
                timers.schedule(nextId, expiryMs);
            }
        }

        @Override
        public void onTimer(final long timerId, final long expiryMs) {
            if (use == Use.EXPIRE) {
                Objects.requireNonNull(clock).schedule(timerId, expiryMs + periodMs);
            } else if (use != Use.DELAY) {
                throw new IllegalStateException("a timer expired too early: timerId=" + timerId + ", use=" + use);
            }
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
