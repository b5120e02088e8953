package io.balsa.ranges.backup;

import io.balsa.disk.OwnerOnly;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/** One file of a backup. The description of the package shows its format. */
record BlockFile(Path path, long backupId, int part) {
    /** A block is restored by one transaction, so it must fit into one. */
    static final int MAX_BLOCK_BYTES = 512 << 10;

    private static final int MAGIC = 0x42524E47;
    private static final int FORMAT_VERSION = 1;
    private static final int HEADER_BYTES = 2 * Integer.BYTES;
    private static final int FRAME_BYTES = 2 * Integer.BYTES;

    private int checksum(final long blockNumber, final ByteBuffer content) {
        final CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES)
                .putLong(backupId)
                .putInt(part)
                .putLong(blockNumber)
                .flip());
        crc.update(content.duplicate());
        return (int) crc.getValue();
    }

    /** Passes each block on after its check. */
    void read(final Consumer<ByteBuffer> blocks) throws IOException {
        long offset = 0;
        try (DataInputStream in = new DataInputStream(Files.newInputStream(path))) {
            checkHeader(in.readInt(), in.readInt());
            offset = HEADER_BYTES;
            for (long number = 0; ; number++) {
                final int length = in.readInt();
                if (length < 0 || length > MAX_BLOCK_BYTES) {
                    throw damaged(offset, "a length of " + length);
                }
                final ByteBuffer content = ByteBuffer.allocate(length);
                in.readFully(content.array());
                if (in.readInt() != checksum(number, content)) {
                    throw damaged(offset, "a wrong checksum");
                }
                offset += FRAME_BYTES + length;
                if (length == 0) {
                    break;
                }
                blocks.accept(content);
            }
            if (in.read() >= 0) {
                throw damaged(offset, "bytes after the end");
            }
        } catch (final EOFException e) {
            throw damaged(offset, "an early end");
        } catch (final NoSuchFileException e) {
            throw damaged(0, "no such file");
        }
    }

    private void checkHeader(final int magic, final int version) throws IOException {
        if (magic != MAGIC) {
            throw damaged(0, "another kind of file");
        }
        if (version != FORMAT_VERSION) {
            throw new IOException("the backup has another format: file=" + path + ", version=" + version + ", expected="
                    + FORMAT_VERSION + "; use the release that has written it");
        }
    }

    private IOException damaged(final long offset, final String found) {
        return new IOException("the backup is damaged: file=" + path + ", offset=" + offset + ", found=" + found
                + "; copy the backup again, or use another one");
    }

    /** Creates the file, which must not exist. */
    final class Writer implements Closeable {
        private final FileChannel channel;
        private long blockCount;

        Writer() throws IOException {
            channel = OwnerOnly.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
        }

        void append(final ByteBuffer content) throws IOException {
            final ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + FRAME_BYTES + content.remaining());
            if (blockCount == 0) {
                bytes.putInt(MAGIC).putInt(FORMAT_VERSION);
            }
            final int checksum = checksum(blockCount++, content);
            bytes.putInt(content.remaining()).put(content).putInt(checksum).flip();
            try {
                while (bytes.hasRemaining()) {
                    channel.write(bytes);
                }
            } catch (final IOException e) {
                throw new IOException(
                        "the backup cannot be written: file=" + path + ", cause=" + e + "; check its disk", e);
            }
        }

        /** Marks the file as complete, and syncs it. */
        void finish() throws IOException {
            append(ByteBuffer.allocate(0));
            channel.force(true);
        }

        @Override
        public void close() throws IOException {
            channel.close();
        }
    }
}
