package io.balsa.gateway.ring;

import io.balsa.client.Deadlines;
import io.balsa.codec.CommandFrame;
import io.balsa.codec.sbe.entry.CommandEntryDecoder;
import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import java.nio.ByteOrder;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Carries client requests from the gateway to the consensus duty cycle, in order.
 *
 * <pre>
 *                   0              8               16
 *   COMMAND         | connectionId | deadlineNs    | message header, CommandEntry | command ... |
 *   SESSION_OPEN    | connectionId | correlationId | message header, SessionOpenEntry |
 *   SESSION_CLOSE   | connectionId | correlationId | message header, SessionCloseEntry |
 *   QUERY           | connectionId | correlationId | deadlineNs | query ... |
 *   TAKE_SNAPSHOT   | connectionId | correlationId | credentials ... |
 *   CHANGE_CLUSTER  | connectionId | correlationId | operation | nodeId | credentials ... |
 *   READ_SNAPSHOT   | connectionId | correlationId | index | offset | credentials ... |
 *   RECEIVE_EVENTS  | connectionId | correlationId | sessionId | afterNumber |
 *   RELAXED_QUERY   | connectionId | correlationId | deadlineNs | maxAgeNs | query ... |
 * </pre>
 *
 * <p>A request is copied only once, into the ring. For a command or a session request, the bytes after the ids shown above are exactly the
 * payload of the log entry.
 *
 * <p>Threading: any thread may add requests, but only one thread may poll. Ownership: offered buffers are borrowed for the call.
 */
public final class IngressRing {
    private static final int COMMAND = 1;
    private static final int SESSION_OPEN = 2;
    private static final int SESSION_CLOSE = 3;
    private static final int QUERY = 4;
    private static final int TAKE_SNAPSHOT = 5;
    private static final int CHANGE_CLUSTER = 6;
    private static final int READ_SNAPSHOT = 7;
    private static final int RECEIVE_EVENTS = 8;
    private static final int RELAXED_QUERY = 9;

    private static final int CONNECTION_ID_OFFSET = 0;
    private static final int COMMAND_DEADLINE_OFFSET = 8;
    private static final int CORRELATION_ID_OFFSET = 8;
    private static final int BODY_OFFSET = 16;
    private static final int QUERY_OFFSET = BODY_OFFSET + Long.BYTES;

    private final ManyToOneRingBuffer ring;
    private final Reader reader;
    private final int groupId;

    /**
     * Allocates the ring.
     *
     * @param capacityBytes a power of two, at least 4096; one request may use at most an eighth of the ring
     */
    public IngressRing(final int capacityBytes) {
        this(Rings.allocate("ingress", capacityBytes), new Reader(), 0);
    }

    private IngressRing(final ManyToOneRingBuffer ring, final Reader reader, final int groupId) {
        this.ring = ring;
        this.reader = reader;
        this.groupId = groupId;
    }

    /**
     * Returns a view of this ring whose requests are addressed to a group.
     *
     * @hidden only the host uses it
     */
    public IngressRing forGroup(final int id) {
        return new IngressRing(ring, reader, id);
    }

    /** Returns the size of the largest command or query that fits, in bytes, without the headers that the node adds. */
    public int maxCommandBytes() {
        return Rings.maxLength(ring, groupId) - BODY_OFFSET - CommandFrame.ENTRY_HEAD_LENGTH;
    }

    /**
     * Adds a command.
     *
     * @param buffer holds the message header, the {@code CommandEntry} and the command, already checked
     * @return false if the ring is full
     */
    public boolean offerCommand(
            final long connectionId, final DirectBuffer buffer, final int offset, final int length) {
        return offerCommand(connectionId, Deadlines.NONE, buffer, offset, length);
    }

    /** Adds a command, which the leader refuses if its answer would come after a {@linkplain Deadlines deadline}. */
    public boolean offerCommand(
            final long connectionId,
            final long deadlineNs,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return offer(COMMAND, connectionId, deadlineNs, Deadlines.NONE, buffer, offset, length);
    }

