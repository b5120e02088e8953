package io.balsa.bench.jmh;

import io.balsa.kv.KvStateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Cost of a put into the key-value store with its default settings. The benchmark has two variants: without a snapshot, and
 * with an open snapshot. With an open snapshot, the first write to each page copies the page.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class KvPutBenchmark {
    /**
     * Number of keys whose values are replaced in turn. 100,000 keys need thousands of pages, and the benchmark soon writes to all of them.
     * 1,000 keys fit into the processor's cache.
     */
    @Param({"1000", "100000"})
    private int entries;

    /** Whether a snapshot is open. If so, each iteration starts a new snapshot. */
    @Param({"none", "open"})
    private String snapshot;

    private final KvStateMachine machine = new KvStateMachine();
    private final KvPuts puts = new KvPuts();
    private @Nullable StateSnapshot view;
    private int number;

    /** Fills the store. */
    @Setup
    public void fill() {
        puts.useRevisions();
        for (int i = 0; i < entries; i++) {
            puts.apply(machine, i);
        }
    }

    /** Starts a snapshot if the parameter {@code snapshot} is {@code open}. */
    @Setup(Level.Iteration)
    public void begin() {
        if (snapshot.equals("open")) {
            view = machine.beginSnapshot();
        }
    }

    /** Ends the snapshot. */
    @TearDown(Level.Iteration)
    public void end() {
        final StateSnapshot opened = view;
        if (opened != null) {
            opened.close();
            view = null;
        }
    }

    /** Frees the store. */
    @TearDown
    public void close() {
        machine.close();
    }

    /** Replaces one value. */
    @Benchmark
    public long put() {
        long version;
        do {
            number = number == entries - 1 ? 0 : number + 1;
            version = puts.apply(machine, number);
        } while (Handicap.again());
        return version;
    }
}
