package io.balsa.kv.machine;

import io.balsa.kv.KvDelete;
import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvItem;
import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResultLayout;
import io.balsa.kv.store.BPlusTree;
import io.balsa.kv.store.RevisionStore;
import io.balsa.statemachine.ResponseWriter;
import org.agrona.DirectBuffer;

/**
 * Executes transactions, see {@link io.balsa.kv.KvTxn}.
 *
 * <p>First, the conditions of all nested transactions are evaluated. They see the state before the transaction. So it is known in advance
 * which operations will be executed. Then these operations are checked. If any of them would fail, the whole transaction is rejected. The
 * state changes only after all checks have passed.
 *
 * <p>Threading: the state machine's thread. Ownership: buffers are borrowed for the call.
 */
public final class KvTransactions {
    private final RevisionStore store;
    private final KvReads reads;
    private final KvResultWriter results;
    private final KvConditions conditions;
    private final KvDeferrals deferrals;
    private final KvItem item = new KvItem();
    /** The chosen branch of the transaction and of each nested transaction, in the order of execution. */
    private final KvDecisions decisions = new KvDecisions();

    private long version;
    private int commandVersion;
    private int resultCount;
    /** One bit for each kind of operation that the chosen branches contain, and that could fail. */
    private int kindsToCheck;
    /** Number of keys in the ranges that will be deleted. A key that is in two ranges counts twice. */
    private long deletedCount;
    /** Whether the chosen branches contain a put or a delete. */
    private boolean writes;

    KvTransactions(final RevisionStore store, final KvReads reads, final KvResultWriter results) {
        this.store = store;
        this.reads = reads;
        this.results = results;
        conditions = new KvConditions(store);
        deferrals = new KvDeferrals(store);
    }

    /** Executes a transaction that {@code KvBlockCheck} has accepted. */
    void apply(
            final DirectBuffer buffer,
            final int offset,
            final long index,
            final int activeVersion,
            final ResponseWriter response) {
        version = index;
        commandVersion = activeVersion;
        conditions.begin(commandVersion);
        deferrals.begin(commandVersion >= KvRequestLayout.BOUNDED_READS_SINCE
                && (KvItemLayout.blockFlags(buffer, offset) & KvItemLayout.MAY_DEFER) != 0
                && KvResultWriter.fitsSlice(response));
        decisions.clear();
        resultCount = 0;
        kindsToCheck = 0;
        deletedCount = 0;
        writes = false;
        decide(buffer, offset);
        KvStatus status = conditions.isOverLimit() ? KvStatus.TOO_MANY_KEYS : KvStatus.OK;
        for (int kind = KvItemLayout.PUT; kind <= KvItemLayout.READ && status == KvStatus.OK; kind++) {
            if ((kindsToCheck & 1 << kind) != 0) {
                decisions.restart();
                status = check(buffer, offset, kind);
            }
        }
        if (status == KvStatus.OK && !results.begin(response, resultCount)) {
            status = KvStatus.TOO_MANY_OPERATIONS;
        }
        if (status != KvStatus.OK) {
            reads.answer(response, status);
            return;
        }
        decisions.restart();
        final boolean isThen = decisions.peek();
        final int count = execute(buffer, offset);
        results.finish(response, isThen, count, store.revision());
    }

    /** Executes a transaction that only reads. */
    void query(final DirectBuffer buffer, final int offset, final ResponseWriter response) {
        if (has(KvItemLayout.PUT, buffer, offset) || has(KvItemLayout.DELETE, buffer, offset)) {
            reads.answer(response, KvStatus.MALFORMED);
        } else {
            apply(buffer, offset, BPlusTree.NO_VERSION, KvRequestLayout.COMMAND_VERSION, response);
        }
    }

    /** Returns whether any branch of a transaction has an operation of this kind. */
    public boolean has(final int kind, final DirectBuffer buffer, final int block) {
        int at = firstOperation(buffer, block, true);
        boolean result = false;
        final int count = KvItemLayout.operations(buffer, block) + KvItemLayout.otherwise(buffer, block);
        for (int i = 0; i < count && !result; i++) {
            final int end = item.wrap(buffer, at).end();
            result = item.kind() == kind
                    || (item.kind() == KvItemLayout.TRANSACTION && has(kind, buffer, item.valueOffset()));
            at = end;
        }
        return result;
    }

