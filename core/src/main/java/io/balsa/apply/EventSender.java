package io.balsa.apply;

import io.balsa.apply.progress.OpenWork;
import io.balsa.client.EgressRing;
import io.balsa.client.ResponseStatus;
import io.balsa.codec.EventBatch;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;
import org.agrona.MutableDirectBuffer;
import org.agrona.collections.Long2ObjectHashMap;

/**
 * Sends events to the clients of this node. A client asks for the events that follow the last event it has received. It
 * gets one answer as soon as there are new events, and then asks again. So a slow client needs no additional memory,
 * and no other client waits for it.
 *
 * <p>Only the newest request of each session is kept. Requests are not part of the replicated state.
 *
 * <p>Threading: the apply thread.
 */
final class EventSender {
    private final SessionTable sessions;
    private final SessionEvents events;
    private final EgressRing egress;
    private final int maxAnswerLength;
    private final BooleanSupplier isQuarantined;
    private final Long2ObjectHashMap<Request> requestBySession = new Long2ObjectHashMap<>();
    /** Requests whose answer may be ready now. */
    private final ArrayDeque<Request> due = new ArrayDeque<>(0);

    private boolean isBlocked;

    /** @param maxAnswerLength maximum length of an answer in bytes */
    EventSender(
            final SessionTable sessions,
            final SessionEvents events,
            final EgressRing egress,
            final int maxAnswerLength,
            final BooleanSupplier isQuarantined) {
        this.isQuarantined = isQuarantined;
        this.sessions = sessions;
        this.events = events;
        this.egress = egress;
        this.maxAnswerLength = maxAnswerLength;
        events.listen(this::onChanged);
    }

    /**
     * Records that a client wants the events whose numbers are greater than {@code afterNumber}. If the client has asked on several
     * connections, only the request of the newest connection (the highest id) is kept.
     */
    void ask(final long connectionId, final long correlationId, final long sessionId, final long afterNumber) {
        Request request = requestBySession.get(sessionId);
        if (request == null) {
            request = new Request(sessionId);
            requestBySession.put(sessionId, request);
        } else if (request.isWaiting && connectionId < request.connectionId) {
            return;
        }
        request.connectionId = connectionId;
        request.correlationId = correlationId;
        request.afterNumber = afterNumber;
        request.isWaiting = true;
        addDue(request);
    }

    /** Called when a session has a new event or has ended. */
    void onChanged(final long sessionId) {
        final Request request = requestBySession.get(sessionId);
        if (request != null) {
            addDue(request);
        }
    }

    /** Checks all requests again, because a snapshot has replaced the sessions and events, or a quarantine has begun. */
    void reviewRequests() {
        requestBySession.values().forEach(this::addDue);
    }

    /** Returns the number of open sessions whose clients have asked for events. */
    int requestCount() {
        return requestBySession.size();
    }

    /** Returns whether {@link #run} has a request to check. */
    boolean hasWork() {
        return !due.isEmpty();
    }

    /** Returns false if an answer is waiting for space in the egress ring. */
    boolean isReady() {
        return !isBlocked;
    }

    /**
     * Answers the requests whose answer is ready, until the egress ring is full.
     *
     * @param limit limits the number of requests and the time spent; this call resets the limit
     * @return the number of requests that were checked
     */
    int run(final WorkLimit limit) {
        limit.begin();
        isBlocked = false;
        while (limit.isOpen() && !isBlocked && !due.isEmpty()) {
            isBlocked = !answer(due.element());
            if (!isBlocked) {
                due.remove().isDue = false;
                limit.onDone();
            }
        }
        if (due.isEmpty()) {
            events.calls().progress().unmark(OpenWork.EVENTS);
        }
        return limit.end();
    }

    /** Returns false if the egress ring has no space. */
    private boolean answer(final Request request) {
        final MutableDirectBuffer batch = events.calls().response().room(maxAnswerLength);
        final boolean isRefused = isQuarantined.getAsBoolean();
        final boolean isOpen = !isRefused && sessions.isOpen(request.sessionId);
        final int length = isOpen && request.isWaiting ? fill(request, batch) : 0;
        if (request.isWaiting && (!isOpen || length > 0)) {
            final ResponseStatus status =
                    isOpen ? ResponseStatus.OK : isRefused ? ResponseStatus.NOT_LEADER : ResponseStatus.SESSION_UNKNOWN;
            if (!egress.offerReply(request.connectionId, request.correlationId, status.code(), batch, 0, length)) {
                return false;
            }
            request.isWaiting = false;
        }
        if (!isOpen) {
            requestBySession.remove(request.sessionId);
        }
        return true;
    }

    /**
     * Writes the answer and returns its length, or 0 if there are no new events. Skips an event that is too long for any answer, so the
     * client misses that event.
     */
    private int fill(final Request request, final MutableDirectBuffer batch) {
        final EventQueue queue = events.queue(request.sessionId);
        if (queue == null || queue.nextNumber() - 1 <= request.afterNumber) {
            return 0;
        }
        int end = EventBatch.HEADER_LENGTH;
        long number = Math.max(request.afterNumber + 1, queue.firstNumber());
        while (number < queue.nextNumber()) {
            final int length = queue.length(number);
            final boolean doesEverFit = EventBatch.lengthWith(length) <= maxAnswerLength;
            if (doesEverFit && end + EventBatch.EVENT_HEAD_LENGTH + length > maxAnswerLength) {
                break;
            }
            if (doesEverFit) {
                queue.copyTo(number, batch, EventBatch.putHead(batch, end, number, length));
                end += EventBatch.EVENT_HEAD_LENGTH + length;
            }
            number++;
        }
        EventBatch.putLastNumber(batch, number - 1);
        return end;
    }

    private void addDue(final Request request) {
        if (!request.isDue) {
            request.isDue = true;
            due.add(request);
            events.calls().progress().mark(OpenWork.EVENTS);
        }
    }

    private static final class Request {
        private final long sessionId;
        private long connectionId;
        private long correlationId;
        private long afterNumber;
        /** Whether the client still waits for an answer. */
        private boolean isWaiting;

        private boolean isDue;

        private Request(final long sessionId) {
            this.sessionId = sessionId;
        }
    }
}
