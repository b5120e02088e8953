package io.balsa.apply;

import io.balsa.statemachine.ResponseWriter;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * The {@linkplain LateAnswers late answers} that have no buffer yet. The connections take turns, so no client waits for the whole queue of
 * another.
 *
 * <p>Threading: the owner of the {@link ApplyAgent}.
 */
final class WaitingAnswers {
    private static final int MOST_ANSWERS = 16_384;
    /** Limit for the queries of the waiting answers, because the state machine keeps a copy of each. */
    private static final int MOST_QUERY_BYTES = 16 << 20;

    /** A call of {@link ResponseWriter#later}, with its query. */
    record Deferral(
            long connectionId,
            long correlationId,
            long appliedIndex,
            int queryLength,
            Executor executor,
            Consumer<ResponseWriter> writer) {}

    /** The queues by connection, in the order of their turns. No queue is empty. */
    private final Map<Long, Queue<Deferral>> queues = new LinkedHashMap<>();

    private int count;
    private int queryBytes;

    boolean isEmpty() {
        return count == 0;
    }

    boolean hasRoom() {
        return count < MOST_ANSWERS && queryBytes < MOST_QUERY_BYTES;
    }

    void add(final Deferral deferral) {
        queues.computeIfAbsent(deferral.connectionId, id -> new ArrayDeque<>()).add(deferral);
        count++;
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
        queryBytes -= deferral.queryLength;
        return deferral;
    }
}
