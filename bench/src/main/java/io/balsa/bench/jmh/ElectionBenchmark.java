package io.balsa.bench.jmh;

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

/**
 * Cost of an election between the consensus cores of a cluster, which all run on one thread. The time counts from the start of the campaign
 * until all members have committed the new leader's first entry.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ElectionBenchmark {
    /** Elections of one group. Each adds a term to the logs, so a group that lasted longer would have ever more terms to search. */
    private static final int ELECTIONS = 4_096;

    /** Number of members. */
    @Param({"1", "3", "5", "7"})
    public int size;

    /** Entries in each log before the first election. */
    @Param({"0", "100000"})
    public int logLength;

    private InProcessGroup group;

    /** Starts the group, and fills its logs. The score does not include this. */
    @Setup(Level.Invocation)
    public void start() {
        group = new InProcessGroup(size, 0, false);
        for (int entries = 0; entries < logLength; entries += 1_000) {
            group.commit(1_000);
        }
    }

    /** The leader steps down and is elected again in a new term. */
    @Benchmark
    @OperationsPerInvocation(ELECTIONS)
    public long election() {
        long term = 0;
        for (int i = 0; i < ELECTIONS; i++) {
            term = group.elect();
        }
        return term;
    }
}
