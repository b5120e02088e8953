package io.balsa.snapshot;

import io.balsa.disk.ReadOnlyFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Shows a snapshot and its folder as one packed file, which a client can download. Reading from start to end is fastest.
 *
 * <p>Threading: one thread, which does blocking disk I/O. Ownership: closes the reader. Errors: {@link StorageException} for damage.
 */
final class PackedView implements ReadOnlyFile {
    private final SnapshotReader reader;
    private int number;
    private long partOffset;
    private @Nullable DirectBuffer part;

    PackedView(final SnapshotReader reader) {
        this.reader = reader;
    }

    @Override
    public Path path() {
        return reader.file().path();
    }

    @Override
    public long size() {
        return reader.packedLength();
    }

    @Override
    public void read(final long position, final ByteBuffer destination) throws IOException {
        long next = position;
        while (destination.hasRemaining()) {
            seek(next);
            if (part == null) {
                part = reader.part(partNumber());
            }
            final int from = (int) (next - partOffset);
            final int length = Math.min(destination.remaining(), reader.partLength(partNumber()) - from);
            part.getBytes(from, destination, length);
            next += length;
        }
    }

    private void seek(final long position) throws IOException {
        if (position >= size()) {
            throw new IOException("the file ends too early: file=" + path() + ", offset=" + position);
        }
        if (position < partOffset) {
            number = 0;
            partOffset = 0;
            part = null;
        }
        while (position >= partOffset + reader.partLength(partNumber())) {
            partOffset += reader.partLength(partNumber());
            number++;
            part = null;
        }
    }

    /** Returns the number of the current part. The end record is repeated after the last piece. */
    private int partNumber() {
        return number < reader.partCount() ? number : reader.end().chunkCount() + 1;
    }

    @Override
    public void close() {
        reader.close();
    }
}
