package io.balsa.node.replica.peers;

import io.balsa.codec.FrameChecksum;
import io.balsa.codec.WireFrame;
import io.balsa.codec.sbe.peer.InvitationEncoder;
import io.balsa.codec.sbe.peer.MessageHeaderEncoder;
import io.balsa.network.PeerMessage;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Builds and sends one message at a time.
 *
 * <p>Threading: the thread that calls the transport. Allocates nothing after construction.
 */
final class MessageSender {
    private static final ByteBuffer NO_BODY = ByteBuffer.allocateDirect(0);

    /** Has room for the longest block, which is that of an invitation. */
    private final UnsafeBuffer message =
            new UnsafeBuffer(ByteBuffer.allocateDirect(PeerMessage.BLOCK_OFFSET + InvitationEncoder.BLOCK_LENGTH));

    private final FrameChecksum checksum = new FrameChecksum();
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private int coveredLength;

    /**
     * Starts a message: writes the header and the group id. The four bytes after the group id are set to 0, because the buffer still
     * contains the previous message. Some messages have flags there.
     *
     * @return the buffer; the caller writes the block at {@link PeerMessage#BLOCK_OFFSET}
     */
    MutableDirectBuffer begin(final int groupId, final int templateId, final int blockLength) {
        header.wrap(message, WireFrame.HEADER_LENGTH)
                .blockLength(blockLength)
                .templateId(templateId)
                .schemaId(MessageHeaderEncoder.SCHEMA_ID);
        message.putLong(PeerMessage.BLOCK_OFFSET, groupId & 0xFFFF_FFFFL, ByteOrder.LITTLE_ENDIAN);
        coveredLength = MessageHeaderEncoder.ENCODED_LENGTH + blockLength;
        return message;
    }

    /** Sends the message. */
    boolean send(final Transport transport, final int peerId) {
        return send(transport, peerId, NO_BODY);
    }

    /**
     * Sends the message, followed by more bytes.
     *
     * @param body bytes from position to limit, which have their own checksums
     * @return false if the message was not accepted: the peer is not connected, its queue is full, or its protocol version does not support
     *     this message
     */
    boolean send(final Transport transport, final int peerId, final ByteBuffer body) {
        final int version = transport.version(peerId);
        if (version == ProtocolVersions.NONE) {
            return false;
        }
        header.version(version);
        WireFrame.seal(message, 0, coveredLength, body.remaining(), checksum);
        return transport.offer(peerId, message, 0, WireFrame.HEADER_LENGTH + coveredLength, body);
    }
}
