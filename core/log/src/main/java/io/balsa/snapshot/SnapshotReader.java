package io.balsa.snapshot;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.StoredRecord;
import io.balsa.disk.Damage;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import io.balsa.disk.StorageException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.LongConsumer;
import org.agrona.BufferUtil;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a snapshot. It returns either the state from start to end, or single parts by number. All returned bytes were checked.
 *
 * <p>The caller has read the whole state when {@link #remaining} is 0. At the last chunk, the reader also verifies the combined checksum of
 * all parts. This check proves that all parts belong to the same file.
 *
 * <p>The reader does not map the file into memory. A mapping is limited to 2 GiB, and it has no advantage for bytes that are read only
 * once.
 *
 * <p>Threading: one thread, which does blocking disk I/O. Ownership: the result of {@link #part} is borrowed until the next call. Errors: a
 * {@link StorageException} that names file, offset, expected and found values.
 */
public final class SnapshotReader implements SnapshotSource, AutoCloseable {
    private final Disk disk;
    private final DiskFile file;
    private final SnapshotFile description;
    private final SnapshotShape shape;
    private final SnapshotEnd end;
    private final int headChecksum;
    private final int endChecksum;
    private final ByteBuffer bytes;
    private final UnsafeBuffer chunk;
    private final FrameChecksum checksum = new FrameChecksum();
    private final ChecksumChain chain = new ChecksumChain();
    private Runnable onProgress = () -> {};
    private int chunkNumber;
    private int position;
    private int limit;
    private long remaining;
    private volatile boolean closed;
    private boolean isFolderKept;
    private @Nullable List<ListedFile> listed;
    private @Nullable OpenFiles openFiles;

    private SnapshotReader(
            final Disk disk,
            final DiskFile file,
            final SnapshotHead head,
            final int headChecksum,
            final SnapshotShape shape,
            final SnapshotEnd end,
            final int endChecksum)
            throws IOException {
        this.disk = disk;
        this.file = file;
        this.description = new SnapshotFile(file.path(), head, head.hasFiles() ? file.size() : shape.fileLength());
        this.headChecksum = headChecksum;
        this.shape = shape;
        this.end = end;
        this.endChecksum = endChecksum;
        bytes = allocate(head.hasFiles() ? head.chunkLength() : (int) Math.min(head.chunkLength(), shape.fileLength()));
        chunk = new UnsafeBuffer(bytes);
        rewind();
    }

    /** Opens a file and checks its head and end. */
    public static SnapshotReader open(final Disk disk, final Path path) {
        final DiskFile opened;
        try {
            opened = disk.openToKeep(path);
        } catch (final IOException e) {
            throw StorageException.of("snapshot cannot be opened", path, e);
        }
        return of(disk, opened);
    }

    /** Creates a reader for an open file and checks its head and end. The reader closes the file. */
    public static SnapshotReader of(final Disk disk, final DiskFile file) {
        boolean done = false;
        try {
            final SnapshotReader reader = open(disk, file);
            done = true;
            return reader;
        } catch (final IOException e) {
            throw Damage.unreadable(file.path(), e);
        } finally {
            if (!done) {
                closeQuietly(file);
            }
        }
    }

    private static SnapshotReader open(final Disk disk, final DiskFile file) throws IOException {
        final long length = file.size();
        final StoredRecord record = new StoredRecord();
        if (length >= 2L * StoredRecord.LENGTH) {
            file.read(0, record.bytes());
        }
        if (!SnapshotShape.isFileLength(length)
                && !(SnapshotHead.isIn(record)
                        && SnapshotHead.decode(record, file.path()).hasFiles())) {
            throw Damage.at(file.path(), length, "a snapshot of two or more complete sectors", length + " bytes");
        }
        final SnapshotHead head = SnapshotHead.decode(record, file.path());
        final int headChecksum = SnapshotHead.checksum(record);
        final long endOffset = length - StoredRecord.LENGTH;
        file.read(endOffset, record.bytes());
        final SnapshotEnd end = SnapshotEnd.decode(record);
        if (end == null) {
            throw Damage.at(file.path(), endOffset, "the end of a snapshot", "bytes with a wrong checksum");
        }
        final SnapshotShape shape = head.hasFiles()
                ? SnapshotShape.ofContent(end.contentLength(), head.chunkLength())
                : new SnapshotShape(length, head.chunkLength());
        if (!end.belongsTo(head, shape) || Math.max(end.contentLength(), shape.fileLength()) > length) {
            throw Damage.at(file.path(), endOffset, "the end of " + head + " in " + shape, end.toString());
        }
        return new SnapshotReader(disk, file, head, headChecksum, shape, end, SnapshotHead.checksum(record));
    }

    private static ByteBuffer allocate(final int length) {
        try {
            return ByteBuffer.allocateDirect(length);
        } catch (final OutOfMemoryError e) {
            // Only the direct memory is used up, not the heap. So report a normal read failure.
            throw new StorageException(
                    "too little direct memory to read a snapshot: bytes=" + length
                            + "; start Java with a higher -XX:MaxDirectMemorySize",
                    e);
        }
    }

    /** Returns the head of the snapshot. */
    public SnapshotHead head() {
        return description.head();
    }

    /** Returns the description of the file. */
    public SnapshotFile file() {
        return description;
    }

    /** Returns the folder with the files of the snapshot. Only a snapshot in a data directory has one. */
    public Path folder() {
        return SnapshotNames.folderOf(file.path(), files());
    }

    /** Moves to the first byte after the list of files, if the snapshot has one. */
    public void skipFileList() {
        rewind();
        listed = head().hasFiles() ? FileList.read(this, description) : List.of();
    }

    /** Returns the list of files. The first call moves the read position. */
    List<ListedFile> files() {
        if (listed == null) {
            skipFileList();
        }
        return Objects.requireNonNull(listed);
    }

    /** Declares that the folder stays until this reader is closed. */
    void onFolderKept() {
        isFolderKept = true;
    }

    /** Opens the listed files if necessary, and checks their lengths. */
    OpenFiles openFiles() {
        if (openFiles == null) {
            final long length = description.length();
            if (!head().hasFiles()) {
                openFiles = OpenFiles.packedIn(file, length, List.of());
            } else if (length == shape.fileLength()) {
                openFiles = OpenFiles.inFolder(disk, folder(), files(), isFolderKept);
            } else if (length == packedLength()) {
                readPart(shape.endPart());
                openFiles = OpenFiles.packedIn(file, shape.fileLength(), files());
            } else {
                throw Damage.at(file.path(), length, packedLength() + " bytes", length + " bytes");
            }
        }
        return openFiles;
    }

    /** Returns the length of the snapshot as one file, as in a backup. */
    public long packedLength() {
        return shape.fileLength() + (head().hasFiles() ? FileList.bytesOf(files()) + StoredRecord.LENGTH : 0);
    }

    /** Reads and checks a piece of the listed files. The buffer is borrowed until the next call. */
    ByteBuffer piece(final int number) {
        openFiles().read(number, bytes);
        return bytes;
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public long remaining() {
        return remaining;
    }

    @Override
    public void read(final MutableDirectBuffer target, final int offset, final int length) {
        if (length > remaining) {
            throw new StorageException(
                    "snapshot contains less data than the state machine expects: file=" + file.path() + ", expected="
                            + length + " bytes more, found=" + remaining
                            + "; load it with the version of the state machine that wrote it");
        }
        int done = 0;
        while (done < length) {
            if (position == limit) {
                nextChunk();
            }
            final int count = Math.min(limit - position, length - done);
            target.putBytes(offset + done, chunk, position, count);
            position += count;
            remaining -= count;
            done += count;
        }
    }

    /** Reads and checks the whole snapshot, with its files. The next read then starts from the beginning. */
    public void verify() {
        verify(bytes -> {});
    }

    /**
     * Same as {@link #verify()}, with a progress listener.
     *
     * @param progress receives the number of bytes of each checked chunk
     */
    public void verify(final LongConsumer progress) {
        verifyChunks(progress);
        for (int number = 0; number < openFiles().pieceCount(); number++) {
            progress.accept(piece(number).remaining());
        }
    }

    /** Same as {@link #verify(LongConsumer)}, but checks only the lengths of the listed files. */
    void verifyChunks(final LongConsumer progress) {
        openFiles();
        rewind();
        while (chunkNumber < shape.chunkCount()) {
            nextChunk();
            progress.accept(shape.length(chunkNumber));
        }
        rewind();
    }

    /** Moves back to the first byte of the state. */
    public void rewind() {
        remaining = end.contentLength();
        chunkNumber = 0;
        position = 0;
        limit = 0;
        chain.restart();
        chain.add(headChecksum);
        if (shape.chunkCount() == 0) {
            requireChecksum(chain.value());
        }
    }

    /** Returns the number of parts: head, chunks, end, and the pieces of the listed files. */
    public int partCount() {
        return shape.partCount() + openFiles().pieceCount();
    }

    /**
     * Returns the length of a part in bytes.
     *
     * @param number number of the part, from 0 to {@link #partCount} exclusive
     */
    public int partLength(final int number) {
        return number < shape.partCount() ? shape.length(number) : openFiles().lengthOf(number - shape.partCount());
    }

    /**
     * Reads and checks a part. The part starts at offset 0 of the returned buffer. This call resets the read position to the first byte of
     * the state.
     *
     * @param number number of the part, from 0 to {@link #partCount} exclusive
     */
    public DirectBuffer part(final int number) {
        if (number < 0 || number >= partCount()) {
            throw new IllegalArgumentException(
                    "no such part: number=" + number + ", partCount=" + partCount() + ", file=" + file.path());
        }
        rewind();
        if (number < shape.partCount()) {
            readPart(number);
        } else {
            piece(number - shape.partCount());
        }
        return chunk;
    }

    /** Returns the checksum of the head. */
    int headChecksum() {
        return headChecksum;
    }

    /** Returns the record at the end of the file. */
    SnapshotEnd end() {
        return end;
    }

    /**
     * Sets an action that runs before each further chunk is read.
     *
     * @hidden only the node uses it
     */
    public void onProgress(final Runnable action) {
        onProgress = action;
    }

    private void nextChunk() {
        onProgress.run();
        chunkNumber++;
        readPart(chunkNumber);
        chain.add(ChunkLayout.checksum(chunk));
        position = ChunkLayout.HEADER_LENGTH;
        limit = ChunkLayout.length(chunk);
        if (chunkNumber == shape.chunkCount()) {
            requireChecksum(chain.value());
        }
    }

    private void readPart(final int number) {
        if (closed) {
            throw new IllegalStateException("snapshot reader is closed: file=" + file.path());
        }
        try {
            file.read(shape.offset(number), bytes.clear().limit(shape.length(number)));
        } catch (final IOException e) {
            throw Damage.unreadable(file.path(), e);
        }
        final String fault = faultOf(number);
        if (fault != null) {
            final String expected =
                    "part " + number + " of the snapshot of index " + head().index() + ", term " + head().term();
            throw Damage.at(file.path(), shape.offset(number), expected, fault);
        }
    }

    private @Nullable String faultOf(final int number) {
        if (shape.isChunk(number)) {
            return ChunkLayout.faultOf(chunk, number, head(), shape, checksum);
        }
        final int expected = number == 0 ? headChecksum : endChecksum;
        return SnapshotHead.isRecord(chunk, expected, checksum) ? null : "bytes with a wrong checksum";
    }

    /** Verifies the checksum over all parts. This detects a mix of valid parts from different files. */
    void requireChecksum(final int ofAllParts) {
        if (ofAllParts != end.checksum()) {
            throw Damage.at(
                    file.path(),
                    shape.offset(shape.endPart()),
                    "the combined checksum " + Integer.toHexString(end.checksum()),
                    Integer.toHexString(ofAllParts));
        }
    }

    @SuppressWarnings("EmptyCatch")
    private static void closeQuietly(final DiskFile file) {
        try {
            file.close();
        } catch (final IOException e) {
            // Ignore this error: the caller gets the exception that says why the file cannot be used.
        }
    }

    /** Closes the file and releases the memory. After that, nothing can be read. */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        remaining = 0;
        chunk.wrap(0, 0);
        BufferUtil.free(bytes);
        CloseHelper.close(openFiles);
        try {
            file.close();
        } catch (final IOException e) {
            throw StorageException.of("snapshot cannot be closed", file.path(), e);
        }
    }
}
