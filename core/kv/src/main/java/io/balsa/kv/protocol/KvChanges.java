package io.balsa.kv.protocol;

import io.balsa.kv.KvChange;
import io.balsa.kv.KvRange;
import io.balsa.kv.KvRecord;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * One part of the list of changes that starts at a requested revision.
 *
 * <p>A part contains only whole revisions, unless a single revision needs several responses. The next part starts at {@link #nextRevision},
 * and omits the first {@link #skipped} changes of that revision.
 *
 * <pre>
 *   0                16               24               32
 *   +----------------+----------------+----------------+------------+
 *   | header, see    | next revision  | changes of it  | change ... |
 *   | KvResultLayout |                | to skip        |            |
 *   +----------------+----------------+----------------+------------+
 *   change
 *   0                4                8
 *   +----------------+----------------+------------+---------------------+
 *   | flags          | zero           | record ... | previous record ... |
 *   +----------------+----------------+------------+---------------------+
 * </pre>
 *
 * @param revision newest revision of the store at the time of the response
 * @param nextRevision revision with which the next part starts
 * @param skipped number of changes of {@code nextRevision} that the next part omits; they were already returned or are outside the range
 */
public record KvChanges(long revision, long nextRevision, long skipped, List<KvChange> changes) {
    public static final int HEADER_LENGTH = KvResultLayout.HEADER_LENGTH + 2 * Long.BYTES;
    public static final int CHANGE_HEADER_LENGTH = 8;
    public static final int IS_DELETE = 1;
    public static final int HAS_PREVIOUS = 2;

    /** Maximum number of ranges in a query. The node checks the rights for each of them. */
    public static final int MAX_RANGES = 32;
    /** Length of a range in a query, without its keys. */
    public static final int RANGE_OVERHEAD_BYTES = KvItemLayout.HEADER_LENGTH + Long.BYTES;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    /**
     * Encodes the query for the changes since a revision.
     *
     * @param fromRevision first revision to return; the answer is empty if this revision does not exist yet
     * @param skipped number of changes to omit at the start of {@code fromRevision}
     * @param withPrevious whether each change also contains the previous record of its key
     */
    public static byte[] toQuery(
            final KvRange range, final long fromRevision, final long skipped, final boolean withPrevious) {
        return query(List.of(range), fromRevision, skipped, withPrevious ? KvItemLayout.WITH_PREVIOUS : 0);
    }

    /**
     * Encodes a query with one item for each range. Only the first item gives the revision and the flags.
     *
     * @param ranges ascending ranges that do not overlap; more than one need {@link KvRequestLayout#SEVERAL_RANGES_SINCE}
     * @param flags flags of {@link KvItemLayout}
     */
    public static byte[] query(
            final List<KvRange> ranges, final long fromRevision, final long skipped, final int flags) {
        int length = 0;
        for (final KvRange range : ranges) {
            length += RANGE_OVERHEAD_BYTES + range.from().length + range.to().length;
        }
        final byte[] request = new byte[KvRequestLayout.HEADER_LENGTH + length];
        final UnsafeBuffer buffer = new UnsafeBuffer(request);
        KvRequestLayout.putHeader(buffer, 0, KvRequestLayout.CHANGES, 0, length, 0);
        int at = KvRequestLayout.HEADER_LENGTH;
        for (final KvRange range : ranges) {
            at = KvItemLayout.putItem(buffer, at, KvItemLayout.CHANGES, flags, 0, range, Long.BYTES, fromRevision);
            KvItemLayout.putOption(buffer, at, 0, skipped);
            at += Long.BYTES;
        }
        return request;
    }

    /** Returns whether this part contains all changes up to {@link #revision}. */
    public boolean isComplete() {
        return nextRevision > revision;
    }

    /**
     * Decodes the response to {@link #toQuery}.
     *
     * @throws KvException with {@link io.balsa.kv.KvStatus#COMPACTED} if the store no longer has all changes since the requested revision
     */
    public static KvChanges decode(final byte[] response) {
        final DirectBuffer buffer = KvResponses.checked(response);
        final int count = KvResultLayout.resultCount(buffer);
        final List<KvChange> changes = new ArrayList<>(count);
        int at = HEADER_LENGTH;
        for (int i = 0; i < count; i++) {
            final int flags = buffer.getInt(at, ORDER);
            at += CHANGE_HEADER_LENGTH;
            final KvRecord record = KvResponses.decodeRecord(buffer, at);
            at += KvResultLayout.recordLength(buffer, at);
            KvRecord previous = null;
            if ((flags & HAS_PREVIOUS) != 0) {
                previous = KvResponses.decodeRecord(buffer, at);
                at += KvResultLayout.recordLength(buffer, at);
            }
            changes.add(new KvChange((flags & IS_DELETE) != 0, record, previous));
        }
        return new KvChanges(
                KvResultLayout.revision(buffer),
                buffer.getLong(KvResultLayout.HEADER_LENGTH, ORDER),
                buffer.getLong(KvResultLayout.HEADER_LENGTH + Long.BYTES, ORDER),
                changes);
    }

    public static void putNext(final MutableDirectBuffer buffer, final long nextRevision, final long skipped) {
        buffer.putLong(KvResultLayout.HEADER_LENGTH, nextRevision, ORDER);
        buffer.putLong(KvResultLayout.HEADER_LENGTH + Long.BYTES, skipped, ORDER);
    }

    public static void putChange(final MutableDirectBuffer buffer, final int offset, final int flags) {
        buffer.putInt(offset, flags, ORDER);
        buffer.putInt(offset + Integer.BYTES, 0, ORDER);
    }
}
