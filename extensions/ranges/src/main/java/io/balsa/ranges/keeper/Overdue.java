package io.balsa.ranges.keeper;

import io.balsa.client.RequestRejectedException;
import io.balsa.ranges.client.Futures;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts some work for each thing that has been there for too long, and again after that time if it is still there.
 *
 * <p>Each rejection of the work makes that time four times as long, up to a limit. A group probably rejects the same request again, and a
 * refused split restarts its range.
 *
 * <p>Threading: the keeper.
 */
final class Overdue<K> {
    private static final int MOST_REJECTIONS = 4;

    /** @param work completes with the number of rejections so far */
    private record Sighting(long sinceNs, CompletableFuture<Integer> work) {
        boolean isDue(final long nowNs, final long patienceNs) {
            return work.isDone() && nowNs - sinceNs >= patienceNs << (2 * work.join());
        }
    }

    private Map<K, Sighting> before = Map.of();
    private Map<K, Sighting> now = new HashMap<>();

    /** Reports a thing in this round. */
    void see(final K name, final long nowNs, final long patienceNs, final Supplier<CompletableFuture<?>> work) {
        final Sighting earlier = before.get(name);
        if (earlier == null) {
            now.put(name, new Sighting(nowNs, CompletableFuture.completedFuture(0)));
        } else if (earlier.isDue(nowNs, patienceNs)) {
            final int rejections = earlier.work.join();
            now.put(name, new Sighting(nowNs, work.get().handle((result, error) -> count(rejections, error))));
        } else {
            now.put(name, earlier);
        }
    }

    private static int count(final int rejections, final @Nullable Throwable error) {
        return error != null && Futures.causeOf(error) instanceof RequestRejectedException
                ? Math.min(rejections + 1, MOST_REJECTIONS)
                : rejections;
    }

    /** Forgets the things that were not reported in this round. */
    void endRound() {
        if (!before.isEmpty() || !now.isEmpty()) {
            before = now;
            now = new HashMap<>();
        }
    }
}
