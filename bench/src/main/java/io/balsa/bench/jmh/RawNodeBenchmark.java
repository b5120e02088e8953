package io.balsa.bench.jmh;

import io.balsa.consensus.raw.RawNode;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Cost of one entry of 256 bytes through {@link RawNode}, from its proposal until three members have applied it. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class RawNodeBenchmark {
    private static final int ENTRIES = 256;

    /** Entries per round. */
    @Param({"1", "16", "256"})
    public int round;

    private final byte[] data = new byte[256];
    private final RawGroup group = new RawGroup(3);

    /** Commits entries, round by round. */
    @Benchmark
    @OperationsPerInvocation(ENTRIES)
    public long entry() {
        long appliedBytes = 0;
        for (int done = 0; done < ENTRIES; done += round) {
            for (int i = 0; i < round; i++) {
                group.leader().propose(data);
            }
            appliedBytes = group.settle();
        }
        return appliedBytes;
    }
}
