package io.balsa.network;

import io.balsa.consensus.RaftStatus;
import io.balsa.log.LogOrigin;
import io.balsa.log.Origin;
import io.balsa.network.PeerOrigin.Kinship;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Detects members whose log was created independently of this node's log.
 *
 * <p>Raft treats two entries as equal if their index and term are equal. This holds as long as all logs have a common history. But suppose
 * that a majority was started again with empty directories, while another member still has the old log. Both logs then have an entry 1 of
 * term 1, with different content. To distinguish them, each log has an {@link Origin}, a random id. A node sends its own origin first on
 * each connection, and again if it changes:
 *
 * <pre>
 *   this node's     the peer's           relation
 *   any             the same             SAME       the logs belong together
 *   committed       committed, another   FOREIGN    the logs were created independently: the nodes ignore each other
 *   committed       none, or another     BEHIND     the peer lacks a committed entry, so it cannot be leader for this node
 *   not committed   another              OPEN       a normal conflict, which Raft resolves
 * </pre>
 *
 * <p>An origin is stored in a log entry. If two logs have different origins, the logs differ at the index of the earlier origin entry, and
 * at all later indexes. If both logs nevertheless have the same term at such an index, they were created independently (FOREIGN).
 *
 * <p>In two cases an origin is unknown, and the logs are assumed to be the same. The peer may use a protocol version without origins. Or an
 * older release may have deleted the entry with the origin.
 *
 * <p>Threading: the consensus duty cycle. Allocates memory only if an origin changes, or a peer connects for the first time.
 */
public final class PeerOrigins implements OriginRules {
    private static final Logger LOGGER = System.getLogger("io.balsa.network");

    private final int nodeId;
    private final RaftStatus raft;
    private final LogOrigin own;
    private final Int2ObjectHashMap<PeerOrigin> peersById = new Int2ObjectHashMap<>();
    /** All peers that have been connected at some time since this node started. */
    private PeerOrigin[] peers = {};

    /**
     * Creates the list of peers, whose origins are still unknown.
     *
     * @param own the origin (random id) of this node's log
     */
    public PeerOrigins(final int nodeId, final RaftStatus raft, final LogOrigin own) {
        this.nodeId = nodeId;
        this.raft = raft;
        this.own = own;
    }

    /**
     * Returns a transport that sends the origin (random id) of this node's log before any other message. If a peer's log was created
     * independently of this node's log, the transport sends only the origin to that peer.
     */
    public Transport guard(final Transport transport, final int groupId) {
        return new OriginTransport(transport, groupId, own, this);
    }

    PeerOrigin[] peers() {
        return peers;
    }

    @Nullable
    PeerOrigin peer(final int peerId) {
        return peersById.get(peerId);
    }

    @Override
    public void onConnection(final int peerId) {
        PeerOrigin peer = peer(peerId);
        if (peer == null) {
            peer = new PeerOrigin(peerId, own);
            peersById.put(peerId, peer);
            peers = Arrays.copyOf(peers, peers.length + 1);
            peers[peers.length - 1] = peer;
        }
        peer.onConnection();
    }

    @Override
    public void onStatement(final int from, final Origin origin, final boolean isCommitted, final long unseenIndex) {
        final PeerOrigin peer = peer(from);
        if (peer != null) {
            peer.onStatement(origin, isCommitted, unseenIndex);
            if (peer.kinship() == Kinship.FOREIGN) {
                part(peer);
            }
        }
    }

    @Override
    public void beforeEntriesWritten(
            final long firstIndex, final DirectBuffer frames, final int offset, final int endOffset) {
        own.beforeEntriesWritten(firstIndex, frames, offset, endOffset);
    }

    @Override
    public boolean isForeign(final int peerId) {
        final PeerOrigin peer = peer(peerId);
        return peer != null && peer.kinship() == Kinship.FOREIGN;
    }

    /**
     * Returns whether a peer's log has the same origin (random id) as this node's log, as far as this node knows. Only then are the peer's
     * indexes meaningful for this node.
     */
    public boolean isSame(final int peerId) {
        final PeerOrigin peer = peer(peerId);
        return peer == null || peer.kinship() == Kinship.SAME;
    }

    /** Returns the origin (random id) of a member's log, or {@link Origin#NONE} if that origin is not committed. */
    public Origin committedOriginOf(final int memberId) {
        final PeerOrigin peer = peer(memberId);
        return peer != null && peer.isCommitted() ? peer.origin() : Origin.NONE;
    }

