package io.balsa.bench.jmh;

import io.balsa.consensus.raw.RawNode;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/** Proposes entries with a context of 8 bytes to a {@link RawNode} that leads alone. As in raft-rs, the node does not copy the bytes. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class RaftRsProposeBenchmark {
    private static final int ENTRIES = 4_096;

    /** Bytes of an entry. */
    @Param({"0", "32", "128", "512", "1024", "4096", "16384", "131072", "524288", "1048576"})
    public int bytes;

    private final byte[] context = new byte[8];
    private byte[] value;
    private RawGroup group;

    /** Creates the payload. */
    @Setup
    public void start() {
        value = new byte[bytes];
    }

    /** Elects a new leader, so that the log does not grow without bound. The score does not include this. */
    @Setup(Level.Invocation)
    public void elect() {
        group = new RawGroup(1);
    }

    /** {@code RawNode::leader_propose}: the entry waits for the next {@code ready}. */
    @Benchmark
    @OperationsPerInvocation(ENTRIES)
    public long leaderPropose() {
        long index = 0;
        for (int i = 0; i < ENTRIES; i++) {
            index = group.leader().propose(context, value);
        }
        return index;
    }

    /** Also stores, commits and applies each entry. raft-rs has no such benchmark. */
    @Benchmark
    @OperationsPerInvocation(ENTRIES)
    public long leaderCommit() {
        long appliedBytes = 0;
        for (int i = 0; i < ENTRIES; i++) {
            group.leader().propose(context, value);
            appliedBytes = group.settle();
        }
        return appliedBytes;
    }
}
