package io.balsa.apply.share;

import io.balsa.pool.BufferPool;
import io.balsa.pool.RecordQueue;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.PriorityQueue;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the waiting requests of each client in order, and gives all clients the same time of the state machine. This is start-time fair
 * queueing: the line that has had the least time goes next, and a new line begins just before the others.
 *
 * <p>Threading: one owner at a time. Allocates only when it has more lines, or longer ones, than before.
 */
public final class Lines {
    /** A new line gets this much time before the others continue. */
    private static final long HEAD_START_NS = 1_000_000;

    private static final long LEAST_COST_NS = 1_000;
    /** A client that gets no answer for this long needs another sign of progress. */
    private static final long LONG_WAIT_NS = 1_000_000_000;
    /** A line gets this much memory even if others have used the pool up. */
    private static final int GUARANTEED_BYTES = 1024;
    /** A line may grow to this part of the free memory. Its buffer can be three times as long. */
    private static final int FREE_PART = 4;

    /** The requests of one client. The accessors describe the oldest one. */
    public static final class Line implements Comparable<Line> {
        // Only for commands.
        public long connectionId;
        public long term;
        /** The highest sequence number that a command of the line acknowledges. */
        public long ackedSequence;
        /** The same, or more if the connection has begun later. */
        public long knownSequence;

        private final RecordQueue records;
        private long key;
        private long usedNs;
        private long servedNs;

        private Line(final BufferPool pool) {
            records = new RecordQueue(pool);
        }

        /** Returns the id of the session or the connection. */
        public long key() {
            return key;
        }

        /** Returns the sequence number or the correlation id. */
        public long number() {
            return buffer().getLong(records.firstOffset(), ByteOrder.LITTLE_ENDIAN);
        }

        /** Returns the memory, which is valid until the line changes. */
        public UnsafeBuffer buffer() {
            return records.buffer();
        }

        /** Returns the offset in {@link #buffer}. */
        public int offset() {
            return records.firstOffset() + Long.BYTES;
        }

        /** Returns the length in bytes. */
        public int length() {
            return records.firstLength() - Long.BYTES;
        }

        @Override
        public int compareTo(final Line other) {
            return Long.compare(usedNs, other.usedNs);
        }
    }

    private final BufferPool pool;
    private final Long2ObjectHashMap<Line> byKey = new Long2ObjectHashMap<>();
    private final PriorityQueue<Line> turns = new PriorityQueue<>();
    private final ArrayDeque<Line> skipped = new ArrayDeque<>();
    private final ArrayDeque<Line> spare = new ArrayDeque<>();
    private final Runnable onLongWait;
    /** The time that a line has had if it has always been waiting. */
    private long fairNs;

    private int requestCount;

    /** @param onLongWait called when a line gets its turn after a long time */
    public Lines(final BufferPool pool, final Runnable onLongWait) {
        this.pool = pool;
        this.onLongWait = onLongWait;
    }

    /** Returns the number of lines. None is empty. */
    public int size() {
        return byKey.size();
    }

    /** Returns the number of requests in all lines. */
    public int requestCount() {
        return requestCount;
    }

    /** Returns the line of a client, or null. */
    public @Nullable Line find(final long key) {
        return requestCount == 0 ? null : byKey.get(key);
    }

    /** Copies a request to the end of its line. Returns null if that line has its share of the memory. */
    public @Nullable Line tryAdd(
            final long key,
            final long number,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final long nowNs) {
        Line line = find(key);
        final long freeBytes = pool.freeBytes();
        final long roomBytes = Math.max(GUARANTEED_BYTES, line == null ? freeBytes : freeBytes / FREE_PART);
        if (length + (line == null ? 0 : line.records.bytes()) > roomBytes) {
            return null;
        }
        if (line == null) {
            line = spare.isEmpty() ? new Line(pool) : spare.pop();
            line.key = key;
            line.ackedSequence = 0;
            line.usedNs = fairNs - HEAD_START_NS;
            line.servedNs = nowNs;
            byKey.put(key, line);
            turns.add(line);
        }
        final int at = line.records.claim(0, Long.BYTES + length);
        line.buffer().putLong(at, number, ByteOrder.LITTLE_ENDIAN);
        line.buffer().putBytes(at + Long.BYTES, buffer, offset, length);
        requestCount++;
        return line;
    }

    /** Returns the line whose turn it is, or null. */
    public @Nullable Line next() {
        return turns.peek();
    }

    /** Removes the oldest request of the {@link #next} line, and charges that line. A request that the service does not get costs 0. */
    public void remove(final long costNs, final long nowNs) {
        final Line line = turns.remove();
        if (nowNs - line.servedNs > LONG_WAIT_NS) {
            onLongWait.run();
        }
        line.servedNs = nowNs;
        fairNs = Math.max(fairNs, line.usedNs);
        line.usedNs = Math.max(line.usedNs, fairNs - HEAD_START_NS) + Math.max(LEAST_COST_NS, costNs);
        line.records.removeFirst();
        requestCount--;
        if (line.records.isEmpty()) {
            // Otherwise clients with one request at a time would always be new, and always go first.
            fairNs += Math.max(LEAST_COST_NS, costNs) / size();
            spare.push(byKey.remove(line.key));
        } else {
            turns.add(line);
        }
    }

    /** Leaves the {@link #next} line out until {@link #endSkips}. */
    public void skip() {
        skipped.push(turns.remove());
    }

    /** Lets all lines take turns again. */
    public void endSkips() {
        while (!skipped.isEmpty()) {
            turns.add(skipped.pop());
        }
    }

    /** Discards a line. */
    public void discard(final Line line) {
        for (; !line.records.isEmpty(); line.records.removeFirst()) {
            requestCount--;
        }
        turns.remove(line);
        spare.push(byKey.remove(line.key));
    }

    /** Discards all lines. */
    public void clear() {
        endSkips();
        while (!turns.isEmpty()) {
            discard(turns.element());
        }
    }
}
