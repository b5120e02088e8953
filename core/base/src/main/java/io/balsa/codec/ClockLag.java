package io.balsa.codec;

import static java.nio.ByteOrder.LITTLE_ENDIAN;

import io.balsa.codec.sbe.entry.MessageHeaderDecoder;
import io.balsa.codec.sbe.entry.TimeEntryDecoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The optional end of a {@link EntryType#TIME} entry: the milliseconds by which the cluster's clock lags behind the leader's time of day.
 * Only a restore to a point in time needs it. No replica reads it, so all releases can apply the entry.
 *
 * <pre>
 *   | message header | timeMs, 8 bytes | lagMs, 8 bytes, only if above 0 |
 * </pre>
 */
public final class ClockLag {
    /** The length of a payload without a lag. */
    public static final int OFFSET = MessageHeaderDecoder.ENCODED_LENGTH + TimeEntryDecoder.BLOCK_LENGTH;

    /** The length of a payload with a lag. */
    public static final int END = OFFSET + Long.BYTES;

    private ClockLag() {}

    /** Completes a payload at offset 0, and returns its length. */
    public static int put(final MutableDirectBuffer payload, final long lagMs) {
        payload.putLong(OFFSET, lagMs, LITTLE_ENDIAN);
        return lagMs > 0 ? END : OFFSET;
    }

    /** Returns the leader's time of day when it wrote an entry. */
    public static long timeOfDayMs(final DirectBuffer payload, final int offset, final int length) {
        final int timeOffset = MessageHeaderDecoder.ENCODED_LENGTH + TimeEntryDecoder.timeMsEncodingOffset();
        return payload.getLong(offset + timeOffset, LITTLE_ENDIAN)
                + (length >= END ? payload.getLong(offset + OFFSET, LITTLE_ENDIAN) : 0);
    }
}
