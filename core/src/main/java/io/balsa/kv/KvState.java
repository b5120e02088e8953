package io.balsa.kv;

import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.store.RevisionStore;
import io.balsa.statemachine.ResponseWriter;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The size and the revisions of a store.
 *
 * @param revision revision of the newest change
 * @param compactedRevision oldest revision that can be read, -1 if no history was ever discarded
 * @param firstRecorded the history contains all changes from this revision on
 * @param keyCount number of keys
 * @param usedBytes memory that the contents and the history use, in bytes
 * @param historyBytes length of the history, in bytes
 * @param limits how much history the store keeps
 */
public record KvState(
        long revision,
        long compactedRevision,
        long firstRecorded,
        long keyCount,
        long usedBytes,
        long historyBytes,
        HistoryLimits limits) {
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int FIRST = KvResultLayout.HEADER_LENGTH;
    private static final int LENGTH = FIRST + 5 * Long.BYTES + KvHistory.LIMITS_LENGTH;

    /** Encodes the query for the state of the store. */
    public static byte[] toQuery() {
        final byte[] request = new byte[KvRequestLayout.HEADER_LENGTH];
        KvRequestLayout.putHeader(new UnsafeBuffer(request), 0, KvRequestLayout.STATE, 0, 0, 0);
        return request;
    }

    /**
     * Decodes the response to {@link #toQuery}.
     *
     * @throws KvException if the node does not know this query
     */
    public static KvState decode(final byte[] response) {
        final DirectBuffer buffer = KvResponses.checked(response);
        return new KvState(
                KvResultLayout.revision(buffer),
                buffer.getLong(FIRST, ORDER),
                buffer.getLong(FIRST + 8, ORDER),
                buffer.getLong(FIRST + 16, ORDER),
                buffer.getLong(FIRST + 24, ORDER),
                buffer.getLong(FIRST + 32, ORDER),
                KvHistory.limits(buffer, FIRST + 40));
    }

    /** Sets the sizes in a written response to 0. They would reveal the lengths of values that the user may not read. */
    static void hideSizes(final ResponseWriter response) {
        response.buffer().setMemory(FIRST + 24, 2 * Long.BYTES, (byte) 0);
    }

    static void write(final RevisionStore store, final ResponseWriter response) {
        final MutableDirectBuffer buffer = response.buffer();
        KvResultLayout.putHeader(buffer, KvStatus.OK, false, 0, store.revision());
        buffer.putLong(FIRST, store.compactedRevision(), ORDER);
        buffer.putLong(FIRST + 8, store.firstRecorded(), ORDER);
        buffer.putLong(FIRST + 16, store.current().size(), ORDER);
        buffer.putLong(FIRST + 24, store.usedBytes() - store.forgottenBytes(), ORDER);
        buffer.putLong(FIRST + 32, store.historyBytes(), ORDER);
        buffer.putLong(FIRST + 40, store.limits().revisions(), ORDER);
        buffer.putLong(FIRST + 48, store.limits().bytes(), ORDER);
        buffer.putLong(FIRST + 56, store.limits().ageMs(), ORDER);
        response.length(LENGTH);
    }
}
