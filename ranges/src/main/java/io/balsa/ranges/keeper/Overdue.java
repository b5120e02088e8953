package io.balsa.ranges.keeper;

import io.balsa.ranges.client.Futures;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Starts some work for each thing that has been there for too long, and again after that time if it is still there. Threading: the keeper. */
final class Overdue<K> {
    private record Sighting(long sinceNs, CompletableFuture<?> work) {}

    private Map<K, Sighting> before = Map.of();
    private Map<K, Sighting> now = new HashMap<>();

    /** Reports a thing in this round. */
    void see(final K name, final long nowNs, final long patienceNs, final Supplier<CompletableFuture<?>> work) {
        final Sighting earlier = before.get(name);
        if (earlier == null) {
            now.put(name, new Sighting(nowNs, Futures.done()));
        } else if (nowNs - earlier.sinceNs >= patienceNs && earlier.work.isDone()) {
            now.put(name, new Sighting(nowNs, work.get()));
        } else {
            now.put(name, earlier);
        }
    }

    /** Forgets the things that were not reported in this round. */
    void endRound() {
        if (!before.isEmpty() || !now.isEmpty()) {
            before = now;
            now = new HashMap<>();
        }
    }
}
