package io.balsa.compare.fork;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Group;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.infra.Blackhole;

/** Benchmarks that use the less common features of JMH. */
public class FeaturesBenchmark {
    /** Counters. One has the name of a profiler's result, and one stays 0. */
    @State(Scope.Thread)
    @AuxCounters(AuxCounters.Type.OPERATIONS)
    public static class Counts {
        public long queued;
        public long misses;
    }

    /** Work for exactly one batch. */
    @State(Scope.Thread)
    public static class Stock {
        private int left;

        @Setup(Level.Iteration)
        public void fill() {
            left = 100;
        }
    }

    /** Locks the file of {@code -Dfeatures.lock}. */
    @State(Scope.Thread)
    public static class Database {
        private FileChannel file;

        @Setup(Level.Invocation)
        public void open() throws IOException {
            if (file == null) {
                file = FileChannel.open(
                        Path.of(System.getProperty("features.lock")),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
                if (file.tryLock() == null) {
                    throw new IOException("the database is locked");
                }
            }
        }
    }

    @Benchmark
    @Group("both")
    public void read(final Counts counts) {
        counts.queued++;
    }

    @Benchmark
    @Group("both")
    public void write() {
        Blackhole.consumeCPU(100);
    }

    @Benchmark
    @BenchmarkMode(Mode.SingleShotTime)
    @Measurement(iterations = 2, batchSize = 100)
    public int drain(final Stock stock) {
        return 1 / stock.left--;
    }

    /** No turn holds a whole batch. The warm-up has no batches. */
    @Benchmark
    @Measurement(batchSize = 1_000_000_000)
    public long[] batch() {
        return new long[1_000];
    }

    @Benchmark
    public boolean query(final Database database) {
        return database.file.isOpen();
    }

    @Benchmark
    public void spawn(final Blackhole hole) throws InterruptedException {
        final Thread thread = new Thread(() -> hole.consume(new byte[100_000]));
        thread.start();
        thread.join();
    }
}