    /** Evaluates the conditions of a transaction, and of the nested transactions that it would execute. */
    private void decide(final DirectBuffer buffer, final int block) {
        int at = block + KvItemLayout.BLOCK_HEADER_LENGTH;
        boolean isThen = true;
        for (int i = KvItemLayout.conditions(buffer, block); i > 0; i--) {
            final int end = item.wrap(buffer, at).end();
            isThen = isThen && conditions.isFulfilled(item);
            at = end;
        }
        decisions.add(isThen);
        at = skipOther(buffer, block, at, isThen);
        for (int i = count(buffer, block, isThen); i > 0; i--) {
            resultCount++;
            final int end = item.wrap(buffer, at).end();
            writes |= item.kind() == KvItemLayout.PUT || item.kind() == KvItemLayout.DELETE;
            if (item.kind() == KvItemLayout.TRANSACTION) {
                decide(buffer, item.valueOffset());
            } else if (!isPlainPut(item)) {
                kindsToCheck |= 1 << item.kind();
            }
            at = end;
        }
    }

    /** Returns whether an operation is a put that succeeds in any state of the store. */
    private static boolean isPlainPut(final KvItem operation) {
        return operation.kind() == KvItemLayout.PUT
                && !operation.has(KvItemLayout.KEEP_VALUE | KvItemLayout.KEEP_LEASE)
                && operation.number() == 0
                && operation.valueLength() <= KvRequestLayout.MAX_VALUE_LENGTH;
    }

    /** Checks the operations of one kind in the chosen branches. Returns OK, or the reason why an operation would fail. */
    private KvStatus check(final DirectBuffer buffer, final int block, final int kind) {
        final boolean isThen = decisions.next();
        int at = firstOperation(buffer, block, isThen);
        KvStatus status = KvStatus.OK;
        for (int i = count(buffer, block, isThen); i > 0 && status == KvStatus.OK; i--) {
            final int end = item.wrap(buffer, at).end();
            if (item.kind() == KvItemLayout.TRANSACTION) {
                status = check(buffer, item.valueOffset(), kind);
            } else if (item.kind() == kind) {
                status = check(item);
            }
            at = end;
        }
        return status;
    }

    private KvStatus check(final KvItem operation) {
        if (operation.kind() == KvItemLayout.READ) {
            // If the store keeps no history, reject every read that specifies a revision, even the newest one. That
            // revision can no longer be read after the transaction has changed something.
            final KvStatus status = operation.number() > 0 && !store.limits().keepSomething()
                    ? KvStatus.COMPACTED
                    : reads.check(operation);
            if (status == KvStatus.OK && !writes && lacksAfter(operation)) {
                return KvStatus.NOT_FOUND;
            }
            if (status == KvStatus.OK) {
                deferrals.decide(operation);
            }
            return status;
        }
        if (operation.kind() == KvItemLayout.DELETE) {
            deletedCount += operation.isOneKey() ? 0 : reads.count(operation);
            return deletedCount > KvDelete.MAX_KEYS ? KvStatus.TOO_MANY_KEYS : KvStatus.OK;
        }
        final boolean needsKey = operation.has(KvItemLayout.KEEP_VALUE) || operation.has(KvItemLayout.KEEP_LEASE);
        if (needsKey && !store.current().seek(operation.buffer(), operation.keyOffset(), operation.keyLength())) {
            return KvStatus.NOT_FOUND;
        }
        final long leaseId = operation.has(KvItemLayout.KEEP_LEASE) ? 0 : operation.number();
        if (leaseId != 0 && store.leases().ttlMs(leaseId) == 0) {
            return KvStatus.LEASE_NOT_FOUND;
        }
        return operation.valueLength() > KvRequestLayout.MAX_VALUE_LENGTH ? KvStatus.VALUE_TOO_LARGE : KvStatus.OK;
    }