    /**
     * Adds a request for a new session.
     *
     * @param buffer holds a message header and a {@code SessionOpenEntry}
     * @return false if the ring is full
     */
    public boolean offerSessionOpen(
            final long connectionId,
            final long correlationId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return offer(SESSION_OPEN, connectionId, correlationId, Deadlines.NONE, buffer, offset, length);
    }

    /**
     * Adds a request to close a session.
     *
     * @param buffer holds a message header and a {@code SessionCloseEntry}
     * @return false if the ring is full
     */
    public boolean offerSessionClose(
            final long connectionId,
            final long correlationId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return offer(SESSION_CLOSE, connectionId, correlationId, Deadlines.NONE, buffer, offset, length);
    }

    /**
     * Adds a query.
     *
     * @return false if the ring is full
     */
    public boolean offerQuery(
            final long connectionId,
            final long correlationId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return offerQuery(false, connectionId, correlationId, Deadlines.NONE, buffer, offset, length);
    }

    /**
     * Adds a query that this node may answer without asking other nodes.
     *
     * @param buffer contains the maximum age of the state in nanoseconds, as a little-endian long, and then the query
     * @param length total length of the age and the query, in bytes
     * @return false if the ring is full
     */
    public boolean offerRelaxedQuery(
            final long connectionId,
            final long correlationId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return offerQuery(true, connectionId, correlationId, Deadlines.NONE, buffer, offset, length);
    }

    /**
     * Adds a query, which the node refuses if its answer would come after a {@linkplain Deadlines deadline}.
     *
     * @param isRelaxed whether the buffer is like that of {@link #offerRelaxedQuery}
     */
    public boolean offerQuery(
            final boolean isRelaxed,
            final long connectionId,
            final long correlationId,
            final long deadlineNs,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        reader.noteQuery();
        return offer(
                isRelaxed ? RELAXED_QUERY : QUERY, connectionId, correlationId, deadlineNs, buffer, offset, length);
    }

    /**
     * Adds a request for a snapshot.
     *
     * @param credentials the credentials that the client sent
     * @return false if the ring is full
     */
    public boolean offerTakeSnapshot(final long connectionId, final long correlationId, final byte[] credentials) {
        return offer(
                TAKE_SNAPSHOT,
                connectionId,
                correlationId,
                Deadlines.NONE,
                new UnsafeBuffer(credentials),
                0,
                credentials.length);
    }

    /**
     * Adds a request for a piece of a snapshot file.
     *
     * @param credentials the credentials that the client sent
     * @return false if the ring is full
     */
    public boolean offerReadSnapshot(
            final long connectionId,
            final long correlationId,
            final long snapshotIndex,
            final long offset,
            final byte[] credentials) {
        final UnsafeBuffer body = new UnsafeBuffer(new byte[2 * Long.BYTES + credentials.length]);
        body.putBytes(2 * Long.BYTES, credentials);
        body.putLong(0, snapshotIndex, ByteOrder.LITTLE_ENDIAN);
        body.putLong(Long.BYTES, offset, ByteOrder.LITTLE_ENDIAN);
        return offer(READ_SNAPSHOT, connectionId, correlationId, Deadlines.NONE, body, 0, body.capacity());
    }

    /**
     * Adds a request for events.
     *
     * @param buffer contains the id of the session and the number of the last event that the client has, as two little-endian longs
     * @return false if the ring is full
     */
    public boolean offerReceiveEvents(
            final long connectionId, final long correlationId, final DirectBuffer buffer, final int offset) {
        return offer(RECEIVE_EVENTS, connectionId, correlationId, Deadlines.NONE, buffer, offset, 2 * Long.BYTES);
    }

    /**
     * Adds a request to change the members or the leader.
     *
     * @param credentials the credentials that the client sent
     * @return false if the ring is full
     */
    public boolean offerChangeCluster(
            final long connectionId,
            final long correlationId,
            final int operation,
            final int nodeId,
            final byte[] credentials) {
        final UnsafeBuffer body = new UnsafeBuffer(new byte[2 * Integer.BYTES + credentials.length]);
        body.putBytes(2 * Integer.BYTES, credentials);
        body.putInt(0, operation, ByteOrder.LITTLE_ENDIAN);
        body.putInt(Integer.BYTES, nodeId, ByteOrder.LITTLE_ENDIAN);
        return offer(CHANGE_CLUSTER, connectionId, correlationId, Deadlines.NONE, body, 0, body.capacity());
    }

