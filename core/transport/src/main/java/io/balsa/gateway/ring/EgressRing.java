package io.balsa.gateway.ring;

import io.balsa.client.ResponseStatus;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.MessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Carries answers from the duty cycle to the gateway.
 *
 * <pre>
 *                     0              8               16          24          32
 *   COMMAND_REPLY     | sessionId    | sequence      | status    | response ... |
 *   COMMAND_REFUSAL   | connectionId | sessionId     | sequence  | status    |
 *   SESSION_OPENED    | gatewayId    | connectionId  | correlationId | sessionId | window |
 *   REPLY             | connectionId | correlationId | status    | response ... |
 *   BACKLOG           | unused       | unused        | unused    |
 * </pre>
 *
 * <p>The current leader is not a record on the ring but a separate field. A change of the leader must reach the gateway
 * even if the ring is full, and only the newest value matters. The gateway handles this change before the records on
 * the ring. So clients learn at once that the leader has changed.
 *
 * <p>Threading: any number of threads offer; one thread calls {@link #leaderChanged}; one thread polls. The polling thread must continue to
 * poll while the ring is full. Ownership: offered buffers are borrowed for the call.
 */
public final class EgressRing {
    private static final int COMMAND_REPLY = 1;
    private static final int COMMAND_REFUSAL = 2;
    private static final int SESSION_OPENED = 3;
    private static final int REPLY = 4;
    private static final int BACKLOG = 5;

    private static final int FIRST_OFFSET = 0;
    private static final int SECOND_OFFSET = 8;
    private static final int THIRD_OFFSET = 16;
    private static final int FOURTH_OFFSET = 24;
    private static final int FIFTH_OFFSET = 32;
    private static final int RESPONSE_OFFSET = FOURTH_OFFSET;

    private static final int LEADER_BITS = 32;
    private static final long LEADER_MASK = 0xFFFF_FFFFL;

    private final ManyToOneRingBuffer ring;
    private final Reader reader;
    private final int groupId;
    private final boolean isView;

    /** The views whose leader has changed. A view is in the queue at most once. */
    private final Queue<EgressRing> changedViews;

    private volatile boolean isQueued;

    /**
     * The known leader. The upper 32 bits count leader changes. Bits 1 to 31 hold the leader's id. Bit 0 is set if this node is the leader.
     */
    private volatile long leader;

    /** Owned by the polling thread: the value of {@code leader} that it delivered last. */
    private long polledLeader;

    /**
     * Allocates the ring.
     *
     * @param capacityBytes a power of two, at least 4096; one answer may use at most an eighth of the ring
     */
    public EgressRing(final int capacityBytes) {
        ring = Rings.allocate("egress", capacityBytes);
        reader = new Reader();
        changedViews = new ConcurrentLinkedQueue<>();
        groupId = 0;
        isView = false;
    }

    private EgressRing(final EgressRing shared, final int groupId) {
        ring = shared.ring;
        reader = shared.reader;
        changedViews = shared.changedViews;
        this.groupId = groupId;
        isView = true;
    }

    /**
     * Returns a view of this ring for the answers and the leader of one group. Poll the ring, not the view.
     *
     * @hidden only the host uses it
     */
    public EgressRing forGroup(final int id) {
        return new EgressRing(this, id);
    }

    /** Returns the size of the largest response that fits, in bytes. */
    public int maxResponseBytes() {
        return Rings.maxLength(ring, groupId) - RESPONSE_OFFSET;
    }

    /**
     * Returns whether at least half of the ring is free.
     *
     * @hidden only the host uses it
     */
    public boolean isHalfEmpty() {
        return ring.size() <= ring.capacity() / 2;
    }

    /**
     * Adds the result of a command.
     *
     * @param status code of a {@link ResponseStatus}
     * @param buffer holds the response
     * @return false if the ring is full
     */
    public boolean offerCommandReply(
            final long sessionId,
            final long sequence,
            final int status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return offer(COMMAND_REPLY, sessionId, sequence, status, buffer, offset, length);
    }

    /**
     * Adds the rejection of a command that was not appended.
     *
     * @param status code of a {@link ResponseStatus}
     * @return false if the ring is full
     */
    public boolean offerCommandRefusal(
            final long connectionId, final long sessionId, final long sequence, final int status) {
        final int index = Rings.tryClaim(ring, groupId, COMMAND_REFUSAL, FIFTH_OFFSET);
        if (index == RingBuffer.INSUFFICIENT_CAPACITY) {
            return false;
        }
        final MutableDirectBuffer record = ring.buffer();
        record.putLong(index + FIRST_OFFSET, connectionId, ByteOrder.LITTLE_ENDIAN);
        record.putLong(index + SECOND_OFFSET, sessionId, ByteOrder.LITTLE_ENDIAN);
        record.putLong(index + THIRD_OFFSET, sequence, ByteOrder.LITTLE_ENDIAN);
        record.putLong(index + FOURTH_OFFSET, status, ByteOrder.LITTLE_ENDIAN);
        ring.commit(index);
        return true;
    }

    /**
     * Adds a message that says that a session is open.
     *
     * @param gatewayId the gateway that received the request, as recorded in the log entry; other gateways ignore the message
     * @param window maximum number of unanswered commands in the session
     * @return false if the ring is full
     */
    public boolean offerSessionOpened(
            final long gatewayId,
            final long connectionId,
            final long correlationId,
            final long sessionId,
            final int window) {
        final int index = Rings.tryClaim(ring, groupId, SESSION_OPENED, FIFTH_OFFSET + Long.BYTES);
        if (index == RingBuffer.INSUFFICIENT_CAPACITY) {
            return false;
        }
        final MutableDirectBuffer record = ring.buffer();
        record.putLong(index + FIRST_OFFSET, gatewayId, ByteOrder.LITTLE_ENDIAN);
        record.putLong(index + SECOND_OFFSET, connectionId, ByteOrder.LITTLE_ENDIAN);
        record.putLong(index + THIRD_OFFSET, correlationId, ByteOrder.LITTLE_ENDIAN);
        record.putLong(index + FOURTH_OFFSET, sessionId, ByteOrder.LITTLE_ENDIAN);
        record.putLong(index + FIFTH_OFFSET, window, ByteOrder.LITTLE_ENDIAN);
        ring.commit(index);
        return true;
    }

    /**
     * Adds a general answer. Examples are the result of a query, the answer to a request to close a session, and the rejection of a request
     * to open a session.
     *
     * @param status code of a {@link ResponseStatus}
     * @param buffer holds the response; empty for a rejection
     * @return false if the ring is full
     */
    public boolean offerReply(
            final long connectionId,
            final long correlationId,
            final int status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return offer(REPLY, connectionId, correlationId, status, buffer, offset, length);
    }

    /**
     * Adds an answer that consists of readable text, such as the reason for a rejection. Text that does not fit is truncated.
     *
     * @return false if the ring is full
     */
    public boolean offerText(
            final long connectionId, final long correlationId, final ResponseStatus status, final String text) {
        final UnsafeBuffer bytes = new UnsafeBuffer(text.getBytes(StandardCharsets.UTF_8));
        final int length = Math.min(bytes.capacity(), maxResponseBytes());
        return offerReply(connectionId, correlationId, status.code(), bytes, 0, length);
    }

    /**
     * Adds a notice for {@link EgressHandler#onBacklog}, unless the ring is full.
     *
     * @hidden only the node uses it
     */
    public void offerBacklog() {
        final int index = Rings.tryClaim(ring, groupId, BACKLOG, RESPONSE_OFFSET);
        if (index != RingBuffer.INSUFFICIENT_CAPACITY) {
            ring.commit(index);
        }
    }

    /**
     * Sets the current leader; repeated calls with the same values have no effect.
     *
     * @param leaderId id of the leader, 0 if unknown
     * @param self whether this node is the leader
     */
    public void leaderChanged(final int leaderId, final boolean self) {
        final long current = leader;
        final long value = ((long) leaderId << 1) | (self ? 1 : 0);
        if ((current & LEADER_MASK) != value) {
            leader = (((current >>> LEADER_BITS) + 1) << LEADER_BITS) | value;
            if (isView && !isQueued) {
                isQueued = true;
                changedViews.add(this);
            }
        }
    }

    /**
     * Delivers a change of the leader, if there is one. Then delivers the answers, oldest first.
     *
     * @param limit maximum number of answers to deliver, at least 1
     * @return number of changes and answers delivered
     */
    public int poll(final EgressHandler handler, final int limit) {
        int count = pollLeader(handler);
        for (EgressRing view = changedViews.poll(); view != null; view = changedViews.poll()) {
            // Clear the flag before the leader is read. In the other order, a change between the two would be lost.
            view.isQueued = false;
            count += view.pollLeader(handler);
        }
        if (Rings.isEmpty(ring)) {
            return count;
        }
        reader.handler = handler;
        final int read = ring.read(reader, limit);
        return count + read + (Rings.isAtBeginning(ring) ? ring.read(reader, limit - read) : 0);
    }

    /**
     * Makes the next poll report the leader of this group again. Only for the thread that polls.
     *
     * @hidden a host calls this when it opens a group to clients
     */
    public void repeatLeader() {
        polledLeader = 0;
        changedViews.add(this);
    }

    private int pollLeader(final EgressHandler handler) {
        final long current = leader;
        if (current == polledLeader) {
            return 0;
        }
        polledLeader = current;
        handler.onGroup(groupId);
        handler.onLeaderChanged((int) ((current & LEADER_MASK) >>> 1), (current & 1) == 1);
        return 1;
    }

    private boolean offer(
            final int type,
            final long first,
            final long second,
            final int status,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final int index = Rings.tryClaim(ring, groupId, type, RESPONSE_OFFSET + length);
        if (index == RingBuffer.INSUFFICIENT_CAPACITY) {
            return false;
        }
        final MutableDirectBuffer record = ring.buffer();
        record.putLong(index + FIRST_OFFSET, first, ByteOrder.LITTLE_ENDIAN);
        record.putLong(index + SECOND_OFFSET, second, ByteOrder.LITTLE_ENDIAN);
        record.putLong(index + THIRD_OFFSET, status, ByteOrder.LITTLE_ENDIAN);
        record.putBytes(index + RESPONSE_OFFSET, buffer, offset, length);
        ring.commit(index);
        return true;
    }

    /** Converts records to method calls. */
    private static final class Reader implements MessageHandler {
        private @Nullable EgressHandler handler;

        @Override
        public void onMessage(final int type, final MutableDirectBuffer buffer, final int index, final int length) {
            final EgressHandler target = Objects.requireNonNull(handler);
            final long first = buffer.getLong(index + FIRST_OFFSET, ByteOrder.LITTLE_ENDIAN);
            final long second = buffer.getLong(index + SECOND_OFFSET, ByteOrder.LITTLE_ENDIAN);
            final long third = buffer.getLong(index + THIRD_OFFSET, ByteOrder.LITTLE_ENDIAN);
            final int responseOffset = index + RESPONSE_OFFSET;
            final int responseLength = Rings.lengthOf(type, length) - RESPONSE_OFFSET;
            target.onGroup(Rings.groupOf(type, buffer, index, length));
            switch (Rings.typeOf(type)) {
                case COMMAND_REPLY ->
                    target.onCommandReply(first, second, (int) third, buffer, responseOffset, responseLength);
                case COMMAND_REFUSAL ->
                    target.onCommandRefusal(
                            first, second, third, (int) buffer.getLong(index + FOURTH_OFFSET, ByteOrder.LITTLE_ENDIAN));
                case SESSION_OPENED ->
                    target.onSessionOpened(
                            first, second, third, buffer.getLong(index + FOURTH_OFFSET, ByteOrder.LITTLE_ENDIAN), (int)
                                    buffer.getLong(index + FIFTH_OFFSET, ByteOrder.LITTLE_ENDIAN));
                case REPLY -> target.onReply(first, second, (int) third, buffer, responseOffset, responseLength);
                case BACKLOG -> target.onBacklog();
                default -> throw new IllegalStateException("unknown record on the egress ring: type=" + type);
            }
        }
    }
}
