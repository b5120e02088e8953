package io.balsa.bench.jmh;

import io.balsa.bench.log.BenchLog;
import io.balsa.codec.EntryFrame;
import io.balsa.log.format.LogConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
import org.agrona.BufferUtil;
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
 * Measures how long it takes to open a log, for several lengths of the log. Opening reads and checks the whole log. For
 * comparison, a loop reads the same files and computes a checksum for each entry. All data is in the page cache.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class LogRecoveryBenchmark {
    private static final int PAGE_LENGTH = 4096;

    private final CRC32C crc = new CRC32C();
    /**
     * The buffer starts at a page boundary, as in the log. Some processors copy pages four times slower if the target address is slightly
     * after a page boundary.
     */
    private final ByteBuffer image = BufferUtil.allocateDirectAligned(LogConfig.DEFAULT_SEGMENT_BYTES, PAGE_LENGTH);

    /** Length of the log, in full segments of 64 MiB. */
    @Param({"1", "4", "16"})
    private int segments;

    /** Length of a payload in bytes. */
    @Param({"16", "1024", "65536"})
    private int payloadLength;

    private BenchLog bench;
    private List<Path> files;

    /** Fills the segments. */
    @Setup
    public void fill() throws IOException {
        bench = new BenchLog(payloadLength);
        bench.fillSegments(segments);
        files = bench.fullSegments();
    }

    /** Closes the log. This is not measured. */
    @Setup(Level.Invocation)
    public void closeLog() {
        bench.closeLog();
    }

    /** Deletes all files. */
    @TearDown
    public void close() throws IOException {
        bench.close();
    }

    /** Opens the log as a node does at its start. */
    @Benchmark
    public long open() {
        bench.openLog();
        return bench.log().lastIndex();
    }

    /** Only reads the files and computes checksums. */
    @Benchmark
    public long readAndChecksum() throws IOException {
        long sum = 0;
        for (final Path file : files) {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
                image.clear();
                while (image.hasRemaining() && channel.read(image) >= 0) {
                    continue;
                }
            }
            sum += checksums();
        }
        return sum;
    }

    private long checksums() {
        final int stride = EntryFrame.alignedLength(payloadLength);
        long sum = 0;
        for (int end = stride; end <= image.capacity(); end += stride) {
            image.limit(end).position(end - stride);
            crc.reset();
            crc.update(image);
            sum += crc.getValue();
        }
        return sum;
    }
}
