package io.balsa.etcd;

import io.balsa.client.Impairment;
import io.balsa.etcd.call.Status;
import io.balsa.node.NodeStatus;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Holds back the calls that read this node's state without a query, until that state {@linkplain NodeStatus#isRebuilt is rebuilt}. The node
 * itself holds back queries.
 *
 * <p>Threading: any thread.
 */
final class RebuiltState {
    private static final long POLL_MS = 20;
    /** Enough for an election, and short enough for {@code etcdctl} to show the reason. */
    private static final long PATIENCE_MS = 3000;

    private static final Executor SOON =
            CompletableFuture.delayedExecutor(POLL_MS, TimeUnit.MILLISECONDS, Runnable::run);

    /** Ends the calls of a node whose state differs from that of the others. */
    static final Status QUARANTINED = Status.UNAVAILABLE.withDescription(
            "balsa: this node is " + Impairment.Cause.DIFFERENT_STATE.text() + "; use another endpoint");

    private final NodeStatus status;
    private final StoreAccess store;

    RebuiltState(final NodeStatus status, final StoreAccess store) {
        this.status = status;
        this.store = store;
    }

    static boolean isQuarantined(final NodeStatus status) {
        return status.impairment() instanceof Impairment found && found.cause() == Impairment.Cause.DIFFERENT_STATE;
    }

    /** Completes when the state is rebuilt, or fails with a status on which clients try another node. */
    CompletableFuture<?> await() {
        if (isQuarantined(status)) {
            return CompletableFuture.failedFuture(QUARANTINED.asRuntimeException());
        }
        if (status.isRebuilt()) {
            return CompletableFuture.completedFuture(null);
        }
        final CompletableFuture<Void> rebuilt = new CompletableFuture<>();
        poll(PATIENCE_MS, rebuilt);
        // The cluster has gone on during the rebuild. A new watch must not get those changes either.
        return rebuilt.thenCompose(done -> store.catchUp());
    }

    private void poll(final long leftMs, final CompletableFuture<Void> rebuilt) {
        if (status.isRebuilt()) {
            rebuilt.complete(null);
        } else if (leftMs > 0) {
            SOON.execute(() -> poll(leftMs - POLL_MS, rebuilt));
        } else {
            // Not etcd's error "no leader": its Go client would give up a watch, instead of moving it.
            rebuilt.completeExceptionally(Status.UNAVAILABLE
                    .withDescription("balsa: this node has not caught up since its start: leaderId=" + status.leaderId()
                            + ", appliedIndex=" + status.appliedIndex() + "; ask another node, or wait")
                    .asRuntimeException());
        }
    }
}
