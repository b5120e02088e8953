package io.balsa.rocksdb;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatchWithIndex;

/**
 * Lends native batches from the first change until the write. A batch never shrinks, so an idle group must not own one.
 *
 * <p>Threading: any thread.
 */
final class BatchPool implements AutoCloseable {
    private static final int MOST_KEPT = 8;

    private final ArrayDeque<Lent> free = new ArrayDeque<>(MOST_KEPT);
    private final long longestKeptBytes;

    /** @param keptBytes limit for the contents that the unused batches have had */
    BatchPool(final long keptBytes) {
        longestKeptBytes = keptBytes / MOST_KEPT;
    }

    synchronized Lent take() {
        return free.isEmpty() ? new Lent() : free.pop();
    }

    /** Takes a batch back, and discards its changes. */
    synchronized void release(final Lent batch, final long usedBytes) {
        if (usedBytes <= longestKeptBytes && free.size() < MOST_KEPT) {
            batch.changes.clear();
            free.push(batch);
        } else {
            batch.close();
        }
    }

    @Override
    public synchronized void close() {
        free.forEach(Lent::close);
        free.clear();
    }

    /** A batch, and the buffers through which a record gets into it. */
    static final class Lent {
        final WriteBatchWithIndex changes = new WriteBatchWithIndex(true);

        private final ByteBuffer key = ByteBuffer.allocateDirect(Integer.BYTES + Long.BYTES);
        private ByteBuffer value = ByteBuffer.allocateDirect(1 << 8);

        void putRecord(
                final ColumnFamilyHandle family,
                final byte[] prefix,
                final long index,
                final DirectBuffer record,
                final int offset,
                final int length)
                throws RocksDBException {
            if (value.capacity() < length) {
                final ByteBuffer shorter = value;
                value = ByteBuffer.allocateDirect(Math.max(length, 2 * shorter.capacity()));
                BufferUtil.free(shorter);
            }
            record.getBytes(offset, value.clear(), length);
            changes.put(family, key.clear().put(prefix).putLong(index).flip(), value.flip());
        }

        private void close() {
            changes.close();
            BufferUtil.free(key);
            BufferUtil.free(value);
        }
    }
}
