package io.balsa.node.replica.peers;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.FrameChecksum;
import io.balsa.log.LogRange;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.agrona.BitUtil;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Copies entries into the form that a witness stores. Membership changes stay as they are. The first entry of each term also stays, because
 * it may contain the log's origin (its random id). Every other entry becomes an empty entry of the type {@link EntryType#WITHHELD}.
 *
 * <p>The leader converts the entries before it sends them, to save bandwidth. The witness converts the entries again,
 * because the leader may not know yet that the receiver is a witness.
 *
 * <p>Threading: one owner. Ownership: the result is valid until the next {@link #copy}. Allocates memory only for a result that is longer than
 * all earlier ones.
 */
final class WitnessEntries {
    private static final int WITHHELD_LENGTH = EntryFrame.alignedLength(0);

    private final FrameChecksum checksum = new FrameChecksum();
    /**
     * Verifies the checksums of log entries, which are not always in the same buffer. A {@link FrameChecksum} would allocate memory
     * whenever the buffer changes.
     */
    private final CRC32C crc = new CRC32C();

    private ByteBuffer bytes = ByteBuffer.allocateDirect(0);
    private UnsafeBuffer buffer = new UnsafeBuffer(bytes);

    /** Returns the bytes to send for entries of the log. Damaged entries stay as they are, because a new checksum would hide the damage. */
    ByteBuffer toSend(final LogRange range) {
        crc.reset();
        crc.update(range.bytes());
        return crc.getValue() == 0
                ? copy(range.buffer(), range.offset(), range.length())
                : range.bytes().position(range.offset());
    }

    /**
     * Copies complete frames to the start of {@link #buffer}.
     *
     * @return the result, from position to limit
     */
    ByteBuffer copy(final DirectBuffer frames, final int offset, final int length) {
        bytes.clear();
        int end = 0;
        for (int from = offset; from < offset + length; ) {
            final int frameLength = EntryFrame.align(EntryFrame.length(frames, from));
            final int type = EntryFrame.type(frames, from);
            if (type == EntryType.MEMBERSHIP || type == EntryType.NO_OP) {
                reserve(end + frameLength);
                buffer.putBytes(end, frames, from, frameLength);
                end += frameLength;
            } else {
                reserve(end + WITHHELD_LENGTH);
                EntryFrame.putHeader(
                        buffer,
                        end,
                        0,
                        EntryFrame.term(frames, from),
                        EntryFrame.index(frames, from),
                        EntryType.WITHHELD);
                EntryFrame.seal(buffer, end, checksum);
                end += WITHHELD_LENGTH;
            }
            from += frameLength;
        }
        return bytes.limit(end);
    }

    /** Returns the memory with the result of the last {@link #copy}. */
    DirectBuffer buffer() {
        return buffer;
    }

    private void reserve(final int length) {
        if (length > bytes.capacity()) {
            bytes = ByteBuffer.allocateDirect(BitUtil.findNextPositivePowerOfTwo(length))
                    .put(bytes)
                    .clear();
            buffer = new UnsafeBuffer(bytes);
        }
    }
}
