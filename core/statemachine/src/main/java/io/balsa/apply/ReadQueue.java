package io.balsa.apply;

import io.balsa.apply.progress.ApplyProgress;
import io.balsa.apply.progress.OpenWork;
import io.balsa.client.Deadlines;
import io.balsa.pool.BufferPool;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLongFieldUpdater;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Holds linearizable queries until they may be executed. Each query waits until a majority has confirmed that the
 * leader is still the leader. The query then waits until the state machine has applied all entries that were committed
 * when the query arrived (dissertation, section 6.4).
 *
 * <p>The queue is a ring of {@link ReadRecord}s, in the order of arrival. Queries of the same duty cycle may
 * have the same read id, and read ids never decrease. The outcome of a query (the index to wait for, or a rejection) is
 * written into the query's record, so outcomes need no further space. Each query leaves the queue exactly once: it is
 * executed or rejected.
 *
 * <p>With a pool, an empty queue has no ring. The producer replaces a full ring with a larger copy, in which each record keeps its position.
 * The consumer may still be reading the old ring, so that ring returns to the pool only in {@link #trim}.
 *
 * <p>Threading: one producer thread ({@link #offer}, {@link #onReady}, {@link #onRefused}, {@link #refuseBeyond}, {@link #refuseOverdue})
 * and one consumer thread ({@link #next}, the accessors, {@link #remove}), which may be the same. The producer owns {@code tail}. It
 * publishes records and outcomes with release stores, and the consumer reads them with acquire loads. The consumer owns {@code head} and
 * releases space with a release store. Ownership: an offered query is copied; {@link #buffer()} is borrowed until {@link #remove}.
 */
public final class ReadQueue {
    /** Reason for the rejection of a local query. */
    public static final String TOO_OLD =
            "the state of this node may be older than the query allows: the node either cannot reach the"
                    + " leader, or is loading a snapshot; ask another node, or wait for a leader";

    /** A queue gets a ring of this length, or room for one query, even if other groups have exhausted the pool. */
    private static final int GUARANTEED_BYTES = 1024;

    private static final AtomicLongFieldUpdater<ReadQueue> TAIL =
            AtomicLongFieldUpdater.newUpdater(ReadQueue.class, "tail");
    private static final AtomicLongFieldUpdater<ReadQueue> HEAD =
            AtomicLongFieldUpdater.newUpdater(ReadQueue.class, "head");

    private final @Nullable BufferPool pool;
    private @Nullable ApplyProgress progress;
    private volatile UnsafeBuffer ring;
    private @Nullable List<UnsafeBuffer> oldRings;

    /** The ring that contains the current record. Owned by the consumer. */
    private UnsafeBuffer currentRing = BufferPool.NONE;

    private final int capacity;
    private final int maxQueryLength;
    /** Position of the next record to write. Positions only increase; their low bits are the offset in the ring. */
    private volatile long tail;
    /** Position of the oldest record. */
    private volatile long head;

    /** Position of the oldest record without an outcome. Owned by the producer. */
    private long pendingPosition;
    /** Read id of the last offered query. Owned by the producer. */
    private long lastReadId;
    /** Value of {@link #lastReadId} at the last call of {@link #refuseOverdue}. */
    private long overdueReadId;

    /** Position of the current record; {@link #current} is its offset in the ring. The consumer owns both fields. */
    private long currentPosition;

    private int current;

    /**
     * Creates an empty queue.
     *
     * @param capacityBytes length of the ring, a power of two, at least {@link #minCapacity}
     * @param maxQueryLength maximum length of a query in bytes, at least 0
     */
    public ReadQueue(final int capacityBytes, final int maxQueryLength) {
        this(capacityBytes, maxQueryLength, null);
    }

    ReadQueue(final int capacityBytes, final int maxQueryLength, final @Nullable BufferPool pool) {
        if (!BitUtil.isPowerOfTwo(capacityBytes) || capacityBytes < minCapacity(maxQueryLength)) {
            throw new IllegalArgumentException("the capacity of the read queue must be a power of two,"
                    + " and must hold two queries of maximum length: capacityBytes=" + capacityBytes
                    + ", maxQueryLength=" + maxQueryLength
                    + "; give it at least "
                    + minCapacity(maxQueryLength) + " bytes");
        }
        this.pool = pool;
        ring = pool != null
                ? BufferPool.NONE
                : new UnsafeBuffer(BufferUtil.allocateDirectAligned(capacityBytes, BitUtil.CACHE_LINE_LENGTH));
        capacity = capacityBytes;
        this.maxQueryLength = maxQueryLength;
    }

    /**
     * Returns the smallest capacity that supports queries of up to {@code maxQueryLength} bytes. The capacity must be at least twice the
     * length of the longest record. A record does not wrap around the end of the ring, so the padding before a record may be nearly as long
     * as the record itself.
     *
     * @param maxQueryLength maximum length of a query in bytes, from 0 to 2^29 - 56
     */
    public static int minCapacity(final int maxQueryLength) {
        if (maxQueryLength < 0 || maxQueryLength > (1 << 29) - 56) {
            throw new IllegalArgumentException(
                    "the maximum query length is out of range: maxQueryLength=" + maxQueryLength);
        }
        return BitUtil.findNextPositivePowerOfTwo(2 * ReadRecord.alignedLength(maxQueryLength));
    }

    /** Makes each offer set the mark for queries. */
    void announceIn(final ApplyProgress ofConsumer) {
        progress = ofConsumer;
        if (!isEmpty()) {
            ofConsumer.mark(OpenWork.QUERIES);
        }
    }

    boolean isEmpty() {
        return head == tail;
    }

    /** Returns the position after the newest query. */
    long endPosition() {
        return tail;
    }

    /** Returns whether a query from before an {@link #endPosition} still waits. */
    boolean hasQueryBefore(final long position) {
        return head < position;
    }

    /**
     * Adds a query without a deadline.
     *
     * @param readId id of the read that the consensus core must confirm; must not be lower than the read id of the previous query
     * @return false if the queue is full; the caller may try again after some queries were executed
     * @throws IllegalArgumentException if the query is too long, or if the read id decreases
     */
    public boolean offer(
            final long readId,
            final long connectionId,
            final long correlationId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return offer(readId, connectionId, correlationId, Deadlines.NONE, buffer, offset, length);
    }

    /** Adds a query, which the consumer may refuse if its answer would come after a {@linkplain Deadlines deadline}. */
    public boolean offer(
            final long readId,
            final long connectionId,
            final long correlationId,
            final long deadlineNs,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return offer(ReadRecord.QUERY, readId, connectionId, correlationId, deadlineNs, buffer, offset, length);
    }

    /**
     * Like {@link #offer}, for a local query. A local query is queued only if the state of this node may be older than the query allows.
     */
    public boolean offerLocal(
            final long readId,
            final long connectionId,
            final long correlationId,
            final long deadlineNs,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return offer(ReadRecord.LOCAL_QUERY, readId, connectionId, correlationId, deadlineNs, buffer, offset, length);
    }

    /**
     * Adds a request for events. The request waits like a query. After the wait, this node knows the session. It also has every event that
     * the client has already received.
     *
     * @param buffer contains the id of the session and the number of the last event that the client has, as two little-endian longs
     * @return false if the queue is full
     */
    public boolean offerEventRequest(
            final long readId,
            final long connectionId,
            final long correlationId,
            final DirectBuffer buffer,
            final int offset) {
        return offer(
                ReadRecord.EVENTS, readId, connectionId, correlationId, Deadlines.NONE, buffer, offset, 2 * Long.BYTES);
    }

    private boolean offer(
            final int kind,
            final long readId,
            final long connectionId,
            final long correlationId,
            final long deadlineNs,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        checkOffer(readId, length);
        if (progress != null) {
            progress.mark(OpenWork.QUERIES);
        }
        final int recordLength = ReadRecord.alignedLength(length);
        long position = tail;
        while (position + paddingBefore(position, recordLength) + recordLength - head > ring.capacity()) {
            if (!tryGrow(recordLength)) {
                return false;
            }
        }
        final int padding = paddingBefore(position, recordLength);
        if (padding > 0) {
            ring.putLong(place(position) + ReadRecord.READ_ID_OFFSET, -padding);
            position += padding;
        }
        final int record = place(position);
        ring.putLong(record + ReadRecord.READ_ID_OFFSET, readId);
        ring.putLong(record + ReadRecord.OUTCOME_OFFSET, ReadRecord.PENDING);
        ring.putLong(record + ReadRecord.CONNECTION_ID_OFFSET, connectionId);
        ring.putLong(record + ReadRecord.CORRELATION_ID_OFFSET, correlationId);
        ring.putInt(record + ReadRecord.LENGTH_OFFSET, length);
        ring.putInt(record + ReadRecord.KIND_OFFSET, kind);
        ring.putLong(record + ReadRecord.DEADLINE_OFFSET, deadlineNs);
        ring.putBytes(record + ReadRecord.HEADER_LENGTH, buffer, offset, length);
        lastReadId = readId;
        TAIL.lazySet(this, position + recordLength);
        return true;
    }

    /**
     * Confirms all pending queries up to a read id. They are executed after {@code index} is applied.
     *
     * @param index log index, at least 0
     */
    public void onReady(final long readId, final long index) {
        if (index < 0) {
            throw new IllegalArgumentException("read index is negative: readId=" + readId + ", index=" + index);
        }
        settle(readId, index);
    }

    /** Rejects all pending queries whose read id is at most {@code readId}. */
    public void onRefused(final long readId) {
        settle(readId, ReadRecord.REFUSED);
    }

    /**
     * Rejects all queries that were already pending at the previous call of this method. The caller calls this method at regular intervals,
     * to limit how long a query waits for its confirmation.
     *
     * @return whether a query was rejected
     */
    public boolean refuseOverdue() {
        final long before = pendingPosition;
        settle(overdueReadId, ReadRecord.REFUSED);
        overdueReadId = lastReadId;
        return pendingPosition != before;
    }

    /**
     * Rejects all queries that wait for entries after {@code index}. This is necessary if this node has lost the leader
     * that confirmed these queries. The node might never receive these entries, for example if it was removed from the cluster.
     *
     * @param index highest log index that queries may still wait for. It must be at least the highest index that the state machine may
     *     already have applied
     */
    public void refuseBeyond(final long index) {
        long position = head;
        while (position != pendingPosition) {
            position += paddingAt(ring, position);
            final int record = place(position);
            if (ring.getLong(record + ReadRecord.OUTCOME_OFFSET) > index) {
                ring.putLongRelease(record + ReadRecord.OUTCOME_OFFSET, ReadRecord.REFUSED);
            }
            position += ReadRecord.alignedLength(ring.getInt(record + ReadRecord.LENGTH_OFFSET));
        }
    }

    /**
     * Selects the oldest query if it can be answered: either it was rejected, or the log is applied up to its index.
     *
     * @param appliedIndex applied index of the state machine
     * @return false if there is no such query; a later query never overtakes an earlier one
     */
    public boolean next(final long appliedIndex) {
        final long end = tail;
        long position = head;
        if (position == end) {
            return false;
        }
        currentRing = ring;
        position += paddingAt(currentRing, position);
        final long outcome = currentRing.getLongAcquire(placeIn(currentRing, position) + ReadRecord.OUTCOME_OFFSET);
        if (outcome == ReadRecord.PENDING || outcome > appliedIndex) {
            return false;
        }
        currentPosition = position;
        current = placeIn(currentRing, position);
        return true;
    }

    /** Returns whether the current query was rejected. */
    public boolean isRefused() {
        return currentRing.getLong(current + ReadRecord.OUTCOME_OFFSET) == ReadRecord.REFUSED;
    }

    /** Returns whether the current query is a request for events. */
    boolean isEventRequest() {
        return currentRing.getInt(current + ReadRecord.KIND_OFFSET) == ReadRecord.EVENTS;
    }

    /** Returns whether the current query was added by {@link #offerLocal}. */
    boolean isLocal() {
        return currentRing.getInt(current + ReadRecord.KIND_OFFSET) == ReadRecord.LOCAL_QUERY;
    }

    /** Returns the id of the connection that sent the query. */
    public long connectionId() {
        return currentRing.getLong(current + ReadRecord.CONNECTION_ID_OFFSET);
    }

    /** Returns the number that the client gave to the query. */
    public long correlationId() {
        return currentRing.getLong(current + ReadRecord.CORRELATION_ID_OFFSET);
    }

    /** Returns the {@linkplain Deadlines deadline} of the current query. */
    long deadlineNs() {
        return currentRing.getLong(current + ReadRecord.DEADLINE_OFFSET);
    }

    /** Returns the buffer that contains the current query. */
    public DirectBuffer buffer() {
        return currentRing;
    }

    /** Returns the offset of the current query in {@link #buffer()}. */
    public int offset() {
        return current + ReadRecord.HEADER_LENGTH;
    }

    /** Returns the length of the current query in bytes. */
    public int length() {
        return currentRing.getInt(current + ReadRecord.LENGTH_OFFSET);
    }

    /**
     * Removes the current query, which {@link #next} has selected.
     *
     * <p>This also releases the padding before the query. The padding must not be released earlier, because the producer may still need the
     * padding mark to find the query and write its outcome.
     */
    public void remove() {
        HEAD.lazySet(this, currentPosition + ReadRecord.alignedLength(length()));
    }

    private void checkOffer(final long readId, final int length) {
        if (length > maxQueryLength) {
            throw new IllegalArgumentException(
                    "query too long: length=" + length + ", maxQueryLength=" + maxQueryLength);
        }
        if (readId < lastReadId) {
            throw new IllegalArgumentException("read id decreases: readId=" + readId + ", lastReadId=" + lastReadId);
        }
    }

    /**
     * Writes the outcome into all pending records up to a read id. The method continues where the previous call stopped, so frequent calls
     * cost little.
     */
    private void settle(final long readId, final long outcome) {
        final long end = tail;
        while (pendingPosition != end) {
            final long padding = paddingAt(ring, pendingPosition);
            final int record = place(pendingPosition + padding);
            if (ring.getLong(record + ReadRecord.READ_ID_OFFSET) > readId) {
                return;
            }
            final int length = ring.getInt(record + ReadRecord.LENGTH_OFFSET);
            ring.putLongRelease(record + ReadRecord.OUTCOME_OFFSET, outcome);
            pendingPosition += padding + ReadRecord.alignedLength(length);
        }
    }

    /** Returns unused memory to the pool. The producer calls this while the consumer is not running. */
    public void trim() {
        if (pool == null || ring.capacity() == 0) {
            return;
        }
        while (oldRings != null && !oldRings.isEmpty()) {
            pool.release(oldRings.remove(oldRings.size() - 1));
        }
        currentRing = BufferPool.NONE;
        if (head == tail) {
            pool.release(ring);
            ring = BufferPool.NONE;
            HEAD.lazySet(this, 0);
            TAIL.lazySet(this, 0);
            pendingPosition = 0;
        }
    }

    /** Discards all queries. Threading: as {@link #trim}. */
    public void clear() {
        pendingPosition = tail;
        HEAD.lazySet(this, pendingPosition);
        trim();
    }

    private boolean tryGrow(final int recordLength) {
        final UnsafeBuffer old = ring;
        final int length = Math.max(recordLength, 2 * old.capacity());
        final boolean isGuaranteed = length <= GUARANTEED_BYTES || head == tail;
        if (pool == null || old.capacity() >= capacity || (!isGuaranteed && pool.isExhausted())) {
            return false;
        }
        final UnsafeBuffer larger = pool.take(length);
        if (old.capacity() > 0) {
            // The records lie in two laps of the old ring at most.
            final long lap = head & -old.capacity();
            larger.putBytes(placeIn(larger, lap), old, 0, old.capacity());
            larger.putBytes(placeIn(larger, lap + old.capacity()), old, 0, old.capacity());
            oldRings = Objects.requireNonNullElseGet(oldRings, ArrayList::new);
            oldRings.add(old);
        }
        ring = larger;
        return true;
    }

    private int paddingBefore(final long position, final int recordLength) {
        final int untilEnd = ring.capacity() - place(position);
        return untilEnd < recordLength ? untilEnd : 0;
    }

    private static long paddingAt(final UnsafeBuffer memory, final long position) {
        return Math.max(0, -memory.getLong(placeIn(memory, position) + ReadRecord.READ_ID_OFFSET));
    }

    private int place(final long position) {
        return placeIn(ring, position);
    }

    private static int placeIn(final UnsafeBuffer memory, final long position) {
        return (int) position & (memory.capacity() - 1);
    }
}
