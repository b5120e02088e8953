package io.balsa.rocksdb;

import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The spans of a {@link SharedDatabase} in which a cursor has found many tombstones, and no key. Each write keeps them exact.
 *
 * <p>RocksDB passes tombstones one by one until a compaction drops them. A queue makes new ones with each item, far too fast for compactions.
 *
 * <p>All keys are {@linkplain KeySpace#stored stored} ones. Threading: any thread, but one at a time for each group.
 */
final class EmptySpans {
    /** An entry of the map, and the headers of two arrays. */
    private static final int SPAN_BYTES = 96;

    /** The end of each span by its start. The spans do not touch. */
    private final NavigableMap<byte[], byte[]> ends = new TreeMap<>(Arrays::compareUnsigned);

    private final long maxBytes;
    private long bytes;

    EmptySpans(final long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** Returns the first span that ends above a key. */
    synchronized Map.@Nullable Entry<byte[], byte[]> ahead(final byte[] key) {
        final Map.Entry<byte[], byte[]> floor = ends.floorEntry(key);
        return floor != null && Arrays.compareUnsigned(key, floor.getValue()) < 0 ? floor : ends.higherEntry(key);
    }

    /** Returns the last span that begins below a key. */
    synchronized Map.@Nullable Entry<byte[], byte[]> behind(final byte[] key) {
        return ends.lowerEntry(key);
    }

    synchronized void add(final byte[] from, final byte[] until) {
        final Map.Entry<byte[], byte[]> lower = ends.floorEntry(from);
        final byte[] start =
                lower != null && Arrays.compareUnsigned(from, lower.getValue()) <= 0 ? lower.getKey() : from;
        final Map.Entry<byte[], byte[]> last = ends.floorEntry(until);
        final byte[] end = last != null && Arrays.compareUnsigned(until, last.getValue()) < 0 ? last.getValue() : until;
        remove(start, end);
        put(start, end);
    }

    /** Cuts a key with a value out of its span, or joins a deleted key with the spans beside it. */
    synchronized void onWrite(final byte[] key, final boolean isDeleted) {
        if (ends.isEmpty()) {
            return;
        }
        final byte[] next = KeySpace.after(key);
        final Map.Entry<byte[], byte[]> near = ends.floorEntry(isDeleted ? next : key);
        if (near != null && Arrays.compareUnsigned(isDeleted ? key : next, near.getValue()) <= 0) {
            if (isDeleted) {
                add(key, next);
            } else {
                remove(key, next);
            }
        }
    }

    /** Forgets that a span is empty. */
    synchronized void remove(final byte[] from, final byte[] until) {
        for (Map.Entry<byte[], byte[]> span = ahead(from);
                span != null && Arrays.compareUnsigned(span.getKey(), until) < 0;
                span = ahead(from)) {
            ends.remove(span.getKey());
            bytes -= bytesOf(span.getKey(), span.getValue());
            put(span.getKey(), from);
            put(until, span.getValue());
        }
    }

    /** At the limit, all spans go. Cursors find those again that still matter. */
    private void put(final byte[] from, final byte[] until) {
        if (Arrays.compareUnsigned(from, until) < 0) {
            if (bytes > maxBytes) {
                ends.clear();
                bytes = 0;
            }
            ends.put(from, until);
            bytes += bytesOf(from, until);
        }
    }

    private static long bytesOf(final byte[] from, final byte[] until) {
        return (long) SPAN_BYTES + from.length + until.length;
    }
}
