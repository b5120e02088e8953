package io.balsa.ranges.client;

import io.balsa.client.NoLeaderException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/** Tells a request that has timed out in a queue from one that has found no leader. Threading: any thread. */
final class Overload {
    private final LongSupplier clock;
    private final long timeoutNs;
    private final Map<Integer, AtomicLong> answeredNs = new ConcurrentHashMap<>();

    Overload(final LongSupplier clock, final long timeoutNs) {
        this.clock = clock;
        this.timeoutNs = timeoutNs;
    }

    /** Returns the response. If it times out although the group has answered other requests meanwhile, it fails with a {@link Hindrance}. */
    CompletableFuture<byte[]> watch(final int groupId, final CompletableFuture<byte[]> response) {
        return response.handle((bytes, error) -> {
            if (error == null) {
                answeredNs.computeIfAbsent(groupId, id -> new AtomicLong()).lazySet(clock.getAsLong());
                return bytes;
            }
            final Throwable cause = Futures.causeOf(error);
            final AtomicLong last = answeredNs.get(groupId);
            if (cause instanceof NoLeaderException && last != null && clock.getAsLong() - last.get() < timeoutNs / 2) {
                throw new Hindrance(
                        Hindrance.Kind.OVERLOADED,
                        "the store is overloaded: a group answers, but has not taken a request in time: groupId="
                                + groupId + "; send less at a time, or add hosts");
            }
            throw new CompletionException(cause);
        });
    }

    void forget(final int groupId) {
        answeredNs.remove(groupId);
    }
}
