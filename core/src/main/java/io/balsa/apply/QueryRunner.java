package io.balsa.apply;

import io.balsa.apply.WaitingAnswers.Deferral;
import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.call.ResponseBuffer;
import io.balsa.client.ResponseStatus;
import io.balsa.statemachine.ResponseWriter;
import java.nio.ByteOrder;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Executes the queries of a {@link ReadQueue}.
 *
 * <p>Threading: the apply thread. Any thread may read {@link #count} and {@link #late}.
 */
final class QueryRunner {
    private final ReadQueue reads;
    private final MachineCalls calls;
    private final PendingReply reply;
    private final EventSender events;
    private final SessionUsers users;
    private final ApplyMemory memory;
    private final AtomicLong count = new AtomicLong();
    /** Whether {@link #answer} was called since the last {@link #run}. */
    private boolean isAnswering;

    private final BiConsumer<Executor, Consumer<ResponseWriter>> deferral = this::defer;
    private Runnable wakeCycle = () -> {};
    private @Nullable ReadQueue proven;
    private boolean isProvenFirst;
    private volatile @Nullable LateAnswers late;

    // The query that is running.
    private long runningConnectionId;
    private long runningCorrelationId;
    private long runningIndex;
    private int runningLength;
    private boolean isDeferred;

    QueryRunner(
            final ReadQueue reads,
            final MachineCalls calls,
            final PendingReply reply,
            final EventSender events,
            final SessionUsers users,
            final ApplyMemory memory) {
        this.reads = reads;
        this.calls = calls;
        this.reply = reply;
        this.events = events;
        this.users = users;
        this.memory = memory;
    }

    /** Sets the action that wakes the duty cycle for a late answer. */
    void wakeWith(final Runnable action) {
        wakeCycle = action;
    }

    void wake() {
        wakeCycle.run();
    }

    /** See {@link ReadQueue#trim}. */
    void trim() {
        reads.trim();
        if (proven != null) {
            proven.trim();
        }
    }

    /** Discards the oldest queries if their channels are closed. Threading: as {@link #trim}. */
    void dropAbandoned() {
        dropAbandoned(reads);
        if (proven != null) {
            dropAbandoned(proven);
        }
        trim();
    }

    private void dropAbandoned(final ReadQueue queue) {
        while (queue.next(Long.MAX_VALUE) && !memory.isOpen(queue.connectionId())) {
            queue.remove();
        }
    }

    /** Discards all queries and answers, and returns their memory. */
    void close() {
        CloseHelper.closeAll(reads::clear, proven == null ? null : proven::clear, late);
    }

    /** Makes {@link #answer} put its queries into a queue, for the next {@link #run}. */
    void queueAnswersIn(final ReadQueue queue) {
        proven = queue;
    }

    /** Returns null until the state machine has deferred an answer. */
    @Nullable
    LateAnswers late() {
        return late;
    }

    /** Returns whether {@link #run} has a query to answer. */
    boolean hasWork(final long appliedIndex) {
        final LateAnswers answers = late;
        return (answers != null && answers.canStartWaiting())
                || ((answers == null || answers.hasRoom())
                        && (reads.next(appliedIndex) || (proven != null && proven.next(appliedIndex))));
    }

    boolean isReady() {
        final LateAnswers answers = late;
        return reply.hasRoom() && events.isReady() && (answers == null || answers.hasRoom());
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
        final int started = startWaiting(limit);
        if (proven == null) {
            return started + run(reads, appliedIndex, limit);
        }
        // The queues alternate. Otherwise, the first one could always take all room for late answers.
        isProvenFirst = !isProvenFirst;
        return started
                + run(isProvenFirst ? proven : reads, appliedIndex, limit)
                + run(isProvenFirst ? reads : proven, appliedIndex, limit);
    }

    private int startWaiting(final WorkLimit limit) {
        final LateAnswers answers = late;
        if (answers == null) {
            return 0;
        }
        limit.begin();
        while (limit.isOpen() && reply.hasRoom() && answers.canStartWaiting()) {
            answers.startWaiting(reply);
            limit.onDone();
        }
        return limit.count();
    }

    private int run(final ReadQueue queue, final long appliedIndex, final WorkLimit limit) {
        limit.begin();
        while (limit.isOpen() && isReady() && queue.next(appliedIndex)) {
            if (queue.isRefused()) {
                refuse();
            } else if (queue.isEventRequest()) {
                askForEvents();
            } else if (memory.isOpen(queue.connectionId())) {
                execute(
                        appliedIndex,
                        queue.connectionId(),
                        queue.correlationId(),
                        queue.buffer(),
                        queue.offset(),
                        queue.length());
            }
            queue.remove();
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
            final ResponseBuffer response = calls.response();
            response.open(memory.maxResponseLength);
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
        if (proven != null) {
            final boolean isQueued = proven.offer(0, connectionId, correlationId, buffer, offset, length);
            proven.onReady(0, appliedIndex);
            return isQueued;
        }
        if (!isAnswering) {
            isAnswering = true;
            limit.begin();
        }
        if (!limit.isOpen() || !isReady()) {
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
        final ResponseBuffer response = calls.response();
        response.open(memory.maxResponseLength);
        runningConnectionId = connectionId;
        runningCorrelationId = correlationId;
        runningIndex = appliedIndex;
        runningLength = length;
        isDeferred = false;
        response.deferTo(deferral);
        final ResponseStatus status = calls.query(
                connectionId, users.ofConnection(connectionId), buffer, offset, length, response, appliedIndex);
        response.deferTo(null);
        response.seal();
        count.setRelease(count.getPlain() + 1);
        if (!isDeferred) {
            reply.request(connectionId, correlationId, status, response.sendLength());
        }
    }

    private void defer(final Executor executor, final Consumer<ResponseWriter> answer) {
        if (isDeferred) {
            throw new IllegalStateException("the query already has a late answer; call later at most once");
        }
        LateAnswers answers = late;
        if (answers == null) {
            answers = new LateAnswers(calls, memory, wakeCycle);
            late = answers;
        }
        answers.add(
                new Deferral(runningConnectionId, runningCorrelationId, runningIndex, runningLength, executor, answer));
        isDeferred = true;
    }
}
