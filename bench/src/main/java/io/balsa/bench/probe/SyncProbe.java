package io.balsa.bench.probe;

import io.balsa.compare.fork.LatencyHistogram;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.HdrHistogram.Histogram;

/**
 * Measures how long the disk needs to make 4 KiB durable. Like a log, the probe writes into a preallocated file and calls
 * {@code fdatasync}.
 *
 * <p>The file is written once in advance, so that no block is allocated and the size does not change during the measurement. Threading: one
 * thread per probe.
 */
public final class SyncProbe implements AutoCloseable {
    /** Bytes written per sync. */
    public static final int BLOCK_BYTES = 4096;

    private static final int FILE_BYTES = 4 << 20;

    private final Path file;
    private final FileChannel channel;
    private final ByteBuffer block = ByteBuffer.allocateDirect(BLOCK_BYTES);
    private long position;

    /**
     * Creates and preallocates the probe's file.
     *
     * @param directory directory on the disk to probe
     * @throws IOException if the file cannot be written
     */
    public SyncProbe(final Path directory) throws IOException {
        file = Files.createTempFile(directory, "sync-probe-", ".tmp");
        channel = FileChannel.open(file, StandardOpenOption.WRITE);
        for (int i = 0; i < BLOCK_BYTES; i++) {
            block.put(i, (byte) i);
        }
        while (position < FILE_BYTES) {
            writeBlock();
        }
        channel.force(true);
        position = 0;
    }

    /**
     * Writes one block and waits until it is durable.
     *
     * @return the duration in nanoseconds
     * @throws IOException if the disk fails
     */
    public long syncOnce() throws IOException {
        final long startNs = System.nanoTime();
        writeBlock();
        channel.force(false);
        return System.nanoTime() - startNs;
    }

    /**
     * Syncs repeatedly, without other writers on the disk.
     *
     * @param durationNs length of the measurement
     * @throws IOException if the disk fails
     */
    public static Histogram alone(final Path directory, final long durationNs) throws IOException {
        final Histogram latencies = LatencyHistogram.create();
        try (SyncProbe probe = new SyncProbe(directory)) {
            final long startNs = System.nanoTime();
            while (System.nanoTime() - startNs < durationNs) {
                LatencyHistogram.record(latencies, probe.syncOnce());
            }
        }
        return latencies;
    }

    private void writeBlock() throws IOException {
        block.clear();
        while (block.hasRemaining()) {
            position += channel.write(block, position % FILE_BYTES);
        }
    }

    @Override
    public void close() throws IOException {
        channel.close();
        Files.deleteIfExists(file);
    }
}
