package io.balsa.apply;

import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.apply.progress.OpenWork;
import io.balsa.client.ResponseStatus;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.pool.BufferPool;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Sends the replies of one replica, and keeps those that must wait in a buffer from the loop's pool.
 *
 * <p>An entry is applied once, but sending its reply may take several attempts if the egress ring is full. Until the reply is sent, no other
 * entry is applied and no query is executed.
 *
 * <p>On an apply thread, the replies of a batch are also <em>staged</em> here, because none may leave the node before {@code onBatchEnd}. In
 * the egress ring, they would hold up the replies of all other groups.
 *
 * <pre>
 *   0      4      8        16      24       32      40
 *   | kind | code | length | first | second | third | response ... |      the arguments of the call to the ring
 * </pre>
 *
 * <p>Threading: the apply thread. Ownership: the bytes of a reply are copied from the current response buffer.
 */
final class PendingReply {
    /** A batch ends when its staged replies reach this length. */
    static final int MOST_STAGED_BYTES = 1 << 20;

    private static final int CODE_OFFSET = 4;
    private static final int LENGTH_OFFSET = 8;
    private static final int FIRST_OFFSET = 16;
    private static final int SECOND_OFFSET = 24;
    private static final int THIRD_OFFSET = 32;
    private static final int HEADER_LENGTH = 40;
    private static final int COMMAND = 0;
    private static final int SESSION_OPENED = 1;
    private static final int REQUEST = 2;

    private final EgressRing egress;
    private final MachineCalls calls;
    private final ApplyProgress progress;
    private final BufferPool pool;
    private final long gatewayId;
    private volatile boolean responding;
    private volatile boolean isQuarantined;
    private boolean isStaging;

    private UnsafeBuffer waiting = BufferPool.NONE;
    private int start;
    private int end;

    /** End of the replies that need no confirmation of an exception. */
    private int certainEnd;

    PendingReply(final EgressRing egress, final MachineCalls calls, final BufferPool pool, final long gatewayId) {
        this.egress = egress;
        this.calls = calls;
        progress = calls.progress();
        this.pool = pool;
        this.gatewayId = gatewayId;
    }

    /** See {@link ApplyAgent#respond}. */
    void respond(final boolean on) {
        responding = on;
    }

    /** See {@link OwnedState#quarantine}. The client of a command gets its reply from the next leader. */
    void quarantine(final boolean isOn) {
        isQuarantined = isOn;
    }

    boolean isQuarantined() {
        return isQuarantined;
    }

    /** Returns whether this node sends replies to clients for the entries that it applies. */
    boolean isResponding() {
        return responding;
    }

    /** Returns whether this node answers a request that has arrived at the gateway with this id. */
    boolean isRespondingTo(final long requestGatewayId) {
        return responding && requestGatewayId == gatewayId;
    }

    EgressRing egress() {
        return egress;
    }

    /**
     * Sends the reply of a command if this node {@link #isResponding responds}, or stores it if the ring is full. The log sets the limit
     * for the length of a response, and that limit may come from another node. So a response may be too long for this node's ring. The
     * node then tells the client that the response is too large.
     */
    void command(final long session, final long commandSequence, final ResponseStatus result, final int replyLength) {
        if (!responding) {
            return;
        }

        final boolean fits = replyLength <= egress.maxResponseBytes();
        final int code = (fits ? result : ResponseStatus.RESPONSE_TOO_LARGE).code();
        final int length = fits ? replyLength : 0;
        // If only this node has failed, the client must get its reply from the next leader.
        // After the reply to a split, the client expects the new group to exist.
        if ((progress.has(OpenWork.EXCEPTIONS) && calls.exceptions().waitsAfterEntry())
                || progress.has(OpenWork.SPLIT)) {
            keep(COMMAND, session, commandSequence, 0, code, length);
        } else {
            send(COMMAND, session, commandSequence, 0, code, length);
        }
    }

    /** Tells the client that its session is open. Stores the reply if the ring is full. */
    void sessionOpened(final long connection, final long correlation, final long session, final int sessionWindow) {
        send(SESSION_OPENED, connection, correlation, session, sessionWindow, 0);
    }