    /** Executes the operations of a transaction, and returns their number. */
    private int execute(final DirectBuffer buffer, final int block) {
        final boolean isThen = decisions.next();
        final int count = count(buffer, block, isThen);
        int at = firstOperation(buffer, block, isThen);
        for (int i = 0; i < count; i++) {
            final int end = item.wrap(buffer, at).end();
            switch (item.kind()) {
                case KvItemLayout.PUT -> put(item);
                case KvItemLayout.DELETE -> delete(item);
                case KvItemLayout.READ -> read(item);
                default -> {
                    final int result = results.beginResult(KvItemLayout.TRANSACTION);
                    final boolean isNestedThen = decisions.peek();
                    final int nestedCount = execute(buffer, item.valueOffset());
                    results.endNested(result, isNestedThen, nestedCount, store.revision());
                }
            }
            at = end;
        }
        return count;
    }

    private void read(final KvItem read) {
        final boolean isDeferred = deferrals.next();
        if (writes && lacksAfter(read)) {
            // The writes decide whether the key exists, so it is too late for a rejection.
            results.beginResult(KvItemLayout.READ);
            results.endResult(KvResultLayout.IS_CUT, 0, store.revision());
        } else if (isDeferred) {
            results.beginResult(KvItemLayout.READ);
            results.endDeferred(store.revision());
        } else {
            reads.show(read, 0);
            reads.run(read, commandVersion, results);
        }
    }

    private boolean lacksAfter(final KvItem read) {
        if (commandVersion < KvRequestLayout.CHECKED_AFTER_SINCE || read.afterLength() == 0) {
            return false;
        }
        reads.show(read, 0);
        return reads.lacksAfter(read);
    }

    private void put(final KvItem put) {
        results.beginResult(KvItemLayout.PUT);
        final int flags = put.has(KvItemLayout.WITH_PREVIOUS) ? reads.addPrevious(put, results) : 0;
        final DirectBuffer buffer = put.buffer();
        final int key = put.keyOffset();
        final int keyLength = put.keyLength();
        long leaseId = put.number();
        if (put.has(KvItemLayout.KEEP_LEASE)) {
            store.current().seek(buffer, key, keyLength);
            leaseId = store.current().leaseId();
        }
        if (put.has(KvItemLayout.KEEP_VALUE)) {
            store.append(buffer, key, keyLength, buffer, put.valueOffset(), 0, version, leaseId);
        } else {
            store.put(buffer, key, keyLength, buffer, put.valueOffset(), put.valueLength(), version, leaseId);
        }
        results.endResult(flags, 0, store.revision());
    }

    private void delete(final KvItem delete) {
        results.beginResult(KvItemLayout.DELETE);
        final int flags = delete.has(KvItemLayout.WITH_PREVIOUS) ? reads.addPrevious(delete, results) : 0;
        final DirectBuffer buffer = delete.buffer();
        final long count;
        if (delete.isOneKey()) {
            count = store.remove(buffer, delete.keyOffset(), delete.keyLength()) ? 1 : 0;
        } else {
            count = store.removeRange(
                    buffer,
                    delete.keyOffset(),
                    delete.keyLength(),
                    buffer,
                    delete.rangeEndOffset(),
                    delete.rangeEndLength());
        }
        results.endResult(flags, count, store.revision());
    }

    private int firstOperation(final DirectBuffer buffer, final int block, final boolean isThen) {
        int at = block + KvItemLayout.BLOCK_HEADER_LENGTH;
        for (int i = KvItemLayout.conditions(buffer, block); i > 0; i--) {
            at = item.wrap(buffer, at).end();
        }
        return skipOther(buffer, block, at, isThen);
    }

    /** Returns the offset of the first operation of the chosen branch. {@code at} is the offset after the conditions. */
    private int skipOther(final DirectBuffer buffer, final int block, final int at, final boolean isThen) {
        int first = at;
        for (int i = isThen ? 0 : KvItemLayout.operations(buffer, block); i > 0; i--) {
            first = item.wrap(buffer, first).end();
        }
        return first;
    }

    private static int count(final DirectBuffer buffer, final int block, final boolean isThen) {
        return isThen ? KvItemLayout.operations(buffer, block) : KvItemLayout.otherwise(buffer, block);
    }
}
