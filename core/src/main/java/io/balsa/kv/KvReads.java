package io.balsa.kv;

import io.balsa.kv.store.RecordCursor;
import io.balsa.kv.store.RecordView;
import io.balsa.kv.store.RevisionStore;
import io.balsa.statemachine.ResponseWriter;
import org.agrona.DirectBuffer;

/**
 * Executes reads of ranges, see {@link KvRead}.
 *
 * <p>Threading: the state machine's thread. Ownership: buffers are borrowed for the call.
 */
final class KvReads {
    private final RevisionStore store;
    private final RecordCursor cursor;
    private final KvSortedReads sorted;

    KvReads(final RevisionStore store) {
        this.store = store;
        cursor = store.newCursor();
        sorted = new KvSortedReads(cursor);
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

    /** Executes a read that has passed {@link #check}, and writes its result. */
    void run(final KvItem read, final KvResultWriter results) {
        store.show(cursor, read.number() > 0 ? read.number() : Long.MAX_VALUE);
        runShown(read, results);
    }

    /**
     * Reads the store as it was in the middle of a transaction. The read sees only the first {@code changeCount} changes of the requested
     * revision. All changes of that revision must be in the history.
     */
    void runInside(final KvItem read, final long changeCount, final KvResultWriter results) {
        store.showInside(cursor, read.number(), changeCount);
        runShown(read, results);
    }

    private void runShown(final KvItem read, final KvResultWriter results) {
        results.beginResult(KvItemLayout.READ);
        final DirectBuffer buffer = read.buffer();
        if (read.isOneKey()) {
            final boolean exists = seekKey(buffer, read.keyOffset(), read.keyLength());
            final int flags = exists && !read.has(KvItemLayout.COUNT_ONLY) && isWanted(read, cursor.record())
                    ? addOne(read, results)
                    : 0;
            results.endResult(flags, exists ? 1 : 0, store.revision());
            return;
        }
        // Counting visits all keys of the range. So if a read needs several responses, only the first response contains
        // the count.
        final boolean isFirst = read.afterLength() == 0;
        final long count = isFirst ? countShown(read) : 0;
        int flags = 0;
        if ((count > 0 || !isFirst) && !read.has(KvItemLayout.COUNT_ONLY)) {
            flags = read.order() == 0 ? addInKeyOrder(read, results) : sorted.add(read, results);
        }
        results.endResult(flags, count, store.revision());
    }

    /** Returns the current number of keys in a range. */
    long count(final KvItem range) {
        store.show(cursor, Long.MAX_VALUE);
        return countShown(range);
    }

    private long countShown(final KvItem range) {
        return cursor.seek(range.buffer(), range.keyOffset(), range.keyLength(), false)
                ? cursor.countTo(range.buffer(), range.rangeEndOffset(), range.rangeEndLength())
                : 0;
    }

    /** Adds to the result the records that a put replaces or a delete removes. Returns the flags of the result. */
    int addPrevious(final KvItem operation, final KvResultWriter results) {
        store.show(cursor, Long.MAX_VALUE);
        final DirectBuffer buffer = operation.buffer();
        if (operation.isOneKey()) {
            final boolean exists = seekKey(buffer, operation.keyOffset(), operation.keyLength());
            return exists && !results.add(cursor.record(), true, 0) ? KvResultLayout.IS_CUT : 0;
        }
        boolean more = cursor.seek(buffer, operation.keyOffset(), operation.keyLength(), false);
        while (more && isInside(operation)) {
            if (!results.add(cursor.record(), true, 0)) {
                return KvResultLayout.IS_CUT;
            }
            more = cursor.next();
        }
        return 0;
    }

    /** Returns whether a condition holds for all keys in its range. */
    boolean isFulfilled(final KvItem condition) {
        store.show(cursor, Long.MAX_VALUE);
        final DirectBuffer buffer = condition.buffer();
        if (condition.isOneKey()) {
            final boolean exists = seekKey(buffer, condition.keyOffset(), condition.keyLength());
            return exists ? KvConditions.holds(condition, cursor.record()) : KvConditions.holdsWithoutKey(condition);
        }
        boolean more = cursor.seek(buffer, condition.keyOffset(), condition.keyLength(), false) && isInside(condition);
        if (!more) {
            return KvConditions.holdsWithoutKey(condition);
        }
        while (more) {
            if (!KvConditions.holds(condition, cursor.record())) {
                return false;
            }
            more = cursor.next() && isInside(condition);
        }
        return true;
    }

    /** Returns whether a record is within the revision bounds of a read. */
    static boolean isWanted(final KvItem read, final RecordView entry) {
        return isWithin(entry.modRevision(), read, KvRead.MIN_MOD_REVISION, KvRead.MAX_MOD_REVISION)
                && isWithin(entry.createRevision(), read, KvRead.MIN_CREATE_REVISION, KvRead.MAX_CREATE_REVISION);
    }

    private static boolean isWithin(final long revision, final KvItem read, final int least, final int most) {
        return revision >= read.option(least) && (read.option(most) == 0 || revision <= read.option(most));
    }

    private int addInKeyOrder(final KvItem read, final KvResultWriter results) {
        final DirectBuffer buffer = read.buffer();
        final long limit = read.option(KvRead.LIMIT);
        final boolean withValue = !read.has(KvItemLayout.KEYS_ONLY);
        boolean more = read.afterLength() > 0 && cursor.seek(buffer, read.afterOffset(), read.afterLength(), true);
        if (read.afterLength() == 0
                || (read.keyLength() > 0 && more && cursor.isBefore(buffer, read.keyOffset(), read.keyLength()))) {
            more = cursor.seek(buffer, read.keyOffset(), read.keyLength(), false);
        }
        while (more && isInside(read)) {
            if (isWanted(read, cursor.record())) {
                if (limit > 0 && results.recordCount() == limit) {
                    return KvResultLayout.HAS_MORE;
                }
                if (!results.add(cursor.record(), withValue, 0)) {
                    return KvResultLayout.IS_CUT;
                }
            }
            more = cursor.next();
        }
        return 0;
    }

    private int addOne(final KvItem read, final KvResultWriter results) {
        final int valueFrom = (int) Math.min(Integer.MAX_VALUE, read.option(KvRead.VALUE_OFFSET));
        return results.add(cursor.record(), !read.has(KvItemLayout.KEYS_ONLY), valueFrom) ? 0 : KvResultLayout.IS_CUT;
    }

    private boolean isInside(final KvItem range) {
        return cursor.isBefore(range.buffer(), range.rangeEndOffset(), range.rangeEndLength());
    }

    private boolean seekKey(final DirectBuffer buffer, final int offset, final int length) {
        return cursor.seek(buffer, offset, length, false) && cursor.isAt(buffer, offset, length);
    }
}
