package io.balsa.apply;

import io.balsa.apply.WaitingAnswers.Deferral;
import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.call.ResponseBuffer;
import io.balsa.apply.progress.ApplyProgress;
import io.balsa.apply.progress.OpenWork;
import io.balsa.apply.share.QueryShares;
import io.balsa.client.Deadlines;
import io.balsa.client.ResponseStatus;
import io.balsa.statemachine.ResponseWriter;
import io.balsa.statemachine.SessionStateMachine;
import java.nio.ByteOrder;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Executes the queries of a {@link ReadQueue}, and passes its requests for events to an {@link EventSender}.
 *
 * <p>Threading: the apply thread. Any thread may read {@link #count}, {@link #missedEventCount} and {@link #late}.
 */
final class QueryRunner {
    private final ReadQueue reads;
    private final MachineCalls calls;
    private final PendingReply reply;
    private final ReplicatedState state;
    private final ApplyProgress progress;
    private final SessionUsers users;
    private final ApplyMemory memory;
    private final QueryShares shares;
    private final AtomicLong count = new AtomicLong();
    /** Whether {@link #answer} was called since the last {@link #run}. */
    private boolean isAnswering;

    private final BiConsumer<Executor, Consumer<ResponseWriter>> deferral = this::defer;
    private final NanoClock clock;
    private final Runnable wakeCycle;

    /** Null until a client asks for events. */
    private @Nullable EventSender events;

    private @Nullable ReadQueue proven;
    private boolean queuesAnswers;
    private boolean isProvenFirst;
    private volatile @Nullable LateAnswers late;

    // The query that is running.
    private long runningConnectionId;
    private long runningCorrelationId;
    private long runningIndex;
    private int runningLength;
    private boolean isDeferred;

    /** @param wakeCycle wakes the duty cycle for a late answer */
    QueryRunner(
            final ReadQueue reads,
            final ReplicatedState state,
            final PendingReply reply,
            final ApplyMemory memory,
            final NanoClock clock,
            final Runnable wakeCycle) {
        this.clock = clock;
        this.reads = reads;
        this.state = state;
        progress = state.progress;
        calls = state.calls;
        users = state.users;
        this.reply = reply;
        this.memory = memory;
        shares = new QueryShares(memory.waits());
        this.wakeCycle = wakeCycle;
    }

    /** Returns unused memory, and clears the mark if no query is open. Threading: the duty cycle, while the state is not lent. */
    void trim() {
        reads.trim();
        if (proven != null) {
            proven.trim();
        }
        if (isIdle()) {
            progress.unmark(OpenWork.QUERIES);
        }
    }

    boolean isIdle() {
        final LateAnswers answers = late;
        return !isAnswering
                && reads.isEmpty()
                && (proven == null || proven.isEmpty())
                && (answers == null || answers.isIdle());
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

    /** Discards the proven queries and the late answers, and returns their memory. */
    void close() {
        CloseHelper.closeAll(proven == null ? null : proven::clear, late);
    }

    /** With a pool, {@link #answer} puts its queries into a queue, for the next {@link #run}. Those already there stay. */
    void runOn(final @Nullable ApplyPool pool) {
        queuesAnswers = pool != null;
        if (pool != null && proven == null) {
            proven = pool.newProvenQueries(memory);
            proven.announceIn(progress);
        }
    }

    /** Returns null until the state machine has deferred an answer. */
    @Nullable
    LateAnswers late() {
        return late;
    }

    /** Returns whether {@link #run} or {@link #sendEvents} has work. */
    boolean hasWork(final long appliedIndex) {
        final LateAnswers answers = late;
        return hasDueEvents()
                || (answers != null && answers.canStartWaiting())
                || ((answers == null || answers.hasRoom())
                        && (reads.next(appliedIndex) || (proven != null && proven.next(appliedIndex))));
    }

    boolean isReady() {
        final LateAnswers answers = late;
        return reply.hasRoom() && !isEventBlocked() && (answers == null || answers.hasRoom());
    }

    boolean hasDueEvents() {
        return events != null && events.hasWork();
    }

    /** Returns whether events wait for room in the egress ring. */
    boolean isEventBlocked() {
        return events != null && !events.isReady();
    }

    /** See {@link EventSender#run}. */
    int sendEvents(final WorkLimit limit) {
        return events != null && events.hasWork() ? events.run(limit) : 0;
    }

    /** See {@link EventSender#reviewRequests}. */
    void reviewEventRequests() {
        if (events != null) {
            events.reviewRequests();
        }
    }

    /** See {@link EventSender#missedCount}. */
    long missedEventCount() {
        final EventSender sender = events;
        return sender == null ? 0 : sender.missedCount();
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
        int done = startWaiting(limit);
        if (proven == null) {
            done += run(reads, appliedIndex, limit);
        } else {
            // The queues alternate. Otherwise, the first one could always take all room for late answers.
            isProvenFirst = !isProvenFirst;
            done += run(isProvenFirst ? proven : reads, appliedIndex, limit)
                    + run(isProvenFirst ? reads : proven, appliedIndex, limit);
        }
        shares.endTurn();
        return done;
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
        return limit.end();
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
                        limit,
                        appliedIndex,
                        queue.connectionId(),
                        queue.correlationId(),
                        queue.deadlineNs(),
                        queue.buffer(),
                        queue.offset(),
                        queue.length());
            }
            queue.remove();
            limit.onDone();
        }
        if (queue.next(appliedIndex)) {
            shares.onQueriesLeft(limit.slowBatchNs());
        }
        return limit.end();
    }

    private void askForEvents() {
        final long sessionId = reads.buffer().getLong(reads.offset(), ByteOrder.LITTLE_ENDIAN);
        final long afterNumber = reads.buffer().getLong(reads.offset() + Long.BYTES, ByteOrder.LITTLE_ENDIAN);
        if (reply.isQuarantined()) {
            refuse();
        } else if (users.mayUse(sessionId, users.ofConnection(reads.connectionId()))) {
            if (events == null) {
                final int maxLength = state.machine instanceof SessionStateMachine ? memory.maxResponseLength : 0;
                events = new EventSender(state.events, reply.egress(), maxLength, reply::isQuarantined);
            }
            events.ask(reads.connectionId(), reads.correlationId(), sessionId, afterNumber);
        } else {
            reply.request(reads.connectionId(), reads.correlationId(), ResponseStatus.SESSION_UNKNOWN, 0);
        }
    }

    /** See {@link OwnedState#tryContinueEvents}. */
    boolean tryContinueEvents(
            final long connectionId, final long correlationId, final DirectBuffer buffer, final int offset) {
        final long sessionId = buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN);
        if (events == null || !events.isStreaming(connectionId, sessionId)) {
            return false;
        }
        events.ask(
                connectionId, correlationId, sessionId, buffer.getLong(offset + Long.BYTES, ByteOrder.LITTLE_ENDIAN));
        return true;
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
            final WorkLimit limit,
            final long connectionId,
            final long correlationId,
            final long deadlineNs,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final long appliedIndex = progress.appliedIndex();
        if (queuesAnswers && proven != null) {
            final boolean isQueued = proven.offer(0, connectionId, correlationId, deadlineNs, buffer, offset, length);
            proven.onReady(0, appliedIndex);
            return isQueued;
        }
        if (!isAnswering) {
            progress.mark(OpenWork.QUERIES);
            isAnswering = true;
            limit.begin();
        }
        if (!limit.isOpen() || !isReady()) {
            shares.onQueriesLeft(limit.slowBatchNs());
            return false;
        }
        execute(limit, appliedIndex, connectionId, correlationId, deadlineNs, buffer, offset, length);
        limit.onDone();
        return true;
    }

    private void execute(
            final WorkLimit limit,
            final long appliedIndex,
            final long connectionId,
            final long correlationId,
            final long deadlineNs,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        if (reply.isQuarantined()) {
            reply.request(connectionId, correlationId, ResponseStatus.NOT_LEADER, 0);
            return;
        }
        if (deadlineNs != Deadlines.NONE && isLate(connectionId, deadlineNs - limit.lookedNs())) {
            reply.request(connectionId, correlationId, Deadlines.LATE, 0);
            return;
        }
        final boolean isTimed = shares.isEnding();
        if (isTimed && shares.isUsedUp(connectionId)) {
            reply.request(connectionId, correlationId, ResponseStatus.WINDOW_EXCEEDED, 0);
            return;
        }
        final long startNs = isTimed ? limit.nowNs() : 0;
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
        if (isTimed) {
            shares.onAnswered(connectionId, limit.nowNs() - startNs);
        }
        count.setRelease(count.getPlain() + 1);
        final LateAnswers answers = deadlineNs == Deadlines.NONE ? null : late;
        if (answers != null) {
            answers.onQuery(connectionId, isDeferred);
        }
        if (!isDeferred) {
            reply.request(connectionId, correlationId, status, response.sendLength());
        }
    }

    private boolean isLate(final long connectionId, final long leftNs) {
        final LateAnswers answers = late;
        return shares.isLate(answers == null ? leftNs : leftNs - answers.neededNs(connectionId));
    }

    private void defer(final Executor executor, final Consumer<ResponseWriter> answer) {
        if (isDeferred) {
            throw new IllegalStateException("the query already has a late answer; call later at most once");
        }
        LateAnswers answers = late;
        if (answers == null) {
            answers = new LateAnswers(calls, memory, clock, wakeCycle);
            late = answers;
        }
        answers.add(new Deferral(
                runningConnectionId,
                runningCorrelationId,
                runningIndex,
                runningLength,
                answers.lookCount(),
                executor,
                answer));
        isDeferred = true;
    }
}
