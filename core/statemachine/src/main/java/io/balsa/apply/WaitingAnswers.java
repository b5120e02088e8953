package io.balsa.apply;

import io.balsa.statemachine.ResponseWriter;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * The {@linkplain LateAnswers late answers} that have no buffer yet. The connections take turns, so no client waits for the whole queue of
 * another. An answer also runs if its client has left, because only that releases its view of the state.
 *
 * <p>Threading: the owner of the state.
 */
final class WaitingAnswers {
    private static final int MOST_ANSWERS = 16_384;
    /** Limit for the queries of the waiting answers, because the state machine keeps a copy of each. */
    private static final int MOST_QUERY_BYTES = 16 << 20;
    /** Limit for all groups of a loop together. */
    private static final int MOST_LOOP_BYTES = 2 * MOST_QUERY_BYTES;
    /** What an answer holds besides its query, roughly. */
    private static final int ANSWER_BYTES = 256;

    /**
     * A call of {@link ResponseWriter#later}, with its query.
     *
     * @param lookCount the {@link LateAnswers#lookCount} at that call
     */
    record Deferral(
            long connectionId,
            long correlationId,
            long appliedIndex,
            int queryLength,
            long lookCount,
            Executor executor,
            Consumer<ResponseWriter> writer) {}

    /** The queues by connection, in the order of their turns. No queue is empty. */
    private final Map<Long, Queue<Deferral>> queues = new LinkedHashMap<>();

    private final AtomicLong loopBytes;
    private int count;
    private int queryBytes;

    WaitingAnswers(final AtomicLong loopBytes) {
        this.loopBytes = loopBytes;
    }

    void clear() {
        while (!isEmpty()) {
            remove();
        }
    }

    boolean isEmpty() {
        return count == 0;
    }

    boolean hasRoom() {
        return count < MOST_ANSWERS && queryBytes < MOST_QUERY_BYTES && loopBytes.get() < MOST_LOOP_BYTES;
    }

    /** Returns about how many answers would start before the next one of a connection. */
    long countBefore(final long connectionId) {
        final Queue<Deferral> own = isEmpty() ? null : queues.get(connectionId);
        return Math.min(count, (own == null ? 1L : own.size() + 1L) * queues.size());
    }

    void add(final Deferral deferral) {
        queues.computeIfAbsent(deferral.connectionId, id -> new ArrayDeque<>()).add(deferral);
        count++;
        loopBytes.addAndGet(ANSWER_BYTES + deferral.queryLength);
        queryBytes += deferral.queryLength;
    }

    Deferral remove() {
        final Queue<Deferral> queue = queues.values().iterator().next();
        final Deferral deferral = queue.remove();
        queues.remove(deferral.connectionId);
        if (!queue.isEmpty()) {
            queues.put(deferral.connectionId, queue);
        }
        count--;
        loopBytes.addAndGet(-ANSWER_BYTES - deferral.queryLength);
        queryBytes -= deferral.queryLength;
        return deferral;
    }
}
