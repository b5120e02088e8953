package io.balsa.node.replica.peers;

import io.balsa.consensus.OriginReport;
import io.balsa.consensus.Origins;
import io.balsa.log.directory.LogOrigin;
import io.balsa.log.state.Origin;
import io.balsa.network.Transport;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;

/**
 * Passes the origins of this node's log and of its peers' logs to the core, where {@link Origins} compares them. Logs foreign peers.
 *
 * <p>Threading: the consensus duty cycle. Allocates memory only if an origin changes or is requested, or if a peer connects.
 */
public final class PeerOrigins implements OriginHandler {
    private static final Logger LOGGER = System.getLogger("io.balsa.network");

    private final int nodeId;
    private final Origins origins;
    private final LogOrigin own;
    /** The peers that have not been sent the current origin on their current connection. */
    private final IntHashSet untoldIds = new IntHashSet();
    /** The last origin of each peer that was logged as foreign. */
    private final Int2ObjectHashMap<OriginReport> logged = new Int2ObjectHashMap<>();
    /** All peers that have been connected since this node started. */
    private int[] peerIds = {};

    /** Connects the origin of a log to the core. */
    public PeerOrigins(final int nodeId, final Origins origins, final LogOrigin own) {
        this.nodeId = nodeId;
        this.origins = origins;
        this.own = own;
        own.onChange(this::onOwnChanged);
        onOwnChanged();
    }

    /** Returns what a node knows about the origin of its log. */
    public static OriginReport reportOf(final LogOrigin log) {
        final Origin origin = log.get();
        return new OriginReport(origin.number(), origin.index(), origin.term(), log.isCommitted(), log.unseenIndex());
    }

    /** Returns a transport that sends this node's origin before any other message, and sends nothing else to a foreign peer. */
    public Transport guard(final Transport transport, final int groupId) {
        return new OriginTransport(transport, groupId, own, origins, () -> peerIds, untoldIds);
    }

    /** Returns the origin of a member's log, or {@link Origin#NONE} if that origin is not committed. */
    public Origin committedOriginOf(final int memberId) {
        final OriginReport origin = origins.of(memberId);
        return origin.isCommitted() ? new Origin(origin.number(), origin.index(), origin.term()) : Origin.NONE;
    }

    private void onOwnChanged() {
        origins.onOwn(reportOf(own));
        Arrays.stream(peerIds).forEach(untoldIds::add);
    }

    @Override
    public void onConnection(final int peerId) {
        if (Arrays.stream(peerIds).noneMatch(knownId -> knownId == peerId)) {
            peerIds = Arrays.copyOf(peerIds, peerIds.length + 1);
            peerIds[peerIds.length - 1] = peerId;
        }
        untoldIds.add(peerId);
        origins.forget(peerId);
    }

    @Override
    public void onReport(final int from, final OriginReport origin) {
        origins.onReport(from, origin);
    }

    @Override
    public void beforeEntriesWritten(
            final long firstIndex, final DirectBuffer frames, final int offset, final int endOffset) {
        own.beforeEntriesWritten(firstIndex, frames, offset, endOffset);
    }

    @Override
    public void onForeign(final int peerId) {
        final long number = origins.of(peerId).number();
        final OriginReport before = logged.put(peerId, origins.of(peerId));
        if (before == null || before.number() != number) {
            LOGGER.log(
                    Level.ERROR,
                    "two nodes ignore each other, because their logs come from two different starts of the cluster:"
                            + " node="
                            + nodeId
                            + ", origin=" + own.get() + ", peer=" + peerId + ", its origin=" + Origin.text(number)
                            + ". To keep the data of a majority, first stop all nodes whose origin differs from that of"
                            + " the majority, and then empty their data directories."
                            + " To keep the data of a minority, do not empty any"
                            + " directory, because no leader could be elected afterwards. Instead, put back the old"
                            + " directories of the majority, or restore a backup");
        }
    }
}
