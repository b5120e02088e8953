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
 * Cost of one entry, from its proposal until all members have committed it. The setup is the same as in the benchmarks of other consensus
 * libraries: one thread does the work of all members, and copies the payload into each log.
 *
 * <p>There are no checksums, because those libraries have none in their core. {@link ProposeCommitBenchmark} includes checksums.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class ReplicatedEntryBenchmark {
    /** Entries in one invocation. The score is for one entry. */
    private static final int ENTRIES = 256;

    /** Number of members, bytes of payload, and entries per batch, separated by {@code x}. */
    @Param({"3x16Bx1", "3x256Bx1", "3x256Bx16", "3x256Bx256", "3x4096Bx256", "5x256Bx16"})
    public String shape;

    private InProcessGroup group;
    private int batch;

    /** Starts the group and elects a leader. */
    @Setup
    public void start() {
        final String[] parts = shape.split("x", 3);
        group = new InProcessGroup(
                Integer.parseInt(parts[0]), Integer.parseInt(parts[1].substring(0, parts[1].length() - 1)), false);
        batch = Integer.parseInt(parts[2]);
    }

    /** Commits entries, batch by batch. */
    @Benchmark
    @OperationsPerInvocation(ENTRIES)
    public long entry() {
        long index = 0;
        do {
            for (int done = 0; done < ENTRIES; done += batch) {
                index = group.commit(batch);
            }
        } while (Handicap.again());
        return index;
    }
}
