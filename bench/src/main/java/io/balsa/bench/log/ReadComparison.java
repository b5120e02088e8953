package io.balsa.bench.log;

import io.balsa.codec.EntryFrame;
import io.balsa.log.LogCursor;
import io.balsa.log.LogRange;
import io.balsa.log.format.LogConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;

/**
 * Reads a segment through a cursor, which checks every entry. Compares the speed with two loops that do not parse the segment. One loop
 * reads the same mapped memory as {@code long} values, and adds them up. The other loop computes a CRC32C for each entry.
 */
public final class ReadComparison implements AutoCloseable {
    private static final int ROUNDS = 40;
    private static final double NS_PER_US = 1e3;
    private static final double MEBIBYTES = LogConfig.DEFAULT_SEGMENT_BYTES >> 20;

    private final CRC32C crc = new CRC32C();
    private final LogRange range = new LogRange();
    private final BenchLog bench;
    private final ByteBuffer bytes;
    private final LogCursor cursor;
    private final int entries;
    private final int stride;
    private final int payloadLength;

    /**
     * Creates a full segment.
     *
     * @param payloadLength payload length of each entry in bytes
     * @throws IOException if the disk fails
     */
    public ReadComparison(final int payloadLength) throws IOException {
        this.payloadLength = payloadLength;
        stride = EntryFrame.alignedLength(payloadLength);
        bench = new BenchLog(payloadLength);
        bench.fillSegments(1);
        // The segment stays mapped until the "range" object is used for another call of map().
        entries = bench.log().map(1, Integer.MAX_VALUE, Integer.MAX_VALUE, range);
        bytes = range.bytes().duplicate().order(ByteOrder.nativeOrder());
        cursor = bench.log().newCursor();
    }

    /**
     * Runs the comparison and prints the results.
     *
     * @param output receives the lines of the result
     * @throws IOException never
     */
    public void run(final Consumer<String> output) throws IOException {
        final String size = String.format(Locale.ROOT, "%5d B, ", payloadLength);
        output.accept(Turns.run(ROUNDS, () -> usPerMib(this::readEntries), () -> usPerMib(this::addLongs))
                .report(size + "cursor compared with a loop that sums the bytes", "us/MiB"));
        output.accept(Turns.run(ROUNDS, () -> usPerMib(this::readEntries), () -> usPerMib(this::makeChecksums))
                .report(size + "cursor compared with a loop that computes CRC32C", "us/MiB"));
    }

    private static double usPerMib(final LongSupplier reader) {
        final long startNs = System.nanoTime();
        final long sum = reader.getAsLong();
        final long tookNs = System.nanoTime() - startNs;
        if (sum == 0) {
            throw new IllegalStateException("nothing was read: sum=0");
        }
        return tookNs / NS_PER_US / MEBIBYTES;
    }

    /** Reads all fields of the segment's entries. */
    public long readEntries() {
        final LogCursor entry = cursor;
        final int last = entries;
        long sum = 0;
        entry.seek(1);
        while (entry.next(last)) {
            sum += entry.index() + entry.term() + entry.type() + entry.payloadLength();
        }
        return sum;
    }

    /** Reads the bytes of the segment's entries as {@code long} values, and adds them up. */
    public long addLongs() {
        final int until = range.offset() + range.length();
        long sum = 0;
        for (int at = range.offset(); at < until; at += Long.BYTES) {
            sum += bytes.getLong(at);
        }
        return sum;
    }

    /**
     * Computes a CRC32C for every entry of the segment. The CRC32C covers all bytes of the entry except its checksum field. This method
     * does not compare the result with that field.
     */
    public long makeChecksums() {
        long sum = 0;
        for (int i = 1; i <= entries; i++) {
            final int end = range.offset() + i * stride;
            bytes.limit(end - Integer.BYTES).position(end - stride);
            crc.reset();
            crc.update(bytes);
            sum += crc.getValue();
        }
        bytes.clear();
        return sum;
    }

    @Override
    public void close() throws IOException {
        bench.close();
    }
}
