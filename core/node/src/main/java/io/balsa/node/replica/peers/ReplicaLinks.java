package io.balsa.node.replica.peers;

import io.balsa.codec.sbe.peer.IndexReportDecoder;
import io.balsa.codec.sbe.peer.LogOriginDecoder;
import io.balsa.codec.sbe.peer.VoteRequestDecoder;
import io.balsa.codec.sbe.peer.ZoneDecoder;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.quorum.JointQuorum;
import io.balsa.consensus.quorum.VoteResult;
import io.balsa.network.PeerMessage;
import io.balsa.network.ProtocolVersions;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.collections.Hashing;
import org.jspecify.annotations.Nullable;

/**
 * Connects one replica with the replicas of its group on other hosts. To the replica, each <em>link</em> is a connection of its own: it
 * begins with the origin and the report, and ends when either replica stops.
 *
 * <pre>
 *   replica with token a                  replica with token b
 *            ------------ Link(a, 0) ------------>               dropped if the host has no such replica
 *   open     &lt;----------- Link(b, a) -------------
 *            ------------ Link(a, b) ------------>   open
 *   stops    ------------ Link(0, 0) ------------>   closed
 * </pre>
 *
 * <p>A link is open while the peer's last {@code Link} names this replica's token. So a replica that is removed and joins again gets no
 * answer that was meant for its predecessor.
 *
 * <p>Threading: the loop. Allocates memory only for a new link.
 */
public final class ReplicaLinks implements Peers {
    /** The state of one link. */
    static final class Link {
        final PeerHost host;
        final long peerToken;

        /** Null if the peer is a {@code RaftNode}, which sends no beats. */
        final PeerHost.@Nullable Pulse pulse;

        boolean isOpen;
        boolean isTold;
        boolean hasHeardReport;
        boolean isWaiting;

        /** Whether the group has waited, and may now send one body even into a long queue. */
        boolean hasTurn;

        private boolean hasReported;
        private long bodyEnd;

        Link(final PeerHost host, final long peerToken, final PeerHost.@Nullable Pulse pulse) {
            this.host = host;
            this.peerToken = peerToken;
            this.pulse = pulse;
        }
    }

    final int groupId;
    final long token;

    private final PeerRouter router;
    private Link[] links = {};
    private @Nullable Listener listener;

    private boolean hasRefused;

    /** Whether the replica waits in the router's queue for elections. */
    boolean awaitsElection;

    /** Whether it has got its turn there. */
    boolean mayCampaign;

    long wentFirstInTerm;

    // Whether the replica waits in a queue of the Bulletins.
    boolean owesCommit;
    boolean owesReport;

    /** When the replica next invites its members, 0 for never; see {@link GroupNotices}. */
    long invitesAtNs;

    private @Nullable IntFunction<@Nullable Invitation> invitations;

    ReplicaLinks(final PeerRouter router, final int groupId, final long token) {
        this.router = router;
        this.groupId = groupId;
        this.token = token;
    }

    @Override
    public void listen(final Listener replica) {
        listener = replica;
        router.add(this);
    }

    Listener listener() {
        return Objects.requireNonNull(listener);
    }

    @Override
    public PeerCodecs codecs() {
        return router.codecs();
    }

    @Nullable
    Link find(final int peerId) {
        for (int i = 0; i < links.length; i++) {
            if (links[i].host.id == peerId) {
                return links[i];
            }
        }
        return null;
    }

    @Override
    public long presentMask(final Membership members) {
        long mask = 0;
        for (int i = 0; i < links.length; i++) {
            final Link link = links[i];
            final int slot = members.slotOf(link.host.id);
            mask |= slot >= 0 && link.isOpen && (link.pulse == null || !link.pulse.isSilent()) ? 1L << slot : 0;
        }
        return mask;
    }

    /** Returns whether a peer has said that it runs a replica. */
    public boolean isLinked(final int peerId) {
        return find(peerId) != null;
    }

    /** Returns the peers whose links are open. */
    public int[] peerIds() {
        return Stream.of(links)
                .filter(link -> link.isOpen)
                .mapToInt(link -> link.host.id)
                .toArray();
    }

    /** @param source returns the invitation for a host, or null if it needs none */
    public void inviteWith(final IntFunction<@Nullable Invitation> source) {
        invitations = source;
    }

    @Nullable
    Invitation invitationFor(final int peerId) {
        return invitations == null ? null : invitations.apply(peerId);
    }

    /** Begins to invite a connected host if it needs that. */
    public void checkMember(final int peerId) {
        if (invitesAtNs == 0 && router.isConnected(peerId) && invitationFor(peerId) != null) {
            router.notices().watch(this);
        }
    }

    /** A peer that is a {@code RaftNode} sends no beats. */
    @Override
    public boolean areWatched() {
        for (int i = 0; i < links.length; i++) {
            if (links[i].pulse == null) {
                return false;
            }
        }
        return true;
    }

    @Override
    public AtomicLong watchedAtNs() {
        return router.watchedAtNs();
    }

