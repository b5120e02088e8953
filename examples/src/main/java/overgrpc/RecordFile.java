package overgrpc;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A file of records. Each write is atomic, and durable when it returns.
 *
 * <pre>
 *   | length: 4 bytes | CRC-32C of offset and content: 4 bytes | content |
 * </pre>
 *
 * <p>A crash can tear only the last record, because each record is synced before the next one starts. It cannot tear the first record,
 * which arrives by a rename. Later damage to the last record looks like a torn write.
 *
 * <p>After a failed write, the process must stop: a second sync could succeed although the kernel has dropped the data.
 */
final class RecordFile {
    private static final int HEADER_BYTES = 8;

    private final Path path;

    RecordFile(final Path path) {
        this.path = path.toAbsolutePath();
    }

    /**
     * Returns the records, without a torn one at the end. Call {@link #replace} before the next {@link #append}.
     *
     * @throws IOException if another record is damaged. Without that record, the node could forget a vote or a committed entry
     */
    List<ByteBuffer> read() throws IOException {
        final List<ByteBuffer> records = new ArrayList<>();
        if (Files.notExists(path)) {
            return records;
        }
        final ByteBuffer file = ByteBuffer.wrap(Files.readAllBytes(path));
        int offset = 0;
        for (ByteBuffer content = contentAt(file, 0); content != null; content = contentAt(file, offset)) {
            records.add(content);
            offset += HEADER_BYTES + content.remaining();
        }
        if (offset == 0 || IntStream.range(offset, file.limit()).anyMatch(later -> contentAt(file, later) != null)) {
            throw new IOException("the log is damaged: file=" + path + ", offset=" + offset
                    + "; this node must not rejoin with its old id");
        }
        return records;
    }

    void append(final byte[] content) throws IOException {
        try (FileChannel file = FileChannel.open(path, APPEND)) {
            write(file, content);
        }
    }

    /** Replaces all records with one. */
    void replace(final byte[] content) throws IOException {
        final Path next = path.resolveSibling(path.getFileName() + ".next");
        try (FileChannel file = FileChannel.open(next, CREATE, WRITE, TRUNCATE_EXISTING)) {
            write(file, content);
        }
        Files.move(next, path, StandardCopyOption.ATOMIC_MOVE);
        try (FileChannel directory = FileChannel.open(path.getParent(), READ)) {
            directory.force(true);
        }
    }

    private static void write(final FileChannel file, final byte[] content) throws IOException {
        final ByteBuffer record = ByteBuffer.allocate(HEADER_BYTES + content.length)
                .putInt(content.length)
                .putInt(checksum(file.size(), ByteBuffer.wrap(content)))
                .put(content)
                .flip();
        while (record.hasRemaining()) {
            file.write(record);
        }
        file.force(true);
    }

    private static @Nullable ByteBuffer contentAt(final ByteBuffer file, final int offset) {
        final int maxLength = file.limit() - offset - HEADER_BYTES;
        final int length = maxLength > 0 ? file.getInt(offset) : 0;
        if (length <= 0 || length > maxLength) {
            return null;
        }
        final ByteBuffer content = file.slice(offset + HEADER_BYTES, length);
        return checksum(offset, content) == file.getInt(offset + Integer.BYTES) ? content : null;
    }

    /** With the offset in the checksum, the copy of a record inside a command does not count as a record. */
    private static int checksum(final long offset, final ByteBuffer content) {
        final CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Long.BYTES).putLong(0, offset));
        crc.update(content.duplicate());
        return (int) crc.getValue();
    }
}
