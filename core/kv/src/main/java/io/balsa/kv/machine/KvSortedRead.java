package io.balsa.kv.machine;

import io.balsa.kv.KvSort;
import io.balsa.kv.protocol.KvItem;
import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvResultLayout;
import io.balsa.kv.store.RecordCursor;
import io.balsa.kv.store.RecordView;
import io.balsa.kv.store.RevisionSearch;
import io.balsa.kv.store.Selection;
import io.balsa.kv.store.Visits;
import io.balsa.kv.store.page.KeyOrder;
import java.util.Arrays;
import java.util.TreeSet;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the records of one response by a property other than the key. The sort keeps only the first records in the requested order, as many
 * as fit into the response. A sort by value must hold the values in memory. So their lengths reduce the number of kept records, even if the
 * read returns only keys.
 *
 * <p>Threading: the state machine's thread. Ownership: an object serves one read, and borrows its buffers.
 */
final class KvSortedRead implements RevisionSearch.Ranking {
    /** Comparing or copying this many bytes counts as one visit. */
    static final int BYTES_PER_VISIT = 256;

    /** Cost of keeping a record, in {@link Visits}. */
    static final int KEEP_VISITS = 4;

    private static final byte[] NONE = new byte[0];

    private final KvItem read;
    private final RecordCursor cursor;
    private final Visits visits;
    private final KvResultWriter results;
    private final KvSort sort;
    /** 1 in an ascending sort, -1 in a descending one. */
    private final int sign;

    private final UnsafeBuffer view = new UnsafeBuffer(NONE);
    private final TreeSet<Candidate> kept = new TreeSet<>(this::compare);
    private long keptBytes;
    private @Nullable Candidate after;
    /** The first record that was omitted. */
    private @Nullable Candidate omitted;

    /** @param rank the revision or change count, multiplied by {@link #sign}; 0 in a sort by value */
    private record Candidate(long rank, byte[] value, byte[] key, int length) {}

    KvSortedRead(final KvItem read, final RecordCursor cursor, final Visits visits, final KvResultWriter results) {
        this.read = read;
        this.cursor = cursor;
        this.visits = visits;
        this.results = results;
        sort = read.sort();
        sign = read.isDescending() ? -1 : 1;
    }

    /** Omits a record, and all records that are sorted before it. */
    void startAfter(final RecordView entry, final Selection selection) {
        after = candidate(entry);
        narrow(selection, after, sign > 0);
    }

    /** In a sort by revision, omits the lower or the higher revisions, so that the cursor can skip their pages. */
    private void narrow(final Selection selection, final Candidate bound, final boolean omitsLower) {
        final long least = omitsLower ? sign * bound.rank : 0;
        final long most = omitsLower ? Long.MAX_VALUE : sign * bound.rank;
        if (sort == KvSort.CREATE_REVISION) {
            selection.createdIn(least, most);
        } else if (sort == KvSort.MOD_REVISION) {
            selection.changedIn(least, most);
        }
    }

    /** Finds the first records of the whole selection. Returns false if the allowed visits were not enough. */
    boolean collectAll(final Selection selection) {
        if (sort == KvSort.CREATE_REVISION || sort == KvSort.MOD_REVISION) {
            return new RevisionSearch(cursor, selection, sort == KvSort.CREATE_REVISION, sign < 0).run(this);
        }
        for (boolean more = cursor.start(selection, false); more; more = cursor.next()) {
            offer(cursor.record());
        }
        return !cursor.isPaused();
    }

    /**
     * Finds the first records of a slice. No later slice visits these keys again, so the slice ends before a record would be omitted for
     * lack of room. Returns false if the selection continues at the cursor's key.
     */
    boolean collectSlice(final Selection selection) {
        for (boolean more = cursor.start(selection, false); more; more = cursor.next()) {
            if (isCandidate(cursor.record())) {
                if (!kept.isEmpty() && keptBytes + length(cursor.record()) > results.room()) {
                    return false;
                }
                keep(cursor.record());
                if (omitted != null) {
                    narrow(selection, omitted, sign < 0);
                }
            }
        }
        return !cursor.isPaused();
    }

    /** Adds the collected records to the result. Returns the flags of the result. */
    int write() {
        for (final Candidate chosen : kept) {
            view.wrap(chosen.key);
            cursor.find(view, 0, chosen.key.length);
            if (!results.add(cursor.record(), !read.has(KvItemLayout.KEYS_ONLY), 0)) {
                return KvResultLayout.IS_CUT;
            }
        }
        if (omitted == null) {
            return 0;
        }
        return kept.size() == read.limit() ? KvResultLayout.HAS_MORE : KvResultLayout.IS_CUT;
    }

    @Override
    public boolean wants(final long rank, final byte[] key) {
        return omitted == null || compare(new Candidate(rank, NONE, key, 0), omitted) < 0;
    }

    @Override
    public void offer(final RecordView entry) {
        if (isCandidate(entry)) {
            keep(entry);
        }
    }

    private boolean isCandidate(final RecordView entry) {
        visits.add((entry.keyLength() + (sort == KvSort.VALUE ? entry.valueLength() : 0)) / BYTES_PER_VISIT);
        return (omitted == null || compareEntry(entry, omitted) < 0)
                && (after == null || compareEntry(entry, after) > 0);
    }

    private void keep(final RecordView entry) {
        visits.add(KEEP_VISITS);
        final Candidate found = candidate(entry);
        kept.add(found);
        keptBytes += found.length;
        while (kept.size() > read.limit() || (kept.size() > 1 && keptBytes > results.room())) {
            omitted = kept.pollLast();
            keptBytes -= omitted.length;
        }
    }

    private int compare(final Candidate a, final Candidate b) {
        final int order =
                sort == KvSort.VALUE ? sign * Arrays.compareUnsigned(a.value, b.value) : Long.compare(a.rank, b.rank);
        return order != 0 ? order : Arrays.compareUnsigned(a.key, b.key);
    }

    /** Compares like {@link #compare}, without copying the record. */
    private int compareEntry(final RecordView entry, final Candidate other) {
        int order = Long.compare(rank(entry), other.rank);
        if (sort == KvSort.VALUE) {
            view.wrap(other.value);
            order = sign * entry.compareValue(view, 0, other.value.length);
        }
        if (order != 0) {
            return order;
        }
        view.wrap(other.key);
        return KeyOrder.compare(entry.keyBuffer(), entry.keyOffset(), entry.keyLength(), view, 0, other.key.length);
    }

    private long rank(final RecordView entry) {
        return switch (sort) {
            case CHANGE_COUNT -> sign * entry.changeCount();
            case CREATE_REVISION -> sign * entry.createRevision();
            case MOD_REVISION -> sign * entry.modRevision();
            case KEY, VALUE -> 0;
        };
    }

    private int length(final RecordView entry) {
        final boolean holdsValue = sort == KvSort.VALUE || !read.has(KvItemLayout.KEYS_ONLY);
        return KvResultLayout.RECORD_HEADER_LENGTH + entry.keyLength() + (holdsValue ? entry.valueLength() : 0);
    }

    private Candidate candidate(final RecordView entry) {
        final byte[] key = new byte[entry.keyLength()];
        entry.keyBuffer().getBytes(entry.keyOffset(), key);
        byte[] value = NONE;
        if (sort == KvSort.VALUE) {
            value = new byte[entry.valueLength()];
            view.wrap(value);
            entry.copyValue(0, view, 0, value.length);
        }
        return new Candidate(rank(entry), value, key, length(entry));
    }
}