    /** @param queryDeadlineNs only a query has room for it, before its body */
    private boolean offer(
            final int type,
            final long connectionId,
            final long correlationId,
            final long queryDeadlineNs,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final boolean isQuery = type == QUERY || type == RELAXED_QUERY;
        final int bodyOffset = isQuery ? QUERY_OFFSET : BODY_OFFSET;
        final int index = Rings.tryClaim(ring, groupId, type, bodyOffset + length);
        if (index == RingBuffer.INSUFFICIENT_CAPACITY) {
            return false;
        }
        final MutableDirectBuffer record = ring.buffer();
        record.putLong(index + CONNECTION_ID_OFFSET, connectionId, ByteOrder.LITTLE_ENDIAN);
        record.putLong(index + CORRELATION_ID_OFFSET, correlationId, ByteOrder.LITTLE_ENDIAN);
        if (isQuery) {
            record.putLong(index + BODY_OFFSET, queryDeadlineNs, ByteOrder.LITTLE_ENDIAN);
        }
        record.putBytes(index + bodyOffset, buffer, offset, length);
        ring.commit(index);
        return true;
    }

    /** Returns whether the ring is empty. Only the thread that polls may call this. */
    public boolean isEmpty() {
        return Rings.isEmpty(ring);
    }

    /**
     * Returns the size of the ring.
     *
     * @hidden only the host uses it
     */
    public int capacityBytes() {
        return ring.capacity();
    }

    /**
     * Returns the length of the waiting records in bytes.
     *
     * @hidden only the host uses it
     */
    public int waitingBytes() {
        return ring.size();
    }

    /**
     * Returns whether a query was offered since the last call. Only the thread that polls may call this.
     *
     * @hidden only the host uses it
     */
    public boolean takeQueryMark() {
        final boolean isMarked = reader.hasQuery;
        if (isMarked) {
            reader.hasQuery = false;
        }
        return isMarked;
    }

    /**
     * Delivers requests, oldest first, until the handler rejects one. That request stays at the head of the ring.
     *
     * @param limit maximum number of requests to deliver, at least 1
     * @return number of requests accepted
     */
    public int poll(final IngressHandler handler, final int limit) {
        return read(handler, null, limit);
    }

    /**
     * Like {@link #poll}, but delivers the records of all groups without decoding them.
     *
     * @hidden only the host uses it
     */
    public int route(final IngressRouter router, final int limit) {
        return read(null, router, limit);
    }

    /**
     * Decodes a record from {@link #route}, or a copy of it, and returns the handler's result. Only the thread that polls may call this.
     *
     * @hidden only the host uses it
     */
    public boolean deliver(
            final IngressHandler handler,
            final int type,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return reader.handOver(handler, type, buffer, offset, length);
    }

    /**
     * Returns the connection of a record from {@link #route}.
     *
     * @hidden only the host uses it
     */
    public static long connectionOf(final DirectBuffer buffer, final int offset) {
        return buffer.getLong(offset + CONNECTION_ID_OFFSET, ByteOrder.LITTLE_ENDIAN);
    }

    /**
     * Returns whether a record from {@link #route} closes a session.
     *
     * @hidden only the host uses it
     */
    public static boolean closesSession(final int type) {
        return type == SESSION_CLOSE;
    }

    private int read(final @Nullable IngressHandler handler, final @Nullable IngressRouter router, final int limit) {
        if (Rings.isEmpty(ring)) {
            return 0;
        }
        reader.handler = handler;
        reader.router = router;
        reader.taken = 0;
        ring.controlledRead(reader, limit);
        if (Rings.isAtBeginning(ring)) {
            // A read stops at the end of the ring's memory. So read once more, from the start of that memory. Otherwise
            // this method would return 0 although a request is waiting, and the thread would sleep.
            ring.controlledRead(reader, limit - reader.taken);
        }
        return reader.taken;
    }

