package io.balsa.bench.jmh;

import io.balsa.bench.log.ReadComparison;
import io.balsa.log.format.LogConfig;
import java.io.IOException;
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
import org.openjdk.jmh.annotations.TearDown;

/**
 * Reads a segment of 64 MiB through a cursor, which checks every entry. For comparison, other benchmarks read the same memory without
 * parsing it. The unit is MiB per second, and all data is in the page cache. The scores of forks differ, because the kernel puts the file
 * into different physical memory each time. {@code scripts/bench log} avoids this noise, because it runs the whole comparison on a single
 * file.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
public class LogReadBenchmark {
    private static final int MEBIBYTES = LogConfig.DEFAULT_SEGMENT_BYTES >> 20;

    /** Length of a payload in bytes. */
    @Param({"16", "256", "4096", "65536"})
    private int payloadLength;

    private ReadComparison segment;

    /** Fills the segment. */
    @Setup
    public void open() throws IOException {
        segment = new ReadComparison(payloadLength);
    }

    /** Deletes the log. */
    @TearDown
    public void close() throws IOException {
        segment.close();
    }

    /** Reads the entries as the apply stage does: in order, with checksum verification, and without copying them. */
    @Benchmark
    @OperationsPerInvocation(MEBIBYTES)
    public long cursor() {
        return segment.readEntries();
    }

    /** Only reads the memory. The score is an upper limit for the speed of the cursor. */
    @Benchmark
    @OperationsPerInvocation(MEBIBYTES)
    public long sumOfLongs() {
        return segment.addLongs();
    }

    /** Only computes checksums. The score is an upper limit for the speed of the cursor. */
    @Benchmark
    @OperationsPerInvocation(MEBIBYTES)
    public long checksums() {
        return segment.makeChecksums();
    }
}