    /**
     * Returns whether a member and this node have the same committed origin (the log's random id). If so, both have copies of the same log,
     * and this can no longer change.
     */
    public boolean sharesCommittedOrigin(final int memberId) {
        return own.isCommitted() && committedOriginOf(memberId).number() == own.committedNumber();
    }

    /** Returns whether a member has reported that it knows no origin (random id) for its log. */
    public boolean knowsNoOrigin(final int memberId) {
        final PeerOrigin peer = peer(memberId);
        return peer != null && peer.hasSpoken() && !peer.origin().isKnown();
    }

    @Override
    public boolean isBehind(final int peerId) {
        final PeerOrigin peer = peer(peerId);
        return peer != null && isBehind(peer);
    }

    private boolean isBehind(final PeerOrigin peer) {
        return switch (peer.kinship()) {
            case SAME -> false;
            case OPEN -> raft.commitIndex() >= peer.firstDifference();
            case BEHIND, FOREIGN -> true;
        };
    }

    @Override
    public boolean canAgree(final int peerId, final long index) {
        final PeerOrigin peer = peer(peerId);
        return peer == null || peer.kinship() == Kinship.SAME || index < peer.firstDifference();
    }

    @Override
    public boolean mayFollow(final int leaderId, final long leaderTerm, final long index, final long term) {
        return mayShareLog(leaderId, index, term) && !isRival(leaderId, leaderTerm);
    }

    /**
     * Returns whether this node already knows a different leader of the same term, whose log has a different origin (random id). Two such
     * leaders can exist if the cluster was started twice with empty directories. A node without a committed origin may hear from both, and
     * keeps following the first.
     */
    private boolean isRival(final int leaderId, final long leaderTerm) {
        final int knownId = raft.leaderId();
        return knownId != leaderId
                && knownId != 0
                && leaderTerm == raft.term()
                && numberOf(knownId) != numberOf(leaderId);
    }

    /**
     * Returns the random id (the origin) of a member's log. For a peer, this is the id that the peer has sent on its current connection.
     */
    public long numberOf(final int memberId) {
        if (memberId == nodeId) {
            return own.get().number();
        }
        final PeerOrigin peer = peer(memberId);
        return peer == null ? Origin.NONE.number() : peer.origin().number();
    }

    private boolean mayShareLog(final int leaderId, final long index, final long term) {
        final PeerOrigin leader = peer(leaderId);
        if (leader == null || leader.kinship() == Kinship.SAME) {
            return true;
        }
        final boolean isBehind = isBehind(leader);
        final boolean isProven = isBehind ? leader.isCommitted() : agreesWhereItCannot(leader, index, term);
        if (isProven) {
            part(leader);
        }
        return !isBehind && !isProven;
    }

    @Override
    public boolean mayTake(final int leaderId, final long prevIndex, final long entriesTerm, final int entryCount) {
        final PeerOrigin leader = peer(leaderId);
        if (leader == null || leader.kinship() == Kinship.SAME) {
            return true;
        }
        final long index = leader.firstDifference();
        return index <= prevIndex || index > prevIndex + entryCount || mayShareLog(leaderId, index, entriesTerm);
    }

    /**
     * Returns whether a peer's index and term match this node's log only by accident: the logs have different origins, so the entries must
     * differ. The core would wrongly assume that the peer has the same entry. If the index is beyond this node's log, the last entry of
     * this log is compared instead.
     */
    private boolean agreesWhereItCannot(final PeerOrigin peer, final long index, final long term) {
        final long heldIndex = Math.min(index, raft.lastIndex());
        return heldIndex >= peer.firstDifference() && heldIndex > raft.baseIndex() && raft.termAt(heldIndex) == term;
    }

    private void part(final PeerOrigin peer) {
        peer.part();
        if (peer.isToBeReported()) {
            LOGGER.log(
                    Level.ERROR,
                    "two nodes ignore each other, because their logs come from two different starts of the cluster:"
                            + " node="
                            + nodeId
                            + ", origin=" + own.get() + ", peer=" + peer.peerId() + ", its origin=" + peer.origin()
                            + ". To keep the data of a majority, first stop all nodes whose origin differs from that of"
                            + " the majority, and then empty their data directories."
                            + " To keep the data of a minority, do not empty any"
                            + " directory, because no leader could be elected afterwards. Instead, put back the old"
                            + " directories of the majority, or restore a backup");
        }
    }
}