    /** Sends the reply to any request except a command or the opening of a session. Stores the reply if the ring is full. */
    void request(final long connection, final long correlation, final ResponseStatus result, final int replyLength) {
        send(REQUEST, connection, correlation, 0, result.code(), replyLength);
    }

    /** Returns whether no reply is waiting. */
    boolean isSent() {
        return end == 0;
    }

    /** Returns whether another entry or query may run. Stuck groups may hold the whole pool, but a reply that can leave needs none of it. */
    boolean hasRoom() {
        return isStaging ? end < MOST_STAGED_BYTES : isSent() && (!pool.isExhausted() || egress.isHalfEmpty());
    }

    /** Keeps all replies until {@link #endStaging}. */
    void beginStaging() {
        isStaging = hasRoom();
    }

    void endStaging() {
        isStaging = false;
        flushUntil(certainEnd);
    }

    /** Tries to send the waiting replies. Returns whether no reply is waiting afterwards. */
    boolean flush() {
        flushUntil(end);
        return isSent();
    }

    /** Discards the waiting replies. */
    void clear() {
        pool.release(waiting);
        waiting = BufferPool.NONE;
        start = 0;
        end = 0;
        certainEnd = 0;
        progress.unmark(OpenWork.REPLIES);
    }

    private void send(
            final int kind, final long first, final long second, final long third, final int code, final int length) {
        if (isStaging
                || !offer(kind, first, second, third, code, calls.response().bytes(), 0, length)) {
            keep(kind, first, second, third, code, length);
            certainEnd = end;
        }
    }

    private void keep(
            final int kind, final long first, final long second, final long third, final int code, final int length) {
        if (end + HEADER_LENGTH + length > waiting.capacity()) {
            final UnsafeBuffer larger = pool.take(end + HEADER_LENGTH + length);
            larger.putBytes(0, waiting, 0, end);
            pool.release(waiting);
            waiting = larger;
        }
        waiting.putInt(end, kind);
        waiting.putInt(end + CODE_OFFSET, code);
        waiting.putInt(end + LENGTH_OFFSET, length);
        waiting.putLong(end + FIRST_OFFSET, first);
        waiting.putLong(end + SECOND_OFFSET, second);
        waiting.putLong(end + THIRD_OFFSET, third);
        waiting.putBytes(end + HEADER_LENGTH, calls.response().bytes(), 0, length);
        end += HEADER_LENGTH + length;
        progress.mark(OpenWork.REPLIES);
    }

    private void flushUntil(final int until) {
        while (start < until) {
            final int length = waiting.getInt(start + LENGTH_OFFSET);
            final long first = waiting.getLong(start + FIRST_OFFSET);
            final long second = waiting.getLong(start + SECOND_OFFSET);
            final long third = waiting.getLong(start + THIRD_OFFSET);
            final int code = waiting.getInt(start + CODE_OFFSET);
            if (!offer(waiting.getInt(start), first, second, third, code, waiting, start + HEADER_LENGTH, length)) {
                return;
            }
            start += HEADER_LENGTH + length;
        }
        if (start == end) {
            clear();
        }
    }

    private boolean offer(
            final int kind,
            final long first,
            final long second,
            final long third,
            final int code,
            final DirectBuffer bytes,
            final int offset,
            final int length) {
        return switch (kind) {
            case COMMAND -> isQuarantined || egress.offerCommandReply(first, second, code, bytes, offset, length);
            case SESSION_OPENED -> egress.offerSessionOpened(gatewayId, first, second, third, code);
            default -> egress.offerReply(first, second, code, bytes, offset, length);
        };
    }

    /** @throws IllegalArgumentException if a response of this length could never be sent */
    static void requireFit(final int maxResponseLength, final EgressRing egress) {
        if (maxResponseLength > egress.maxResponseBytes()) {
            throw new IllegalArgumentException(
                    "the egress ring is too small for the longest allowed response: maxResponseLength="
                            + maxResponseLength + ", limit of the ring=" + egress.maxResponseBytes()
                            + "; raise egress.ring.bytes, or lower max.response.bytes");
        }
    }
}
