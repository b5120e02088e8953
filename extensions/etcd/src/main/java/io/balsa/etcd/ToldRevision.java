package io.balsa.etcd;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * The newest revision that this node has reported to a client.
 *
 * <p>A follower may not have applied a write yet when it forwards the leader's answer to the client. In etcd, a member applies the write
 * before it answers. So clients of etcd expect that a later serializable read shows their write. They also expect that a new watch does
 * not report that write.
 *
 * <p>Threading: any thread.
 */
final class ToldRevision {
    /** Maximum time to wait for a revision. A node that is disconnected from the leader must still answer serializable reads. */
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(1);

    private static final Executor SOON = CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, Runnable::run);

    private final LongSupplier applied;
    private final LongSupplier clockNs;
    private final AtomicLong told = new AtomicLong();
    private volatile long toldNs;

    /** @param applied returns the newest revision that this node has applied */
    ToldRevision(final LongSupplier applied, final LongSupplier clockNs) {
        this.applied = applied;
        this.clockNs = clockNs;
    }

    void onTold(final long revision) {
        if (revision > told.get()) {
            toldNs = clockNs.getAsLong();
            told.accumulateAndGet(revision, Math::max);
        }
    }

    /**
     * Returns a future that completes when this node has applied the newest reported revision. It completes at the latest one second
     * after that revision was reported to a client.
     */
    CompletableFuture<Void> applied() {
        final CompletableFuture<Void> done = new CompletableFuture<>();
        await(told.get(), toldNs + PATIENCE_NS, done);
        return done;
    }

    private void await(final long revision, final long deadlineNs, final CompletableFuture<Void> done) {
        if (applied.getAsLong() >= revision || clockNs.getAsLong() - deadlineNs >= 0) {
            done.complete(null);
        } else {
            SOON.execute(() -> await(revision, deadlineNs, done));
        }
    }
}
