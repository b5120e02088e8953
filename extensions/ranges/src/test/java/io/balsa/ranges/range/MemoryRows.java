package io.balsa.ranges.range;

import io.balsa.ranges.protocol.In;
import io.balsa.ranges.protocol.Key;
import io.balsa.ranges.protocol.Out;
import io.balsa.ranges.protocol.Span;
import io.balsa.rocksdb.Batch;
import io.balsa.rocksdb.Cursor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** The rows of a range in memory. */
public final class MemoryRows implements Batch {
    private final NavigableMap<byte[], byte[]> rows = new TreeMap<>(Arrays::compareUnsigned);
    private final BiConsumer<Integer, MemoryRows> onSplit;
    private final Map<Integer, MemoryRows> children = new TreeMap<>();
    private long moves;
    private long lookups;
    private long mostBytesAtOnce;

    /** @param onSplit gets the id and the rows of each child */
    public MemoryRows(final BiConsumer<Integer, MemoryRows> onSplit) {
        this.onSplit = onSplit;
    }

    /** Returns how often a cursor has moved. */
    long moves() {
        return moves;
    }

    long lookups() {
        return lookups;
    }

    /** Returns the length of the longest result of {@link #getAll}. */
    long mostBytesAtOnce() {
        return mostBytesAtOnce;
    }

    public byte[] encode() {
        return new Out()
                .list(rows.entrySet(), (out, row) -> out.bytes(row.getKey()).bytes(row.getValue()))
                .toBytes();
    }

    public void load(final byte[] encoded) {
        rows.clear();
        new In(encoded).list(in -> rows.put(in.bytes(), in.bytes()));
    }

    /** Returns the bytes of the keys and their versions. */
    public long dataBytes() {
        return between(new byte[] {Layout.LIVE}, new byte[] {Layout.REWRITTEN}).entrySet().stream()
                .mapToLong(row -> row.getKey().length + row.getValue().length)
                .sum();
    }

    /** Returns whether the area of rewritten keys has exactly the keys that it should. */
    public boolean listsRewrittenKeys(final Head head) {
        final Clears clears = Clears.load(this);
        final List<Key> expected = new ArrayList<>();
        Rows.visitTops(
                this,
                Layout.LIVE,
                Span.ALL,
                false,
                top -> !head.hasFormatThree() || !clears.isRewritten(top) || expected.add(top.key()));
        return expected.equals(between(new byte[] {Layout.REWRITTEN}, null).keySet().stream()
                .map(Layout::keyOf)
                .toList());
    }

    private NavigableMap<byte[], byte[]> between(final byte[] from, final byte[] until) {
        return until == null ? rows.tailMap(from, true) : rows.subMap(from, true, until, false);
    }

    @Override
    public byte[] get(final byte[] key) {
        lookups++;
        return rows.get(key);
    }

    @Override
    public List<byte[]> getAll(final List<byte[]> keys, final long maxBytes) {
        final List<byte[]> values = Batch.super.getAll(keys, maxBytes);
        long bytes = 0;
        for (final byte[] value : values) {
            bytes += value == null ? 0 : value.length;
        }
        mostBytesAtOnce = Math.max(mostBytesAtOnce, bytes);
        return values;
    }

    @Override
    public List<Map.Entry<byte[], byte[]>> scan(final byte[] from, final byte[] untilExclusive, final int limit) {
        return between(from, untilExclusive).entrySet().stream()
                .limit(limit)
                .map(row -> Map.entry(row.getKey(), row.getValue()))
                .toList();
    }

    @Override
    public <T> T withCursor(final byte[] from, final byte[] untilExclusive, final Function<Cursor, T> reader) {
        return reader.apply(new MapCursor(between(from, untilExclusive)));
    }

    @Override
    public void put(final byte[] key, final byte[] value) {
        rows.put(key, value);
    }

    @Override
    public void delete(final byte[] key) {
        rows.remove(key);
    }

    @Override
    public void split(
            final int groupId,
            final byte[] from,
            final byte[] untilExclusive,
            final List<Map.Entry<byte[], byte[]>> extraKeys,
            final long... timerIds) {
        final MemoryRows child = children.computeIfAbsent(groupId, any -> new MemoryRows(onSplit));
        child.rows.putAll(between(from, untilExclusive));
        extraKeys.forEach(row -> child.put(row.getKey(), row.getValue()));
        between(from, untilExclusive).clear();
        if (from[0] == Layout.REWRITTEN) {
            onSplit.accept(groupId, children.remove(groupId));
        }
    }

    @Override
    public long timeMs() {
        throw new AssertionError("a range must not read a clock");
    }

    @Override
    public void schedule(final long timerId, final long timeMs) {
        throw new AssertionError("a range has no timers");
    }

    @Override
    public void cancel(final long timerId) {
        throw new AssertionError("a range has no timers");
    }

    @Override
    public void send(final long sessionId, final byte[] event) {
        throw new AssertionError("a range sends no events");
    }

    private final class MapCursor implements Cursor {
        private final NavigableMap<byte[], byte[]> rows;
        private Map.Entry<byte[], byte[]> row;

        MapCursor(final NavigableMap<byte[], byte[]> rows) {
            this.rows = rows;
        }

        private boolean moveTo(final Map.Entry<byte[], byte[]> found) {
            moves++;
            row = found;
            return found != null;
        }

        @Override
        public boolean seek(final byte[] key) {
            return moveTo(rows.ceilingEntry(key));
        }

        @Override
        public boolean seekBefore(final byte[] key) {
            return moveTo(key == null ? rows.lastEntry() : rows.lowerEntry(key));
        }

        @Override
        public boolean next() {
            return moveTo(rows.higherEntry(key()));
        }

        @Override
        public boolean previous() {
            return seekBefore(key());
        }

        @Override
        public byte[] key() {
            return row.getKey();
        }

        @Override
        public byte[] value() {
            return row.getValue();
        }
    }
}
