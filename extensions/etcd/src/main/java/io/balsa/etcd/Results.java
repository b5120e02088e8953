package io.balsa.etcd;

import io.balsa.etcd.KvMessages.DeleteRangeResponse;
import io.balsa.etcd.KvMessages.KeyValue;
import io.balsa.etcd.KvMessages.PutResponse;
import io.balsa.etcd.KvMessages.RangeRequest;
import io.balsa.etcd.KvMessages.RangeResponse;
import io.balsa.etcd.KvMessages.RequestOp;
import io.balsa.etcd.KvMessages.ResponseHeader;
import io.balsa.etcd.KvMessages.ResponseOp;
import io.balsa.etcd.KvMessages.SortOrder;
import io.balsa.etcd.KvMessages.TxnRequest;
import io.balsa.etcd.KvMessages.TxnResponse;
import io.balsa.kv.KvRecord;
import io.balsa.kv.KvRecords;
import io.balsa.kv.KvTxnResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Translates complete results of the store to answers of etcd's API.
 *
 * <p>Threading: stateless.
 */
final class Results {
    private Results() {}

    /** The complete result of one put, delete or read. The numbers are those of {@link KvRecords}. */
    record Found(long revision, long count, boolean hasMore, List<KeyValue> records) {}

    /** An executed put, delete or read, with its result in the first response of the store. */
    record Executed(RequestOp operation, KvRecords result) {}

    /** @param range the request, if the result belongs to a read */
    static Found found(final @Nullable RangeRequest range, final KvRecords whole) {
        final List<KeyValue> records = keyValues(whole.records());
        if (range == null || !Translation.isSortedAfterLimit(range)) {
            return new Found(whole.revision(), whole.count(), whole.hasMore(), records);
        }
        records.sort(order(range));
        final List<KeyValue> first = new ArrayList<>();
        return new Found(whole.revision(), whole.count(), addUpToLimit(range, records, first), first);
    }

    /** Returns the order that a request asks for. Equal records are in the order of their keys. */
    static Comparator<KeyValue> order(final RangeRequest request) {
        final Comparator<KeyValue> byKey = Comparator.comparing(KeyValue::key, Arrays::compareUnsigned);
        final Comparator<KeyValue> byTarget = switch (request.sortTarget()) {
            case KEY -> byKey;
            case VERSION -> Comparator.comparingLong(KeyValue::version);
            case CREATE -> Comparator.comparingLong(KeyValue::createRevision);
            case MOD -> Comparator.comparingLong(KeyValue::modRevision);
            case VALUE -> Comparator.comparing(KeyValue::value, Arrays::compareUnsigned);
        };
        return (request.sortOrder() == SortOrder.DESCEND ? byTarget.reversed() : byTarget).thenComparing(byKey);
    }

    /** Adds sorted records to an answer, without values that only the sort needed. Returns whether the limit has left some out. */
    static boolean addUpToLimit(final RangeRequest request, final List<KeyValue> sorted, final List<KeyValue> answer) {
        for (final KeyValue each : sorted) {
            if (request.limit() > 0 && answer.size() >= request.limit()) {
                return true;
            }
            answer.add(request.keysOnly() ? withoutValue(each) : each);
        }
        return false;
    }

    private static KeyValue withoutValue(final KeyValue found) {
        return new KeyValue(
                found.key(), found.createRevision(), found.modRevision(), found.version(), new byte[0], found.lease());
    }

    static RangeResponse range(final Found found, final ResponseHeader header) {
        return new RangeResponse(header, found.records, found.hasMore, found.count);
    }

    static PutResponse put(final Found found, final ResponseHeader header) {
        return new PutResponse(header, found.records.isEmpty() ? null : found.records.get(0));
    }

    static DeleteRangeResponse delete(final Found found, final ResponseHeader header) {
        return new DeleteRangeResponse(header, found.count, found.records);
    }

    /** Adds the executed operations of a transaction to a list, and its branches to another. Both include nested transactions. */
    static void flatten(
            final TxnRequest request,
            final KvTxnResult result,
            final List<Executed> executed,
            final List<Boolean> branches) {
        branches.add(result.isThen());
        final List<RequestOp> operations = result.isThen() ? request.success() : request.failure();
        for (int i = 0; i < operations.size(); i++) {
            final RequestOp operation = operations.get(i);
            if (result.results().get(i) instanceof KvTxnResult nested && operation.requestTxn() != null) {
                flatten(operation.requestTxn(), nested, executed, branches);
            } else {
                executed.add(new Executed(operation, result.records(i)));
            }
        }
    }

    /** Creates the answer from results and branches in the order of {@link #flatten}. */
    static TxnResponse transaction(
            final TxnRequest request,
            final Iterator<Found> results,
            final Iterator<Boolean> branches,
            final ResponseHeader header) {
        final boolean isThen = branches.next();
        final List<ResponseOp> answers = new ArrayList<>();
        for (final RequestOp operation : isThen ? request.success() : request.failure()) {
            answers.add(operation(operation, results, branches));
        }
        return new TxnResponse(header, isThen, answers);
    }

    private static ResponseOp operation(
            final RequestOp operation, final Iterator<Found> results, final Iterator<Boolean> branches) {
        if (operation.requestRange() == null
                && operation.requestPut() == null
                && operation.requestDeleteRange() == null) {
            // Like etcd, leave the header of a nested transaction empty.
            final TxnRequest nested = Objects.requireNonNull(operation.requestTxn());
            return new ResponseOp(null, null, null, transaction(nested, results, branches, Headers.nested(0)));
        }
        final Found found = results.next();
        final ResponseHeader header = Headers.nested(found.revision);
        if (operation.requestRange() != null) {
            return new ResponseOp(range(found, header), null, null, null);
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
