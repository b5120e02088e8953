package io.balsa.bench.jmh;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * A round of ReadIndex between the consensus cores of a cluster, which all run on one thread. The reads are requested together and
 * confirmed by one heartbeat.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ReadIndexBenchmark {
    /** Number of members. */
    @Param({"1", "3", "5", "7"})
    public int size;

    /** Number of reads in a round. The score is for the whole round. */
    @Param({"1", "16", "256"})
    public int batch;

    private InProcessGroup group;

    /** Starts the group and elects a leader. */
    @Setup
    public void start() {
        group = new InProcessGroup(size, 0, false);
    }

    /** Requests reads, and runs until the leader may answer them. */
    @Benchmark
    public long round() {
        return group.read(batch);
    }
}
