package io.balsa.kv;

import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvRequestLayout;
import java.util.Arrays;
import java.util.Comparator;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Reads the records of a range, either as a query of its own or within a transaction.
 *
 * <p>A response contains as many records as fit. If {@link KvRecords#isCut} is true, send the same read again with two modified settings.
 * Set {@link #revision} to {@link KvRecords#revision}, and set {@link #after} to the last returned key. All parts then show the same
 * revision. To continue a read that was part of a transaction, use {@link KvPagedTxn}.
 *
 * <p>Threading: one thread until the read is encoded. Ownership: arrays are not copied and must not change.
 */
public final class KvRead implements KvOperation {
    private static final int OPTIONS = KvItemLayout.READ_OPTIONS_LENGTH / Long.BYTES;

    private final KvRange range;
    private final long[] options = new long[OPTIONS];
    private byte[] after = new byte[0];
    private long revision;
    private int flags;
    private int order;

    private KvRead(final KvRange range) {
        this.range = range;
    }

    /** Creates a read of all current records of a range, in key order. */
    public static KvRead of(final KvRange range) {
        return new KvRead(range);
    }

    /** Reads the records as they were at a revision. The default, 0, means the newest revision. */
    public KvRead revision(final long atRevision) {
        revision = atRevision;
        return this;
    }

    /** Limits the result to this many records. 0, the default, means no limit. */
    public KvRead limit(final long records) {
        options[KvItemLayout.LIMIT] = records;
        return this;
    }

    /** Sorts the records. Records with an equal sort value are ordered by key. */
    public KvRead sortedBy(final KvSort sort, final boolean isDescending) {
        order = sort.ordinal() | (isDescending ? KvItemLayout.DESCENDING : 0);
        return this;
    }

    /** Omits the values. */
    public KvRead keysOnly() {
        flags |= KvItemLayout.KEYS_ONLY;
        return this;
    }

    /** Omits all records and only counts the keys of the range. */
    public KvRead countOnly() {
        flags |= KvItemLayout.COUNT_ONLY;
        return this;
    }

    /** Omits records whose last change was before revision {@code least} or after revision {@code most}. 0 means no bound. */
    public KvRead modRevisions(final long least, final long most) {
        options[KvItemLayout.MIN_MOD_REVISION] = least;
        options[KvItemLayout.MAX_MOD_REVISION] = most;
        return this;
    }

    /** Omits records that were created before revision {@code least} or after revision {@code most}. 0 means no bound. */
    public KvRead createRevisions(final long least, final long most) {
        options[KvItemLayout.MIN_CREATE_REVISION] = least;
        options[KvItemLayout.MAX_CREATE_REVISION] = most;
        return this;
    }

    /**
     * Continues after a key from an earlier response. The earlier read must have had the same order and revision. In a sort by anything but
     * the key, the read fails with {@link KvStatus#NOT_FOUND} unless the range has this key. If its transaction has written something, the
     * result is instead empty and cut, and {@link KvClient#complete} fails.
     */
    public KvRead after(final byte[] key) {
        after = key;
        return this;
    }

    /**
     * Skips the first {@code offset} bytes of the value. Use this method to read a value that does not fit into one response.
     *
     * @throws IllegalStateException if this is not a read of a single key
     * @throws IllegalArgumentException if the offset is negative
     */
    public KvRead valueFrom(final int offset) {
        if (!range.isOneKey()) {
            throw new IllegalStateException("valueFrom needs a read of a single key; use KvRange.key");
        }
        if (offset < 0) {
            throw new IllegalArgumentException("value offset out of range: offset=" + offset + "; use 0 or more");
        }
        options[KvItemLayout.VALUE_OFFSET] = offset;
        return this;
    }

    /** Encodes the read as a query to the store. */
    public byte[] toQuery() {
        return toQuery(0);
    }

    /**
     * @param changeCount the read sees only the first {@code changeCount} changes of the transaction that created the requested revision; 0
     *     means all changes
     */
    byte[] toQuery(final long changeCount) {
        return toQuery(changeCount, new byte[0]);
    }

    /** @param position first key of a slice; empty for all other queries */
    byte[] toQuery(final long changeCount, final byte[] position) {
        final int item = KvRequestLayout.HEADER_LENGTH + position.length;
        final byte[] bytes = new byte[item + length()];
        final UnsafeBuffer buffer = new UnsafeBuffer(bytes);
        KvRequestLayout.putHeader(buffer, 0, KvRequestLayout.READ, position.length, length(), changeCount);
        buffer.putBytes(KvRequestLayout.HEADER_LENGTH, position);
        encode(buffer, item);
        return bytes;
    }

    /** Sets a flag of {@link KvItemLayout}. */
    KvRead with(final int flag) {
        flags |= flag;
        return this;
    }

    /** Requests the values if the client needs them for sorting. */
    KvRead withSortValues() {
        if (sort() == KvSort.VALUE) {
            flags &= ~KvItemLayout.KEYS_ONLY;
        }
        return this;
    }

    KvSort sort() {
        return KvSort.values()[order & ~KvItemLayout.DESCENDING];
    }

    Comparator<KvRecord> comparator() {
        final Comparator<KvRecord> byKey = Comparator.comparing(KvRecord::key, Arrays::compareUnsigned);
        final Comparator<KvRecord> byProperty = switch (sort()) {
            case KEY -> byKey;
            case CHANGE_COUNT -> Comparator.comparingLong(KvRecord::changeCount);
            case CREATE_REVISION -> Comparator.comparingLong(KvRecord::createRevision);
            case MOD_REVISION -> Comparator.comparingLong(KvRecord::modRevision);
            case VALUE -> Comparator.comparing(KvRecord::value, Arrays::compareUnsigned);
        };
        return ((order & KvItemLayout.DESCENDING) != 0 ? byProperty.reversed() : byProperty).thenComparing(byKey);
    }

    long mostRecords() {
        return options[KvItemLayout.LIMIT] > 0 ? options[KvItemLayout.LIMIT] : Long.MAX_VALUE;
    }

    byte[] after() {
        return after;
    }

    /** Returns whether the read returns each key of its range, from the lowest one upwards. */
    boolean isInKeyOrder() {
        return order == KvSort.KEY.ordinal()
                && Arrays.stream(options, KvItemLayout.MIN_MOD_REVISION, OPTIONS)
                        .allMatch(option -> option == 0);
    }

    int flags() {
        return flags;
    }

    KvRange range() {
        return range;
    }

    boolean isCountOnly() {
        return (flags & KvItemLayout.COUNT_ONLY) != 0;
    }

    long revision() {
        return revision;
    }

    int valueOffset() {
        return (int) options[KvItemLayout.VALUE_OFFSET];
    }

    boolean hasValues() {
        return (flags & (KvItemLayout.KEYS_ONLY | KvItemLayout.COUNT_ONLY)) == 0;
    }

    /** Returns a read of the remaining records, at the revision of the first part. */
    KvRead continued(final long firstRevision, final long doneCount, final byte[] lastKey) {
        final KvRead rest = new KvRead(range);
        System.arraycopy(options, 0, rest.options, 0, OPTIONS);
        if (options[KvItemLayout.LIMIT] > 0) {
            // A slice can end exactly at the limit. One further record then shows that there are more.
            rest.options[KvItemLayout.LIMIT] = Math.max(1, options[KvItemLayout.LIMIT] - doneCount);
        }
        rest.flags = flags;
        rest.order = order;
        return rest.revision(firstRevision).after(lastKey);
    }

    @Override
    public int length() {
        return KvItemLayout.HEADER_LENGTH + range.length() + KvItemLayout.READ_OPTIONS_LENGTH + after.length;
    }

    @Override
    public void encode(final MutableDirectBuffer buffer, final int offset) {
        final int valueLength = KvItemLayout.READ_OPTIONS_LENGTH + after.length;
        final int at =
                KvItemLayout.putItem(buffer, offset, KvItemLayout.READ, flags, order, range, valueLength, revision);
        for (int i = 0; i < OPTIONS; i++) {
            KvItemLayout.putOption(buffer, at, i, options[i]);
        }
        buffer.putBytes(at + KvItemLayout.READ_OPTIONS_LENGTH, after);
    }
}
