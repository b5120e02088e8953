package io.balsa.etcd.bolt;

import io.balsa.disk.FileDisk;
import io.balsa.disk.OwnerOnly;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * A temporary file that only its owner can read. On POSIX systems, it loses its name when it is opened, so a crash leaves nothing behind.
 *
 * <p>Threading: one thread at a time.
 */
public final class ScratchFile implements Closeable {
    /** The JDK copies each transfer through a direct buffer of the same length, and the thread then keeps that buffer. */
    private static final int PIECE_LENGTH = 64 << 10;

    private static final long CHECK_INTERVAL_BYTES = 4 << 20;

    private final Path folder;
    private final long spareBytes;
    private final FileChannel channel;
    private final LongSupplier freeBytes;
    private long length;
    private long checkedLength;

    /** @param spareBytes space that a large file leaves free on its disk, because the node's log may be on the same disk */
    public ScratchFile(final Path folder, final long spareBytes) throws IOException {
        this.folder = folder;
        this.spareBytes = spareBytes;
        freeBytes = new FileDisk().freeBytes(folder);
        channel = OwnerOnly.open(
                folder.resolve("balsa-etcd-" + UUID.randomUUID() + ".tmp"),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Returns the length in bytes. */
    public long length() {
        return length;
    }

    /** Returns exactly {@code count} bytes. */
    public byte[] read(final long offset, final int count) throws IOException {
        final byte[] bytes = new byte[count];
        int done = 0;
        while (done < count) {
            final int part = channel.read(piece(bytes, done), offset + done);
            if (part < 0) {
                throw new IOException("a temporary file is cut off: folder=" + folder + ", offset=" + (offset + done));
            }
            done += part;
        }
        return bytes;
    }

    void write(final long offset, final byte[] bytes) throws IOException {
        length = Math.max(length, offset + bytes.length);
        if (length - checkedLength > CHECK_INTERVAL_BYTES) {
            checkedLength = length;
            if (freeBytes.getAsLong() - bytes.length < spareBytes) {
                throw new IOException("the disk is nearly full: folder=" + folder + ", spareBytes=" + spareBytes);
            }
        }
        int done = 0;
        while (done < bytes.length) {
            done += channel.write(piece(bytes, done), offset + done);
        }
    }

    private static ByteBuffer piece(final byte[] bytes, final int offset) {
        return ByteBuffer.wrap(bytes, offset, Math.min(PIECE_LENGTH, bytes.length - offset));
    }

    /** Deletes the file. */
    @Override
    public void close() throws IOException {
        channel.close();
    }
}
