package io.balsa.rocksdb;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;

/** Reads the records of a state ahead. A start reads all of them in order, and an iterator costs as much as a hundred records. */
final class RecordReader {
    private static final int AHEAD_BYTES = 256 << 10;

    private final Engine engine;
    private final KeySpace space;
    private final Deque<Map.Entry<Long, byte[]>> ahead = new ArrayDeque<>(0);
    private long nextIndex;

    RecordReader(final Engine engine, final KeySpace space) {
        this.engine = engine;
        this.space = space;
    }

    /** Returns the first record at or above an index, or null. */
    byte @Nullable [] read(final long fromIndex) throws RocksDBException {
        if (fromIndex != nextIndex || ahead.isEmpty()) {
            fill(fromIndex);
        }
        final Map.Entry<Long, byte[]> first = ahead.poll();
        nextIndex = first == null ? 0 : first.getKey() + 1;
        return first == null ? null : first.getValue();
    }

    private void fill(final long fromIndex) throws RocksDBException {
        ahead.clear();
        try (Slice end = new Slice(space.ofRecord(Long.MAX_VALUE));
                ReadOptions range = new ReadOptions().setIterateUpperBound(end);
                RocksIterator records = engine.rocks.newIterator(engine.ofNode, range)) {
            records.seek(space.ofRecord(fromIndex));
            for (int bytes = 0; bytes < AHEAD_BYTES && records.isValid(); records.next()) {
                final byte[] key = records.key();
                final byte[] record = records.value();
                ahead.add(Map.entry(ByteBuffer.wrap(key).getLong(key.length - Long.BYTES), record));
                bytes += record.length + Changes.ENTRY_OVERHEAD_BYTES;
            }
            records.status();
        }
    }
}
