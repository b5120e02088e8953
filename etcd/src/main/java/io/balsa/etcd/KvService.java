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
import io.balsa.kv.KvPagedRead;
import io.balsa.kv.KvPagedTxn;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecords;
import io.balsa.kv.KvResponses;
import io.balsa.kv.KvResult;
import io.balsa.kv.KvTxn;
import io.balsa.kv.KvTxnResult;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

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
                            return range(store.as(call.token()), request);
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

    CompletableFuture<RangeResponse> range(final StoreAccess access, final RangeRequest request) {
        TxnChecks.checkKey(request.key());
        final KvRead read = Translation.read(request);
        final CompletableFuture<KvRecords> results = request.serializable()
                ? headers.told().applied().thenCompose(done -> read(access, read, request.revision(), ReadMode.LOCAL))
                : read(access, read, request.revision(), ReadMode.LINEARIZABLE);
        return results.thenApply(result -> Results.range(request, result, headers.at(result.revision())));
    }

    private CompletableFuture<PutResponse> put(final StoreAccess access, final PutRequest request) {
        TxnChecks.check(request);
        final CompletableFuture<KvTxnResult> written =
                write(access, KvTxn.create().then(Translation.put(request)));
        final CompletableFuture<KvTxnResult> results = request.lease() == 0
                ? written
                : written.exceptionallyCompose(failure -> explain(access, request, failure));
        return results.thenApply(result -> Results.put(result.records(0), headers.at(result.revision())));
    }

    private CompletableFuture<DeleteRangeResponse> delete(final StoreAccess access, final DeleteRangeRequest request) {
        TxnChecks.checkKey(request.key());
        return write(access, KvTxn.create().then(Translation.delete(request)))
                .thenApply(result -> Results.delete(result.records(0), headers.at(result.revision())));
    }

    private CompletableFuture<TxnResponse> transaction(final ApiCall<?> call, final TxnRequest request) {
        final StoreAccess access = store.as(call.token());
        TxnChecks.check(request, maxOperations);
        final KvTxn transaction = Translation.transaction(request);
        final boolean onlyReads = Translation.onlyReads(request);
        if (onlyReads) {
            call.markReadOnly();
        }
        final CompletableFuture<KvTxnResult> results =
                onlyReads ? read(access, transaction) : write(access, transaction);
        return results.thenApply(result -> Results.transaction(request, result, headers.at(result.revision())));
    }

    /** Compacts the history. This node applies the compaction before it answers, even if it is a follower. */
    private CompletableFuture<CompactionResponse> compact(final StoreAccess access, final CompactionRequest request) {
        return access.command(KvHistory.compact(request.revision()))
                .thenApply(response -> new CompactionResponse(headers.at(KvResponses.revision(response))))
                .thenCompose(access::afterApplying);
    }

    /**
     * Returns the error that etcd would report for a put with a lease. The store's error may differ, because etcd checks the lease first,
     * but the store checks the key first.
     */
    private static CompletableFuture<KvTxnResult> explain(
            final StoreAccess access, final PutRequest request, final Throwable failure) {
        final CompletableFuture<KvTxnResult> failed = CompletableFuture.failedFuture(failure);
        return !EtcdError.KEY_NOT_FOUND.status().equals(EtcdError.statusOf(failure))
                ? failed
                : access.query(KvLeaseLayout.lease(request.lease(), new byte[0]), ReadMode.LINEARIZABLE)
                        .thenCompose(response -> {
                            KvLeaseLayout.decodeLease(request.lease(), response);
                            return failed;
                        });
    }

    /** @param revision revision of the read; 0 or less for the newest one */
    private static CompletableFuture<KvRecords> read(
            final StoreAccess access, final KvRead read, final long revision, final ReadMode mode) {
        final byte[] query = read.toQuery();
        return readWhole(
                () -> access.query(query, mode).thenApply(KvRecords::decode),
                first -> access.readAll(new KvPagedRead(read, first, revision > 0 ? revision : first.revision()), mode),
                MOST_ATTEMPTS);
    }

    /** Executes a transaction that only reads. */
    static CompletableFuture<KvTxnResult> read(final StoreAccess access, final KvTxn transaction) {
        final byte[] query = transaction.toQuery();
        return readWhole(
                () -> access.query(query, ReadMode.LINEARIZABLE).thenApply(KvTxnResult::decode),
                first -> complete(access, transaction, first),
                MOST_ATTEMPTS);
    }

    /**
     * Reads a result that may need several responses. Starts again if its revision is compacted before all parts are read.
     *
     * @param start reads the first part
     * @param rest reads the other parts, and returns the whole result
     */
    private static <R extends KvResult> CompletableFuture<R> readWhole(
            final Supplier<CompletableFuture<R>> start,
            final Function<R, CompletableFuture<R>> rest,
            final int attempts) {
        return start.get()
                .thenCompose(first -> first.isWhole()
                        ? CompletableFuture.completedFuture(first)
                        : rest.apply(first)
                                .exceptionallyCompose(failure -> attempts > 1 && isCompacted(failure)
                                        ? readWhole(start, rest, attempts - 1)
                                        : CompletableFuture.failedFuture(failure)));
    }

    /**
     * Executes a transaction that may write. Reading the records of the result can fail after the transaction was executed. That error must
     * not look like a rejection, because the client would then repeat the write.
     */
    static CompletableFuture<KvTxnResult> write(final StoreAccess access, final KvTxn transaction) {
        return access.command(transaction.toCommand()).thenCompose(response -> {
            final KvTxnResult first = KvTxnResult.decode(response);
            if (first.isWhole()) {
                return CompletableFuture.completedFuture(first);
            }
            return complete(access, transaction, first).exceptionally(failure -> {
                throw Status.UNKNOWN
                        .withDescription("balsa: the request was executed, but its records cannot be read: "
                                + EtcdError.statusOf(failure).getDescription())
                        .asRuntimeException();
            });
        });
    }

    /** Reads the records that did not fit into the response of the store. */
    private static CompletableFuture<KvTxnResult> complete(
            final StoreAccess access, final KvTxn transaction, final KvTxnResult first) {
        final KvPagedTxn paged = new KvPagedTxn(transaction, first);
        CompletableFuture<?> last = CompletableFuture.completedFuture(null);
        for (final KvPagedRead read : paged.reads()) {
            last = last.thenCompose(done -> access.readAll(read, ReadMode.LINEARIZABLE));
        }
        return last.thenApply(done -> paged.result());
    }

    private static boolean isCompacted(final Throwable failure) {
        return EtcdError.COMPACTED.status().equals(EtcdError.statusOf(failure));
    }
}
