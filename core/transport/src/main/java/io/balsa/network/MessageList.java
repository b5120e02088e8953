package io.balsa.network;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.peer.IndexReportDecoder;
import io.balsa.codec.sbe.peer.LinkDecoder;
import io.balsa.codec.sbe.peer.LogOriginDecoder;
import io.balsa.codec.sbe.peer.MessageListDecoder;
import io.balsa.codec.sbe.peer.MessageListEncoder;
import io.balsa.codec.sbe.peer.RestDecoder;
import io.balsa.codec.sbe.peer.WakeDecoder;
import io.balsa.codec.sbe.peer.ZoneDecoder;
import org.agrona.DirectBuffer;

/**
 * The layout of a message that carries short messages of many groups as its <em>rows</em>. A row is a whole {@link PeerMessage}, so its
 * receiver reads it in place. The list's checksum covers all rows.
 *
 * <pre>
 *   | length | crc32c | header | -1 | 0 | row | row | ...
 * </pre>
 *
 * <p>Threading: stateless. Ownership: the caller keeps its buffers.
 */
public final class MessageList {
    /** Receives the rows of a list. */
    public interface RowHandler {
        /** Handles a row, and returns false if it is invalid. */
        boolean onRow(int peerId, DirectBuffer message, int offset, int length);
    }

    /** Length of the longest list in bytes. */
    static final int MAX_LENGTH = 4096;

    /** Offset of the first row. */
    static final int ROWS_OFFSET = PeerMessage.BLOCK_OFFSET + MessageListEncoder.BLOCK_LENGTH;

    private MessageList() {}

    /** Returns whether a message is a list. */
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

    /** Returns whether a list is undamaged, and consists of whole rows. */
    static boolean isValid(final DirectBuffer list, final int offset, final int length, final FrameChecksum checksum) {
        if (length > MAX_LENGTH
                || PeerMessage.blockLength(list, offset) != length - PeerMessage.BLOCK_OFFSET
                || !WireFrame.isValid(list, offset, length - WireFrame.HEADER_LENGTH, checksum)) {
            return false;
        }
        int at = ROWS_OFFSET;
        while (at + PeerMessage.MIN_LENGTH <= length && isRow(PeerMessage.templateId(list, offset + at))) {
            at += rowLength(list, offset + at);
        }
        return at == length;
    }

    /** Passes each row of a valid list to a handler, until the handler rejects one. Returns false in that case. */
    public static boolean forEachRow(
            final int peerId, final DirectBuffer list, final int offset, final int length, final RowHandler handler) {
        boolean isTaken = true;
        for (int at = offset + ROWS_OFFSET; at < offset + length && isTaken; at += rowLength(list, at)) {
            isTaken = handler.onRow(peerId, list, at, rowLength(list, at));
        }
        return isTaken;
    }

    private static int rowLength(final DirectBuffer list, final int rowOffset) {
        return PeerMessage.BLOCK_OFFSET + PeerMessage.blockLength(list, rowOffset);
    }
}
