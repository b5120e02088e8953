package io.balsa.etcd;

import io.balsa.etcd.KvMessages.Compare;
import io.balsa.etcd.KvMessages.DeleteRangeRequest;
import io.balsa.etcd.KvMessages.KeyValue;
import io.balsa.etcd.KvMessages.PutRequest;
import io.balsa.etcd.KvMessages.RangeRequest;
import io.balsa.etcd.KvMessages.RequestOp;
import io.balsa.etcd.KvMessages.SortOrder;
import io.balsa.etcd.KvMessages.SortTarget;
import io.balsa.etcd.KvMessages.TxnRequest;
import io.balsa.kv.KvCompare;
import io.balsa.kv.KvDelete;
import io.balsa.kv.KvOperation;
import io.balsa.kv.KvPut;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRead;
import io.balsa.kv.KvRecord;
import io.balsa.kv.KvSort;
import io.balsa.kv.KvTxn;
import java.util.List;
import java.util.stream.Stream;

/**
 * Translates requests of etcd's API to requests of the store, which has the same data model.
 *
 * <p>Threading: stateless.
 */
final class Translation {
    private static final KvSort[] SORTS = KvSort.values();
    private static final KvCompare.Relation[] RELATIONS = KvCompare.Relation.values();

    private Translation() {}

    /**
     * Converts etcd's pair of key and range end to a range. An empty end selects only the key itself. An end that is a single zero byte
     * selects the key and all higher keys.
     */
    static KvRange range(final byte[] key, final byte[] end) {
        TxnChecks.checkLength(key);
        TxnChecks.checkLength(end);
        if (end.length == 0) {
            return KvRange.key(key);
        }
        return end.length == 1 && end[0] == 0 ? KvRange.from(key) : KvRange.between(key, end);
    }

    static KvTxn transaction(final TxnRequest request) {
        return KvTxn.create()
                .when(request.compare().stream().map(Translation::condition).toArray(KvCompare[]::new))
                .then(operations(request.success()))
                .orElse(operations(request.failure()));
    }

    /** Returns whether a transaction changes nothing, whichever branch it takes. */
    static boolean onlyReads(final TxnRequest request) {
        return Stream.concat(request.success().stream(), request.failure().stream())
                .allMatch(operation -> operation.requestRange() != null
                        || (operation.requestTxn() != null && onlyReads(operation.requestTxn())));
    }

    private static KvOperation[] operations(final List<RequestOp> operations) {
        return operations.stream().map(Translation::operation).toArray(KvOperation[]::new);
    }

    private static KvOperation operation(final RequestOp operation) {
        if (operation.requestRange() != null) {
            return read(operation.requestRange());
        } else if (operation.requestPut() != null) {
            return put(operation.requestPut());
        } else if (operation.requestDeleteRange() != null) {
            return delete(operation.requestDeleteRange());
        } else if (operation.requestTxn() != null) {
            return transaction(operation.requestTxn());
        }
        throw EtcdError.KEY_NOT_FOUND.exception();
    }

    private static KvCompare condition(final Compare compare) {
        final KvRange range = range(compare.key(), compare.rangeEnd());
        final KvCompare.Relation relation = RELATIONS[compare.result().ordinal()];
        return switch (compare.target()) {
            case VERSION -> KvCompare.number(range, KvCompare.Property.CHANGE_COUNT, relation, compare.version());
            case CREATE ->
                KvCompare.number(range, KvCompare.Property.CREATE_REVISION, relation, compare.createRevision());
            case MOD -> KvCompare.number(range, KvCompare.Property.MOD_REVISION, relation, compare.modRevision());
            case VALUE -> KvCompare.value(range, relation, compare.value());
            case LEASE -> KvCompare.number(range, KvCompare.Property.LEASE, relation, compare.lease());
        };
    }

    static KvPut put(final PutRequest request) {
        final KvPut put =
                request.ignoreValue() ? KvPut.keepingValue(request.key()) : KvPut.of(request.key(), request.value());
        if (request.ignoreLease()) {
            put.keepingLease();
        } else {
            put.lease(request.lease());
        }
        return request.prevKv() ? put.withPrevious() : put;
    }

    static KvDelete delete(final DeleteRangeRequest request) {
        final KvDelete delete = KvDelete.of(range(request.key(), request.rangeEnd()));
        return request.prevKv() ? delete.withPrevious() : delete;
    }

    static KvRead read(final RangeRequest request) {
        final KvRead read = KvRead.of(range(request.key(), request.rangeEnd()))
                .revision(Math.max(0, request.revision()))
                .modRevisions(request.minModRevision(), request.maxModRevision())
                .createRevisions(request.minCreateRevision(), request.maxCreateRevision());
        if (request.keysOnly() && !isSortedAfterLimit(request)) {
            read.keysOnly();
        }
        if (request.countOnly()) {
            read.countOnly();
        }
        if (isSortedAfterLimit(request)) {
            return read.limit(request.limit() + 1);
        }
        return read.limit(Math.max(0, request.limit()))
                .sortedBy(SORTS[request.sortTarget().ordinal()], request.sortOrder() == SortOrder.DESCEND);
    }

    /**
     * Returns whether etcd applies the limit before it sorts. etcd does so if a request has a limit and a sort target, but no sort order
     * and no revision bounds. etcd then reads the first {@code limit + 1} keys, and sorts only these. The sort may need the values. So in
     * this case the gateway reads the values even if the client wants only the keys.
     */
    static boolean isSortedAfterLimit(final RangeRequest request) {
        return request.limit() > 0
                && request.sortOrder() == SortOrder.NONE
                && request.sortTarget() != SortTarget.KEY
                && (request.minModRevision()
                                | request.maxModRevision()
                                | request.minCreateRevision()
                                | request.maxCreateRevision())
                        == 0;
    }

    static KeyValue keyValue(final KvRecord found) {
        return new KeyValue(
                found.key(),
                found.createRevision(),
                found.modRevision(),
                found.changeCount(),
                found.value(),
                found.leaseId());
    }
}
