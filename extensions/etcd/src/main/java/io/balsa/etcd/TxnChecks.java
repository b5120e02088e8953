package io.balsa.etcd;

import io.balsa.etcd.KvMessages.Compare;
import io.balsa.etcd.KvMessages.DeleteRangeRequest;
import io.balsa.etcd.KvMessages.PutRequest;
import io.balsa.etcd.KvMessages.RequestOp;
import io.balsa.etcd.KvMessages.TxnRequest;
import io.balsa.kv.KvRange;
import io.balsa.kv.protocol.KvRequestLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;

/**
 * Validates a request in the same way as etcd does before it accesses its store.
 *
 * <p>Threading: stateless. Errors: the methods throw an exception with the gRPC status for the client.
 */
final class TxnChecks {
    private TxnChecks() {}

    static void checkKey(final byte[] key) {
        if (key.length == 0) {
            throw EtcdError.EMPTY_KEY.exception();
        }
        checkLength(key);
    }

    /** Checks a key, or the end of a range. */
    static void checkLength(final byte[] key) {
        if (key.length > KvRequestLayout.MAX_KEY_LENGTH) {
            throw EtcdError.REQUEST_TOO_LARGE.exception();
        }
    }

    static void check(final PutRequest put) {
        checkKey(put.key());
        if (put.ignoreValue() && put.value().length > 0) {
            throw EtcdError.VALUE_PROVIDED.exception();
        }
        if (put.ignoreLease() && put.lease() != 0) {
            throw EtcdError.LEASE_PROVIDED.exception();
        }
    }

    /** @param maxOperations maximum number of conditions, and of operations in each branch */
    static void check(final TxnRequest transaction, final int maxOperations) {
        checkOperations(transaction, maxOperations);
        changes(transaction.success());
        changes(transaction.failure());
    }

    private static void checkOperations(final TxnRequest transaction, final int maxOperations) {
        final int count = Math.max(
                transaction.compare().size(),
                Math.max(transaction.success().size(), transaction.failure().size()));
        if (count > maxOperations) {
            throw EtcdError.TOO_MANY_OPERATIONS.exception();
        }
        for (final Compare compare : transaction.compare()) {
            checkKey(compare.key());
        }
        // A nested transaction gets a lower limit: maxOperations minus the length of the longest list above.
        transaction.success().forEach(operation -> checkOperation(operation, maxOperations - count));
        transaction.failure().forEach(operation -> checkOperation(operation, maxOperations - count));
    }

    private static void checkOperation(final RequestOp operation, final int maxOperations) {
        if (operation.requestRange() != null) {
            checkKey(operation.requestRange().key());
        } else if (operation.requestPut() != null) {
            check(operation.requestPut());
        } else if (operation.requestDeleteRange() != null) {
            checkKey(operation.requestDeleteRange().key());
        } else if (operation.requestTxn() != null) {
            checkOperations(operation.requestTxn(), maxOperations);
        } else {
            throw EtcdError.KEY_NOT_FOUND.exception();
        }
    }

    /**
     * Returns the keys and ranges that a list of operations can change. No key may be written twice, or be both written and deleted,
     * because the order would then matter. Only one branch of a nested transaction is executed, so both branches may write the same keys.
     */
    private static Changes changes(final List<RequestOp> operations) {
        final Changes changes = new Changes(new TreeSet<>(Arrays::compareUnsigned), new ArrayList<>());
        for (final RequestOp operation : operations) {
            final DeleteRangeRequest delete = operation.requestDeleteRange();
            if (delete != null) {
                // As in etcd, a delete without an upper bound never conflicts with a put. The end of its range is
                // encoded as one zero byte, so the range counts as empty here.
                changes.deleted.add(
                        delete.rangeEnd().length == 0
                                ? KvRange.key(delete.key())
                                : KvRange.between(delete.key(), delete.rangeEnd()));
            }
        }
        for (final RequestOp operation : operations) {
            final TxnRequest nested = operation.requestTxn();
            if (nested != null) {
                final Changes success = changes(nested.success());
                final Changes failure = changes(nested.failure());
                final TreeSet<byte[]> written = new TreeSet<>(Arrays::compareUnsigned);
                written.addAll(success.written);
                written.addAll(failure.written);
                written.forEach(changes::write);
                changes.deleted.addAll(success.deleted);
                changes.deleted.addAll(failure.deleted);
            }
        }
        for (final RequestOp operation : operations) {
            final PutRequest put = operation.requestPut();
            if (put != null) {
                changes.write(put.key());
            }
        }
        return changes;
    }

    /** The keys that operations write, and the ranges that they delete. */
    private record Changes(TreeSet<byte[]> written, List<KvRange> deleted) {
        void write(final byte[] key) {
            if (!written.add(key) || deleted.stream().anyMatch(range -> range.contains(key))) {
                throw EtcdError.DUPLICATE_KEY.exception();
            }
        }
    }
}
