package io.balsa.snapshot;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.StoredRecord;
import io.balsa.disk.Disk;
import io.balsa.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes a snapshot in chunks and publishes it when the state is complete.
 *
 * <p>Threading: one thread, which does blocking disk I/O. So it must not be the consensus thread. Ownership: buffers are borrowed for the
 * call. Writing a chunk allocates no memory.
 *
 * <p>Errors: after an {@link IOException}, the snapshot can no longer be published, and {@link #close} deletes the file.
 */
public final class SnapshotWriter implements SnapshotSink, AutoCloseable {
    /**
     * Number of bytes after which the file is synced. A sync of the log on the same device may have to wait for these bytes, so this number
     * must be small.
     */
    static final long FORCE_LENGTH = 1L << 20;

    private enum State {
        OPEN,
        FAILED,
        CLOSED
    }

    private final Disk disk;
    private final Path path;
    private final DiskFile file;
    private final SnapshotHead head;
    private final SnapshotStore store;
    private final ByteBuffer bytes;
    private final UnsafeBuffer chunk;
    private final FrameChecksum checksum = new FrameChecksum();
    private final ChecksumChain chain = new ChecksumChain();
    private SyncedFiles listed = SyncedFiles.NONE;
    private int chunkCount;
    private int used = ChunkLayout.HEADER_LENGTH;
    private long contentLength;
    private long fileLength;
    private long forcedLength;
    private State state = State.OPEN;

    private SnapshotWriter(
            final DiskFile file, final SnapshotHead head, final SnapshotStore store, final ByteBuffer bytes) {
        disk = store.disk();
        path = file.path();
        this.file = file;
        this.head = head;
        this.store = store;
        this.bytes = bytes;
        chunk = new UnsafeBuffer(bytes);
    }

    /**
     * Starts a new snapshot. The caller must publish or close it before it starts the next one.
     *
     * @param head result of {@link SnapshotStore#nextHead}, with a higher index than the newest snapshot
     */
    public static SnapshotWriter create(final SnapshotStore store, final SnapshotHead head) throws IOException {
        final ByteBuffer bytes = MemoryShortage.allocateTo("write", head.chunkLength());
        final SnapshotWriter writer = new SnapshotWriter(store.createFile(head), head, store, bytes);
        boolean done = false;
        try {
            writer.writeHead();
            done = true;
            return writer;
        } finally {
            if (!done) {
                writer.close();
            }
        }
    }

    /** Writes the list of a checkpoint's files, which must be the first content of a snapshot with files. */
    public void list(final CheckpointScan checkpoint) throws IOException {
        listed = checkpoint.result();
        FileList.write(listed.list(), this);
    }

    /** Returns the length of the state that was written so far, in bytes. */
    public long contentLength() {
        return contentLength;
    }

    @Override
    public void write(final DirectBuffer buffer, final int offset, final int length) throws IOException {
        requireOpen();
        int done = 0;
        while (done < length) {
            if (used == chunk.capacity()) {
                writeChunk();
            }
            final int part = Math.min(chunk.capacity() - used, length - done);
            chunk.putBytes(used, buffer, offset + done, part);
            used += part;
            done += part;
        }
        contentLength += length;
    }

    /**
     * Completes the snapshot: makes the file durable and publishes it as the newest snapshot.
     *
     * @return the newest snapshot; if a newer snapshot was received in the meantime, that one is returned, and this one is discarded
     * @throws IOException if the disk fails; if only an older file could not be deleted, this snapshot is published anyway
     */
    public SnapshotFile publish() throws IOException {
        requireOpen();
        if (used > ChunkLayout.HEADER_LENGTH) {
            writeChunk();
        }
        final StoredRecord record = new StoredRecord();
        new SnapshotEnd(head.index(), head.term(), chunkCount, chain.value(), contentLength).encode(record);
        write(record.bytes());
        force();
        file.close();
        state = State.FAILED;
        final SnapshotFile published = store.publish(path, head, fileLength, listed);
        free();
        return published;
    }

    private void writeHead() throws IOException {
        final StoredRecord record = new StoredRecord();
        head.encode(record);
        chain.add(SnapshotHead.checksum(record));
        write(record.bytes());
    }

    private void writeChunk() throws IOException {
        final int partLength = BitUtil.align(used, StoredRecord.LENGTH);
        chunkCount++;
        ChunkLayout.seal(chunk, used, partLength, chunkCount, head, checksum);
        chain.add(ChunkLayout.checksum(chunk));
        write(bytes.clear().limit(partLength));
        used = ChunkLayout.HEADER_LENGTH;
        if (fileLength - forcedLength >= FORCE_LENGTH) {
            force();
        }
    }

    private void write(final ByteBuffer part) throws IOException {
        final int length = part.remaining();
        state = State.FAILED;
        store.write(file, fileLength, part);
        state = State.OPEN;
        fileLength += length;
    }

    private void force() throws IOException {
        state = State.FAILED;
        file.force();
        state = State.OPEN;
        forcedLength = fileLength;
    }

    private void requireOpen() {
        if (state != State.OPEN) {
            throw new IllegalStateException("snapshot writer is " + state + ": file=" + path);
        }
    }

    private void free() {
        state = State.CLOSED;
        BufferUtil.free(bytes);
    }

    /** Discards the snapshot and deletes the file, unless the snapshot was published. */
    @Override
    public void close() throws IOException {
        if (state == State.CLOSED) {
            return;
        }
        free();
        file.close();
        if (disk.exists(path)) {
            disk.delete(path);
        }
    }
}
