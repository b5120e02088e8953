package io.balsa.bench.jmh;

import io.balsa.consensus.Raft;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Cost of an idle group: its ticks and heartbeats. A process with many groups pays this cost for each of them. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class IdleGroupBenchmark {
    /** Ticks in one invocation. The score is for one tick. */
    private static final int TICKS = 100_000;

    private static final int NO_ELECTION_TICKS = 10 * TICKS;

    /** Ticks between two heartbeats. */
    @Param({"1", "10"})
    private int heartbeatTicks;

    private InProcessGroup group;
    private InProcessGroup silent;

    /**
     * Starts two groups of three members. The second group has a very long election timeout, so its members can tick for a long time
     * without receiving a message.
     */
    @Setup
    public void start() {
        group = new InProcessGroup(3, 0, false, config -> config.ticks(10 * heartbeatTicks, heartbeatTicks));
        silent = new InProcessGroup(3, 0, false, config -> config.ticks(NO_ELECTION_TICKS, heartbeatTicks));
    }

    /** A tick of a leader, which sometimes sends heartbeats. */
    @Benchmark
    @OperationsPerInvocation(TICKS)
    public void tickLeader() {
        tick(silent.leader());
    }

    /** A tick of a follower, between two messages from its leader. */
    @Benchmark
    @OperationsPerInvocation(TICKS)
    public void tickFollower() {
        tick(silent.follower());
    }

    /**
     * Lets many ticks pass on one consensus core. Then the group exchanges heartbeats, so that the leader stays leader and
     * the follower never starts an election.
     */
    private void tick(final Raft core) {
        for (int i = 0; i < TICKS; i++) {
            core.tick();
        }
        silent.exchangeHeartbeats();
    }

    /** A heartbeat round: the leader's tick, its heartbeats to two followers, and their answers. */
    @Benchmark
    public void heartbeatExchange() {
        group.exchangeHeartbeats();
    }
}
