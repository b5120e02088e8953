package io.balsa.ranges.client;

import io.balsa.ranges.protocol.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lets only a few calls of a client run for each key. The others wait, in the order of their arrival.
 *
 * <p>Threading: any thread.
 */
final class KeyQueues {
    /** A call loses its place after this time, because it may be waiting for a later one, or for a range that the others do not need. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(1);

    private record Queue(Set<CompletableFuture<Void>> running, Deque<Turn> waiting) {}

    private static final class Turn extends CompletableFuture<Void> {
        final Function<Throwable, @Nullable Throwable> ownError;

        Turn(final Function<Throwable, @Nullable Throwable> ownError) {
            this.ownError = ownError;
        }
    }

    private final Groups groups;
    private final int places;
    private final Map<Key, Queue> queues = new TreeMap<>();
    private boolean isWatching;

    KeyQueues(final Groups groups, final int places) {
        this.groups = groups;
        this.places = places;
    }

    /**
     * Returns a turn, which completes when it begins. The caller must {@link #leave} then.
     *
     * @param ownError returns the error of the turn for that of {@link #failAll}, or null if it waits on
     */
    CompletableFuture<Void> join(final Key key, final Function<Throwable, @Nullable Throwable> ownError) {
        final Turn turn = new Turn(ownError);
        synchronized (this) {
            final Queue queue =
                    queues.computeIfAbsent(key, any -> new Queue(new LinkedHashSet<>(), new ArrayDeque<>()));
            if (queue.running.size() < places) {
                queue.running.add(turn);
                turn.complete(null);
                return turn;
            }
            queue.waiting.add(turn);
            if (isWatching) {
                return turn;
            }
            isWatching = true;
        }
        watch();
        return turn;
    }

    void leave(final Key key, final CompletableFuture<Void> turn) {
        final CompletableFuture<Void> next;
        synchronized (this) {
            final Queue queue = queues.get(key);
            if (queue == null || !queue.running.remove(turn)) {
                return;
            }
            next = queue.waiting.poll();
            if (next == null) {
                if (queue.running.isEmpty()) {
                    queues.remove(key);
                }
                return;
            }
            queue.running.add(next);
        }
        next.complete(null);
    }

    private void watch() {
        final List<Runnable> evictions = new ArrayList<>();
        synchronized (this) {
            queues.forEach((key, queue) -> {
                if (!queue.waiting.isEmpty()) {
                    queue.running.forEach(turn -> evictions.add(() -> leave(key, turn)));
                }
            });
            isWatching = !evictions.isEmpty();
        }
        if (!evictions.isEmpty()) {
            Futures.ignore(groups.pause(PATIENCE_NS).whenComplete((none, closed) -> {
                if (closed == null) {
                    evictions.forEach(Runnable::run);
                } else {
                    failAll(closed);
                }
                watch();
            }));
        }
    }

    /** Lets all calls that wait for a key begin now. */
    void dissolve(final Key key) {
        final Queue queue;
        synchronized (this) {
            queue = queues.remove(key);
        }
        if (queue != null) {
            queue.waiting.forEach(turn -> turn.complete(null));
        }
    }

    /** Fails the waiting calls to which an error applies. */
    void failAll(final Throwable error) {
        final List<Runnable> failures = new ArrayList<>();
        synchronized (this) {
            for (final Queue queue : queues.values()) {
                queue.waiting.removeIf(turn -> {
                    final Throwable own = turn.ownError.apply(error);
                    return own != null && failures.add(() -> turn.completeExceptionally(own));
                });
            }
        }
        failures.forEach(Runnable::run);
    }
}
