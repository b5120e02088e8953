package io.balsa.etcd;

import io.balsa.etcd.KvMessages.DeleteRangeResponse;
import io.balsa.etcd.KvMessages.KeyValue;
import io.balsa.etcd.KvMessages.PutResponse;
import io.balsa.etcd.KvMessages.RangeRequest;
import io.balsa.etcd.KvMessages.RangeResponse;
import io.balsa.etcd.KvMessages.RequestOp;
import io.balsa.etcd.KvMessages.ResponseHeader;
import io.balsa.etcd.KvMessages.ResponseOp;
import io.balsa.etcd.KvMessages.TxnRequest;
import io.balsa.etcd.KvMessages.TxnResponse;
import io.balsa.kv.KvRecord;
import io.balsa.kv.KvRecords;
import io.balsa.kv.KvResult;
import io.balsa.kv.KvTxnResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Translates complete results of the store to answers of etcd's API.
 *
 * <p>Threading: stateless.
 */
final class Results {
    private Results() {}

    static RangeResponse range(final RangeRequest request, final KvRecords result, final ResponseHeader header) {
        return Translation.isSortedAfterLimit(request)
                ? sorted(request, result.records(), result.count(), header)
                : new RangeResponse(header, keyValues(result.records()), result.hasMore(), result.count());
    }

    /** Sorts the records that were read, and applies the request's limit to them. See {@link Translation#isSortedAfterLimit}. */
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

    static PutResponse put(final KvRecords result, final ResponseHeader header) {
        final List<KvRecord> previous = result.records();
        return new PutResponse(header, previous.isEmpty() ? null : Translation.keyValue(previous.get(0)));
    }

    static DeleteRangeResponse delete(final KvRecords result, final ResponseHeader header) {
        return new DeleteRangeResponse(header, result.count(), keyValues(result.records()));
    }

    static TxnResponse transaction(final TxnRequest request, final KvTxnResult result, final ResponseHeader header) {
        final List<RequestOp> operations = result.isThen() ? request.success() : request.failure();
        final List<ResponseOp> answers = new ArrayList<>(operations.size());
        for (int i = 0; i < operations.size(); i++) {
            answers.add(operation(operations.get(i), result.results().get(i)));
        }
        return new TxnResponse(header, result.isThen(), answers);
    }

    private static ResponseOp operation(final RequestOp operation, final KvResult result) {
        if (result instanceof KvTxnResult nested && operation.requestTxn() != null) {
            // Like etcd, leave the header of a nested transaction empty.
            return new ResponseOp(null, null, null, transaction(operation.requestTxn(), nested, Headers.nested(0)));
        }
        final ResponseHeader header = Headers.nested(result.revision());
        final KvRecords found = (KvRecords) result;
        if (operation.requestRange() != null) {
            return new ResponseOp(range(operation.requestRange(), found, header), null, null, null);
        } else if (operation.requestPut() != null) {
            return new ResponseOp(null, put(found, header), null, null);
        }
        return new ResponseOp(null, null, delete(found, header), null);
    }

    private static List<KeyValue> keyValues(final List<KvRecord> found) {
        final List<KeyValue> keyValues = new ArrayList<>(found.size());
        found.forEach(each -> keyValues.add(Translation.keyValue(each)));
        return keyValues;
    }
}
