package io.balsa.bench.jmh;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * Counterpart of raft-rs's {@code RawNode::ready}. The benchmark of raft-rs uses a group with one member. After that member has appended
 * and committed 100 entries, the benchmark collects the pending work. In Balsa, {@link io.balsa.consensus.Raft#drain} collects the work.
 * The score also includes the earlier steps: proposing the entries, the first drain, and the acknowledgement of the write. Balsa has no
 * queue of messages, so this benchmark leaves out the messages that raft-rs collects.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class RaftRsReadyBenchmark {
    private static final int ENTRIES = 100;

    private InProcessGroup group;

    /** Elects the only member. */
    @Setup
    public void start() {
        group = new InProcessGroup(1, 0, false);
    }

    /** Proposes the entries and calls {@code drain} until they are committed. */
    @Benchmark
    public long ready() {
        return group.commit(ENTRIES);
    }
}
