package io.balsa.kv;

import io.balsa.kv.protocol.KvResponses;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Function;

/**
 * Finds the sorted reads of a transaction whose {@linkplain KvRead#after(byte[]) key to continue after} is missing. The store starts such a
 * read at its first record, because a command must get the same response from each release. So the client adds a count of that key.
 */
final class KvAfterCheck {
    private boolean isMissing;
    private boolean hasWritten;

    private KvAfterCheck() {}

    /** Executes a transaction. After a write, a failed read is empty and cut, because an exception would mean that nothing has changed. */
    static KvTxnResult run(final KvTxn transaction, final Function<KvTxn, KvTxnResult> store) {
        if (!isNeeded(transaction)) {
            return store.apply(transaction);
        }
        final KvAfterCheck check = new KvAfterCheck();
        final KvTxnResult result = check.withoutCounts(transaction, store.apply(withCounts(transaction)));
        if (check.isMissing && !check.hasWritten) {
            throw KvResponses.failure(KvStatus.NOT_FOUND, result.revision());
        }
        return result;
    }

    private static boolean isNeeded(final KvTxn transaction) {
        return isNeeded(transaction.branch(true)) || isNeeded(transaction.branch(false));
    }

    private static boolean isNeeded(final List<KvOperation> operations) {
        for (final KvOperation each : operations) {
            if (each instanceof KvTxn nested ? isNeeded(nested) : each instanceof KvRead read && read.needsAfter()) {
                return true;
            }
        }
        return false;
    }

    private static KvTxn withCounts(final KvTxn transaction) {
        final KvTxn copy = transaction.withoutOperations();
        for (final boolean isThen : new boolean[] {true, false}) {
            final List<KvOperation> branch = copy.branch(isThen);
            for (final KvOperation each : transaction.branch(isThen)) {
                branch.add(each instanceof KvTxn nested ? withCounts(nested) : each);
                if (each instanceof KvRead read
                        && read.needsAfter()
                        && read.range().contains(read.after())) {
                    branch.add(KvRead.of(KvRange.key(read.after()))
                            .revision(read.revision())
                            .countOnly());
                }
            }
        }
        return copy;
    }

    private KvTxnResult withoutCounts(final KvTxn transaction, final KvTxnResult all) {
        final Iterator<KvResult> rest = all.results().iterator();
        final List<KvResult> results = new ArrayList<>();
        for (final KvOperation each : transaction.branch(all.isThen())) {
            KvResult result = rest.next();
            if (each instanceof KvTxn nested) {
                result = withoutCounts(nested, (KvTxnResult) result);
            } else if (!(each instanceof KvRead read)) {
                hasWritten = true;
            } else if (read.needsAfter()
                    && (!read.range().contains(read.after()) || ((KvRecords) rest.next()).count() == 0)) {
                isMissing = true;
                result = new KvRecords(((KvRecords) result).revision(), 0, false, true, List.of());
            }
            results.add(result);
        }
        return new KvTxnResult(all.revision(), all.isThen(), results);
    }
}
