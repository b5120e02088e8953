package io.balsa.kv.machine;

import io.balsa.kv.KvStatus;
import io.balsa.kv.protocol.KvItemLayout;
import io.balsa.kv.protocol.KvRequestLayout;
import io.balsa.kv.protocol.KvResultLayout;
import io.balsa.kv.store.RecordView;
import io.balsa.statemachine.ResponseWriter;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes results in the layout of {@link KvResultLayout}. The writer first reserves space for the headers of all results, and omits records
 * that do not fit. So a response is never too long.
 *
 * <p>Threading: the state machine's thread. Ownership: the response is borrowed until {@link #finish}.
 */
final class KvResultWriter {
    private MutableDirectBuffer buffer = new UnsafeBuffer(0, 0);
    /** The capacity of the response in bytes, minus the space reserved for the headers of later results. */
    private int limit;

    private int used;
    private int recordCount;
    private int start;
    private int kind;
    private final byte[] nextKey = new byte[KvRequestLayout.MAX_KEY_LENGTH];
    private int nextKeyLength;
    private boolean hasVersions;
    private boolean isCut;

    /**
     * Begins a response.
     *
     * @param resultCount number of results, including the results of nested transactions
     * @return false if the headers of the results alone do not fit into the response
     */
    boolean begin(final ResponseWriter target, final int resultCount) {
        buffer = target.buffer();
        hasVersions = false;
        isCut = false;
        used = KvResultLayout.HEADER_LENGTH;
        final long headers = (long) resultCount * KvResultLayout.RESULT_HEADER_LENGTH;
        limit = (int) Math.max(0, target.capacity() - headers);
        return used + headers <= target.capacity();
    }

    /** Makes the records of this response contain their versions in place of their leases. */
    void showVersions() {
        hasVersions = true;
    }

    /** Returns whether this response lacks records, or the end of a value. */
    boolean isCut() {
        return isCut;
    }

    /** Begins the result of an operation. The caller adds the records next. Returns the offset of the result. */
    int beginResult(final int operation) {
        limit += KvResultLayout.RESULT_HEADER_LENGTH;
        start = used;
        kind = operation;
        recordCount = 0;
        used += KvResultLayout.RESULT_HEADER_LENGTH;
        return start;
    }

    /**
     * Adds a record. If the first record of a result does not fit, the end of its value may be cut off.
     *
     * @param valueFrom number of bytes to skip at the start of the value
     * @return false if the record does not fit
     */
    boolean add(final RecordView entry, final boolean withValue, final int valueFrom) {
        final int keyLength = entry.keyLength();
        final int valueLength = entry.valueLength();
        final int wanted = withValue ? Math.max(0, valueLength - valueFrom) : 0;
        final int room = limit - used - KvResultLayout.RECORD_HEADER_LENGTH - keyLength;
        if (room < wanted && (recordCount > 0 || room < 0)) {
            return false;
        }
        final int held = Math.min(room, wanted);
        isCut |= held < wanted;
        used = put(buffer, used, entry, valueFrom, held, hasVersions ? entry.version() : entry.leaseId());
        recordCount++;
        return true;
    }

    /** Writes a record with a part of its value. Returns the offset after the record. */
    static int put(
            final MutableDirectBuffer target,
            final int offset,
            final RecordView entry,
            final int valueFrom,
            final int heldLength) {
        return put(target, offset, entry, valueFrom, heldLength, entry.leaseId());
    }

    private static int put(
            final MutableDirectBuffer target,
            final int offset,
            final RecordView entry,
            final int valueFrom,
            final int heldLength,
            final long leaseOrVersion) {
        final int keyLength = entry.keyLength();
        KvResultLayout.putRecord(
                target, offset, entry.createRevision(), entry.modRevision(), entry.changeCount(), leaseOrVersion);
        KvResultLayout.putRecordLengths(target, offset, keyLength, entry.valueLength(), heldLength);
        final int value = offset + KvResultLayout.RECORD_HEADER_LENGTH + keyLength;
        target.putBytes(value - keyLength, entry.keyBuffer(), entry.keyOffset(), keyLength);
        if (heldLength > 0) {
            entry.copyValue(valueFrom, target, value, heldLength);
        }
        return value + heldLength;
    }

    /** Returns the number of bytes that are left for records. */
    int room() {
        return limit - used;
    }

    int recordCount() {
        return recordCount;
    }

    /** Ends the result that was begun last. */
    void endResult(final int flags, final long count, final long revision) {
        isCut |= (flags & KvResultLayout.IS_CUT) != 0;
        final int allFlags = hasVersions ? flags | KvResultLayout.HAS_VERSIONS : flags;
        KvResultLayout.putResult(buffer, start, used - start, kind, allFlags, recordCount, count, revision);
    }

    /** Ends the result that was begun last as a deferred one, and discards its records. */
    void endDeferred(final long revision) {
        used = start + KvResultLayout.RESULT_HEADER_LENGTH;
        recordCount = 0;
        endResult(KvResultLayout.IS_CUT, KvResultLayout.DEFERRED, revision);
    }

    /** Returns whether a response has room for a slice with one record, even with the longest keys. */
    static boolean fitsSlice(final ResponseWriter target) {
        return target.capacity()
                > KvResultLayout.HEADER_LENGTH
                        + KvResultLayout.RESULT_HEADER_LENGTH
                        + KvResultLayout.RECORD_HEADER_LENGTH
                        + 2 * KvRequestLayout.MAX_KEY_LENGTH;
    }

    /** Begins a slice, which is the only result of its response. */
    void beginSlice() {
        beginResult(KvItemLayout.READ);
        limit -= KvRequestLayout.MAX_KEY_LENGTH;
        nextKeyLength = 0;
    }

    /** Sets the first key of the next slice. */
    void continueAt(final RecordView entry) {
        nextKeyLength = entry.keyLength();
        entry.keyBuffer().getBytes(entry.keyOffset(), nextKey, 0, nextKeyLength);
    }

    void endSlice(final int flags, final long count, final long revision) {
        endResult(flags | KvResultLayout.IS_SLICE, count, revision);
        buffer.putBytes(used, nextKey, 0, nextKeyLength);
        used += nextKeyLength;
    }

    /** Ends the result of a nested transaction. */
    void endNested(final int offset, final boolean isThen, final int resultCount, final long revision) {
        KvResultLayout.putResult(
                buffer,
                offset,
                used - offset,
                KvItemLayout.TRANSACTION,
                isThen ? KvResultLayout.IS_THEN : 0,
                resultCount,
                0,
                revision);
    }

    /** Ends the response. */
    void finish(final ResponseWriter target, final boolean isThen, final int resultCount, final long revision) {
        KvResultLayout.putHeader(buffer, KvStatus.OK, isThen, resultCount, revision);
        target.length(used);
    }

    /** Writes a response without results. */
    static void answer(final ResponseWriter target, final KvStatus status, final long revision) {
        KvResultLayout.putHeader(target.buffer(), status, false, 0, revision);
        target.length(KvResultLayout.HEADER_LENGTH);
    }
}
