package io.balsa.etcd;

import io.balsa.client.ReadMode;
import io.balsa.etcd.KvMessages.DeleteRangeRequest;
import io.balsa.etcd.KvMessages.DeleteRangeResponse;
import io.balsa.etcd.KvMessages.KeyValue;
import io.balsa.etcd.KvMessages.PutRequest;
import io.balsa.etcd.KvMessages.PutResponse;
import io.balsa.etcd.KvMessages.RangeRequest;
import io.balsa.etcd.KvMessages.RangeResponse;
import io.balsa.etcd.KvMessages.RequestOp;
import io.balsa.etcd.KvMessages.ResponseHeader;
import io.balsa.etcd.KvMessages.ResponseOp;
import io.balsa.etcd.KvMessages.TxnRequest;
import io.balsa.etcd.KvMessages.TxnResponse;
import io.balsa.kv.KvPagedRead;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecord;
import io.balsa.kv.KvRecords;
import io.balsa.kv.KvResult;
import io.balsa.kv.KvTxnResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Translates results of the store to answers of etcd's API.
 *
 * <p>Threading: any thread.
 */
final class Results {
    private final StoreAccess store;
    private final ReadMode mode;

    /** @param mode read mode for the records that did not fit into the response of the store */
    Results(final StoreAccess store, final ReadMode mode) {
        this.store = store;
        this.mode = mode;
    }

    CompletableFuture<RangeResponse> range(
            final RangeRequest request, final KvRecords result, final ResponseHeader header) {
        final boolean isSortedNow = Translation.isSortedAfterLimit(request);
        final long revision = request.revision() > 0 ? request.revision() : result.revision();
        return store.readAll(new KvPagedRead(Translation.read(request), result, revision), mode)
                .thenApply(found -> isSortedNow
                        ? sorted(request, found.records(), result.count(), header)
                        : new RangeResponse(header, keyValues(found.records()), found.hasMore(), result.count()));
    }

    /** Sorts the records that remain after the limit was applied, see {@link Translation#isSortedAfterLimit}. */
    private static RangeResponse sorted(
            final RangeRequest request, final List<KvRecord> found, final long count, final ResponseHeader header) {
        final List<KvRecord> sorted = new ArrayList<>(found);
        sorted.sort(
                switch (request.sortTarget()) {
                    case KEY -> Comparator.comparing(KvRecord::key, Arrays::compareUnsigned);
                    case VERSION -> Comparator.comparingLong(KvRecord::changeCount);
                    case CREATE -> Comparator.comparingLong(KvRecord::createRevision);
                    case MOD -> Comparator.comparingLong(KvRecord::modRevision);
                    case VALUE -> Comparator.comparing(KvRecord::value, Arrays::compareUnsigned);
                });
        final boolean hasMore = sorted.size() > request.limit();
        final List<KeyValue> first = keyValues(hasMore ? sorted.subList(0, (int) request.limit()) : sorted);
        return new RangeResponse(header, request.keysOnly() ? withoutValues(first) : first, hasMore, count);
    }

    private static List<KeyValue> withoutValues(final List<KeyValue> found) {
        return found.stream()
                .map(each -> new KeyValue(
                        each.key(),
                        each.createRevision(),
                        each.modRevision(),
                        each.version(),
                        new byte[0],
                        each.lease()))
                .toList();
    }

    CompletableFuture<PutResponse> put(final PutRequest request, final KvRecords result, final ResponseHeader header) {
        return previous(result, KvRange.key(request.key()))
                .thenApply(found -> new PutResponse(header, found.isEmpty() ? null : found.get(0)));
    }

    CompletableFuture<DeleteRangeResponse> delete(
            final DeleteRangeRequest request, final KvRecords result, final ResponseHeader header) {
        return previous(result, Translation.range(request.key(), request.rangeEnd()))
                .thenApply(found -> new DeleteRangeResponse(header, result.count(), found));
    }

    /** Returns the records from before a change, which are at the revision before it. */
    private CompletableFuture<List<KeyValue>> previous(final KvRecords result, final KvRange range) {
        return store.readAll(new KvPagedRead(KvRead.of(range), result, result.revision() - 1), mode)
                .thenApply(found -> keyValues(found.records()));
    }

    CompletableFuture<TxnResponse> transaction(
            final TxnRequest request, final KvTxnResult result, final ResponseHeader header) {
        final List<RequestOp> operations = result.isThen() ? request.success() : request.failure();
        final List<ResponseOp> answers = new ArrayList<>(operations.size());
        CompletableFuture<?> last = CompletableFuture.completedFuture(null);
        for (int i = 0; i < operations.size(); i++) {
            final RequestOp operation = operations.get(i);
            final KvResult found = result.results().get(i);
            last = last.thenCompose(done -> operation(operation, found)).thenAccept(answers::add);
        }
        return last.thenApply(done -> new TxnResponse(header, result.isThen(), answers));
    }

    private CompletableFuture<ResponseOp> operation(final RequestOp operation, final KvResult result) {
        final ResponseHeader header = Headers.nested(result.revision());
        if (result instanceof KvTxnResult nested && operation.requestTxn() != null) {
            // etcd leaves this header empty.
            return transaction(operation.requestTxn(), nested, Headers.nested(0))
                    .thenApply(answer -> new ResponseOp(null, null, null, answer));
        }
        final KvRecords found = (KvRecords) result;
        if (operation.requestRange() != null) {
            return range(operation.requestRange(), found, header)
                    .thenApply(answer -> new ResponseOp(answer, null, null, null));
        } else if (operation.requestPut() != null) {
            return put(operation.requestPut(), found, header)
                    .thenApply(answer -> new ResponseOp(null, answer, null, null));
        } else if (operation.requestDeleteRange() != null) {
            return delete(operation.requestDeleteRange(), found, header)
                    .thenApply(answer -> new ResponseOp(null, null, answer, null));
        }
        throw new IllegalStateException("an operation without request was executed");
    }

    private static List<KeyValue> keyValues(final List<KvRecord> found) {
        final List<KeyValue> keyValues = new ArrayList<>(found.size());
        found.forEach(each -> keyValues.add(Translation.keyValue(each)));
        return keyValues;
    }
}
