package io.balsa.node.replica.peers;

import io.balsa.consensus.membership.Membership;
import io.balsa.network.Announcement;
import io.balsa.network.FrameHandler;
import io.balsa.network.PeerAddress;
import io.balsa.network.ProtocolVersions;
import io.balsa.network.Transport;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The connections of a replica that has them to itself. No host watches the peers, so the group keeps its heartbeats and its ticks.
 *
 * <p>Threading: the loop.
 */
public final class DirectPeers implements Peers {
    private final PeerCodecs codecs = new PeerCodecs();
    private final AtomicLong neverWatchedNs = new AtomicLong();
    private final int nodeId;
    private @Nullable Listener listener;
    private @Nullable Transport transport;

    public DirectPeers(final int nodeId) {
        this.nodeId = nodeId;
    }

    @Override
    public void listen(final Listener replica) {
        listener = replica;
    }

    /** Opens the connections, once the replica listens. Until then, no peer is connected. */
    public void open(final Function<FrameHandler, Transport> opener) {
        transport = opener.apply(Objects.requireNonNull(listener));
    }

    @Override
    public void leave() {
        // The host closes its sockets.
    }

    @Override
    public PeerCodecs codecs() {
        return codecs;
    }

    @Override
    public long presentMask(final Membership members) {
        long mask = 0;
        for (int slot = 0; slot < members.memberCount(); slot++) {
            mask |= members.memberAt(slot) != nodeId && isConnected(members.memberAt(slot)) ? 1L << slot : 0;
        }
        return mask;
    }

    @Override
    public boolean areWatched() {
        return false;
    }

    @Override
    public AtomicLong watchedAtNs() {
        return neverWatchedNs;
    }

    @Override
    public boolean restsLastingly(final int peerId) {
        return false;
    }

    @Override
    public int chosenCandidate(final Membership members, final int ownId) {
        return 0;
    }

    @Override
    public boolean holdsElectionBack() {
        return false;
    }

    @Override
    public int reportTicks() {
        return 0;
    }

    @Override
    public void onCommit() {
        // The replica reports with its ticks.
    }

    @Override
    public void onCommitOwed() {
        throw new IllegalStateException("a group without a watching host does not rest: nodeId=" + nodeId);
    }

    /** The transport connects again only while the loop is awake. */
    @Override
    public boolean endTurn(final Membership members) {
        return Long.bitCount(presentMask(members)) + (members.contains(nodeId) ? 1 : 0) < members.memberCount();
    }

    @Override
    public boolean offer(
            final int peerId, final DirectBuffer message, final int offset, final int length, final ByteBuffer body) {
        return transport != null && transport.offer(peerId, message, offset, length, body);
    }

    @Override
    public int version(final int peerId) {
        return transport == null ? ProtocolVersions.NONE : transport.version(peerId);
    }

    @Override
    public void setPeers(final Collection<PeerAddress> peers) {
        Objects.requireNonNull(transport).setPeers(peers);
    }

    @Override
    public void introduce(final Announcement own) {
        Objects.requireNonNull(transport).introduce(own);
    }

    @Override
    public int doWork(final long nowNs) {
        return Objects.requireNonNull(transport).doWork(nowNs);
    }

    @Override
    public void close() {
        CloseHelper.close(transport);
    }
}
