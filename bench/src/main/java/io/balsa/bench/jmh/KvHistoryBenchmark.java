package io.balsa.bench.jmh;

import io.balsa.kv.KvStateMachine;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.protocol.KvHistory;
import java.util.concurrent.TimeUnit;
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
 * Measures the extra cost of a plain put when the store keeps revisions and a history. Compare the scores of different {@code history}
 * values within one run.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class KvHistoryBenchmark {
    /** Number of keys whose values are replaced in turn. */
    @Param({"1000", "100000"})
    private int entries;

    /**
     * The setup of the store: "unknown" has no revisions, "none" has revisions but no history (the default), and "recent" has 16 MiB of
     * history.
     */
    @Param({"unknown", "none", "recent"})
    private String history;

    private final KvStateMachine machine = new KvStateMachine();
    private final KvPuts puts = new KvPuts();
    private int number;

    /** Fills the store and its history, so that each measured put also discards an old change. */
    @Setup
    public void fill() {
        if (!history.equals("unknown")) {
            puts.useRevisions();
        }
        if (history.equals("recent")) {
            puts.command(machine, KvHistory.limit(HistoryLimits.RECENT));
        }
        for (int i = 0; i < entries + HistoryLimits.RECENT.bytes() / KvPuts.VALUE_LENGTH; i++) {
            puts.apply(machine, i % entries);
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
