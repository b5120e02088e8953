package io.balsa.node.replica.peers;

import io.balsa.network.Transport;
import java.nio.ByteBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * What the publishers of one group's messages have in common.
 *
 * <p>Threading: the thread that calls the transport. Allocates nothing after construction.
 */
abstract class GroupPublisher {
    final Transport transport;
    final PeerCodecs codecs;

    private final int groupId;
    private final MessageSender sender;

    /** @param codecs may be shared with other groups */
    GroupPublisher(final Transport transport, final int groupId, final PeerCodecs codecs) {
        this.transport = transport;
        this.groupId = groupId;
        this.codecs = codecs;
        sender = codecs.sender;
    }

    /** See {@link MessageSender#begin}. */
    final MutableDirectBuffer begin(final int templateId, final int blockLength) {
        return sender.begin(groupId, templateId, blockLength);
    }

    /** Returns false if the message was not accepted. */
    final boolean send(final int peerId) {
        return sender.send(transport, peerId);
    }

    /** See {@link MessageSender#send(Transport, int, ByteBuffer)}. */
    final boolean send(final int peerId, final ByteBuffer body) {
        return sender.send(transport, peerId, body);
    }
}
