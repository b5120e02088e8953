package io.balsa.kv;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads all records of a {@link KvRead}, even if they need several responses. All parts are read at the same revision, so the result is
 * consistent.
 *
 * <p>This class only creates the queries. The caller sends them, synchronously or asynchronously. It passes each response to
 * {@link #onResponse}, until {@link #nextQuery} returns null.
 *
 * <p>Threading: one thread at a time.
 */
public final class KvPagedRead {
    /** Maximum number of attempts to read all parts. An attempt fails if a later part cannot be read at the revision of the first part. */
    private static final int MOST_ATTEMPTS = 10;

    private final KvRead read;
    /** The read sees only the first {@code changeCount} changes of the transaction that created {@code revision}; 0 means all changes. */
    private final long changeCount;

    private final List<KvRecord> records = new ArrayList<>();
    /** The revision at which all parts are read. For a read of the newest revision, it is 0 until the first response. */
    private long revision;

    private @Nullable KvRecords first;
    private boolean hasMore;
    private boolean isCut = true;
    /** Whether the value of the last record is not complete yet. */
    private boolean isValueCut;

    /** Starts a read at its first record. */
    public KvPagedRead(final KvRead read) {
        this.read = read;
        revision = read.revision();
        changeCount = 0;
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
        this.read = read;
        this.changeCount = changeCount;
        this.revision = revision;
        add(first);
    }

    /** Returns the next query to the store, or null if the result is complete. */
    public byte @Nullable [] nextQuery() {
        if (isValueCut) {
            final KvRecord last = records.get(records.size() - 1);
            return KvRead.of(KvRange.key(last.key()))
                    .revision(revision)
                    .valueFrom(valueEnd(last))
                    .toQuery(changeCount);
        }
        return isCut ? read.continued(revision, records).toQuery(changeCount) : null;
    }

    /**
     * Processes the response to the last query, and adds its records to the result.
     *
     * @throws KvException if the store rejected the query
     */
    public void onResponse(final byte[] response) {
        final KvRecords part = KvRecords.decode(response);
        if (isValueCut) {
            addToValue(part.records());
        } else if (part.isCut() && part.records().isEmpty()) {
            throw new KvException(
                    KvStatus.TOO_MANY_OPERATIONS,
                    "a key does not fit into a response; raise max.response.bytes on all nodes");
        } else {
            add(part);
        }
    }

    /** Returns the complete result. */
    public KvRecords result() {
        final KvRecords start = Objects.requireNonNull(first, "no response yet");
        return new KvRecords(start.revision(), start.count(), hasMore, false, records);
    }

    /**
     * Reads all records. Blocks until the result is complete.
     *
     * @param queries executes a query and waits for the response
     * @throws KvException with {@link KvStatus#COMPACTED} if the revision was compacted, or the store changes faster than it can be read
     */
    static KvRecords run(final KvRead read, final UnaryOperator<byte[]> queries) {
        for (int attempt = 1; ; attempt++) {
            try {
                return new KvPagedRead(read).run(queries);
            } catch (final KvException e) {
                // In a local read, a later query can go to another node. That node may not have reached the first
                // part's revision yet.
                final boolean isLost = e.status() == KvStatus.COMPACTED || e.status() == KvStatus.FUTURE_REVISION;
                if (!isLost || read.revision() > 0 || attempt == MOST_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    /** Sends the queries, and returns the complete result. */
    KvRecords run(final UnaryOperator<byte[]> queries) {
        for (byte[] query = nextQuery(); query != null; query = nextQuery()) {
            onResponse(queries.apply(query));
        }
        return result();
    }

    private void add(final KvRecords part) {
        if (first == null) {
            first = part;
            revision = revision == 0 ? part.revision() : revision;
        }
        records.addAll(part.records());
        hasMore = part.hasMore();
        isCut = part.isCut();
        // Only the last record of a response can have an incomplete value.
        isValueCut = read.hasValues() && !part.records().isEmpty() && lacksBytes(records.get(records.size() - 1));
    }

    /**
     * Adds the next bytes to the value of the last record. The value stays truncated if one transaction has set it and then replaced or
     * deleted it. A read at that revision does not find such a value.
     */
    private void addToValue(final List<KvRecord> same) {
        final int last = records.size() - 1;
        final KvRecord found = records.get(last);
        if (same.isEmpty()
                || same.get(0).changeCount() != found.changeCount()
                || same.get(0).createRevision() != found.createRevision()
                || same.get(0).valueLength() != found.valueLength()
                || same.get(0).value().length == 0) {
            isValueCut = false;
            return;
        }
        final byte[] part = same.get(0).value();
        final int done = found.value().length;
        final byte[] value = Arrays.copyOf(found.value(), done + part.length);
        System.arraycopy(part, 0, value, done, part.length);
        records.set(last, found.with(value));
        isValueCut = lacksBytes(records.get(last));
    }

    private boolean lacksBytes(final KvRecord found) {
        return valueEnd(found) < found.valueLength();
    }

    /** Returns the offset of the first unread byte, counted from the start of the whole value. */
    private int valueEnd(final KvRecord found) {
        return read.valueOffset() + found.value().length;
    }
}
