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
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.agrona.collections.LongArrayList;
import org.jspecify.annotations.Nullable;

/**
 * Renews the leases of one keep-alive stream. The answers have the order of the requests.
 *
 * <p>Clients send all due renewals at once. So a stream has only one command in flight, and the next command renews the leases that have
 * arrived meanwhile.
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

    private static final Executor LATER = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, Runnable::run);

    private final ApiCall<LeaseKeepAliveResponse> call;
    private final StoreAccess access;
    private final LongFunction<ResponseHeader> headers;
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
            final LongFunction<ResponseHeader> headers) {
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
        if (isBusy || call.isCancelled()) {
            return;
        }
        final int count = Math.min(batchLimit, ids.size() - answered);
        if (count > 0 && (ids.size() - answered <= FEW_LEASES || call.isReady(0))) {
            isBusy = true;
            final CompletionStage<byte[]> response = access.command(KvLeaseLayout.renew(waiting(count)));
            response.thenAccept(this::answer)
                    .exceptionallyCompose(failure -> prepareRetry(count, failure))
                    .thenRun(this::resume)
                    .exceptionally(this::fail);
        } else if (count == 0 && isClientDone) {
            call.end(Status.OK);
        }
    }

    private long[] waiting(final int count) {
        final long[] first = new long[count];
        Arrays.setAll(first, i -> ids.getLong(answered + i));
        return first;
    }

    private synchronized void answer(final byte[] response) {
        final ResponseHeader header = headers.apply(KvResponses.revision(response));
        for (final long ttlMs : KvLeaseLayout.renewed(response)) {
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
        if (status.equals(EtcdError.TOO_MANY_REQUESTS.status())) {
            return CompletableFuture.runAsync(() -> {}, LATER);
        }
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
