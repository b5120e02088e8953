package io.balsa.bench.jmh;

import io.balsa.kv.KvStateMachine;
import io.balsa.statemachine.StateSnapshot;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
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
    /** Puts during one snapshot. The first puts cost the most, so their share must not depend on the length of an iteration. */
    private static final int PUTS_PER_SNAPSHOT = 1_000;

    /**
     * Number of keys whose values are replaced in turn. 100,000 keys need thousands of pages, and the benchmark soon writes to all of them.
     * 1,000 keys fit into the processor's cache.
     */
    @Param({"1000", "100000"})
    private int entries;

    /** Whether a snapshot is open. If so, the score includes its start and its end. */
    @Param({"none", "open"})
    private String snapshot;

    private final KvStateMachine machine = new KvStateMachine();
    private final KvPuts puts = new KvPuts();
    private @Nullable StateSnapshot view;
    private int number;
    private int putsInSnapshot;

    /** Fills the store. */
    @Setup
    public void fill() {
        puts.useRevisions();
        for (int i = 0; i < entries; i++) {
            puts.apply(machine, i);
        }
        view = snapshot.equals("open") ? machine.beginSnapshot() : null;
    }

    /** Frees the store. */
    @TearDown
    public void close() {
        CloseHelper.closeAll(view, machine);
    }

    /** Replaces one value. */
    @Benchmark
    public long put() {
        long version;
        do {
            if (view != null && ++putsInSnapshot == PUTS_PER_SNAPSHOT) {
                view.close();
                view = machine.beginSnapshot();
                putsInSnapshot = 0;
            }
            number = number == entries - 1 ? 0 : number + 1;
            version = puts.apply(machine, number);
        } while (Handicap.again());
        return version;
    }
}
