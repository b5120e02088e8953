package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.etcd.KvMessages.CompactionRequest;
import io.balsa.etcd.KvMessages.CompactionResponse;
import io.balsa.etcd.KvMessages.DeleteRangeRequest;
import io.balsa.etcd.KvMessages.DeleteRangeResponse;
import io.balsa.etcd.KvMessages.PutRequest;
import io.balsa.etcd.KvMessages.PutResponse;
import io.balsa.etcd.KvMessages.RangeRequest;
import io.balsa.etcd.KvMessages.RangeResponse;
import io.balsa.etcd.KvMessages.TxnRequest;
import io.balsa.etcd.KvMessages.TxnResponse;
import io.balsa.kv.KvHistory;
import io.balsa.kv.KvLeaseLayout;
import io.balsa.kv.KvOperation;
import io.balsa.kv.KvRecords;
import io.balsa.kv.KvResponses;
import io.balsa.kv.KvState;
import io.balsa.kv.KvTxn;
import io.balsa.kv.KvTxnResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The service {@code etcdserverpb.KV}: reads, writes and transactions. */
final class KvService {
    private static final String NAME = "etcdserverpb.KV/";
    private static final int MOST_ATTEMPTS = 10;

    private final StoreAccess store;
    private final Headers headers;
    private final int maxOperations;

    /** @param maxOperations maximum number of operations in a transaction */
    KvService(final StoreAccess store, final Headers headers, final int maxOperations) {
        this.store = store;
        this.headers = headers;
        this.maxOperations = maxOperations;
    }

    List<ApiMethod<?, ?>> methods() {
        return List.of(
                ApiMethod.unary(
                        NAME + "Range", "/v3/kv/range", RangeRequest.class, RangeResponse.class, (call, request) -> {
                            call.markReadOnly();
                            return range(store.as(call.token()), request, MOST_ATTEMPTS);
                        }),
                ApiMethod.unary(
                        NAME + "Put",
                        "/v3/kv/put",
                        PutRequest.class,
                        PutResponse.class,
                        (call, request) -> put(store.as(call.token()), request)),
                ApiMethod.unary(
                        NAME + "DeleteRange",
                        "/v3/kv/deleterange",
                        DeleteRangeRequest.class,
                        DeleteRangeResponse.class,
                        (call, request) -> delete(store.as(call.token()), request)),
                ApiMethod.unary(NAME + "Txn", "/v3/kv/txn", TxnRequest.class, TxnResponse.class, this::transaction),
                ApiMethod.unary(
                        NAME + "Compact",
                        "/v3/kv/compaction",
                        CompactionRequest.class,
                        CompactionResponse.class,
                        (call, request) -> compact(store.as(call.token()), request)));
    }

    /** @param attempts maximum number of attempts; an attempt fails if its revision is compacted before all parts are read */
    CompletableFuture<RangeResponse> range(final StoreAccess access, final RangeRequest request, final int attempts) {
        return readRange(access, request)
                .exceptionallyCompose(failure -> request.revision() <= 0
                                && attempts > 1
                                && EtcdError.COMPACTED.status().equals(EtcdError.statusOf(failure))
                        ? range(access, request, attempts - 1)
                        : CompletableFuture.failedFuture(failure));
    }

    private CompletableFuture<RangeResponse> readRange(final StoreAccess access, final RangeRequest request) {
        TxnChecks.checkKey(request.key());
        final ReadMode mode = request.serializable() ? ReadMode.LOCAL : ReadMode.LINEARIZABLE;
        final byte[] query = Translation.read(request).toQuery();
        final CompletableFuture<byte[]> responses = request.serializable()
                ? headers.told().applied().thenCompose(done -> access.query(query, mode))
                : access.query(query, mode);
        return responses.thenCompose(response -> {
            final KvRecords records = KvRecords.decode(response);
            return new Results(access, mode).range(request, records, headers.at(records.revision()));
        });
    }

    private CompletableFuture<PutResponse> put(final StoreAccess access, final PutRequest request) {
        TxnChecks.check(request);
        return execute(access, Translation.put(request))
                .exceptionallyCompose(failure -> explain(access, request, failure))
                .thenCompose(result -> {
                    final KvRecords records = result.records(0);
                    return new Results(access, ReadMode.LINEARIZABLE)
                            .put(request, records, headers.at(records.revision()));
                });
    }

    private CompletableFuture<DeleteRangeResponse> delete(final StoreAccess access, final DeleteRangeRequest request) {
        TxnChecks.checkKey(request.key());
        return execute(access, Translation.delete(request)).thenCompose(result -> {
            final KvRecords records = result.records(0);
            return new Results(access, ReadMode.LINEARIZABLE).delete(request, records, headers.at(records.revision()));
        });
    }

    private CompletableFuture<TxnResponse> transaction(final ApiCall<?> call, final TxnRequest request) {
        final StoreAccess access = store.as(call.token());
        TxnChecks.check(request, maxOperations);
        final KvTxn transaction = Translation.transaction(request);
        final boolean onlyReads = Translation.onlyReads(request);
        if (onlyReads) {
            call.markReadOnly();
        }
        final CompletableFuture<byte[]> responses = onlyReads
                ? access.query(transaction.toQuery(), ReadMode.LINEARIZABLE)
                : access.command(transaction.toCommand());
        return responses.thenCompose(response -> {
            final KvTxnResult result = KvTxnResult.decode(response);
            return new Results(access, ReadMode.LINEARIZABLE)
                    .transaction(request, result, headers.at(result.revision()));
        });
    }

    /** Answers after a linearizable query. Then this node has applied the compaction, even if it is a follower. */
    private CompletableFuture<CompactionResponse> compact(final StoreAccess access, final CompactionRequest request) {
        return access.command(KvHistory.compact(request.revision()))
                .thenApply(response -> new CompactionResponse(headers.at(KvResponses.revision(response))))
                .thenCompose(answer ->
                        access.query(KvState.toQuery(), ReadMode.LINEARIZABLE).handle((state, failure) -> answer));
    }

    /**
     * Returns the error that etcd would report. If several things are wrong with a put, etcd checks the lease first, but the store checks
     * the key first.
     */
    private static CompletableFuture<KvTxnResult> explain(
            final StoreAccess access, final PutRequest request, final Throwable failure) {
        final CompletableFuture<KvTxnResult> failed = CompletableFuture.failedFuture(failure);
        return request.lease() == 0 || !EtcdError.KEY_NOT_FOUND.status().equals(EtcdError.statusOf(failure))
                ? failed
                : access.query(KvLeaseLayout.lease(request.lease(), new byte[0]), ReadMode.LINEARIZABLE)
                        .thenCompose(response -> {
                            KvLeaseLayout.decodeLease(request.lease(), response);
                            return failed;
                        });
    }

    private static CompletableFuture<KvTxnResult> execute(final StoreAccess access, final KvOperation operation) {
        return access.command(KvTxn.create().then(operation).toCommand()).thenApply(KvTxnResult::decode);
    }
}
