package io.balsa.kv;

import io.balsa.kv.store.RecordCursor;
import io.balsa.kv.store.RecordView;
import java.util.Arrays;
import java.util.Comparator;
import java.util.TreeSet;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the records of a read. The sort visits the whole range. It keeps only the first records in the requested order, as many as fit into
 * the response. A sort by value must hold the values in memory. So their lengths reduce the number of kept records, even if the read
 * returns only keys.
 *
 * <p>Threading: the state machine's thread. Ownership: buffers are borrowed for the call.
 */
final class KvSortedReads {
    private static final KvSort[] SORTS = KvSort.values();
    private static final byte[] NONE = new byte[0];

    private final RecordCursor cursor;

    /** @param number the revision or change count by which the record is sorted; 0 in a sort by key or by value */
    private record Candidate(long number, byte[] value, byte[] key, int length) {}

    KvSortedReads(final RecordCursor cursor) {
        this.cursor = cursor;
    }

    /** Adds the records of a read to its result. Returns the flags of the result. */
    int add(final KvItem read, final KvResultWriter results) {
        final boolean withValue = !read.has(KvItemLayout.KEYS_ONLY);
        final long limit = read.option(KvRead.LIMIT) > 0 ? read.option(KvRead.LIMIT) : Long.MAX_VALUE;
        final Comparator<Candidate> order = order(read);
        final TreeSet<Candidate> first = new TreeSet<>(order);
        final @Nullable Candidate after = after(read);
        @Nullable Candidate omitted = null;
        long length = 0;
        boolean more = cursor.seek(read.buffer(), read.keyOffset(), read.keyLength(), false);
        while (more && cursor.isBefore(read.buffer(), read.rangeEndOffset(), read.rangeEndLength())) {
            final Candidate found = candidate(read, withValue);
            if (KvReads.isWanted(read, cursor.record())
                    && (after == null || order.compare(found, after) > 0)
                    && (omitted == null || order.compare(found, omitted) < 0)) {
                first.add(found);
                length += found.length;
                while (first.size() > limit || (first.size() > 1 && length > results.room())) {
                    omitted = first.pollLast();
                    length -= omitted.length;
                }
            }
            more = cursor.next();
        }
        for (final Candidate chosen : first) {
            cursor.seek(new UnsafeBuffer(chosen.key), 0, chosen.key.length, false);
            if (!results.add(cursor.record(), withValue, 0)) {
                return KvResultLayout.IS_CUT;
            }
        }
        if (omitted == null) {
            return 0;
        }
        return first.size() == limit ? KvResultLayout.HAS_MORE : KvResultLayout.IS_CUT;
    }

    private static Comparator<Candidate> order(final KvItem read) {
        final Comparator<Candidate> byKey = (a, b) -> Arrays.compareUnsigned(a.key, b.key);
        final Comparator<Candidate> byProperty =
                switch (sort(read)) {
                    case KEY -> byKey;
                    case VALUE -> (a, b) -> Arrays.compareUnsigned(a.value, b.value);
                    default -> Comparator.comparingLong(Candidate::number);
                };
        final boolean isDescending = (read.order() & KvItemLayout.DESCENDING) != 0;
        return (isDescending ? byProperty.reversed() : byProperty).thenComparing(byKey);
    }

    private static KvSort sort(final KvItem read) {
        return SORTS[read.order() & ~KvItemLayout.DESCENDING];
    }

    /**
     * Returns the record after which the read continues; null for the first part of a read. The record's key exists, because the earlier
     * part was read at the same revision.
     */
    private @Nullable Candidate after(final KvItem read) {
        final DirectBuffer buffer = read.buffer();
        final int length = read.afterLength();
        return length > 0 && cursor.seek(buffer, read.afterOffset(), length, false) ? candidate(read, false) : null;
    }

    private Candidate candidate(final KvItem read, final boolean withValue) {
        final RecordView entry = cursor.record();
        final byte[] key = new byte[entry.keyLength()];
        entry.keyBuffer().getBytes(entry.keyOffset(), key);
        byte[] value = NONE;
        long number = 0;
        switch (sort(read)) {
            case KEY -> {}
            case CHANGE_COUNT -> number = entry.changeCount();
            case CREATE_REVISION -> number = entry.createRevision();
            case MOD_REVISION -> number = entry.modRevision();
            case VALUE -> {
                value = new byte[entry.valueLength()];
                entry.copyValue(0, new UnsafeBuffer(value), 0, value.length);
            }
        }
        // A sort by value copies each value to the heap. So count the value's length, even if the response omits it.
        final int held = withValue ? entry.valueLength() : value.length;
        return new Candidate(number, value, key, KvResultLayout.RECORD_HEADER_LENGTH + key.length + held);
    }
}
