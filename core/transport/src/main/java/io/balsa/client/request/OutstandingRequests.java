package io.balsa.client.request;

import io.balsa.link.FrameSink;
import io.balsa.link.SocketBuffer;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.BitUtil;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the unanswered requests, so that they can be sent again to another leader. Each request is stored as a frame in
 * which only the checksum is missing.
 *
 * <pre>
 *   sequence    oldest            next to send               next
 *   ------------+-----------------+--------------------------+----------
 *               | sent            | not yet on this          | free
 *               |                 | connection               |
 *   ------------+-----------------+--------------------------+----------
 *   position    head                                         tail          frames in a ring of bytes, none wraps
 * </pre>
 *
 * <p>Answers may arrive in any order. Memory is freed in order, unless answered frames fill half of it. A request is "in doubt" if a node may
 * have executed it, or may still do so. A request may be sent several times, on different connections. If the current node rejects a
 * request, a node on an earlier connection may still have executed it. So this class records "in doubt" separately for the current
 * connection and for earlier connections.
 *
 * <p>With the default timeout, each answer to the oldest request {@linkplain #postponeDeadlines postpones} the
 * deadlines of the rest. Other answers do not, because the oldest request may never get one.
 *
 * <p>Threading: one owner. Ownership: this object owns its memory.
 */
public final class OutstandingRequests {
    /** Result of {@link #claim} if there is no room for another request. */
    public static final int FULL = -1;

    private static final int NO_FIELD = -1;

    /** Memory up to this size is not worth releasing. */
    private static final int KEPT_BYTES = 2048;

    // A slot has three words, so that a request touches one cache line.
    private static final int POSITION = 0;
    private static final int DEADLINE = 1;
    /** The length of the frame in the low half, and the following bits in the high half. */
    private static final int STATE = 2;

    private static final int SLOT_WORDS = 3;

    /** The node on the current connection may have executed the request, or may still execute it. */
    private static final long IN_DOUBT_HERE = 1L << 32;
    /** A node on an earlier connection may have executed the request, or may still execute it. */
    private static final long IN_DOUBT_BEFORE = 1L << 33;

    private static final long ANSWERED = 1L << 34;
    // The connection on which the request was sent. Neither bit is set if the request is still to be sent.
    private static final long ON_FIRST = 1L << 35;
    private static final long ON_SECOND = 1L << 36;
    private static final long SENT = ON_FIRST | ON_SECOND;

    private final UnsafeBuffer buffer;
    private final int retainedBytes;
    private final boolean isGrowing;
    private int slotMask;
    private long[] slots;
    // A client has two connections for one kind of request at most: to the leader, and to a node for reads.
    private @Nullable FrameSink first;
    private @Nullable FrameSink second;

    private long oldest;
    private long nextToSend;
    private long next;
    private int unanswered;
    private int sentCount;
    private int parkedCount;
    private long parkedUntil;
    /** The length of the answered frames behind the oldest unanswered one. */
    private int passedBytes;

    private long tailPosition;
    private boolean isPostponed;
    private long earliestDeadlineNs;

    /**
     * Allocates the memory.
     *
     * @param maxOutstanding maximum number of requests from the oldest unanswered one to the newest
     * @param retainedBytes maximum number of bytes for their frames
     */
    public OutstandingRequests(final int maxOutstanding, final int retainedBytes) {
        this(maxOutstanding, retainedBytes, 1, false);
    }

    /**
     * @param firstSequence sequence of the first request
     * @param isGrowing whether to allocate memory only when requests need it
     */
    public OutstandingRequests(
            final int maxOutstanding, final int retainedBytes, final long firstSequence, final boolean isGrowing) {
        this.retainedBytes = retainedBytes;
        this.isGrowing = isGrowing;
        oldest = firstSequence;
        nextToSend = firstSequence;
        next = firstSequence;
        buffer = isGrowing ? new UnsafeBuffer(new byte[0]) : new UnsafeBuffer(SocketBuffer.allocate(retainedBytes));
        final int slotCount = isGrowing ? 1 : BitUtil.findNextPositivePowerOfTwo(maxOutstanding);
        slotMask = slotCount - 1;
        slots = new long[slotCount * SLOT_WORDS];
    }

    /** Returns the buffer that contains the frames of the requests. */
    public MutableDirectBuffer buffer() {
        return buffer;
    }

    /** Returns the sequence of the oldest unanswered request, or {@link #next} if there is none. */
    public long oldest() {
        return oldest;
    }

    /** Returns the sequence number that the next added request will get. */
    public long next() {
        return next;
    }

    /** Returns the number of unanswered requests. */
    public int size() {
        return unanswered;
    }

    /** Returns the number of unanswered requests that were sent on a connection that is still open. */
    public int sentCount() {
        return sentCount;
    }

    /** Marks the requests that were sent so far as long polls. A deferral or a lost connection removes all marks. */
    public void park() {
        for (parkedUntil = Math.max(parkedUntil, oldest); parkedUntil < nextToSend; parkedUntil++) {
            parkedCount += isUnanswered(parkedUntil) ? 1 : 0;
        }
    }

    /** Returns the number of unanswered requests that {@link #park} has marked. */
    public int parkedCount() {
        return parkedCount;
    }

    /** Returns the number of consecutive unanswered requests, starting with the oldest one. */
    public int leadingCount() {
        int count = 0;
        while (isUnanswered(oldest + count)) {
            count++;
        }
        return count;
    }

    /** Returns the number of bytes still to be sent on the current connection. */
    public int unsentBytes() {
        return nextToSend < next ? (int) (tailPosition - slots[slot(nextToSend) + POSITION]) : 0;
    }

    /** Returns the length of a request's frame in bytes. */
    public int length(final long sequence) {
        return (int) slots[slot(sequence) + STATE];
    }

    /** Returns the offset of an unanswered request's frame in {@link #buffer}. */
    public int offset(final long sequence) {
        return offset(slot(sequence));
    }

    /**
     * Finds room for the frame of a new request, whose sequence is {@link #next}. The caller then adds the request with {@link #commit}. If
     * the frame is larger than the whole buffer, the request must wait until the buffer is empty. The buffer then grows.
     *
     * @throws OutOfMemoryError if the memory cannot grow; nothing has changed
     * @param window maximum number of requests from the oldest unanswered one to the new one, inclusive
     * @return the offset for the frame, or {@link #FULL}
     */
    public int claim(final int frameLength, final int window) {
        if (next - oldest >= window) {
            return FULL;
        }
        if (next - oldest > slotMask) {
            resizeSlots(2 * (slotMask + 1));
        }
        if (oldest == next) {
            tailPosition = 0;
            if (frameLength > buffer.capacity()) {
                buffer.wrap(isGrowing ? ByteBuffer.allocate(frameLength) : SocketBuffer.allocate(frameLength));
            }
        }
        final int capacity = buffer.capacity();
        int offset = (int) (tailPosition % capacity);
        long position = tailPosition;
        if (capacity - offset < frameLength) {
            position += capacity - offset;
            offset = 0;
        }
        final long headPosition = oldest == next ? position : slots[slot(oldest) + POSITION];
        if (frameLength > capacity || position + frameLength - headPosition > capacity) {
            if (capacity < retainedBytes) {
                buffer.wrap(pack((int) Math.min(retainedBytes, 2L * Math.max(capacity, frameLength))));
            } else if (passedBytes > capacity / 2) {
                buffer.putBytes(0, pack((int) (tailPosition - headPosition) - passedBytes));
            } else {
                return FULL;
            }
            return claim(frameLength, window);
        }
        slots[slot(next) + POSITION] = position;
        return offset;
    }

    /** Moves the unanswered frames to the start of a new array. */
    private byte[] pack(final int capacityBytes) {
        final byte[] packed = new byte[capacityBytes];
        int position = 0;
        for (long sequence = oldest; sequence < next; sequence++) {
            final int slot = slot(sequence);
            if (has(slot, ANSWERED)) {
                slots[slot + STATE] -= length(sequence);
            } else {
                buffer.getBytes(offset(slot), packed, position, length(sequence));
            }
            slots[slot + POSITION] = position;
            position += length(sequence);
        }
        tailPosition = position;
        passedBytes = 0;
        return packed;
    }

    /** Doubles the slots, or shrinks them while none is in use. On a full heap, nothing changes. */
    private void resizeSlots(final int count) {
        final long[] resized = new long[count * SLOT_WORDS];
        // With copies of the old slots, each sequence finds its slot under both the old and the new mask.
        for (int at = 0; at + slots.length <= resized.length; at += slots.length) {
            System.arraycopy(slots, 0, resized, at, slots.length);
        }
        slots = resized;
        slotMask = count - 1;
    }

    /** Releases the memory that a burst of requests has taken. */
    public void trim() {
        if (isGrowing && oldest == next && buffer.capacity() > KEPT_BYTES) {
            buffer.wrap(new byte[0]);
            resizeSlots(1);
        }
    }

    /**
     * Adds the request whose frame was written at the offset from {@link #claim}.
     *
     * @param deadlineNs deadline of the request, not earlier than the deadline of the previous request
     */
    public long commit(final int frameLength, final long deadlineNs) {
        final int slot = slot(next);
        slots[slot + STATE] = frameLength;
        slots[slot + DEADLINE] = deadlineNs;
        tailPosition = slots[slot + POSITION] + frameLength;
        unanswered++;
        return next++;
    }

    /**
     * Copies unsent requests to a connection, oldest first. Stops when the connection has no room, or when {@link #sentCount} reaches
     * {@code mostSent}.
     *
     * @param notices null if the node is not told the deadlines
     * @return number of requests copied
     */
    public int pump(final FrameSink out, final @Nullable TimeoutNotices notices, final long nowNs, final int mostSent) {
        return pump(out, notices, nowNs, mostSent, NO_FIELD, 0);
    }

    /** Like {@link #pump(FrameSink, TimeoutNotices, long, int)}, and first writes a value to eight bytes of each frame. */
    public int pump(
            final FrameSink out,
            final @Nullable TimeoutNotices notices,
            final long nowNs,
            final int mostSent,
            final int offsetInFrame,
            final long value) {
        int count = 0;
        while (nextToSend < next) {
            final int slot = slot(nextToSend);
            if (!has(slot, ANSWERED | SENT)) {
                if (sentCount >= mostSent) {
                    return count;
                }
                final int offset = offset(slot);
                if (offsetInFrame != NO_FIELD) {
                    buffer.putLong(offset + offsetInFrame, value, ByteOrder.LITTLE_ENDIAN);
                }
                if (!tryAppend(out, notices, nowNs, slot, offset)) {
                    return count;
                }
                slots[slot + STATE] |= IN_DOUBT_HERE | bitOf(out);
                sentCount++;
                count++;
            }
            nextToSend++;
        }
        return count;
    }

    private boolean tryAppend(
            final FrameSink out,
            final @Nullable TimeoutNotices notices,
            final long nowNs,
            final int slot,
            final int offset) {
        return (notices == null || notices.tryTell(out, slots[slot + DEADLINE], nowNs))
                && out.append(buffer, offset, (int) slots[slot + STATE]);
    }

    /** Sends an unanswered request on a different connection. Returns false if there is no room. */
    public boolean move(
            final long sequence, final FrameSink out, final @Nullable TimeoutNotices notices, final long nowNs) {
        final int slot = slot(sequence);
        final boolean isSent = tryAppend(out, notices, nowNs, slot, offset(slot));
        if (isSent) {
            sentCount += has(slot, SENT) ? 0 : 1;
            slots[slot + STATE] = (slots[slot + STATE] & ~SENT) | bitOf(out);
        }
        return isSent;
    }

    /** Returns whether a request is unanswered and still to be sent. */
    public boolean isToBeSent(final long sequence) {
        return isUnanswered(sequence) && !has(slot(sequence), SENT);
    }

    /** Returns whether the next unanswered request after a sequence was sent. */
    public boolean isSentAfter(final long sequence) {
        long later = sequence + 1;
        while (later < next && !isUnanswered(later)) {
            later++;
        }
        return later < next && !isToBeSent(later);
    }

    /** Returns the next request to send if no node can have it and its deadline is before a time. Otherwise returns 0. */
    public long unsentDueBefore(final long timeNs) {
        while (nextToSend < next && !isToBeSent(nextToSend)) {
            nextToSend++;
        }
        return nextToSend < next && !isInDoubt(nextToSend) && slots[slot(nextToSend) + DEADLINE] - timeNs < 0
                ? nextToSend
                : 0;
    }

    /** Returns whether the request was sent on the given connection, and that connection has not been lost since then. */
    public boolean isSentOn(final FrameSink connection, final long sequence) {
        return has(slot(sequence), bitOf(connection));
    }

    /** Marks all unanswered requests of a lost connection as unsent, so that they are sent again in order. */
    public void rewind(final FrameSink lost) {
        // Check all requests, not only those before nextToSend. The loss of another connection may already have reset
        // nextToSend to the oldest request.
        for (long sequence = oldest; sequence < next; sequence++) {
            final int slot = slot(sequence);
            if (has(slot, bitOf(lost))) {
                sentCount -= has(slot, ANSWERED) ? 0 : 1;
                slots[slot + STATE] |= has(slot, IN_DOUBT_HERE) ? IN_DOUBT_BEFORE : 0;
                slots[slot + STATE] &= ~(SENT | IN_DOUBT_HERE);
            }
        }
        sendAgainFrom(oldest);
    }

    private void sendAgainFrom(final long sequence) {
        nextToSend = Math.min(nextToSend, sequence);
        parkedUntil = 0;
        parkedCount = 0;
    }

    public boolean isUnanswered(final long sequence) {
        return sequence >= oldest && sequence < next && !has(slot(sequence), ANSWERED);
    }

    /** Returns whether a node may have executed the request, or may still do so. */
    public boolean isInDoubt(final long sequence) {
        return has(slot(sequence), IN_DOUBT_HERE | IN_DOUBT_BEFORE);
    }

    /** Records that the node on the current connection has rejected the request. */
    public void onRefused(final long sequence) {
        slots[slot(sequence) + STATE] &= ~IN_DOUBT_HERE;
    }

    /** Records that the node has rejected the request for now, so that it is sent again. */
    public void onDeferred(final long sequence) {
        final int slot = slot(sequence);
        sentCount -= has(slot, SENT) ? 1 : 0;
        slots[slot + STATE] &= ~(SENT | IN_DOUBT_HERE);
        sendAgainFrom(sequence);
    }

    /**
     * Removes a request, so that it is not sent again.
     *
     * @return false if the request was already answered or never existed
     */
    public boolean onAnswered(final long sequence) {
        if (!isUnanswered(sequence)) {
            return false;
        }
        slots[slot(sequence) + STATE] |= ANSWERED;
        unanswered--;
        sentCount -= has(slot(sequence), SENT) ? 1 : 0;
        parkedCount -= sequence < parkedUntil ? 1 : 0;
        passedBytes += length(sequence);
        while (oldest < next && has(slot(oldest), ANSWERED)) {
            passedBytes -= length(oldest++);
        }
        nextToSend = Math.max(nextToSend, oldest);
        return true;
    }

    /** Returns the deadline of the oldest unanswered request; there must be one. */
    public long oldestDeadlineNs() {
        return postponed(slots[slot(oldest) + DEADLINE]);
    }

    /** Lets no request time out before this time, which must not be earlier than in the previous call. */
    public void postponeDeadlines(final long untilNs) {
        isPostponed = true;
        earliestDeadlineNs = untilNs;
    }

    /** Returns the time at which a request with this deadline times out. */
    public long postponed(final long deadlineNs) {
        return isPostponed && earliestDeadlineNs - deadlineNs > 0 ? earliestDeadlineNs : deadlineNs;
    }

    private int slot(final long sequence) {
        return (int) (sequence & slotMask) * SLOT_WORDS;
    }

    private boolean has(final int slot, final long bits) {
        return (slots[slot + STATE] & bits) != 0;
    }

    @SuppressWarnings("ReferenceEquality")
    private long bitOf(final FrameSink connection) {
        if (first == null) {
            first = connection;
        }
        if (connection == first) {
            return ON_FIRST;
        }
        if (second == null) {
            second = connection;
        }
        if (connection != second) {
            throw new IllegalStateException("requests are sent on more than two connections");
        }
        return ON_SECOND;
    }

    private int offset(final int slot) {
        return (int) (slots[slot + POSITION] % buffer.capacity());
    }
}
