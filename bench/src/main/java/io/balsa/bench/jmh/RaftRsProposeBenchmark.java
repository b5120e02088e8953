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
 * Proposes entries to a leader that has no followers. {@link #leaderPropose} corresponds to raft-rs's
 * {@code leader_propose}: the consensus core handles the entry, and the entry's bytes are not copied. {@link #leaderCommit}
 * also runs the next steps up to the commit, and copies the bytes into a log.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class RaftRsProposeBenchmark {
    private static final int ENTRIES_TO_SETTLE = 1_024;

    /** Bytes of an entry. */
    @Param({"0", "32", "128", "512", "1024", "4096", "16384", "131072", "524288", "1048576"})
    public int bytes;

    private InProcessGroup group;
    private InProcessGroup copyingGroup;
    private final byte[][] log = new byte[ENTRIES_TO_SETTLE][];
    private byte[] value;

    /** Elects the only member of each group. */
    @Setup
    public void start() {
        group = new InProcessGroup(1, 0, false);
        copyingGroup = new InProcessGroup(1, bytes, false);
        value = new byte[bytes];
    }

    /** Proposes an entry. At regular intervals, this method also commits all proposed entries. The score includes that work. */
    @Benchmark
    public long leaderPropose() {
        final long index = group.propose(1);
        final int slot = (int) index & ENTRIES_TO_SETTLE - 1;
        log[slot] = value;
        if (slot == 0) {
            group.runUntilCommitted(index);
        }
        return index;
    }

    /** Proposes an entry, copies its bytes, drains the core and acknowledges the write, which commits the entry. */
    @Benchmark
    public long leaderCommit() {
        return copyingGroup.commit(1);
    }
}
