package io.balsa.bench.jmh;

import io.balsa.bench.log.BenchLog;
import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.RecoveredState;
import io.balsa.consensus.membership.Membership;
import io.balsa.network.NetworkCounters;
import io.balsa.network.PeerMessage;
import io.balsa.node.replica.peers.PeerDispatcher;
import io.balsa.node.replica.peers.PeerPublisher;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * A leader encodes an AppendEntries message and adds its checksum. A follower checks and decodes the message. The transport between them is
 * only a copy in memory. The follower already has the entries.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class PeerMessageBenchmark {
    private static final int LEADER = 1;
    private static final int FOLLOWER = 2;

    /** Bytes of each entry's payload. */
    @Param({"16", "256", "4096", "65536"})
    public int payloadBytes;

    /** Entries in a message. The score is for the whole message. */
    @Param({"0", "1", "16"})
    public int batch;

    private BenchLog sent;
    private BenchLog received;
    private PeerPublisher publisher;

    /** Fills the leader's log. */
    @Setup
    public void open() throws IOException {
        sent = new BenchLog(payloadBytes);
        received = new BenchLog(payloadBytes);
        for (int i = 0; i < batch; i++) {
            sent.append();
        }
        final Raft follower = new Raft(
                RaftConfig.builder(FOLLOWER).build(), RecoveredState.empty(Membership.ofVoters(LEADER, FOLLOWER)));
        final NetworkCounters counters = new NetworkCounters();
        final int maxAppendBytes = Math.max(1 << 12, 2 * batch * payloadBytes + (batch << 7));
        final int maxMessage =
                PeerMessage.maxAppendLength(maxAppendBytes, sent.log().maxPayloadLength());
        final NoSnapshots others = new NoSnapshots();
        final PeerDispatcher dispatcher = new PeerDispatcher(follower, received.log(), others, others, 0, counters);
        publisher =
                new PeerPublisher(new DirectTransport(LEADER, dispatcher, maxMessage), sent.log(), 0, maxAppendBytes);
    }

    /** Deletes the logs. */
    @TearDown
    public void close() throws IOException {
        sent.close();
        received.close();
    }

    /** Sends an AppendEntries message. With a batch of 0 entries, the message only asks the follower for an answer. */
    @Benchmark
    public long appendRequest() {
        final long taken = publisher.sendAppendRequest(FOLLOWER, 1, 0, 0, 1, batch, 0, 0);
        if (taken < 0) {
            throw new IllegalStateException("the message was rejected: result=" + taken);
        }
        return taken;
    }
}
