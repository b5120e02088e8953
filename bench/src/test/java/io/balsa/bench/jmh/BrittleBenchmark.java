package io.balsa.bench.jmh;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/** Works, throws, or ends its JVM. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class BrittleBenchmark {
    /** The behaviour. */
    @Param({"throws", "exits", "works"})
    public String behaviour;

    /** Only the requested values of this parameter may run. */
    @Param({"1", "2", "3"})
    public int size;

    private long count;

    @Benchmark
    public long run() {
        if (behaviour.equals("throws")) {
            throw new IllegalStateException("broken on purpose");
        }
        if (behaviour.equals("exits")) {
            Runtime.getRuntime().halt(7);
        }
        return ++count;
    }
}
