package io.balsa.client;

import io.balsa.client.request.RequestEncoder;
import io.balsa.codec.EventBatch;
import io.balsa.codec.sbe.client.MessageHeaderDecoder;
import io.balsa.codec.sbe.client.ReplyDecoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;

/**
 * Receives the events of the session from the leader, and acknowledges them after the handler has had them.
 *
 * <p>A slow handler would need seconds for the events that are on their way. Meanwhile, the client would read no replies and miss a change
 * of leader, and the leader would take it for stuck. So after {@link #MAX_DELIVERY_NS} in one poll, the client drops these events, and asks again.
 *
 * <p>Threading: one owner.
 */
final class EventRequests {
    /**
     * The correlation ids of requests for events count up from this value. Queries use positive ids. Requests to open a session use
     * -1, -2, and so on.
     */
    private static final long FIRST_CORRELATION_ID = Long.MIN_VALUE;

    private static final long NO_SESSION = 0;
    private static final long MAX_DELIVERY_NS = 100_000_000;

    private final EventHandler handler;
    private final LeaderConnection leader;
    private final CommandRequests commands;
    private final RequestEncoder encoder;
    private final NanoClock clock;
    private final ReplyDecoder reply = new ReplyDecoder();

    /** Last seen value of {@link CommandRequests#sessionCount}. If the count changes, the client has a new session. */
    private long session = NO_SESSION;
    /** Number of the last event that was passed to the handler or reported to it as missed. */
    private long lastNumber;

    private long correlationId = FIRST_CORRELATION_ID;
    private boolean isAsked;
    /** The weight that the handler may get before the next acknowledgement. */
    private long creditWeight;

    /** Whether the handler has got events in this poll. The next field says when it must have got the last one. */
    private boolean isDelivering;

    private long deliveryEndNs;
    /** Whether the leader has reported that the session has ended. */
    private boolean hasEnded;

    private boolean isClosed;

    EventRequests(
            final EventHandler handler,
            final LeaderConnection leader,
            final CommandRequests commands,
            final NanoClock clock) {
        this.clock = clock;
        this.handler = handler;
        this.leader = leader;
        encoder = leader.wiring.encoder();
        this.commands = commands;
    }

    /** Called when a leader was found. The client must ask for events again, because a request on an earlier connection gets no answer. */
    void onLeaderFound() {
        isAsked = false;
    }

    /** Stops the delivery of events, including the remaining events of the current answer. */
    void close() {
        isClosed = true;
    }

    /** Asks for events, or acknowledges them, if that is due. Called at the end of each poll. */
    void pump() {
        isDelivering = false;
        if (isClosed || !commands.isConnected()) {
            return;
        }
        if (commands.sessionCount() != session) {
            final boolean isLossKnown = session == NO_SESSION || hasEnded;
            session = commands.sessionCount();
            lastNumber = 0;
            isAsked = false;
            hasEnded = false;
            if (!isLossKnown) {
                handler.onSessionLost();
            }
        }
        if (!isAsked && !hasEnded) {
            correlationId++;
            isAsked = trySend();
            creditWeight = 1;
        } else if (isAsked && creditWeight <= 0 && trySend()) {
            creditWeight = leader.streamsEvents() ? EventBatch.ACK_WEIGHT : 1;
        }
    }

    private boolean trySend() {
        return encoder.receiveEvents(leader.sendBuffer(), correlationId, commands.sessionId(), lastNumber);
    }

    /**
     * Handles an answer of the leader.
     *
     * @return false if it belongs to another request
     */
    boolean onReply(final DirectBuffer buffer, final int offset, final int length, final MessageHeaderDecoder header) {
        reply.wrap(buffer, offset, header.blockLength(), header.version());
        if (reply.correlationId() > correlationId) {
            return false;
        }
        if (!isAsked || reply.correlationId() != correlationId) {
            return true;
        }
        isAsked = false;
        final ResponseStatus status = ResponseStatus.find(reply.status());
        if (status == ResponseStatus.OK) {
            isAsked = deliver(handler, buffer, offset + header.blockLength(), offset + length);
        } else if (status == ResponseStatus.SESSION_UNKNOWN) {
            // The next command opens a new session. Do not open one now: each new session can evict another, so idle
            // clients could evict each other's sessions forever.
            hasEnded = true;
            handler.onSessionLost();
        } else {
            leader.onNotLeader();
        }
        return true;
    }

    /**
     * Passes the events to the handler. If the handler throws an exception, the client asks again for the events after the one that caused
     * the exception.
     *
     * @return whether the handler has got all events
     */
    private boolean deliver(final EventHandler target, final DirectBuffer buffer, final int offset, final int end) {
        if (!isDelivering) {
            isDelivering = true;
            deliveryEndNs = clock.nanoTime() + MAX_DELIVERY_NS;
        }
        final long coveredNumber = EventBatch.lastNumber(buffer, offset);
        int position = offset + EventBatch.HEADER_LENGTH;
        while (position < end && !isClosed) {
            final long number = EventBatch.number(buffer, position);
            final int length = EventBatch.length(buffer, position);
            final int bytesOffset = position + EventBatch.EVENT_HEAD_LENGTH;
            miss(target, number - 1);
            if (isClosed) {
                return false;
            }
            lastNumber = number;
            creditWeight -= EventBatch.weight(length);
            target.onEvent(number, buffer, bytesOffset, length);
            if (clock.nanoTime() - deliveryEndNs >= 0) {
                return false;
            }
            position = bytesOffset + length;
        }
        miss(target, coveredNumber);
        return true;
    }

    private void miss(final EventHandler target, final long untilNumber) {
        if (untilNumber > lastNumber && !isClosed) {
            final long firstNumber = lastNumber + 1;
            lastNumber = untilNumber;
            creditWeight = 0;
            target.onEventsMissed(firstNumber, untilNumber);
        }
    }
}
