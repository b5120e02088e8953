package io.balsa.node.replica.peers;

import io.balsa.codec.sbe.peer.AnnouncementEncoder;
import io.balsa.codec.sbe.peer.LeaseLimitEncoder;
import io.balsa.network.Announcement;
import io.balsa.network.PeerMessage;
import io.balsa.network.Transport;

/**
 * Sends announced addresses to peers.
 *
 * <p>Threading: the thread that calls the transport.
 */
public final class AnnouncementPublisher {
    private final Transport transport;
    private final int groupId;
    private final PeerCodecs codecs = new PeerCodecs();
    private final MessageSender sender;

    /** Creates the publisher for one Raft group. */
    public AnnouncementPublisher(final Transport transport, final int groupId) {
        this.transport = transport;
        this.groupId = groupId;

        sender = codecs.sender;
    }

    /** Reports the longest lease that this node respects. The queue of a new connection has room for it. */
    public void sendLeaseLimit(final int peerId, final long leaseNs) {
        new LeaseLimitEncoder()
                .wrap(
                        sender.begin(groupId, LeaseLimitEncoder.TEMPLATE_ID, LeaseLimitEncoder.BLOCK_LENGTH),
                        PeerMessage.BLOCK_OFFSET)
                .leaseNs(leaseNs);
        sender.send(transport, peerId);
    }

    /** Returns false if the peer is not connected, its queue is full, or its protocol version has no announcements. */
    public boolean send(final int peerId, final Announcement announcement) {
        codecs.announcementOut
                .wrap(
                        sender.begin(groupId, AnnouncementEncoder.TEMPLATE_ID, AnnouncementEncoder.BLOCK_LENGTH),
                        PeerMessage.BLOCK_OFFSET)
                .nodeId(announcement.nodeId())
                .generation(announcement.generation())
                .address(announcement.address());
        return sender.send(transport, peerId);
    }
}
