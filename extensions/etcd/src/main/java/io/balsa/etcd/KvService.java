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
import io.balsa.etcd.KvMessages.RequestOp;
import io.balsa.etcd.KvMessages.ResponseHeader;
import io.balsa.etcd.KvMessages.TxnRequest;
import io.balsa.etcd.KvMessages.TxnResponse;
import io.balsa.etcd.Results.Executed;
import io.balsa.etcd.Results.Found;
import io.balsa.kv.KvOperation;
import io.balsa.kv.KvPagedRead;
import io.balsa.kv.KvPagedTxn;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecords;
import io.balsa.kv.KvTxn;
import io.balsa.kv.KvTxnResult;
import io.balsa.kv.protocol.KvHistory;
import io.balsa.kv.protocol.KvLeaseLayout;
import io.balsa.kv.protocol.KvResponses;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The service {@code etcdserverpb.KV}: reads, writes and transactions. */
final class KvService {
    private static final String NAME = "etcdserverpb.KV/";
    private static final int MOST_ATTEMPTS = 10;

    /** The answer to a read is built on the heap only if the store has returned all records in a response up to this length. */
    private static final int MOST_HEAP_BYTES = 128 << 10;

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
                ApiMethod.unary(NAME + "Range", "/v3/kv/range", RangeRequest.class, RangeResponse.class, this::range),
                ApiMethod.unary(NAME + "Put", "/v3/kv/put", PutRequest.class, PutResponse.class, this::put),
                ApiMethod.unary(
                        NAME + "DeleteRange",
                        "/v3/kv/deleterange",
                        DeleteRangeRequest.class,
                        DeleteRangeResponse.class,
                        this::delete),
                ApiMethod.unary(NAME + "Txn", "/v3/kv/txn", TxnRequest.class, TxnResponse.class, this::transaction),
                ApiMethod.unary(
                        NAME + "Compact",
                        "/v3/kv/compaction",
                        CompactionRequest.class,
                        CompactionResponse.class,
                        (call, request) -> compact(store.of(call), request)));
    }

    CompletableFuture<RangeResponse> range(final ApiCall<?> call, final RangeRequest request) {
        final StoreAccess access = store.of(call);
        call.markReadOnly();
        TxnChecks.checkKey(request.key());
        final KvRead read = Translation.read(request);
        final byte[] query = Objects.requireNonNull(new KvPagedRead(read).nextQuery());
        final ReadMode mode = request.serializable() ? ReadMode.LOCAL : ReadMode.LINEARIZABLE;
        final Supplier<CompletableFuture<byte[]>> start = () -> startRead(access, query, mode);
        final Function<byte[], CompletableFuture<Found>> rest = response -> {
            final KvRecords first = KvRecords.decode(response);
            if (first.isWhole() && response.length <= MOST_HEAP_BYTES) {
                return CompletableFuture.completedFuture(Results.found(request, first));
            }
            final KvPagedRead paged =
                    new KvPagedRead(read, first, request.revision() > 0 ? request.revision() : first.revision());
            final RequestOp operation = new RequestOp(request, null, null, null);
            return LongRead.complete(access, mode, List.of(paged), List.of(operation), call.memory())
                    .thenApply(all -> all.get(0));
        };
        return readWhole(call, start, rest, MOST_ATTEMPTS)
                .thenApply(found -> Results.range(found, headers.at(found.revision())));
    }

    private CompletableFuture<PutResponse> put(final ApiCall<?> call, final PutRequest request) {
        final StoreAccess access = store.of(call);
        TxnChecks.check(request);
        final CompletableFuture<Found> written =
                write(call, access, new RequestOp(null, request, null, null), Translation.put(request));
        final CompletableFuture<Found> results = request.lease() == 0
                ? written
                : written.exceptionallyCompose(failure -> explain(access, request, failure));
        return results.thenApply(found -> Results.put(found, headers.at(found.revision())));
    }

    private CompletableFuture<DeleteRangeResponse> delete(final ApiCall<?> call, final DeleteRangeRequest request) {
        final StoreAccess access = store.of(call);
        TxnChecks.checkKey(request.key());
        return write(call, access, new RequestOp(null, null, request, null), Translation.delete(request))
                .thenApply(found -> Results.delete(found, headers.at(found.revision())));
    }

    CompletableFuture<TxnResponse> transaction(final ApiCall<?> call, final TxnRequest request) {
        final StoreAccess access = store.of(call);
        TxnChecks.check(request, maxOperations);
        final KvTxn transaction = Translation.transaction(request);
        if (Translation.onlyReads(request)) {
            call.markReadOnly();
            final byte[] query = KvPagedTxn.deferring(transaction.toQuery());
            final ReadMode mode = modeOf(request);
            return readWhole(
                    call,
                    () -> startRead(access, query, mode),
                    response -> {
                        final KvTxnResult first = KvTxnResult.decode(response);
                        return answer(
                                call, access, request, first, first.isWhole() && response.length <= MOST_HEAP_BYTES);
                    },
                    MOST_ATTEMPTS);
        }
        return access.command(KvPagedTxn.deferring(transaction.toCommand())).thenCompose(response -> {
            final KvTxnResult first = KvTxnResult.decode(response);
            return afterWrite(() -> answer(call, access, request, first, first.isWhole()));
        });
    }

    /** A transaction needs no leader if all its operations are serializable reads. Conditions alone do not ask for that. */
    private static ReadMode modeOf(final TxnRequest request) {
        final boolean isLocal =
                !(request.success().isEmpty() && request.failure().isEmpty())
                        && Stream.concat(request.success().stream(), request.failure().stream())
                                .map(RequestOp::requestRange)
                                .allMatch(range -> range != null && range.serializable());
        return isLocal ? ReadMode.LOCAL : ReadMode.LINEARIZABLE;
    }

    private CompletableFuture<byte[]> startRead(final StoreAccess access, final byte[] query, final ReadMode mode) {
        return mode.isLocal()
                ? headers.told().applied().thenCompose(done -> access.query(query, mode))
                : access.query(query, mode);
    }

    /** Completes the result of a transaction. The returned future keeps no reference to {@code first}, whose memory is not counted. */
    private CompletableFuture<TxnResponse> answer(
            final ApiCall<?> call,
            final StoreAccess access,
            final TxnRequest request,
            final KvTxnResult first,
            final boolean isShort) {
        final List<Executed> executed = new ArrayList<>();
        final List<Boolean> branches = new ArrayList<>();
        Results.flatten(request, first, executed, branches);
        final ResponseHeader header = headers.at(first.revision());
        final CompletableFuture<List<Found>> results = isShort
                ? CompletableFuture.completedFuture(executed.stream()
                        .map(each -> Results.found(each.operation().requestRange(), each.result()))
                        .toList())
                : LongRead.complete(
                        access,
                        modeOf(request),
                        new KvPagedTxn(Translation.transaction(request), first).reads(),
                        executed.stream().map(Executed::operation).toList(),
                        call.memory());
        return results.thenApply(all -> Results.transaction(request, all.iterator(), branches.iterator(), header));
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
    private static CompletableFuture<Found> explain(
            final StoreAccess access, final PutRequest request, final Throwable failure) {
        final CompletableFuture<Found> failed = CompletableFuture.failedFuture(failure);
        return !EtcdError.KEY_NOT_FOUND.status().equals(EtcdError.statusOf(failure))
                ? failed
                : access.query(KvLeaseLayout.lease(request.lease(), new byte[0]), ReadMode.LINEARIZABLE)
                        .thenCompose(response -> {
                            KvLeaseLayout.decodeLease(request.lease(), response);
                            return failed;
                        });
    }

    /**
     * Reads a result that may need several responses. Starts again if its revision is compacted before all parts are read.
     *
     * @param start reads the first part
     * @param rest reads the other parts, and returns the whole result
     */
    private static <R> CompletableFuture<R> readWhole(
            final ApiCall<?> call,
            final Supplier<CompletableFuture<byte[]>> start,
            final Function<byte[], CompletableFuture<R>> rest,
            final int attempts) {
        return start.get()
                .thenCompose(first -> rest.apply(first).exceptionallyCompose(failure -> {
                    if (attempts == 1 || !isCompacted(failure)) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    call.memory().clear();
                    return readWhole(call, start, rest, attempts - 1);
                }));
    }

    /** Executes one put or delete. */
    private static CompletableFuture<Found> write(
            final ApiCall<?> call, final StoreAccess access, final RequestOp request, final KvOperation operation) {
        final KvTxn transaction = KvTxn.create().then(operation);
        return access.command(transaction.toCommand()).thenCompose(response -> {
            final KvTxnResult first = KvTxnResult.decode(response);
            if (first.isWhole()) {
                return CompletableFuture.completedFuture(Results.found(null, first.records(0)));
            }
            final List<KvPagedRead> reads = new KvPagedTxn(transaction, first).reads();
            return afterWrite(() ->
                            LongRead.complete(access, ReadMode.LINEARIZABLE, reads, List.of(request), call.memory()))
                    .thenApply(all -> all.get(0));
        });
    }

    /** Reads the records of an executed write. Any error then says that the write was executed. */
    private static <R> CompletableFuture<R> afterWrite(final Supplier<CompletableFuture<R>> records) {
        return CompletableFuture.completedFuture(records)
                .thenCompose(Supplier::get)
                .exceptionally(failure -> {
                    throw ServedCall.executedBut(failure).asRuntimeException();
                });
    }

    private static boolean isCompacted(final Throwable failure) {
        return EtcdError.COMPACTED.status().equals(EtcdError.statusOf(failure));
    }
}