    /** Converts records to method calls. */
    private static final class Reader implements ControlledMessageHandler {
        private final CommandEntryDecoder command = new CommandEntryDecoder();
        private final MessageHeaderDecoder header = new MessageHeaderDecoder();
        private @Nullable IngressHandler handler;
        private @Nullable IngressRouter router;
        private int taken;
        private volatile boolean hasQuery;

        private void noteQuery() {
            if (!hasQuery) {
                hasQuery = true;
            }
        }

        @Override
        public Action onMessage(final int type, final MutableDirectBuffer buffer, final int index, final int length) {
            final boolean isTaken = router == null
                    ? handOver(Objects.requireNonNull(handler), type, buffer, index, length)
                    : router.onRecord(
                            Rings.groupOf(type, buffer, index, length),
                            buffer.getLong(index + CONNECTION_ID_OFFSET, ByteOrder.LITTLE_ENDIAN),
                            Rings.typeOf(type),
                            buffer,
                            index,
                            Rings.lengthOf(type, length));
            if (!isTaken) {
                return Action.ABORT;
            }
            taken++;
            return Action.CONTINUE;
        }

        private boolean handOver(
                final IngressHandler target,
                final int type,
                final DirectBuffer buffer,
                final int index,
                final int length) {
            final long connectionId = buffer.getLong(index + CONNECTION_ID_OFFSET, ByteOrder.LITTLE_ENDIAN);
            final int bodyLength = length - BODY_OFFSET;
            final int offset = index + BODY_OFFSET;
            if (type == COMMAND) {
                target.onDeadline(buffer.getLong(index + COMMAND_DEADLINE_OFFSET, ByteOrder.LITTLE_ENDIAN));
                command.wrapAndApplyHeader(buffer, offset, header);
                return target.onCommand(
                        connectionId, command.sessionId(), command.sequence(), buffer, offset, bodyLength);
            }
            final long correlationId = buffer.getLong(index + CORRELATION_ID_OFFSET, ByteOrder.LITTLE_ENDIAN);
            return switch (type) {
                case SESSION_OPEN -> target.onSessionOpen(connectionId, correlationId, buffer, offset, bodyLength);
                case SESSION_CLOSE -> target.onSessionClose(connectionId, correlationId, buffer, offset, bodyLength);
                case QUERY -> {
                    target.onDeadline(buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN));
                    yield target.onQuery(
                            connectionId, correlationId, buffer, index + QUERY_OFFSET, length - QUERY_OFFSET);
                }
                case TAKE_SNAPSHOT ->
                    target.onTakeSnapshot(connectionId, correlationId, bytes(buffer, offset, bodyLength));
                case CHANGE_CLUSTER ->
                    target.onChangeCluster(
                            connectionId,
                            correlationId,
                            buffer.getInt(offset, ByteOrder.LITTLE_ENDIAN),
                            buffer.getInt(offset + Integer.BYTES, ByteOrder.LITTLE_ENDIAN),
                            bytes(buffer, offset + 2 * Integer.BYTES, bodyLength - 2 * Integer.BYTES));
                case READ_SNAPSHOT ->
                    target.onReadSnapshot(
                            connectionId,
                            correlationId,
                            buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN),
                            buffer.getLong(offset + Long.BYTES, ByteOrder.LITTLE_ENDIAN),
                            bytes(buffer, offset + 2 * Long.BYTES, bodyLength - 2 * Long.BYTES));
                case RECEIVE_EVENTS -> target.onReceiveEvents(connectionId, correlationId, buffer, offset);
                case RELAXED_QUERY -> {
                    target.onDeadline(buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN));
                    yield target.onRelaxedQuery(
                            connectionId,
                            correlationId,
                            buffer.getLong(index + QUERY_OFFSET, ByteOrder.LITTLE_ENDIAN),
                            buffer,
                            index + QUERY_OFFSET + Long.BYTES,
                            length - QUERY_OFFSET - Long.BYTES);
                }
                default -> throw new IllegalStateException("unknown record on the ingress ring: type=" + type);
            };
        }

        private static byte[] bytes(final DirectBuffer buffer, final int offset, final int length) {
            final byte[] bytes = new byte[length];
            buffer.getBytes(offset, bytes);
            return bytes;
        }
    }
}
