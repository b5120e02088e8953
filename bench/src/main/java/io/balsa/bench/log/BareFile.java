package io.balsa.bench.log;

import io.balsa.log.format.LogConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;

/**
 * A preallocated file with the length of a log segment. A minimal loop writes this file repeatedly from start to end. The benchmark
 * compares the speed of the log with the speed of that loop. Threading: one owner.
 */
final class BareFile implements AutoCloseable {
    private static final int FILE_BYTES = LogConfig.DEFAULT_SEGMENT_BYTES;
    /**
     * The file is first filled in blocks of this size, like the log's own files. The size matters, because the kernel caches a file in
     * blocks of the size that was used to write it.
     */
    private static final int LAYING_BYTES = 16 * 1024;

    private final TemporaryFolder folder = new TemporaryFolder("balsa-bench-bare-");
    private final FileChannel channel;
    /**
     * The bytes to write. Each write takes the next part of this buffer, as the log does with its append buffer. So the bytes are not
     * always in the L1 cache.
     */
    private final ByteBuffer source = ByteBuffer.allocateDirect(LogConfig.DEFAULT_BUFFER_BYTES);

    private long position;

    /** Creates a file of zeros in the temporary directory. */
    BareFile() throws IOException {
        channel = FileChannel.open(
                folder.path().resolve("bare"), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        for (int i = 0; i < source.capacity(); i++) {
            source.put(i, (byte) (31 * i));
        }
        for (long at = 0; at < FILE_BYTES; at += LAYING_BYTES) {
            write(at, LAYING_BYTES);
        }
        channel.force(true);
    }

    private void write(final long from, final int length) throws IOException {
        final int begin = source.limit() + length > source.capacity() ? 0 : source.limit();
        source.limit(begin + length).position(begin);
        long to = from;
        while (source.hasRemaining()) {
            to += channel.write(source, to);
        }
    }

    /** Writes {@code length} bytes at the current position, and syncs them. */
    void sync(final int length) throws IOException {
        if (position + length > FILE_BYTES) {
            position = 0;
        }
        write(position, length);
        channel.force(false);
        position += length;
    }

    @Override
    public void close() throws IOException {
        channel.close();
        folder.close();
    }
}
