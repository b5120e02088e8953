package io.balsa.bench.jmh;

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

/**
 * Replicates an entry between the consensus cores of a cluster, which all run on one thread. The time counts from the proposal until all
 * cores have committed the entry. The score is per entry and includes the work of all replicas. {@link WholeClusterBenchmark} uses complete
 * nodes.
 *
 * <p>With 0 payload bytes, only the consensus cores run. They handle only indexes and terms. With a payload, each replica also stores the
 * bytes. The leader writes a frame with a checksum for each entry, and the followers check and copy the frame. In a real node, the log and
 * the network do this work.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ProposeCommitBenchmark {
    private static final int FEW = 16;
    private static final int MANY = 256;

    /** Number of members. */
    @Param({"1", "3", "5", "7"})
    public int size;

    /** Bytes of each entry's payload; 0 to run only the consensus cores. */
    @Param({"0", "16", "256", "4096", "65536"})
    public int payloadBytes;

    private InProcessGroup group;

    /** Starts the group and elects a leader. */
    @Setup
    public void start() {
        group = new InProcessGroup(size, payloadBytes, true);
    }

    /** Commits one entry at a time. */
    @Benchmark
    public long single() {
        return group.commit(1);
    }

    /** Sixteen entries per round. */
    @Benchmark
    @OperationsPerInvocation(FEW)
    public long batchOf16() {
        return commit(FEW);
    }

    /** 256 entries per round. */
    @Benchmark
    @OperationsPerInvocation(MANY)
    public long batchOf256() {
        return commit(MANY);
    }

    private long commit(final int entries) {
        long index;
        do {
            index = group.commit(entries);
        } while (Handicap.again());
        return index;
    }
}
