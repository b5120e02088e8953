package io.balsa.node.groups;

import io.balsa.gateway.port.ReplicaLoop;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The open questions of the client port to the replicas of one loop. Each channel has at most one.
 *
 * <p>Threading: the first loop asks, and the replicas' loop answers.
 */
final class PortQuestions implements ReplicaLoop {
    private record Question<T>(Supplier<@Nullable T> source, CompletableFuture<T> result) {
        boolean tryAnswer() {
            final T answer = source.get();
            return answer != null && result.complete(answer);
        }
    }

    private final Map<Long, Question<?>> open = new ConcurrentSkipListMap<>();
    private final boolean runsPort;
    private final Runnable wakeLoop;
    private long lastNumber;

    PortQuestions(final boolean runsPort, final Runnable wakeLoop) {
        this.runsPort = runsPort;
        this.wakeLoop = wakeLoop;
    }

    @Override
    public boolean runsPort() {
        return runsPort;
    }

    @Override
    public <T> CompletableFuture<T> ask(final Supplier<@Nullable T> source) {
        final Question<T> question = new Question<>(source, new CompletableFuture<>());
        if (!runsPort || !question.tryAnswer()) {
            final long number = ++lastNumber;
            open.put(number, question);
            final CompletableFuture<T> unused = question.result().whenComplete((answer, error) -> open.remove(number));
            wakeLoop.run();
        }
        return question.result();
    }

    /** Tries all open questions, and returns the number of answers. A busy replica may be at hand for only one cycle. */
    int doWork() {
        int count = 0;
        if (!open.isEmpty()) {
            for (final Question<?> question : open.values()) {
                count += question.tryAnswer() ? 1 : 0;
            }
        }
        return count;
    }
}
