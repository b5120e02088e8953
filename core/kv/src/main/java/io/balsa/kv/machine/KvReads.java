package io.balsa.kv.machine;

import io.balsa.kv.KvRead;
import io.balsa.kv.KvSort;
import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvItem;
import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvRequest;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResultLayout;
import io.balsa.kv.store.RecordCursor;
import io.balsa.kv.store.RevisionStore;
import io.balsa.kv.store.Selection;
import io.balsa.kv.store.Visits;
import io.balsa.statemachine.ResponseWriter;
import org.agrona.DirectBuffer;

/**
 * Executes reads of ranges, see {@link KvRead}.
 *
 * <p>The summaries of the tree answer most reads with few {@link Visits}. A read that needs more than {@link #STEP_VISITS} is
 * <em>deferred</em>: the client repeats it in slices, and the node does other work between them. If the client cannot read slices, the read
 * runs to its end in one step.
 *
 * <p>Threading: the state machine's thread. Ownership: buffers are borrowed for the call.
 */
public final class KvReads {
    /** Visits after which a read is deferred, or a slice ends. They take a few milliseconds at most. */
    public static final int STEP_VISITS = 16_384;

    /** Stands for the flags of a result if the allowed visits were not enough. */
    private static final int PAUSED = -1;

    private final RevisionStore store;
    private final RecordCursor cursor;
    private final Visits visits;
    private final Selection selection = new Selection();

    KvReads(final RevisionStore store) {
        this.store = store;
        cursor = store.newCursor();
        visits = store.visits();
    }

    /** Returns OK if the revision of a read is available, and otherwise the reason for the rejection. */
    KvStatus check(final KvItem read) {
        final long revision = read.number();
        if (revision > store.revision()) {
            return KvStatus.FUTURE_REVISION;
        }
        return revision > 0 && revision < store.compactedRevision() ? KvStatus.COMPACTED : KvStatus.OK;
    }

    /**
     * Answers with a status and the newest revision. If the requested revision was compacted, answers with the oldest readable revision
     * instead.
     */
    void answer(final ResponseWriter response, final KvStatus status) {
        final boolean isCompacted = status == KvStatus.COMPACTED;
        KvResultWriter.answer(response, status, isCompacted ? store.compactedRevision() : store.revision());
    }

    /**
     * Chooses the moment that a read sees. The read must have passed {@link #check}.
     *
     * @param changeCount the read sees only this many changes of its revision, which must be in the history; 0 means all changes
     */
    void show(final KvItem read, final long changeCount) {
        if (changeCount > 0) {
            store.showInside(cursor, read.number(), changeCount);
        } else {
            store.show(cursor, read.number() > 0 ? read.number() : Long.MAX_VALUE);
        }
    }

    /** Returns whether a sorted read has no record to continue after. Call {@link #show} first. */
    boolean lacksAfter(final KvItem read) {
        return read.afterLength() > 0
                && read.sort() != KvSort.KEY
                && !read.isOneKey()
                && !read.has(KvItemLayout.COUNT_ONLY)
                && !findAfter(read, KvRequestLayout.COMMAND_VERSION);
    }

    /** Executes a read after {@link #show}, and writes its result. Defers the read if the allowed visits are not enough. */
    void run(final KvItem read, final int version, final KvResultWriter results) {
        results.beginResult(KvItemLayout.READ);
        final boolean hasRecords = !read.has(KvItemLayout.COUNT_ONLY);
        if (read.isOneKey()) {
            final boolean exists = cursor.find(read.buffer(), read.keyOffset(), read.keyLength());
            final boolean isWanted =
                    exists && hasRecords && read.wanted(selection).allows(cursor.record());
            results.endResult(isWanted ? addOne(read, results) : 0, exists ? 1 : 0, store.revision());
            return;
        }
        // If a read needs several responses, only the first one contains the count.
        final boolean isFirst = read.afterLength() == 0;
        final long count = isFirst ? cursor.count(read.range(selection)) : 0;
        int flags = isFirst && cursor.isPaused() ? PAUSED : 0;
        if (flags != PAUSED && hasRecords && (count > 0 || !isFirst)) {
            if (read.sort() == KvSort.KEY) {
                read.wanted(selection);
                flags = addInKeyOrder(read, results);
            } else {
                final KvSortedRead sorted = startSort(read, version, results);
                flags = sorted.collectAll(selection) ? sorted.write() : PAUSED;
            }
        }
        if (flags == PAUSED) {
            store.holdChanges();
            results.endDeferred(store.revision());
        } else {
            results.endResult(flags, count, store.revision());
        }
    }

