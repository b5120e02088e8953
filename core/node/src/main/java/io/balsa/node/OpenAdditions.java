package io.balsa.node;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Limits the calls of {@link RaftHost#create} and {@link RaftHost#join} that are under way. The host refuses a group that does not fit only
 * when its turn comes, and until then the calls themselves could fill the heap.
 *
 * <p>Threading: any thread.
 */
final class OpenAdditions {
    /** Less heap than this per group is never enough. */
    private static final long LEAST_GROUP_BYTES = 16 << 10;

    private final long limit = Runtime.getRuntime().maxMemory() / LEAST_GROUP_BYTES;
    private final AtomicLong count = new AtomicLong();

    /** All refused calls share this, because a caller may keep very many of their futures. */
    private final IllegalStateException refusal =
            new IllegalStateException("the heap is too small for so many new groups: open calls=" + limit
                    + "; raise -Xmx, or create fewer groups on this host");

    CompletableFuture<Void> add(final Supplier<CompletableFuture<Void>> call) {
        if (count.get() >= limit) {
            return CompletableFuture.failedFuture(refusal);
        }
        final CompletableFuture<Void> done = call.get();
        count.incrementAndGet();
        final CompletableFuture<Long> unused = done.handle((none, error) -> count.decrementAndGet());
        return done;
    }
}
