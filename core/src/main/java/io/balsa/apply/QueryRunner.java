package io.balsa.apply;

import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.call.ResponseBuffer;
import io.balsa.client.ResponseStatus;
import java.nio.ByteOrder;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;

/**
 * Executes the queries of a {@link ReadQueue}.
 *
 * <p>Threading: the apply thread. Any thread may read {@link #count}.
 */
final class QueryRunner {
    private final ReadQueue reads;
    private final MachineCalls calls;
    private final ResponseBuffer response;
    private final PendingReply reply;
    private final EventSender events;
    private final SessionUsers users;
    private final int maxResponseLength;
    private final AtomicLong count = new AtomicLong();
    /** Whether {@link #answer} was called since the last {@link #run}. */
    private boolean isAnswering;

    QueryRunner(
            final ReadQueue reads,
            final MachineCalls calls,
            final ResponseBuffer response,
            final PendingReply reply,
            final EventSender events,
            final SessionUsers users,
            final int maxResponseLength) {
        this.reads = reads;
        this.calls = calls;
        this.response = response;
        this.reply = reply;
        this.events = events;
        this.users = users;
        this.maxResponseLength = maxResponseLength;
    }

    /** Returns the number of executed queries, not counting rejected ones. */
    long count() {
        return count.getAcquire();
    }

    /**
     * Answers the queries that are ready. Stops when a reply must wait for space in the egress ring.
     *
     * @param limit limits the number of queries and their total time; this call resets it
     * @return the number of answered queries
     */
    int run(final long appliedIndex, final WorkLimit limit) {
        isAnswering = false;
        limit.begin();
        while (limit.isOpen() && reply.isSent() && events.isReady() && reads.next(appliedIndex)) {
            if (reads.isRefused()) {
                refuse();
            } else if (reads.isEventRequest()) {
                askForEvents();
            } else {
                execute(
                        appliedIndex,
                        reads.connectionId(),
                        reads.correlationId(),
                        reads.buffer(),
                        reads.offset(),
                        reads.length());
            }
            reads.remove();
            limit.onDone();
        }
        return limit.count();
    }

    private void askForEvents() {
        final long sessionId = reads.buffer().getLong(reads.offset(), ByteOrder.LITTLE_ENDIAN);
        final long afterNumber = reads.buffer().getLong(reads.offset() + Long.BYTES, ByteOrder.LITTLE_ENDIAN);
        if (users.mayUse(sessionId, users.ofConnection(reads.connectionId()))) {
            events.ask(reads.connectionId(), reads.correlationId(), sessionId, afterNumber);
        } else {
            reply.request(reads.connectionId(), reads.correlationId(), ResponseStatus.SESSION_UNKNOWN, 0);
        }
    }

    private void refuse() {
        if (reads.isLocal()) {
            response.open(maxResponseLength);
            response.explain(ReadQueue.TOO_OLD);
            reply.request(reads.connectionId(), reads.correlationId(), ResponseStatus.TOO_OLD, response.sendLength());
        } else {
            reply.request(reads.connectionId(), reads.correlationId(), ResponseStatus.NOT_LEADER, 0);
        }
    }

    /**
     * Answers a query that does not wait in the queue.
     *
     * @param limit limits the number of queries and their total time; the first call of this method after each {@link #run} resets it
     * @return false if the query must wait for the next duty cycle, because there is other work, or because a reply is
     *     waiting for space in the ring
     */
    boolean answer(
            final long appliedIndex,
            final WorkLimit limit,
            final long connectionId,
            final long correlationId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (!isAnswering) {
            isAnswering = true;
            limit.begin();
        }
        if (!limit.isOpen() || !reply.isSent() || !events.isReady()) {
            return false;
        }
        execute(appliedIndex, connectionId, correlationId, buffer, offset, length);
        limit.onDone();
        return true;
    }

    private void execute(
            final long appliedIndex,
            final long connectionId,
            final long correlationId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        response.open(maxResponseLength);
        final ResponseStatus status = calls.query(
                connectionId, users.ofConnection(connectionId), buffer, offset, length, response, appliedIndex);
        response.seal();
        count.setRelease(count.getPlain() + 1);
        reply.request(connectionId, correlationId, status, response.sendLength());
    }
}
