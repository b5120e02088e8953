package io.balsa.ranges.client;

import io.balsa.ranges.protocol.Key;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Lets the calls of one client that have lost a conflict on the same key try again one after the other. At most one of them could win each
 * round, and the others would only load the store.
 *
 * <p>Threading: any thread.
 */
final class KeyQueues {
    /** The next call goes ahead after this time, because the first one may be waiting for it. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(1);

    private final Groups groups;

    /** The first turn of each queue has begun. */
    private final Map<Key, Deque<CompletableFuture<Void>>> queues = new HashMap<>();

    private boolean isWatching;

    KeyQueues(final Groups groups) {
        this.groups = groups;
    }

    /** Returns a turn, which completes when it begins. The caller must {@link #leave} then. */
    CompletableFuture<Void> join(final Key key) {
        final CompletableFuture<Void> turn = new CompletableFuture<>();
        final boolean startsWatch;
        synchronized (this) {
            final Deque<CompletableFuture<Void>> queue = queues.computeIfAbsent(key, any -> new ArrayDeque<>());
            queue.add(turn);
            if (queue.size() == 1) {
                turn.complete(null);
            }
            startsWatch = !isWatching;
            isWatching = true;
        }
        if (startsWatch) {
            watch();
        }
        return turn;
    }

    void leave(final Key key, final CompletableFuture<Void> turn) {
        final CompletableFuture<Void> next;
        synchronized (this) {
            final Deque<CompletableFuture<Void>> queue = queues.get(key);
            if (queue == null || !turn.equals(queue.peek())) {
                return;
            }
            queue.poll();
            next = queue.peek();
            if (next == null) {
                queues.remove(key);
                return;
            }
        }
        next.complete(null);
    }

    private void watch() {
        final Map<Key, CompletableFuture<Void>> running = new TreeMap<>();
        synchronized (this) {
            queues.forEach((key, queue) -> running.put(key, queue.getFirst()));
            isWatching = !running.isEmpty();
        }
        if (!running.isEmpty()) {
            Futures.ignore(groups.pause(PATIENCE_NS).whenComplete((none, closed) -> {
                if (closed == null) {
                    running.forEach(this::leave);
                    watch();
                } else {
                    failAll(closed);
                }
            }));
        }
    }

    private void failAll(final Throwable error) {
        final List<CompletableFuture<Void>> turns = new ArrayList<>();
        synchronized (this) {
            queues.values().forEach(turns::addAll);
            queues.clear();
            isWatching = false;
        }
        turns.forEach(turn -> turn.completeExceptionally(error));
    }
}
