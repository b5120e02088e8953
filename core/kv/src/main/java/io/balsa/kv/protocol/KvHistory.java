package io.balsa.kv.protocol;

import io.balsa.kv.history.HistoryLimits;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Encodes requests about the history of the store.
 *
 * <p>Threading: stateless.
 */
public final class KvHistory {
    /** Length of {@link HistoryLimits}: three numbers of eight bytes, little endian. */
    public static final int LIMITS_LENGTH = 3 * Long.BYTES;

    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;

    private KvHistory() {}

    /**
     * Encodes the command that discards all changes before a revision. {@link KvResponses#revision} decodes its response.
     *
     * @param toRevision oldest revision that can still be read afterwards
     */
    public static byte[] compact(final long toRevision) {
        final byte[] request = new byte[KvRequestLayout.HEADER_LENGTH];
        KvRequestLayout.putHeader(new UnsafeBuffer(request), 0, KvRequestLayout.COMPACT, 0, 0, toRevision);
        return request;
    }

    /** Encodes the command that sets how much history the store keeps. {@link KvResponses#revision} decodes its response. */
    public static byte[] limit(final HistoryLimits limits) {
        final byte[] request = new byte[KvRequestLayout.HEADER_LENGTH + LIMITS_LENGTH];
        final UnsafeBuffer buffer = new UnsafeBuffer(request);
        KvRequestLayout.putHeader(buffer, 0, KvRequestLayout.LIMIT_HISTORY, 0, LIMITS_LENGTH, 0);
        buffer.putLong(KvRequestLayout.HEADER_LENGTH, limits.revisions(), ORDER);
        buffer.putLong(KvRequestLayout.HEADER_LENGTH + Long.BYTES, limits.bytes(), ORDER);
        buffer.putLong(KvRequestLayout.HEADER_LENGTH + 2 * Long.BYTES, limits.ageMs(), ORDER);
        return request;
    }

    public static HistoryLimits limits(final DirectBuffer buffer, final int offset) {
        return new HistoryLimits(
                buffer.getLong(offset, ORDER),
                buffer.getLong(offset + Long.BYTES, ORDER),
                buffer.getLong(offset + 2 * Long.BYTES, ORDER));
    }
}
