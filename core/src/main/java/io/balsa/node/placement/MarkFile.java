package io.balsa.node.placement;

import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.PlacementMarks;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.WholeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.IntPredicate;
import java.util.zip.CRC32C;

/**
 * The {@link PlacementMarks} of this host, and the file {@code placement} in its data directory. A damaged file counts as empty, because
 * the other hosts have copies.
 *
 * <pre>
 *   | crc32c of the rest 4 | marks |
 * </pre>
 *
 * <p>Threading: the first loop. The worker writes the file.
 */
final class MarkFile {
    private static final int MAX_BYTES = Integer.BYTES + HostCall.MAX_COUNT * Long.BYTES;

    private final Disk disk;
    private final Path path;
    private final Executor worker;
    private PlacementMarks marks = PlacementMarks.NONE;
    private CompletableFuture<Void> written = CompletableFuture.completedFuture(null);

    MarkFile(final Disk disk, final Path directory, final Executor worker) {
        this.disk = disk;
        this.worker = worker;
        path = directory.resolve("placement");
        try {
            if (disk.exists(path)) {
                marks = read();
            }
        } catch (final IOException e) {
            Placement.LOGGER.log(
                    System.Logger.Level.WARNING,
                    "the other hosts must replace a file that cannot be read: file=" + path + ", cause=" + e);
        }
    }

    private PlacementMarks read() throws IOException {
        try (DiskFile file = disk.openToRead(path)) {
            final ByteBuffer in = ByteBuffer.allocateDirect((int) Math.min(file.size(), MAX_BYTES));
            file.read(0, in);
            final byte[] bytes = new byte[Math.max(0, in.capacity() - Integer.BYTES)];
            if (in.clear().remaining() < Integer.BYTES
                    || in.getInt() != checksumOf(in.slice().get(bytes).flip())) {
                throw new IOException("wrong checksum");
            }
            return PlacementMarks.decode(bytes);
        }
    }

    PlacementMarks get() {
        return marks;
    }

    /** The new marks count at once. The future completes when they are durable. After a failure, the next call writes them again. */
    CompletableFuture<Void> merge(final PlacementMarks other, final IntPredicate isKnown) {
        final PlacementMarks merged = marks.merge(other, isKnown);
        if (!merged.equals(marks) || written.isCompletedExceptionally()) {
            marks = merged;
            written = CompletableFuture.runAsync(() -> write(merged.encode()), worker);
        }
        return written;
    }

    private void write(final byte[] bytes) {
        final ByteBuffer out = ByteBuffer.allocateDirect(Integer.BYTES + bytes.length)
                .putInt(checksumOf(ByteBuffer.wrap(bytes)))
                .put(bytes);
        try {
            WholeFile.replace(disk, path, file -> file.write(0, out.flip()));
        } catch (final IOException e) {
            throw new UncheckedIOException(
                    "a restart of this host would undo the change: file=" + path + ", cause=" + e.getMessage()
                            + "; make room, and repeat it",
                    e);
        }
    }

    private static int checksumOf(final ByteBuffer bytes) {
        final CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return (int) checksum.getValue();
    }
}
