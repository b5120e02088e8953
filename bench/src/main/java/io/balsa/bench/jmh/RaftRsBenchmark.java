package io.balsa.bench.jmh;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.progress.Progress;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Counterparts of raft-rs's own benchmarks: creating nodes, starting campaigns, and creating the progress of a follower.
 * {@link io.balsa.bench.jmh} has a table that maps the names in raft-rs to the names here.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
// Use a heap of fixed size. With a growing heap, these benchmarks would measure how fast the kernel provides memory.
@Fork(jvmArgsAppend = {"-Xms1g", "-Xmx1g", "-XX:+AlwaysPreTouch", "-XX:+UseSerialGC"})
public class RaftRsBenchmark {
    private static final RaftConfig CONFIG = RaftConfig.builder(1).build();
    private static final RaftConfig CONFIG_WITHOUT_PRE_VOTE =
            CONFIG.toBuilder().preVote(false).build();

    /** The Raft group of the node that the benchmark creates. */
    @State(Scope.Thread)
    public static class Group {
        /** The voters and learners of the group. */
        @Param({"0+0", "3+1", "5+2", "7+3"})
        public String members;

        private Membership membership;

        /** Creates the membership. The voters get the lowest node ids. */
        @Setup
        public void choose() {
            membership = membershipOf(members);
        }
    }

    /** Why a node starts an election. */
    public enum Campaign {
        /** The node heard from no leader, and first asks whether it could win (pre-vote). */
        PRE_ELECTION,
        /** The node heard from no leader, and increases the term immediately. */
        ELECTION,
        /** The leader transfers its leadership to the node. */
        TRANSFER
    }

    /** A group in which a node starts an election. */
    @State(Scope.Thread)
    public static class Electorate {
        /** The voters and learners of the group. */
        @Param({"3+1", "5+2", "7+3"})
        public String members;

        /** Why the node starts an election. */
        @Param
        public Campaign campaign;

        private Membership membership;

        /** Creates the membership. The voters get the lowest node ids. */
        @Setup
        public void choose() {
            membership = membershipOf(members);
        }
    }

    private static Membership membershipOf(final String members) {
        final String[] counts = members.split("\\+", 2);
        final int voters = Integer.parseInt(counts[0]);
        final int all = voters + Integer.parseInt(counts[1]);
        return Membership.of(
                IntStream.rangeClosed(1, voters).toArray(),
                new int[0],
                IntStream.rangeClosed(voters + 1, all).toArray(),
                new int[0],
                false);
    }

    /** {@code Raft::new}: creates a node. */
    @Benchmark
    public Raft raftNew(final Group group) {
        return new Raft(CONFIG, RecoveredState.empty(group.membership));
    }

    /** {@code Raft::campaign}: creates a node and starts an election. */
    @Benchmark
    public Raft raftCampaign(final Electorate electorate) {
        final boolean asksFirst = electorate.campaign == Campaign.PRE_ELECTION;
        final Raft raft =
                new Raft(asksFirst ? CONFIG : CONFIG_WITHOUT_PRE_VOTE, RecoveredState.empty(electorate.membership));
        if (electorate.campaign == Campaign.TRANSFER) {
            raft.onTimeoutNow(2, raft.term());
        } else {
            raft.campaign();
        }
        return raft;
    }

    /**
     * {@code RawNode::new}: creates a node, its settings and an empty storage. In raft-rs, a {@code RawNode} wraps a node and collects its
     * pending work. In Balsa, {@link Raft#drain} collects that work.
     */
    @Benchmark
    public Raft rawNodeNew() {
        return new Raft(RaftConfig.builder(1).build(), RecoveredState.empty(membershipOf("0+0")));
    }

    /** {@code Progress::default}: the leader's state for one follower. */
    @Benchmark
    public Progress progressDefault() {
        return new Progress(1, CONFIG.maxInflightAppends(), CONFIG.maxInflightBytes());
    }
}
