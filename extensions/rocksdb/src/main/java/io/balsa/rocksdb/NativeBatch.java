package io.balsa.rocksdb;

import java.nio.ByteBuffer;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatchWithIndex;

/** A batch, and the buffers through which a record gets into it. */
final class NativeBatch {
    final WriteBatchWithIndex changes = new WriteBatchWithIndex(true);
    private final ByteBuffer key = ByteBuffer.allocateDirect(Long.BYTES);
    private ByteBuffer value = ByteBuffer.allocateDirect(1 << 8);

    void putRecord(
            final ColumnFamilyHandle family,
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
        changes.put(family, key.clear().putLong(index).flip(), value.flip());
    }

    void close() {
        changes.close();
        BufferUtil.free(key);
        BufferUtil.free(value);
    }
}
