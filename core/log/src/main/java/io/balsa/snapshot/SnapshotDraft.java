package io.balsa.snapshot;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.StoredRecord;
import io.balsa.disk.SnapshotRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Takes the content of a new snapshot. It stays in memory while it fits into a {@link SnapshotRecord}, and otherwise goes to a
 * {@link SnapshotWriter}. Threading, ownership and errors: as for that class.
 */
public final class SnapshotDraft implements SnapshotSink, AutoCloseable {
    private final SnapshotStore store;
    private final SnapshotHead head;
    /** The one chunk of a record, with room for its header. It grows by whole sectors. */
    private final UnsafeBuffer chunk = new UnsafeBuffer(new byte[StoredRecord.LENGTH]);

    private final int mostChunkBytes;
    private int used = ChunkLayout.HEADER_LENGTH;
    private @Nullable SnapshotWriter writer;

    /**
     * @param head see {@link SnapshotWriter#create}
     * @param recordBytes length of the longest record, 0 for a file in any case
     */
    public SnapshotDraft(final SnapshotStore store, final SnapshotHead head, final int recordBytes) throws IOException {
        this.store = store;
        this.head = head;
        // The head and the end take a sector each.
        mostChunkBytes = Math.min(head.chunkLength(), (recordBytes / StoredRecord.LENGTH - 2) * StoredRecord.LENGTH);
        if (mostChunkBytes <= 0 || head.hasFiles()) {
            file();
        }
    }

    /** Moves the content to a file if it is still in memory, and returns the file's writer. */
    public SnapshotWriter file() throws IOException {
        if (writer == null) {
            writer = SnapshotWriter.create(store, head);
            writer.write(chunk, ChunkLayout.HEADER_LENGTH, used - ChunkLayout.HEADER_LENGTH);
        }
        return writer;
    }

    /** See {@link SnapshotWriter#contentLength}. */
    public long contentLength() {
        return writer == null ? used - ChunkLayout.HEADER_LENGTH : writer.contentLength();
    }

    @Override
    public void write(final DirectBuffer buffer, final int offset, final int length) throws IOException {
        if (writer == null && length <= mostChunkBytes - used) {
            if (used + length > chunk.capacity()) {
                chunk.wrap(Arrays.copyOf(chunk.byteArray(), BitUtil.findNextPositivePowerOfTwo(used + length)));
            }
            chunk.putBytes(used, buffer, offset, length);
            used += length;
        } else {
            file().write(buffer, offset, length);
        }
    }

    /** Returns the complete snapshot for {@link SnapshotStore#tryPublish}, or null if the {@link #file} must be published instead. */
    public @Nullable SnapshotRecord toRecord() {
        if (writer != null) {
            return null;
        }
        final int chunkCount = contentLength() == 0 ? 0 : 1;
        final int partLength = chunkCount * BitUtil.align(used, StoredRecord.LENGTH);
        final ByteBuffer bytes = ByteBuffer.allocate(2 * StoredRecord.LENGTH + partLength);
        final ChecksumChain chain = new ChecksumChain();
        final StoredRecord first = new StoredRecord();
        head.encode(first);
        chain.add(SnapshotHead.checksum(first));
        bytes.put(first.bytes());
        if (chunkCount > 0) {
            ChunkLayout.seal(chunk, used, partLength, chunkCount, head, new FrameChecksum());
            chain.add(ChunkLayout.checksum(chunk));
            bytes.put(chunk.byteArray(), 0, partLength);
        }
        final StoredRecord last = new StoredRecord();
        new SnapshotEnd(head.index(), head.term(), chunkCount, chain.value(), contentLength()).encode(last);
        return new SnapshotRecord(
                head.index(), head.term(), bytes.put(last.bytes()).array());
    }

    @Override
    public void close() throws IOException {
        if (writer != null) {
            writer.close();
        }
    }
}
