package io.balsa.node.placement;

import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.WholeFile;
import io.balsa.monitoring.Logs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * A file of which the other hosts have copies. So a damaged one counts as empty.
 *
 * <pre>
 *   | crc32c of the rest 4 | content |
 * </pre>
 *
 * <p>Threading: one caller at a time. The calls block.
 */
record CopiedFile(Disk disk, Path path) {
    private static final System.Logger LOGGER = Logs.named("io.balsa.node");

    private static final int MAX_BYTES = 256 << 20;

    byte[] read() {
        if (!disk.exists(path)) {
            return new byte[0];
        }
        try (DiskFile file = disk.openToRead(path)) {
            final ByteBuffer in = ByteBuffer.allocate((int) Math.min(file.size(), MAX_BYTES));
            file.read(0, in);
            if (in.clear().remaining() < Integer.BYTES || in.getInt() != checksumOf(in)) {
                throw new IOException("wrong checksum");
            }
            return Arrays.copyOfRange(in.array(), Integer.BYTES, in.capacity());
        } catch (final IOException e) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "the other hosts must replace a file that cannot be read: file=" + path + ", cause=" + e);
            return new byte[0];
        }
    }

    void write(final byte[] bytes) {
        final ByteBuffer out = ByteBuffer.allocate(Integer.BYTES + bytes.length)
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
