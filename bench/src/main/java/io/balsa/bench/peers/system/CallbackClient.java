package io.balsa.bench.peers.system;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Base class of clients that receive answers on the system's own threads. It passes the answers to the load's thread. The measured latency
 * includes this handover between threads. An application that waits for a future pays the same cost.
 */
public abstract class CallbackClient implements PeerClient {
    private static final long NO_TAG = -1;
    private static final Answer WAKEUP = new Answer(NO_TAG, null);

    private final LinkedBlockingQueue<Answer> answers = new LinkedBlockingQueue<>();

    private record Answer(long tag, @Nullable String failure) {}

    /** Creates a client that has not received any answers yet. */
    protected CallbackClient() {}

    /**
     * Adds an answer. Threading: any thread.
     *
     * @param failure null if the command was applied
     */
    protected final void onAnswer(final long tag, final @Nullable String failure) {
        answers.add(new Answer(tag, failure));
    }

    /** Adds an answer when a future completes. The command has failed if the future has. */
    protected final void answerAfter(final long tag, final CompletableFuture<?> outcome) {
        final var unused =
                outcome.whenComplete((result, error) -> onAnswer(tag, error == null ? null : error.toString()));
    }

    @Override
    public final void poll(final AnswerHandler handler, final long maxWaitNs) {
        Answer answer = answers.poll();
        if (answer == null && maxWaitNs > 0) {
            answer = await(maxWaitNs);
        }
        while (answer != null) {
            if (answer.tag != NO_TAG) {
                handler.onAnswer(answer.tag, answer.failure);
            }
            answer = answers.poll();
        }
    }

    private @Nullable Answer await(final long maxWaitNs) {
        try {
            return answers.poll(maxWaitNs, TimeUnit.NANOSECONDS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            return null;
        }
    }

    @Override
    public final void wakeup() {
        answers.add(WAKEUP);
    }
}
