package io.balsa.apply;

import io.balsa.apply.call.MachineCalls;
import io.balsa.apply.call.ResponseBuffer;
import io.balsa.client.EgressRing;
import io.balsa.client.ResponseStatus;
import io.balsa.statemachine.ResponseWriter;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.agrona.concurrent.ManyToOneConcurrentArrayQueue;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * The answers that other threads write, see {@link ResponseWriter#later}. Each open answer has a buffer, which is reused. So these threads
 * never wait for the egress ring.
 *
 * <p>Threading: the owner of the {@link ApplyAgent} calls {@link #hasRoom} and {@link #start}. The duty cycle calls the other methods.
 */
final class LateAnswers {
    private static final int MOST_ANSWERS = 256;
    private static final int MOST_BYTES = 16 << 20;

    private final MachineCalls calls;
    private final int maxResponseLength;
    private final Runnable wakeCycle;
    private final Queue<Answer> written = new ManyToOneConcurrentArrayQueue<>(MOST_ANSWERS);
    private final Queue<Answer> free = new OneToOneConcurrentArrayQueue<>(MOST_ANSWERS);
    private int uncreatedCount;
    /** The answer that waits for room in the egress ring. */
    private @Nullable Answer unsent;

    LateAnswers(final MachineCalls calls, final int maxResponseLength, final Runnable wakeCycle) {
        this.calls = calls;
        this.maxResponseLength = maxResponseLength;
        this.wakeCycle = wakeCycle;
        uncreatedCount = Math.min(MOST_ANSWERS, MOST_BYTES / maxResponseLength);
    }

    boolean hasRoom() {
        return uncreatedCount > 0 || !free.isEmpty();
    }

    /** Gives an answer to an executor. There must be {@linkplain #hasRoom room}. */
    void start(
            final long connectionId,
            final long correlationId,
            final long appliedIndex,
            final Executor executor,
            final Consumer<ResponseWriter> writer) {
        Answer answer = free.poll();
        if (answer == null) {
            answer = new Answer();
            uncreatedCount--;
        }
        answer.connectionId = connectionId;
        answer.correlationId = correlationId;
        answer.appliedIndex = appliedIndex;
        answer.writer = writer;
        try {
            executor.execute(answer);
        } catch (final Throwable e) {
            // Never reuse this answer: an executor that could not start a thread may still have it in its queue.
            answer.writer = null;
            uncreatedCount++;
            throw e;
        }
    }

    boolean isPending() {
        return unsent == null && !written.isEmpty();
    }

    /** Sends the written answers until the ring is full. Returns their number. */
    int send(final EgressRing egress) {
        int count = 0;
        while (count < MOST_ANSWERS) {
            final Answer answer = unsent != null ? unsent : written.poll();
            if (answer == null || !answer.trySend(egress)) {
                unsent = answer;
                break;
            }
            unsent = null;
            free.add(answer);
            count++;
        }
        return count;
    }

    private final class Answer implements Runnable {
        private final ResponseBuffer response = new ResponseBuffer(maxResponseLength);
        private long connectionId;
        private long correlationId;
        private long appliedIndex;
        private volatile @Nullable Consumer<ResponseWriter> writer;
        private ResponseStatus status = ResponseStatus.OK;
        private @Nullable Throwable thrown;

        @Override
        public void run() {
            final Consumer<ResponseWriter> task = writer;
            if (task == null) {
                return;
            }
            writer = null;
            response.open(maxResponseLength);
            try {
                task.accept(response);
                status = response.status();
            } catch (final Throwable e) {
                thrown = e;
            }
            response.seal();
            written.add(this);
            wakeCycle.run();
        }

        private boolean trySend(final EgressRing egress) {
            if (thrown != null) {
                status = calls.onQueryFailed(thrown, response, appliedIndex);
                thrown = null;
            }
            return egress.offerReply(
                    connectionId, correlationId, status.code(), response.bytes(), 0, response.sendLength());
        }
    }
}