    /** Executes a slice of a deferred read after {@link #show}. The slice starts at the request's key. */
    void runSlice(final KvItem read, final KvRequest request, final KvResultWriter results) {
        store.holdChanges();
        results.beginSlice();
        if (read.has(KvItemLayout.COUNT_ONLY)) {
            startAt(read.range(selection), request, false);
            final long count = cursor.count(selection);
            continueIf(cursor.isPaused(), results);
            results.endSlice(0, count, store.revision());
        } else if (read.sort() == KvSort.KEY) {
            startAt(read.wanted(selection), request, read.isDescending());
            final int flags = addInKeyOrder(read, results);
            continueIf(flags == PAUSED || flags == KvResultLayout.IS_CUT, results);
            results.endSlice(flags == KvResultLayout.HAS_MORE ? flags : 0, 0, store.revision());
        } else {
            final KvSortedRead sorted = startSort(read, KvRequestLayout.COMMAND_VERSION, results);
            startAt(selection, request, false);
            continueIf(!sorted.collectSlice(selection), results);
            results.endSlice(sorted.write(), 0, store.revision());
        }
    }

    /** Returns the current number of keys in a range. */
    long count(final KvItem range) {
        store.show(cursor, Long.MAX_VALUE);
        return cursor.count(range.range(selection));
    }

    /** Adds to the result the records that a put replaces or a delete removes. Returns the flags of the result. */
    int addPrevious(final KvItem operation, final KvResultWriter results) {
        store.show(cursor, Long.MAX_VALUE);
        if (operation.isOneKey()) {
            final boolean exists = cursor.find(operation.buffer(), operation.keyOffset(), operation.keyLength());
            return exists && !results.add(cursor.record(), true, 0) ? KvResultLayout.IS_CUT : 0;
        }
        for (boolean more = cursor.start(operation.range(selection), false); more; more = cursor.next()) {
            if (!results.add(cursor.record(), true, 0)) {
                return KvResultLayout.IS_CUT;
            }
        }
        return 0;
    }

    private static void startAt(final Selection keys, final KvRequest request, final boolean isDescending) {
        keys.startAt(request.buffer(), request.keyOffset(), request.keyLength(), true, isDescending);
    }

    private void continueIf(final boolean isUnfinished, final KvResultWriter results) {
        if (isUnfinished) {
            results.continueAt(cursor.record());
        }
    }

    private KvSortedRead startSort(final KvItem read, final int version, final KvResultWriter results) {
        final KvSortedRead sorted = new KvSortedRead(read, cursor, visits, results);
        final boolean isContinued = read.afterLength() > 0 && findAfter(read, version);
        read.wanted(selection);
        if (isContinued) {
            sorted.startAfter(cursor.record(), selection);
        }
        return sorted;
    }

    /**
     * Moves to the record after which a sorted read continues. A record outside the range counts as missing: the user may have no right to
     * read it, and the result would reveal how it compares. Commands of older versions must keep their responses.
     */
    private boolean findAfter(final KvItem read, final int version) {
        final DirectBuffer buffer = read.buffer();
        if (version < KvRequestLayout.BOUNDED_READS_SINCE) {
            return cursor.start(selection.range(buffer, read.afterOffset(), read.afterLength(), 0, 0), false);
        }
        return read.contains(buffer, read.afterOffset(), read.afterLength())
                && cursor.find(buffer, read.afterOffset(), read.afterLength());
    }

    private int addInKeyOrder(final KvItem read, final KvResultWriter results) {
        final long limit = read.limit();
        final boolean withValue = !read.has(KvItemLayout.KEYS_ONLY);
        selection.startAt(read.buffer(), read.afterOffset(), read.afterLength(), false, read.isDescending());
        for (boolean more = cursor.start(selection, read.isDescending()); more; more = cursor.next()) {
            if (results.recordCount() == limit) {
                return KvResultLayout.HAS_MORE;
            }
            if (!results.add(cursor.record(), withValue, 0)) {
                return KvResultLayout.IS_CUT;
            }
            visits.exemptLast();
        }
        return cursor.isPaused() ? PAUSED : 0;
    }

    private int addOne(final KvItem read, final KvResultWriter results) {
        final int valueFrom = (int) Math.min(Integer.MAX_VALUE, read.option(KvItemLayout.VALUE_OFFSET));
        return results.add(cursor.record(), !read.has(KvItemLayout.KEYS_ONLY), valueFrom) ? 0 : KvResultLayout.IS_CUT;
    }
}
