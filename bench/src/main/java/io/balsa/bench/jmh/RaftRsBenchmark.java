package io.balsa.bench.jmh;

import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.progress.Progress;
import io.balsa.consensus.raw.MemoryStorage;
import io.balsa.consensus.raw.Message;
import io.balsa.consensus.raw.MessageType;
import io.balsa.consensus.raw.RawNode;
import io.balsa.consensus.raw.Ready;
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
    private static final Message TIMEOUT_NOW =
            Message.builder(MessageType.TIMEOUT_NOW).from(2).to(1).term(1).build();

    /** The Raft group of the node that the benchmark creates. */
    @State(Scope.Thread)
    public static class Group {
        /** The voters and learners of the group. */
        @Param({"0+0", "3+1", "5+2", "7+3"})
        public String members;

        private MemoryStorage storage;

        /** Creates the storage. The voters get the lowest node ids. */
        @Setup
        public void choose() {
            storage = new MemoryStorage(membershipOf(members));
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

    /** {@code Raft::new}: creates a node from a storage. */
    @Benchmark
    public RawNode raftNew(final Group group) {
        return new RawNode(RaftConfig.builder(1).build(), group.storage);
    }

    /** {@code Raft::campaign}: creates a node, and starts an election up to its vote requests. Balsa creates them when its vote is stored. */
    @Benchmark
    public Ready raftCampaign(final Electorate electorate) {
        final boolean asksFirst = electorate.campaign == Campaign.PRE_ELECTION;
        final MemoryStorage storage = new MemoryStorage(electorate.membership);
        final RawNode node =
                new RawNode(RaftConfig.builder(1).preVote(asksFirst).build(), storage);
        if (electorate.campaign == Campaign.TRANSFER) {
            node.step(TIMEOUT_NOW);
        } else {
            node.campaign();
        }
        if (!asksFirst) {
            final Ready vote = node.ready();
            storage.save(vote);
            node.advance(vote);
        }
        return node.ready();
    }

    /** {@code RawNode::new}: creates the only voter of a group, its settings and its storage. */
    @Benchmark
    public RawNode rawNodeNew() {
        return new RawNode(RaftConfig.builder(1).build(), new MemoryStorage(Membership.ofVoters(1)));
    }

    /** {@code Progress::default}: the leader's state for one follower. */
    @Benchmark
    public Progress progressDefault() {
        return new Progress(1, CONFIG.maxInflightAppends(), CONFIG.maxInflightBytes());
    }
}
