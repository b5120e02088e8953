package io.balsa.apply;

import io.balsa.apply.call.ThrownExceptions;
import io.balsa.client.EgressRing;
import io.balsa.client.ResponseStatus;
import org.agrona.DirectBuffer;

/**
 * Holds a reply that waits for space in the egress ring. At most one reply waits.
 *
 * <p>An entry is applied once, but sending its reply may take several attempts. So the reply is stored here,
 * independent of the position in the log. Until the reply is sent, no other entry is applied and no query is executed.
 * The bytes of the reply stay in the response buffer.
 *
 * <p>Threading: the apply thread. Ownership: {@code bytes} must not change until the reply is sent.
 */
final class PendingReply {
    private enum Kind {
        NONE,
        COMMAND,
        SESSION_OPENED,
        REQUEST
    }

    private final EgressRing egress;
    private final DirectBuffer bytes;
    private final long gatewayId;
    private final int maxLength;
    private final ThrownExceptions exceptions;

    private volatile boolean responding;
    private Kind kind = Kind.NONE;
    private ResponseStatus status = ResponseStatus.OK;
    private int length;
    private long sessionId;
    private long sequence;
    private long connectionId;
    private long correlationId;
    private int window;

    PendingReply(
            final EgressRing egress,
            final DirectBuffer bytes,
            final long gatewayId,
            final ThrownExceptions exceptions) {
        this.exceptions = exceptions;
        this.egress = egress;
        this.bytes = bytes;
        this.gatewayId = gatewayId;
        maxLength = egress.maxResponseBytes();
    }

    /** See {@link ApplyAgent#respond}. */
    void respond(final boolean on) {
        responding = on;
    }

    /** Returns whether this node sends replies to clients for the entries that it applies. */
    boolean isResponding() {
        return responding;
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
        final boolean fits = replyLength <= maxLength;
        kind = Kind.COMMAND;
        sessionId = session;
        sequence = commandSequence;
        status = fits ? result : ResponseStatus.RESPONSE_TOO_LARGE;
        length = fits ? replyLength : 0;
        // If only this node has failed, the client must get its reply from the next leader.
        if (!exceptions.waitsAfterEntry()) {
            flush();
        }
    }

    /** Tells the client that its session is open. Stores the reply if the ring is full. */
    void sessionOpened(final long connection, final long correlation, final long session, final int sessionWindow) {
        kind = Kind.SESSION_OPENED;
        connectionId = connection;
        correlationId = correlation;
        sessionId = session;
        window = sessionWindow;
        flush();
    }

    /** Sends the reply to any request except a command or the opening of a session. Stores the reply if the ring is full. */
    void request(final long connection, final long correlation, final ResponseStatus result, final int replyLength) {
        kind = Kind.REQUEST;
        connectionId = connection;
        correlationId = correlation;
        status = result;
        length = replyLength;
        flush();
    }

    /** Returns whether no reply is waiting. */
    boolean isSent() {
        return kind == Kind.NONE;
    }

    /** Tries to send the waiting reply. Returns whether no reply is waiting afterwards. */
    boolean flush() {
        final boolean sent =
                switch (kind) {
                    case NONE -> true;
                    case COMMAND -> egress.offerCommandReply(sessionId, sequence, status.code(), bytes, 0, length);
                    case SESSION_OPENED ->
                        egress.offerSessionOpened(gatewayId, connectionId, correlationId, sessionId, window);
                    case REQUEST -> egress.offerReply(connectionId, correlationId, status.code(), bytes, 0, length);
                };
        if (sent) {
            kind = Kind.NONE;
        }
        return sent;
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
