package io.balsa.kv.machine;

import io.balsa.kv.KvSort;
import io.balsa.kv.protocol.KvItem;
import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.store.RecordCursor;
import io.balsa.kv.store.RevisionStore;
import io.balsa.kv.store.Selection;

/**
 * Decides which reads of a transaction are deferred, before the transaction changes anything.
 *
 * <p>All replicas must give the same response, but their trees can have different shapes. So the decision does not use the actual visits.
 * It uses an estimate of the worst case, which depends only on the contents of the store.
 *
 * <p>Threading: the state machine's thread. Ownership: buffers are borrowed for the call.
 */
final class KvDeferrals {
    /** Visits that a search needs to find one record with exact summaries: the children of the pages on one path. */
    private static final int PATH_VISITS = 1000;

    private final RevisionStore store;
    private final RecordCursor cursor;
    private final Selection selection = new Selection();
    private final KvDecisions decisions = new KvDecisions();
    private boolean mayDefer;
    private long visitsLeft;

    KvDeferrals(final RevisionStore store) {
        this.store = store;
        cursor = store.newCursor();
    }

    void begin(final boolean isAllowed) {
        decisions.clear();
        mayDefer = isAllowed;
        visitsLeft = KvReads.STEP_VISITS;
    }

    /** Decides about the next read, in the order of execution. */
    void decide(final KvItem read) {
        final long visits = mayDefer && !read.isOneKey() ? estimate(read) : 0;
        visitsLeft -= visits;
        final boolean isDeferred = visits > 0 && visitsLeft < 0;
        decisions.add(isDeferred);
        if (isDeferred) {
            store.holdChanges();
        }
    }

    /** Returns whether the next read is deferred. */
    boolean next() {
        return decisions.next();
    }

    /** Returns the visits that a read needs besides those for its count and for the records of its response. */
    private long estimate(final KvItem read) {
        final long keys = cursor.count(read.range(selection));
        final boolean isSorted = read.sort() != KvSort.KEY;
        final long scan = isSorted ? keys * (1 + KvSortedRead.KEEP_VISITS) : keys;
        if (read.number() > 0 && read.number() < store.revision()) {
            // The lengths of earlier values are not known here.
            return read.sort() == KvSort.VALUE ? KvReads.STEP_VISITS + 1 : scan + store.visitsSince(read.number());
        }
        final boolean hasBounds = read.wanted(selection).hasBounds();
        if (read.has(KvItemLayout.COUNT_ONLY) || (!isSorted && !hasBounds)) {
            return 0;
        }
        if (read.sort() == KvSort.VALUE && scan <= visitsLeft) {
            return scan + valueBytes() / KvSortedRead.BYTES_PER_VISIT;
        }
        final boolean hasExactSummaries =
                read.sort() == KvSort.CREATE_REVISION || (read.sort() == KvSort.MOD_REVISION && read.isDescending());
        return hasExactSummaries && !hasBounds && read.afterLength() == 0 && read.limit() < keys
                ? Math.min(scan, (read.limit() + 2) * PATH_VISITS)
                : scan;
    }

    private long valueBytes() {
        long bytes = 0;
        for (boolean more = cursor.start(selection, false); more; more = cursor.next()) {
            bytes += cursor.record().valueLength();
        }
        return bytes;
    }
}
