package io.balsa.kv;

import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResultLayout;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads all records of a {@link KvRead}, even if they need several responses. All parts are read at the same revision, so the result is
 * consistent.
 *
 * <p>This class only creates the queries. The caller sends them, synchronously or asynchronously. It passes each response to
 * {@link #onResponse}, until {@link #nextQuery} returns null.
 *
 * <p>The node defers a read that needs too much work for one step. The read then continues in slices, see {@link KvSlices}. Slices follow
 * the order of the keys, so this class does any other sorting itself.
 *
 * <p>Threading: one thread at a time.
 */
public final class KvPagedRead {
    /** The keys that a read still needs, and their number at a revision. */
    record Rest(KvRange range, long count, long revision) {
        /** Returns the part after a key, which ends the first {@code doneCount} keys. */
        Rest after(final byte[] key, final long doneCount) {
            if (range.isOneKey() || key.length == KvRequestLayout.MAX_KEY_LENGTH) {
                return this;
            }
            final byte[] next = Arrays.copyOf(key, key.length + 1);
            return new Rest(new KvRange(next, range.to(), false), count - doneCount, revision);
        }
    }

    /** Heap that a record needs besides its key and value: the object, two array headers, and an entry in a collection. */
    private static final int RECORD_BYTES = 144;
    /** Heap for the records of the longest possible response, which has 8 MiB. */
    private static final long PAGE_BYTES = (8L << 20) * RECORD_BYTES / KvResultLayout.RECORD_HEADER_LENGTH;

    private static final byte[] NONE = new byte[0];

    private final KvRead read;
    private final Comparator<KvRecord> order;
    /** The read sees only the first {@code changeCount} changes of the transaction that created {@code revision}; 0 means all changes. */
    private final long changeCount;

    /** The next records of the result, in their final order. */
    private List<KvRecord> records = new ArrayList<>();
    /** The best records of the slices so far. A later slice can still contain better ones. */
    private final TreeSet<KvRecord> candidates;
    /** The record whose value is not complete yet. */
    private @Nullable KvRecord partial;

    private long heldBytes;
    private long mostHeldBytes = Long.MAX_VALUE;
    /** The best candidate that was dropped because of {@link #mostHeldBytes}. */
    private @Nullable KvRecord dropped;
    /** Number of records that have their place in the result, including those that the caller has taken. */
    private long doneCount;

    private byte[] lastKey;
    /** The revision at which all parts are read. For a read of the newest revision, it is 0 until the first response. */
    private long revision;
    /** The revision in the first response, 0 before that response. */
    private long newestRevision;

    private long count = KvResultLayout.DEFERRED;
    private boolean hasMore;
    private boolean isCut = true;
    private @Nullable KvSlices slices;
    /** Flags of {@link KvItemLayout} for all queries. */
    private int flags;

    private boolean isSortedByCaller;

    /** Starts a read at its first record. */
    public KvPagedRead(final KvRead read) {
        this(read, read.revision(), 0);
    }

    /**
     * Continues a result that may contain only a part of the records.
     *
     * @param read a read that selects the same records as the result
     * @param first the result to continue
     * @param revision revision of the records in the result
     */
    public KvPagedRead(final KvRead read, final KvRecords first, final long revision) {
        this(read, first, revision, 0);
    }

    /**
     * Reads the remaining records of an operation in a transaction. The read sees only the first {@code changeCount} changes of the
     * transaction.
     */
    KvPagedRead(final KvRead read, final KvRecords first, final long revision, final long changeCount) {
        this(read, revision, changeCount);
        addPage(first);
    }

    private KvPagedRead(final KvRead read, final long revision, final long changeCount) {
        this.read = read;
        this.revision = revision;
        this.changeCount = changeCount;
        order = read.comparator();
        candidates = new TreeSet<>(order);
        lastKey = read.after();
    }

    /** Returns the next query to the store, or null if the result is complete. */
    public byte @Nullable [] nextQuery() {
        if (partial != null) {
            return KvRead.of(KvRange.key(partial.key()))
                    .revision(revision)
                    .valueFrom(valueEnd(partial))
                    .with(flags | (read.flags() & KvItemLayout.WITH_VERSIONS))
                    .toQuery(changeCount);
        }
        if (!isCut) {
            return null;
        }
        final KvRead rest = read.continued(revision, doneCount, lastKey).with(flags);
        return slices == null
                ? rest.with(KvItemLayout.MAY_DEFER).toQuery(changeCount)
                : slices.nextQuery(rest, changeCount);
    }

    /**
     * Processes the response to the last query, and adds its records to the result.
     *
     * @throws KvException if the store rejected the query
     */
    public void onResponse(final byte[] response) {
        if (partial != null) {
            addToValue(partial, KvRecords.decode(response).records());
        } else if (slices == null) {
            final KvRecords page = KvRecords.decode(response);
            if (page.isCut() && page.records().isEmpty() && page.count() != KvResultLayout.DEFERRED) {
                throw new KvException(
                        KvStatus.TOO_MANY_OPERATIONS,
                        "a key does not fit into a response; raise max.response.bytes on all nodes");
            }
            addPage(page);
        } else {
            addSlice(slices, response);
        }
        while (!isSortedByCaller && !isCut && partial == null && !candidates.isEmpty()) {
            final KvRecord next = release(candidates.pollFirst());
            append(read.hasValues() ? next : next.with(NONE));
        }
    }

    /**
     * Removes and returns the next records of the result, with their whole values. The list can be empty although more records follow. If
     * this class has to sort the records, they all arrive after the last response.
     */
    public List<KvRecord> takeRecords() {
        final List<KvRecord> taken = records;
        records = new ArrayList<>();
        taken.forEach(this::release);
        return taken;
    }

    /**
     * Removes and returns the records that still wait to be sorted. A caller that sorts them itself calls this method after each response,
     * and sends all queries to the same node. The caller sorts these records, puts them after all those of
     * {@link #takeRecords}, and applies the read's limit. In a sort by value, they have values even if the read asks only for keys.
     */
    public List<KvRecord> takeUnsorted() {
        isSortedByCaller = true;
        final List<KvRecord> taken = List.copyOf(candidates);
        candidates.clear();
        taken.forEach(this::release);
        return taken;
    }

    /** Makes the read continue after a compaction of its revision, as long as the node still has the changes in memory. */
    public KvPagedRead evenIfCompacted() {
        flags = KvItemLayout.WITH_COMPACTED;
        return this;
    }

    /** Returns an estimate of the heap that the records in this object use, in bytes. An incomplete value counts with its full length. */
    public long heldBytes() {
        return heldBytes + (partial == null ? 0 : partial.valueLength());
    }

    /** Returns the complete result, without the records that {@link #takeRecords} has returned. */
    public KvRecords result() {
        if (newestRevision == 0) {
            throw new IllegalStateException("the read has no response yet; send the queries of nextQuery first");
        }
        return new KvRecords(newestRevision, count, hasMore, false, records);
    }

    /** Returns the part of the range that the read still needs, or null if the number of its keys is not known. */
    @Nullable
    Rest rest() {
        if (count == KvResultLayout.DEFERRED || read.after().length > 0) {
            return null;
        }
        final Rest all = new Rest(read.range(), count, revision);
        return read.isInKeyOrder() && doneCount > 0 ? all.after(lastKey, doneCount) : all;
    }

    /** Continues at a later revision, at which the {@link #rest} is the same. */
    void moveTo(final long laterRevision) {
        revision = laterRevision;
    }

    /** Sends the queries, and returns the complete result. */
    KvRecords run(final UnaryOperator<byte[]> queries) {
        for (byte[] query = nextQuery(); query != null; query = nextQuery()) {
            onResponse(queries.apply(query));
        }
        return result();
    }

    /** Like {@link #run}, but cuts the result if it is longer than any response. So the result needs only a limited amount of memory. */
    KvRecords runOnePage(final UnaryOperator<byte[]> queries) {
        mostHeldBytes = PAGE_BYTES;
        for (byte[] query = nextQuery(); query != null; query = nextQuery()) {
            if (!records.isEmpty() && heldBytes > mostHeldBytes) {
                return new KvRecords(newestRevision, count, false, true, records);
            }
            onResponse(queries.apply(query));
        }
        final boolean isShort = dropped != null && doneCount < read.mostRecords();
        return new KvRecords(newestRevision, count, !isShort && (hasMore || dropped != null), isShort, records);
    }

    private void addPage(final KvRecords page) {
        if (newestRevision == 0) {
            newestRevision = page.revision();
            revision = revision <= 0 ? page.revision() : revision;
        }
        if (count == KvResultLayout.DEFERRED) {
            count = read.after().length == 0 ? page.count() : Math.max(0, page.count());
        }
        if (page.count() == KvResultLayout.DEFERRED) {
            slices = new KvSlices(count == KvResultLayout.DEFERRED);
            evenIfCompacted();
        }
        hasMore = page.hasMore();
        isCut = page.isCut();
        addAll(page.records(), read.hasValues());
    }

    private void addSlice(final KvSlices pass, final byte[] response) {
        final KvRecords slice = KvRecords.decode(response);
        if (!pass.isCounting()) {
            isCut = pass.advance(response);
            hasMore |= slice.hasMore();
            addAll(slice.records(), read.hasValues() || read.sort() == KvSort.VALUE);
        } else if (!pass.advance(response)) {
            count = pass.count();
            isCut = count > 0 && !read.isCountOnly();
        }
    }

    private void addAll(final List<KvRecord> found, final boolean withValues) {
        for (int i = 0; i < found.size(); i++) {
            // Only the last record of a response can have an incomplete value.
            if (withValues && i == found.size() - 1 && lacksBytes(found.get(i))) {
                partial = found.get(i);
            } else {
                add(found.get(i));
            }
        }
    }

    private void add(final KvRecord found) {
        if (slices == null || read.sort() == KvSort.KEY) {
            append(found);
            return;
        }
        if (dropped != null && order.compare(found, dropped) > 0) {
            return;
        }
        candidates.add(hold(found));
        if (doneCount + candidates.size() > read.mostRecords()) {
            release(candidates.pollLast());
            hasMore = true;
        }
        while (heldBytes > mostHeldBytes && candidates.size() > 1) {
            dropped = release(candidates.pollLast());
        }
    }

    private void append(final KvRecord found) {
        if (doneCount == read.mostRecords()) {
            hasMore = true;
            isCut = false;
            return;
        }
        records.add(hold(found));
        doneCount++;
        lastKey = found.key();
    }

    private KvRecord hold(final KvRecord found) {
        heldBytes += RECORD_BYTES + found.key().length + found.value().length;
        return found;
    }

    private KvRecord release(final KvRecord found) {
        heldBytes -= RECORD_BYTES + found.key().length + found.value().length;
        return found;
    }

    /**
     * Adds the next bytes to the value of the last record. The value stays truncated if one transaction has set it and then replaced or
     * deleted it. A read at that revision does not find such a value.
     */
    private void addToValue(final KvRecord found, final List<KvRecord> same) {
        partial = null;
        if (same.isEmpty()
                || same.get(0).changeCount() != found.changeCount()
                || same.get(0).createRevision() != found.createRevision()
                || same.get(0).valueLength() != found.valueLength()
                || same.get(0).value().length == 0) {
            add(found);
            return;
        }
        final byte[] part = same.get(0).value();
        final int done = found.value().length;
        final byte[] value = Arrays.copyOf(found.value(), done + part.length);
        System.arraycopy(part, 0, value, done, part.length);
        addAll(List.of(found.with(value)), true);
    }

    private boolean lacksBytes(final KvRecord found) {
        return valueEnd(found) < found.valueLength();
    }

    /** Returns the offset of the first unread byte, counted from the start of the whole value. */
    private int valueEnd(final KvRecord found) {
        return read.valueOffset() + found.value().length;
    }
}
