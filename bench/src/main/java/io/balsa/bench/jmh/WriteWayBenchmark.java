package io.balsa.bench.jmh;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.SplittableRandom;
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
 * Compares ways to write a preallocated file sequentially and durably, for several write sizes. {@link io.balsa.log} uses
 * {@link Way#WRITE}.
 *
 * <p>The file is in the temporary directory, {@code -Djava.io.tmpdir}. The setup writes the whole file once. So later writes allocate no block
 * and do not change the file's size. At the end of the file, writing continues at its start.
 */
@State(Scope.Thread)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
public class WriteWayBenchmark {
    private static final int FILE_BYTES = 64 << 20;
    private static final int LAYING_BYTES = 1 << 20;
    private static final long SEED = 42;

    /** How the bytes are written to the device. */
    public enum Way {
        /** A copy into a writable mapping, and {@code msync} of its pages. */
        MAPPED,
        /** {@code pwrite} into the page cache, and {@code fdatasync}. */
        WRITE,
        /** {@code pwrite} without the page cache, in whole blocks of the file system, and {@code fdatasync}. */
        DIRECT,
        /** Like {@code DIRECT}, but with {@code O_DSYNC}, which writes and syncs in one call. */
        DIRECT_DSYNC
    }

    /** The way of writing that is measured. */
    @Param
    private Way way;

    /** Bytes between two syncs. */
    @Param({"512", "4096", "65536", "1048576"})
    private int syncBytes;

    private Path path;
    private FileChannel channel;
    private MappedByteBuffer mapping;
    private ByteBuffer source;
    private int blockBytes;
    private int position;

    /** Creates and opens the file. */
    @Setup
    public void open() throws IOException {
        path = Files.createTempFile("balsa-write-way-", ".tmp");
        lay();
        blockBytes = Math.toIntExact(Files.getFileStore(path).getBlockSize());
        channel = FileChannel.open(path, options());
        mapping = channel.map(FileChannel.MapMode.READ_WRITE, 0, FILE_BYTES);
        final int length = Math.max(syncBytes, blockBytes);
        source = ByteBuffer.allocateDirect(length + blockBytes)
                .alignedSlice(blockBytes)
                .limit(length);
        fill(source.duplicate());
    }

    private Set<? extends OpenOption> options() throws IOException {
        return switch (way) {
            case MAPPED, WRITE -> Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE);
            case DIRECT -> Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, direct());
            case DIRECT_DSYNC ->
                Set.of(StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DSYNC, direct());
        };
    }

    /**
     * Returns the option for {@code O_DIRECT}. The method uses reflection, because the option's class is not part of Java's API, and recent
     * compilers warn about each direct use.
     */
    private static OpenOption direct() throws IOException {
        try {
            return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                    .getField("DIRECT")
                    .get(null);
        } catch (final ReflectiveOperationException e) {
            throw new IOException("this JVM cannot bypass the page cache: cause=" + e, e);
        }
    }

    private void lay() throws IOException {
        final ByteBuffer bytes = ByteBuffer.allocateDirect(LAYING_BYTES);
        fill(bytes.duplicate());
        try (FileChannel laid = FileChannel.open(path, StandardOpenOption.WRITE)) {
            for (long at = 0; at < FILE_BYTES; at += LAYING_BYTES) {
                laid.write(bytes.clear(), at);
            }
            laid.force(true);
        }
    }

    private static void fill(final ByteBuffer bytes) {
        final SplittableRandom random = new SplittableRandom(SEED);
        while (bytes.hasRemaining()) {
            bytes.put((byte) random.nextInt());
        }
    }

    /** Deletes the file. */
    @TearDown
    public void close() throws IOException {
        channel.close();
        Files.delete(path);
    }

    /** Writes {@code syncBytes} bytes at the current position, and makes them durable. */
    @Benchmark
    public void sync() throws IOException {
        switch (way) {
            case MAPPED -> {
                mapping.put(position, source, 0, syncBytes);
                mapping.force(position, syncBytes);
            }
            case WRITE -> {
                write(position, syncBytes);
                channel.force(false);
            }
            case DIRECT -> {
                writeBlocks();
                channel.force(false);
            }
            case DIRECT_DSYNC -> writeBlocks();
        }
        position = (position + syncBytes) % FILE_BYTES;
    }

    /** Writes complete blocks. If only a part of a block is new, the whole block is written. */
    private void writeBlocks() throws IOException {
        write(position / blockBytes * blockBytes, Math.max(syncBytes, blockBytes));
    }

    private void write(final int from, final int length) throws IOException {
        source.position(0).limit(length);
        int to = from;
        while (source.hasRemaining()) {
            to += channel.write(source, to);
        }
    }
}
