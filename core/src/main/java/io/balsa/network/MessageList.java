package io.balsa.network;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.peer.IndexReportDecoder;
import io.balsa.codec.sbe.peer.LinkDecoder;
import io.balsa.codec.sbe.peer.LogOriginDecoder;
import io.balsa.codec.sbe.peer.MessageHeaderDecoder;
import io.balsa.codec.sbe.peer.MessageHeaderEncoder;
import io.balsa.codec.sbe.peer.MessageListDecoder;
import io.balsa.codec.sbe.peer.MessageListEncoder;
import io.balsa.codec.sbe.peer.RestDecoder;
import io.balsa.codec.sbe.peer.WakeDecoder;
import io.balsa.codec.sbe.peer.ZoneDecoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The layout of a message that carries short messages of many groups as its <em>rows</em>. A row is a {@link PeerMessage} without its
 * {@link WireFrame} header. The list's checksum covers all rows.
 *
 * <pre>
 *   | length | crc32c | header | -1 | 0 | header | block | header | block | ...
 * </pre>
 *
 * <p>Threading: one thread. Ownership: a row is borrowed for the call of its handler. Allocates nothing.
 */
public final class MessageList {
    /** Receives a row as a whole message. Returns false if it is invalid. */
    public interface RowHandler {
        boolean onRow(int peerId, DirectBuffer message, int offset, int length);
    }

    /** Length of the longest list in bytes. */
    static final int MAX_LENGTH = 4096;

    /** Offset of the first row. */
    static final int ROWS_OFFSET = PeerMessage.BLOCK_OFFSET + MessageListEncoder.BLOCK_LENGTH;

    private final UnsafeBuffer row = new UnsafeBuffer(ByteBuffer.allocateDirect(MAX_LENGTH));
    private final FrameChecksum rowChecksum = new FrameChecksum();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();

    public static boolean isList(final DirectBuffer buffer, final int offset, final int length) {
        return length >= ROWS_OFFSET && PeerMessage.templateId(buffer, offset) == MessageListDecoder.TEMPLATE_ID;
    }

    /** Returns whether a message of this type travels in lists. Appends, votes and reads do not, because a client waits for them. */
    static boolean isRow(final int templateId) {
        return switch (templateId) {
            case LinkDecoder.TEMPLATE_ID,
                    LogOriginDecoder.TEMPLATE_ID,
                    ZoneDecoder.TEMPLATE_ID,
                    IndexReportDecoder.TEMPLATE_ID,
                    RestDecoder.TEMPLATE_ID,
                    WakeDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    /** Writes the head of a list whose rows end at {@code length}. */
    void seal(final MutableDirectBuffer list, final int length, final int version, final FrameChecksum checksum) {
        header.wrap(list, PeerMessage.HEADER_OFFSET)
                .blockLength(length - PeerMessage.BLOCK_OFFSET)
                .templateId(MessageListEncoder.TEMPLATE_ID)
                .schemaId(MessageHeaderEncoder.SCHEMA_ID)
                .version(version);
        list.putInt(PeerMessage.BLOCK_OFFSET, PeerMessage.ALL_GROUPS, ByteOrder.LITTLE_ENDIAN);
        WireFrame.seal(list, 0, length - WireFrame.HEADER_LENGTH, 0, checksum);
    }

    /** Returns whether a list is undamaged, and consists of whole rows. */
    static boolean isValid(final DirectBuffer list, final int offset, final int length, final FrameChecksum checksum) {
        if (length > MAX_LENGTH
                || PeerMessage.blockLength(list, offset) != length - PeerMessage.BLOCK_OFFSET
                || !WireFrame.isValid(list, offset, length - WireFrame.HEADER_LENGTH, checksum)) {
            return false;
        }
        int at = ROWS_OFFSET;
        while (at + MessageHeaderDecoder.ENCODED_LENGTH <= length
                && isRow(PeerMessage.templateId(list, offset + at - WireFrame.HEADER_LENGTH))) {
            at += rowLength(list, offset + at);
        }
        return at == length;
    }

    /** Passes each row of a valid list to a handler, until the handler rejects one. Returns false in that case. */
    public boolean forEachRow(
            final int peerId, final DirectBuffer list, final int offset, final int length, final RowHandler handler) {
        boolean isTaken = true;
        for (int at = offset + ROWS_OFFSET; at < offset + length && isTaken; ) {
            final int rowLength = rowLength(list, at);
            row.putBytes(WireFrame.HEADER_LENGTH, list, at, rowLength);
            WireFrame.seal(row, 0, rowLength, 0, rowChecksum);
            at += rowLength;
            isTaken = handler.onRow(peerId, row, 0, WireFrame.HEADER_LENGTH + rowLength);
        }
        return isTaken;
    }

    private static int rowLength(final DirectBuffer list, final int rowOffset) {
        return MessageHeaderDecoder.ENCODED_LENGTH + PeerMessage.blockLength(list, rowOffset - WireFrame.HEADER_LENGTH);
    }
}
