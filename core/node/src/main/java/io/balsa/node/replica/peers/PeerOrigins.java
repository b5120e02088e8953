package io.balsa.node.replica.peers;

import io.balsa.consensus.OriginReport;
import io.balsa.consensus.Origins;
import io.balsa.log.directory.LogOrigin;
import io.balsa.log.state.Origin;
import io.balsa.network.Transport;
import io.balsa.node.events.OriginEvents;
import io.balsa.node.replica.peers.OriginTransport.Peer;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Passes the origins of this node's log and of its peers' logs to the core, where {@link Origins} compares them. Logs foreign peers.
 *
 * <p>Threading: the consensus duty cycle. Allocates memory only if an origin changes or is requested, or if a peer connects.
 */
public final class PeerOrigins implements OriginHandler {
    private final int nodeId;
    private final Origins origins;
    private final LogOrigin own;
    private final Runnable onChange;
    private int groupId;
    private @Nullable OriginTransport guarded;
    /** All peers that have been connected since this node started. */
    private final List<Peer> peers = new ArrayList<>(2);

    /**
     * Connects the origin of a log to the core.
     *
     * @param onChange called when {@link #tellAll} has work
     */
    public PeerOrigins(final int nodeId, final Origins origins, final LogOrigin own, final Runnable onChange) {
        this.onChange = onChange;
        this.nodeId = nodeId;
        this.origins = origins;
        this.own = own;
        own.onChange(this::onOwnChanged);
        onOwnChanged();
    }

    /** Returns what a node knows about the origin of its log. */
    public static OriginReport reportOf(final LogOrigin log) {
        final Origin origin = log.reported();
        return new OriginReport(origin.number(), origin.index(), origin.term(), log.isCommitted(), log.unseenIndex());
    }

    /** Returns a transport that sends this node's origin before any other message, and sends nothing else to a foreign peer. */
    public Transport guard(final Transport transport, final int groupId, final PeerCodecs codecs) {
        this.groupId = groupId;
        guarded = new OriginTransport(transport, groupId, own, origins, peers, codecs);
        return guarded;
    }

    /** Sends the origin to the connected peers that have not got it. */
    public void tellAll() {
        if (guarded != null) {
            guarded.tellAll();
        }
    }

    /** Returns the origin of a member's log, or {@link Origin#NONE} if that origin is not committed. */
    public Origin committedOriginOf(final int memberId) {
        final OriginReport origin = origins.of(memberId);
        return origin.isCommitted() ? new Origin(origin.number(), origin.index(), origin.term()) : Origin.NONE;
    }

    private void onOwnChanged() {
        origins.onOwn(reportOf(own), own.pendingNumber());
        peers.forEach(peer -> peer.isTold = false);
        onChange.run();
    }

    private Peer peer(final int peerId) {
        Peer peer = OriginTransport.find(peers, peerId);
        if (peer == null) {
            peer = new Peer(peerId);
            peers.add(peer);
        }
        return peer;
    }

    @Override
    public void onConnection(final int peerId) {
        peer(peerId).isTold = false;
        origins.forget(peerId);
    }

    @Override
    public void onReport(final int from, final OriginReport origin) {
        if (origin.isCommitted()
                && new Origin(origin.number(), origin.index(), origin.term()).replaces(own.reported())) {
            // Together with other old replicas, this one would serve a second version of the group.
            throw new ReplacedByRestore(from);
        }
        // Nearly all peers have the same origin as this node. Sharing its object saves memory with many groups.
        final OriginReport known = origins.of(nodeId);
        origins.onReport(from, origin.isCommitted() && origin.equals(known) ? known : origin);
    }

    @Override
    public void beforeEntriesWritten(
            final long firstIndex, final DirectBuffer frames, final int offset, final int endOffset) {
        own.beforeEntriesWritten(firstIndex, frames, offset, endOffset);
    }

    @Override
    public void onForeign(final int peerId) {
        final long number = origins.of(peerId).number();
        final OriginReport before = peer(peerId).logged;
        peer(peerId).logged = origins.of(peerId);
        if (before == null || before.number() != number) {
            OriginEvents.foreign(groupId, nodeId, own.reported().number(), peerId, number);
        }
    }
}
