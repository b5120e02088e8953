package io.balsa.bench.jmh;

import io.balsa.bench.log.BenchLog;
import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.log.format.LogConfig;
import io.balsa.log.segment.SegmentedLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32C;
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
 * Measures how long the consensus thread needs to append an entry. An append writes the frame, copies the payload, computes the CRC32C and
 * records the position. For comparison, a second benchmark does only the copy and the CRC32C.
 *
 * <p>Nothing is written or synced, because that would measure the disk. When a half of the append buffer is full, the benchmark removes the buffered
 * entries from the log. So the log does not grow during the measurement. The benchmark fills the whole half even when the entries are
 * small. If it used only a part of it, that part would stay in the processor's cache. Both benchmarks process the same number of
 * bytes.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class LogAppendBenchmark {
    /** Entries in one invocation. The score is for one entry. */
    private static final int ENTRIES = 1000;

    private final CRC32C crc = new CRC32C();
    private final ByteBuffer copies = ByteBuffer.allocateDirect(LogConfig.DEFAULT_BUFFER_BYTES);
    private final ByteBuffer checked = copies.duplicate();

    /** Length of a payload in bytes. */
    @Param({"16", "256", "1024", "4096", "65536"})
    int payloadLength;

    private BenchLog bench;
    private ByteBuffer payload;
    private int stride;
    /** Number of entries that fit into a half of the append buffer. The log writes a half before it uses it again. */
    private int capacity;

    private int used;

    /** Opens an empty log in a temporary directory. */
    @Setup
    public void open() throws IOException {
        bench = new BenchLog(payloadLength);
        payload = bench.payload().byteBuffer();
        stride = EntryFrame.alignedLength(payloadLength);
        capacity = LogConfig.DEFAULT_BUFFER_BYTES / 2 / stride;
    }

    /** Deletes the log. */
    @TearDown
    public void close() throws IOException {
        bench.close();
    }

    /** Appends entries, and truncates the log when the buffer is full. */
    @Benchmark
    @OperationsPerInvocation(ENTRIES)
    public long append() {
        final SegmentedLog log = bench.log();
        do {
            for (int done = 0; done < ENTRIES; done++) {
                if (used == capacity) {
                    log.truncateSuffix(1);
                    used = 0;
                }
                log.append(++used, 1, EntryType.COMMAND, bench.payload(), 0, payloadLength);
            }
        } while (Handicap.again());
        return log.lastIndex();
    }

    /** Copies each payload to the position that it would have in the append buffer, and computes its checksum. */
    @Benchmark
    @OperationsPerInvocation(ENTRIES)
    public long copyAndChecksum() {
        long sum = 0;
        for (int done = 0; done < ENTRIES; done++) {
            used = used == capacity ? 0 : used;
            final int at = used++ * stride + EntryFrame.HEADER_LENGTH;
            copies.put(at, payload, 0, payloadLength);
            checked.limit(at + payloadLength).position(at);
            crc.reset();
            crc.update(checked);
            sum += crc.getValue();
        }
        return sum;
    }
}
