package io.balsa.bench.jmh;

import io.balsa.consensus.RaftConfig;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.raw.Entry;
import io.balsa.consensus.raw.MemoryStorage;
import io.balsa.consensus.raw.Message;
import io.balsa.consensus.raw.MessageType;
import io.balsa.consensus.raw.RawNode;
import io.balsa.consensus.raw.Ready;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.Blackhole;

/**
 * {@code RawNode::ready}: collects 100 stored and committed entries of 32 KiB, and 100 waiting messages. As in raft-rs, the score does not
 * include the preparation of the nodes. But it also lacks the time to free them, which raft-rs includes.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class RaftRsReadyBenchmark {
    private static final int COUNT = 100;
    private static final int NODES = 64;

    private final byte[] data = new byte[32 << 10];
    private final RawNode[] nodes = new RawNode[NODES];

    /** Prepares followers, whose messages are forwarded proposals. The benchmark of raft-rs puts empty messages into a leader's queue. */
    @Setup(Level.Invocation)
    public void prepare() {
        for (int n = 0; n < NODES; n++) {
            final MemoryStorage storage = new MemoryStorage(Membership.ofVoters(1, 2));
            final RawNode node = new RawNode(RaftConfig.builder(2).build(), storage);
            final List<Entry> entries = LongStream.rangeClosed(1, COUNT)
                    .mapToObj(index -> Entry.of(index, 1, data))
                    .toList();
            node.step(Message.builder(MessageType.APPEND)
                    .from(1)
                    .to(2)
                    .term(1)
                    .entries(entries)
                    .commit(COUNT)
                    .build());
            final Ready ready = node.ready();
            storage.save(ready);
            node.advance(ready);
            // The last message will be the acknowledgement.
            for (int i = 1; i < COUNT; i++) {
                node.propose(data);
            }
            nodes[n] = node;
        }
    }

    /** Collects the work of each node. */
    @Benchmark
    @OperationsPerInvocation(NODES)
    public void ready(final Blackhole hole) {
        for (final RawNode node : nodes) {
            final Ready ready = node.ready();
            if (ready.committedEntries().size() != COUNT || ready.messages().size() != COUNT) {
                throw new IllegalStateException("the batch lacks entries or messages: " + ready);
            }
            hole.consume(ready);
        }
    }
}
