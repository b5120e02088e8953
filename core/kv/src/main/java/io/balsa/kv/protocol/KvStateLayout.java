package io.balsa.kv.protocol;

import io.balsa.kv.KvStatus;
import io.balsa.kv.history.HistoryLimits;
import io.balsa.kv.store.RevisionStore;
import io.balsa.statemachine.ResponseWriter;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Layout of a {@code KvState} in a response: a result header with the revision, then eight bytes for each other number. */
public final class KvStateLayout {
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final int FIRST = KvResultLayout.HEADER_LENGTH;
    private static final int LENGTH = FIRST + 5 * Long.BYTES + KvHistory.LIMITS_LENGTH;

    private KvStateLayout() {}

    /** Returns one of the five numbers after the revision, counted from 0. */
    public static long number(final DirectBuffer buffer, final int position) {
        return buffer.getLong(FIRST + position * Long.BYTES, ORDER);
    }

    public static HistoryLimits limits(final DirectBuffer buffer) {
        return KvHistory.limits(buffer, FIRST + 40);
    }

    /** Sets the sizes in a written response to 0. They would reveal the lengths of values that the user may not read. */
    public static void hideSizes(final ResponseWriter response) {
        response.buffer().setMemory(FIRST + 24, 2 * Long.BYTES, (byte) 0);
    }

    public static void write(final RevisionStore store, final ResponseWriter response) {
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
