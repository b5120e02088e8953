package io.balsa.node.replica.peers;

import io.balsa.codec.sbe.peer.LogOriginEncoder;
import io.balsa.consensus.OriginReport;
import io.balsa.consensus.Origins;
import io.balsa.log.directory.LogOrigin;
import io.balsa.log.state.Origin;
import io.balsa.network.Announcement;
import io.balsa.network.PeerAddress;
import io.balsa.network.PeerMessage;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the origin (the random id) of this node's log to each peer, before any message that depends on the origin. If the cluster was
 * created twice, a peer's log may have no common history with this node's log. Such a peer gets only the origin and no other message. To
 * the consensus core, that peer seems to be disconnected.
 *
 * <p>Threading: the same rules as for the wrapped {@link Transport}.
 */
final class OriginTransport implements Transport {
    static final class Peer {
        final int id;

        /** Whether the peer has been sent the current origin on its current connection. */
        boolean isTold;

        /** The last origin that was logged as foreign. */
        @Nullable
        OriginReport logged;

        Peer(final int id) {
            this.id = id;
        }
    }

    private final Transport transport;
    private final LogOrigin own;
    private final Origins origins;
    private final List<Peer> peers;
    private final int groupId;
    private final PeerCodecs codecs;
    private final MessageSender sender;

    OriginTransport(
            final Transport transport,
            final int groupId,
            final LogOrigin own,
            final Origins origins,
            final List<Peer> peers,
            final PeerCodecs codecs) {
        this.transport = transport;
        this.own = own;
        this.origins = origins;
        this.peers = peers;
        this.groupId = groupId;
        this.codecs = codecs;
        sender = codecs.originSender;
    }

    @Override
    public boolean offer(
            final int peerId, final DirectBuffer buffer, final int offset, final int length, final ByteBuffer body) {
        return isTold(peerId) && !origins.isForeign(peerId) && transport.offer(peerId, buffer, offset, length, body);
    }

    @Override
    public boolean refusesBodies(final int peerId) {
        return transport.refusesBodies(peerId);
    }

    @Override
    public int version(final int peerId) {
        return origins.isForeign(peerId) ? ProtocolVersions.NONE : transport.version(peerId);
    }

    @Override
    public void setPeers(final Collection<PeerAddress> addresses) {
        transport.setPeers(addresses);
    }

    @Override
    public void introduce(final Announcement announcement) {
        transport.introduce(announcement);
    }

    @Override
    public int doWork(final long nowNs) {
        tellAll();
        return transport.doWork(nowNs);
    }

    void tellAll() {
        for (int i = 0; i < peers.size(); i++) {
            isTold(peers.get(i).id);
        }
    }

    private boolean isTold(final int peerId) {
        final Peer peer = find(peers, peerId);
        if (peer == null || peer.isTold) {
            return true;
        }
        if (!transport.isConnected(peerId) || !tell(peerId)) {
            return false;
        }
        peer.isTold = true;
        return true;
    }

    private boolean tell(final int peerId) {
        encode(codecs.logOriginOut, sender, groupId, own.reported(), own.unseenIndex(), own.isCommitted());
        return sender.send(transport, peerId);
    }

    static void encode(
            final LogOriginEncoder message,
            final MessageSender sender,
            final int groupId,
            final Origin origin,
            final long unseenIndex,
            final boolean isCommitted) {
        message.wrap(
                        sender.begin(groupId, LogOriginEncoder.TEMPLATE_ID, LogOriginEncoder.BLOCK_LENGTH),
                        PeerMessage.BLOCK_OFFSET)
                .origin(origin.number())
                .index(origin.isKnown() ? origin.index() : unseenIndex)
                .originTerm(origin.term());
        message.flags().committed(isCommitted);
    }

    @Override
    public void close() {
        transport.close();
    }

    static @Nullable Peer find(final List<Peer> peers, final int peerId) {
        for (int i = 0; i < peers.size(); i++) {
            if (peers.get(i).id == peerId) {
                return peers.get(i);
            }
        }
        return null;
    }
}
