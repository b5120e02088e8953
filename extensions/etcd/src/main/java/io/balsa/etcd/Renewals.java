package io.balsa.etcd;

import io.balsa.etcd.KvMessages.ResponseHeader;
import io.balsa.etcd.LeaseMessages.LeaseKeepAliveRequest;
import io.balsa.etcd.LeaseMessages.LeaseKeepAliveResponse;
import io.balsa.etcd.call.Status;
import io.balsa.kv.KvException;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvResponses;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import org.agrona.collections.LongArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Renews the leases of one keep-alive stream. The answers have the order of the requests.
 *
 * <p>Clients send all due renewals at once. So a stream has only one command in flight, and the next command renews the leases that have
 * arrived meanwhile.
 *
 * <p>This node may be cut off while the others work. So a renewal that takes too long ends the stream, early enough for the client to renew
 * its lease through another node.
 *
 * <p>Threading: any thread.
 */
final class Renewals implements ApiCall.Listener<LeaseKeepAliveRequest> {
    /** Bounds the time that one command takes to apply. */
    static final int MAX_BATCH = 1024;

    /** This many renewals never wait for memory for their answers. Otherwise slow watchers could make the leases of others expire. */
    private static final int FEW_LEASES = 64;

    /** Heap for a waiting id, with the spare capacity of the list. */
    private static final int WAITING_BYTES = 2 * Long.BYTES;

    static final long UNKNOWN_TTL = Long.MAX_VALUE;
    /** The wait for a leader if the stream has renewed no lease yet. An election is shorter. */
    private static final long FIRST_PATIENCE_MS = 1000;

    private static final long CHECK_MS = 100;
    private static final Executor AT_NEXT_CHECK =
            CompletableFuture.delayedExecutor(CHECK_MS, TimeUnit.MILLISECONDS, Runnable::run);

    /** Not etcd's error "no leader": its Go client would give up some leases, instead of renewing them elsewhere. */
    static final Status OVERDUE = Status.UNAVAILABLE.withDescription(
            "balsa: the leader has not answered this node in time; renew the lease through another node");

    private final ApiCall<LeaseKeepAliveResponse> call;
    private final StoreAccess access;
    private final LongFunction<ResponseHeader> headers;
    private final BooleanSupplier knowsLeader;
    private volatile long shortestTtlMs = UNKNOWN_TTL;
    private LongArrayList ids = new LongArrayList();

    /** Number of ids at the start of the list that are answered. */
    private int answered;

    private int batchLimit = MAX_BATCH;
    private boolean isBusy;
    private boolean isClientDone;

    /**
     * @param access access to the store, with the rights of the client
     * @param headers returns the header for a revision
     */
    Renewals(
            final ApiCall<LeaseKeepAliveResponse> call,
            final StoreAccess access,
            final LongFunction<ResponseHeader> headers,
            final BooleanSupplier knowsLeader) {
        this.knowsLeader = knowsLeader;
        this.call = call;
        this.access = access;
        this.headers = headers;
    }

    @Override
    public synchronized void onRequest(final LeaseKeepAliveRequest request) {
        call.holdRequests(WAITING_BYTES);
        ids.addLong(request.id());
        advance();
    }

    @Override
    public synchronized void onLastRequest() {
        isClientDone = true;
        advance();
    }

    @Override
    public synchronized void onReady() {
        advance();
    }

    private void advance() {
        if (isBusy || call.hasEnded()) {
            return;
        }
        final int count = Math.min(batchLimit, ids.size() - answered);
        if (count > 0 && (ids.size() - answered <= FEW_LEASES || call.isReady(0))) {
            isBusy = true;
            final CompletionStage<byte[]> response = access.command(KvLeaseLayout.renew(waiting(count)));
            endIfOverdue(response.toCompletableFuture(), 0);
            response.thenAccept(this::answer)
                    .exceptionallyCompose(failure -> prepareRetry(count, failure))
                    .thenRun(this::resume)
                    .exceptionally(this::fail);
        } else if (count == 0 && isClientDone) {
            call.end(Status.OK);
        }
    }

    private void endIfOverdue(final Future<?> response, final long waitedMs) {
        if (response.isDone()) {
            return;
        }
        if (waitedMs >= patienceMs(shortestTtlMs, knowsLeader.getAsBoolean())) {
            call.interrupt(OVERDUE);
        } else {
            AT_NEXT_CHECK.execute(() -> endIfOverdue(response, waitedMs + CHECK_MS));
        }
    }

    /**
     * Returns for how long a renewal may wait. Clients renew after a third of the time to live, so the result leaves time for another
     * attempt. A node that knows a leader waits longer, but it may still be unable to reach the leader's client port.
     */
    static long patienceMs(final long ttlMs, final boolean knowsLeader) {
        if (knowsLeader) {
            return ttlMs / 3;
        }
        return ttlMs == UNKNOWN_TTL ? FIRST_PATIENCE_MS : ttlMs / 6;
    }

    private long[] waiting(final int count) {
        final long[] first = new long[count];
        Arrays.setAll(first, i -> ids.getLong(answered + i));
        return first;
    }

    private synchronized void answer(final byte[] response) {
        final ResponseHeader header = headers.apply(KvResponses.revision(response));
        for (final long ttlMs : KvLeaseLayout.renewed(response)) {
            if (ttlMs > 0 && ttlMs < shortestTtlMs) {
                shortestTtlMs = ttlMs;
            }
            call.send(new LeaseKeepAliveResponse(
                    header, ids.getLong(answered++), TimeUnit.MILLISECONDS.toSeconds(ttlMs)));
        }
        if (2 * answered >= ids.size()) {
            final long[] rest = waiting(ids.size() - answered);
            ids = new LongArrayList(rest, rest.length, LongArrayList.DEFAULT_NULL_VALUE);
            call.releaseRequests(answered * WAITING_BYTES);
            answered = 0;
        }
    }

    /** Completes when a rejected batch should be tried again, or fails if the stream must end. */
    private synchronized CompletionStage<Void> prepareRetry(final int count, final Throwable failure) {
        final Status status = EtcdError.statusOf(failure);
        // The store rejects a batch as a whole, for example if one lease is foreign. Smaller batches renew the leases
        // before that one.
        if (count > 1
                && (failure.getCause() instanceof KvException || status.equals(EtcdError.REQUEST_TOO_LARGE.status()))) {
            batchLimit = count / 2;
            return CompletableFuture.completedFuture(null);
        }
        return CompletableFuture.failedFuture(failure);
    }

    private synchronized void resume() {
        isBusy = false;
        advance();
    }

    private @Nullable Void fail(final Throwable failure) {
        call.end(EtcdError.statusOf(failure));
        return null;
    }
}
