package io.balsa.archive;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.StoredRecord;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Appends entries to a file of the archive. Readers see these entries only after {@link #commit}.
 *
 * <p>Threading: one owner. Errors: after an {@link IOException}, the caller must close the writer. A new writer continues after the last commit.
 */
final class EntryFileWriter implements AutoCloseable {
    private final DiskFile file;
    private final StoredRecord record = new StoredRecord();
    private final ByteBuffer markBytes = ByteBuffer.allocateDirect(TimeMark.LENGTH);
    private final UnsafeBuffer markBuffer = new UnsafeBuffer(markBytes);
    private final FrameChecksum checksum = new FrameChecksum();

    private EntryFileHead head;
    private long lengthBytes;
    private long lastIndex;
    private int lastSeal;

    /** Opens an existing file for appending. */
    EntryFileWriter(final Disk disk, final EntryFile existing) throws IOException {
        file = disk.open(existing.path());
        head = existing.head();
        lengthBytes = head.lengthBytes();
        lastIndex = head.lastIndex();
        lastSeal = head.lastSeal();
    }

    /** Creates a file without entries. */
    static EntryFile create(final Disk disk, final Path folder, final EntryFileHead head) throws IOException {
        final Path path = ArchiveNames.entries(folder, head.firstIndex());
        final Path unfinished = ArchiveNames.unfinished(path);
        final StoredRecord record = new StoredRecord();
        head.encode(record);
        try (DiskFile file = disk.create(unfinished)) {
            file.write(0, record.bytes());
            file.force();
        }
        disk.rename(unfinished, path);
        disk.syncDirectory(folder);
        return new EntryFile(path, head);
    }

    /** Appends the time mark for the next entries. */
    void mark(final TimeMark mark) throws IOException {
        mark.encode(markBuffer, checksum);
        write(markBytes.clear());
    }

    /** Appends the frames of the next entries. {@code index} and {@code seal} are the index and the checksum of the last of these entries. */
    void append(final ByteBuffer frames, final long index, final int seal) throws IOException {
        write(frames);
        lastIndex = index;
        lastSeal = seal;
    }

    private void write(final ByteBuffer bytes) throws IOException {
        final int length = bytes.remaining();
        file.write(lengthBytes, bytes);
        lengthBytes += length;
    }

    /**
     * Syncs the entries, and then writes and syncs the head with the new length. In the other order, a power cut could leave a head that
     * counts missing entries, and the file would look damaged.
     *
     * @return the file with its new head
     */
    EntryFile commit(final ArchiveOwner owner, final long completeMs) throws IOException {
        if (uncommittedBytes() > 0) {
            file.force();
        }
        head = new EntryFileHead(
                owner,
                head.firstIndex(),
                lastIndex,
                lastSeal,
                lengthBytes,
                head.createdMs(),
                Math.max(head.completeMs(), completeMs));
        head.encode(record);
        file.write(0, record.bytes());
        file.force();
        return new EntryFile(file.path(), head);
    }

    long lastIndex() {
        return lastIndex;
    }

    long lengthBytes() {
        return lengthBytes;
    }

    long uncommittedBytes() {
        return lengthBytes - head.lengthBytes();
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
