package io.balsa.archive;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.FrameChecksum;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A time interval in an archive file. During this interval, the node applied the entries that follow the mark, up to the next mark. The
 * times come from the clock of that node, in milliseconds since 1970.
 *
 * <p>In a file, a mark is a frame whose type, term and index are 0. The payload contains the two times.
 *
 * @param afterMs last time at which the node was up to date, but had not applied the marked entries yet; 0 if not known
 * @param beforeMs time at which the node had applied all marked entries
 */
public record TimeMark(long afterMs, long beforeMs) {
    private static final int TYPE = 0;
    private static final int PAYLOAD_LENGTH = 2 * Long.BYTES;

    /** Length of the frame in bytes. */
    static final int LENGTH = EntryFrame.alignedLength(PAYLOAD_LENGTH);

    void encode(final MutableDirectBuffer buffer, final FrameChecksum checksum) {
        EntryFrame.putHeader(buffer, 0, PAYLOAD_LENGTH, 0, 0, TYPE);
        buffer.putLong(EntryFrame.HEADER_LENGTH, afterMs, EntryFrame.BYTE_ORDER);
        buffer.putLong(EntryFrame.HEADER_LENGTH + Long.BYTES, beforeMs, EntryFrame.BYTE_ORDER);
        EntryFrame.seal(buffer, 0, checksum);
    }

    static boolean isAt(final DirectBuffer buffer, final int frameOffset) {
        return EntryFrame.type(buffer, frameOffset) == TYPE;
    }

    static TimeMark decode(final DirectBuffer buffer, final int frameOffset) {
        final int offset = frameOffset + EntryFrame.HEADER_LENGTH;
        return new TimeMark(
                buffer.getLong(offset, EntryFrame.BYTE_ORDER),
                buffer.getLong(offset + Long.BYTES, EntryFrame.BYTE_ORDER));
    }
}