    @Override
    public boolean restsLastingly(final int peerId) {
        final Link link = find(peerId);
        return link != null && link.pulse != null && router.isConnected(peerId);
    }

    /** An election waits for a link, or for its turn. */
    @Override
    public boolean holdsElectionBack() {
        return links.length == 0 || awaitsElection;
    }

    /** The choice depends on the group, so each host gets its share. Without a majority, no candidate is chosen. */
    @Override
    public int chosenCandidate(final Membership members, final int nodeId) {
        final int ownSlot = members.slotOf(nodeId);
        final long present = presentMask(members) | (ownSlot < 0 ? 0 : 1L << ownSlot);
        if (JointQuorum.vote(members, present, 0) != VoteResult.WON || (present & members.incomingMask()) == 0) {
            return 0;
        }
        long voters = present & members.incomingMask();
        for (int rank = Math.floorMod(Hashing.hash(groupId), Long.bitCount(voters)); rank > 0; rank--) {
            voters &= voters - 1;
        }
        return members.memberAt(Long.numberOfTrailingZeros(voters));
    }

    @Override
    public int reportTicks() {
        return router.reportTicks();
    }

    @Override
    public void onCommit() {
        if (!owesReport) {
            router.bulletins().addReport(this);
        }
    }

    @Override
    public void onCommitOwed() {
        if (!owesCommit) {
            router.bulletins().addCommit(this);
        }
    }

    /** The turn for an election ends too. The next tick is needed if a full queue has refused a message. */
    @Override
    public boolean endTurn(final Membership members) {
        final boolean needsTick = hasRefused;
        hasRefused = false;
        mayCampaign = false;
        return needsTick;
    }

    /** Handles the {@code Link} message of a running replica. */
    void onLink(final PeerHost host, final PeerHost.@Nullable Pulse pulse, final long peerToken, final long seenToken) {
        Link link = find(host.id);
        if (link == null || link.peerToken != peerToken) {
            end(host.id);
            link = new Link(host, peerToken, pulse);
            links = Arrays.copyOf(links, links.length + 1);
            links[links.length - 1] = link;
            link.isTold = pulse == null;
            if (!router.tryTell(host, groupId)) {
                host.untoldGroups.addInt(groupId);
            }
        }
        if (!link.isOpen && seenToken == token) {
            link.isOpen = true;
            listener().onPeerConnected(host.id);
        }
    }

    /** Ends the link to a peer, if there is one. */
    void end(final int peerId) {
        final Link link = find(peerId);
        if (link != null) {
            links = Stream.of(links).filter(other -> other != link).toArray(Link[]::new);
            if (link.isOpen) {
                listener().onPeerDisconnected(peerId);
            }
        }
    }

    @Override
    public boolean offer(
            final int peerId, final DirectBuffer message, final int offset, final int length, final ByteBuffer body) {
        final Link link = find(peerId);
        final int templateId = PeerMessage.templateId(message, offset);
        final int bodyLength = body.remaining();
        // The router wakes a replica that waits for a turn. After any other refusal, the replica must try again.
        if (link == null
                || (templateId == VoteRequestDecoder.TEMPLATE_ID && !router.admitsVoteRequest(this, message, offset))
                || (bodyLength > 0 && !takeTurn(link, bodyLength))) {
            return false;
        }
        if (!isInOrder(link, templateId) || !router.offer(peerId, message, offset, length, body)) {
            hasRefused = true;
            return false;
        }
        link.hasReported |= templateId == IndexReportDecoder.TEMPLATE_ID;
        link.host.sentBytes += length + bodyLength;
        link.bodyEnd = bodyLength > 0 ? link.host.sentBytes : link.bodyEnd;
        return true;
    }

    /** A peer that has lost entries learns this from the report. So no vote request may pass a report that a full queue has refused. */
    private static boolean isInOrder(final Link link, final int templateId) {
        return link.isOpen
                && link.isTold
                && (link.hasReported
                        || templateId == LogOriginDecoder.TEMPLATE_ID
                        || templateId == ZoneDecoder.TEMPLATE_ID
                        || templateId == IndexReportDecoder.TEMPLATE_ID);
    }

    private boolean takeTurn(final Link link, final int bodyLength) {
        if (link.hasTurn) {
            link.hasTurn = false;
        } else if (!link.isWaiting && !link.host.admits(router.queuedBytes(link.host.id), bodyLength, link.bodyEnd)) {
            link.isWaiting = true;
            link.host.waitingGroups.addInt(groupId);
        }
        return !link.isWaiting;
    }

    @Override
    public boolean refusesBodies(final int peerId) {
        final Link link = find(peerId);
        return link != null && link.isWaiting;
    }

    @Override
    public int version(final int peerId) {
        final Link link = find(peerId);
        return link != null && link.isOpen ? router.version(peerId) : ProtocolVersions.NONE;
    }

    @Override
    public int doWork(final long nowNs) {
        return 0;
    }

    /** Ends all links, and tells the peers. */
    @Override
    public void leave() {
        links = new Link[0];
        invitations = null;
        router.remove(this);
    }

    @Override
    public void close() {
        leave();
    }
}
