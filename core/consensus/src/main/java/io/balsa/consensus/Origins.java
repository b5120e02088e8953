package io.balsa.consensus;

import io.balsa.consensus.membership.Membership;
import org.jspecify.annotations.Nullable;

/**
 * Detects members whose log was created independently of this node's log.
 *
 * <p>Raft treats two entries as equal if their index and term are equal. This holds as long as all logs have a common history. But suppose
 * that a majority was started again with empty directories, while another member still has the old log. Both logs then have an entry 1 of
 * term 1, with different content. To distinguish them, each log has an origin, a random id. A node sends its own origin first on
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
 * <p>A log that was restored from a backup gets its origin from its first leader, like any other log. Until that origin is committed, index
 * and term say nothing about the state on which the log builds. So the node knows a number of its backup, and every origin that does not
 * come from this backup is FOREIGN.
 *
 * <p>Origins are optional. If the owner of the core reports none, all logs count as the same.
 *
 * <p>Threading: the owner of the {@link Raft}. Allocates memory only when a peer reports its origin.
 */
public final class Origins {
    private enum Kinship {
        SAME,
        OPEN,
        BEHIND,
        FOREIGN
    }

    /** A peer that has reported its origin on its current connection. */
    private static final class Peer {
        private final int id;
        private final OriginReport origin;
        private Kinship kinship;
        private @Nullable Peer next;

        Peer(final int id, final OriginReport origin, final Kinship kinship, final @Nullable Peer next) {
            this.id = id;
            this.origin = origin;
            this.kinship = kinship;
            this.next = next;
        }
    }

    private final RaftState state;
    private OriginReport own = OriginReport.NONE;
    private long backupNumber;
    private @Nullable Peer first;

    Origins(final RaftState state) {
        this.state = state;
    }

    /** Sets the origin of this node's log. Call it at the start and after each change, also during a drain. */
    public void onOwn(final OriginReport origin) {
        onOwn(origin, 0);
    }

    /**
     * Like {@link #onOwn(OriginReport)}, for a log that was restored and has no committed origin yet.
     *
     * @param backup identifies the backup, 0 for none. An origin comes from the backup if the bits 1 to 31 of both numbers are equal
     */
    public void onOwn(final OriginReport origin, final long backup) {
        own = origin;
        backupNumber = backup;
        for (Peer peer = first; peer != null; peer = peer.next) {
            peer.kinship = compare(peer.origin);
        }
    }

    /** Handles the report of a peer. The report must arrive before each message that the peer has sent with this origin. */
    public void onReport(final int from, final OriginReport origin) {
        forget(from);
        first = new Peer(from, origin, compare(origin), first);
    }

    /** Forgets the report of a peer, because its connection has ended. The peer may return with another disk. */
    public void forget(final int peerId) {
        if (first != null && first.id == peerId) {
            first = first.next;
        }
        for (Peer peer = first; peer != null; peer = peer.next) {
            if (peer.next != null && peer.next.id == peerId) {
                peer.next = peer.next.next;
            }
        }
    }

    /** Returns the origin of a member, which may be this node. Returns {@link OriginReport#NONE} if the member has reported none. */
    public OriginReport of(final int memberId) {
        if (memberId == state.nodeId()) {
            return own;
        }
        final Peer peer = find(memberId);
        return peer == null ? OriginReport.NONE : peer.origin;
    }

    /** Returns whether a peer has reported that it knows no origin. */
    public boolean knowsNoOrigin(final int peerId) {
        final Peer peer = find(peerId);
        return peer != null && !peer.origin.isKnown();
    }

    /** Returns whether a peer has reported on its current connection. */
    boolean hasReported(final int peerId) {
        return find(peerId) != null;
    }

    /** Returns whether the report of a member, which may be this node, shows that it has or had entries. */
    boolean hasLog(final int memberId) {
        final OriginReport origin = of(memberId);
        return origin.isKnown() || origin.unseenIndex() > 0;
    }

    boolean hasAnyPeerLog() {
        for (Peer peer = first; peer != null; peer = peer.next) {
            if (hasLog(peer.id)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether a peer has the same log, as far as this node knows. Only then do the peer's indexes mean something here. */
    public boolean isSame(final int peerId) {
        return differing(peerId) == null;
    }

    /** Returns whether a peer and this node have the same committed origin. This can no longer change. */
    public boolean sharesCommittedOrigin(final int peerId) {
        final OriginReport other = of(peerId);
        return own.isCommitted() && other.isCommitted() && other.number() == own.number();
    }

    /** Returns whether a peer's log has no common history with this node's log. The core ignores all messages of such a peer. */
    public boolean isForeign(final int peerId) {
        final Peer peer = find(peerId);
        return peer != null && peer.kinship == Kinship.FOREIGN;
    }

    /**
     * Returns whether this node may follow a leader. The core checks this for each message of a leader. If the message proves that the
     * logs were created independently, the leader is foreign from now on.
     *
     * @param index index of an entry in the leader's log, 0 if the message names none
     * @param term term of that entry
     */
    public boolean mayFollow(final int leaderId, final long leaderTerm, final long index, final long term) {
        final Peer leader = differing(leaderId);
        return (leader == null || mayShareLog(leader, index, term)) && !isRival(leaderId, leaderTerm);
    }

    /** Does the check of {@link #mayFollow} for the entries of an append. Any of them may be the first at which the logs differ. */
    boolean mayTake(final int leaderId, final long prevIndex, final long entriesTerm, final int entryCount) {
        final Peer leader = differing(leaderId);
        if (leader == null) {
            return true;
        }
        final long index = firstDifference(leader);
        return index <= prevIndex || index > prevIndex + entryCount || mayShareLog(leader, index, entriesTerm);
    }

    /** Returns whether a peer lacks an entry that is committed on this node. */
    boolean isBehind(final int peerId) {
        final Peer peer = differing(peerId);
        return peer != null && (peer.kinship != Kinship.OPEN || state.commitIndex() >= firstDifference(peer));
    }

    /** Returns the highest index at which a peer and this node can have the same entry, according to their origins. */
    long lastSharedIndex(final int peerId) {
        final Peer peer = differing(peerId);
        if (peer == null) {
            return Long.MAX_VALUE;
        }
        return peer.kinship == Kinship.FOREIGN ? 0 : firstDifference(peer) - 1;
    }

    /** Returns whether a peer that is not in {@code membership} has a committed origin. */
    boolean isAnyCommittedOutside(final Membership membership) {
        for (Peer peer = first; peer != null; peer = peer.next) {
            if (peer.origin.isKnown() && peer.origin.isCommitted() && !membership.contains(peer.id)) {
                return true;
            }
        }
        return false;
    }

    private Kinship compare(final OriginReport other) {
        if (own.number() == other.number() || own.mayHaveHad(other) || other.mayHaveHad(own)) {
            return Kinship.SAME;
        }
        if (backupNumber != 0 && other.isKnown() && (int) (other.number() ^ backupNumber) >>> 1 != 0) {
            return Kinship.FOREIGN;
        }
        final boolean isSameEntry = own.index() == other.index() && own.term() == other.term();
        if (isSameEntry || (own.isCommitted() && other.isCommitted())) {
            return Kinship.FOREIGN;
        }
        return own.isCommitted() ? Kinship.BEHIND : Kinship.OPEN;
    }

    /**
     * Returns whether this node already knows another leader of the same term, whose log has a different origin. Two such leaders can exist
     * if the cluster was started twice. A node without a committed origin may hear from both, and keeps following the first.
     */
    private boolean isRival(final int leaderId, final long leaderTerm) {
        final int knownId = state.leaderId();
        return knownId != leaderId
                && knownId != 0
                && leaderTerm == state.term()
                && of(knownId).number() != of(leaderId).number();
    }

    private boolean mayShareLog(final Peer leader, final long index, final long term) {
        final boolean isBehind = isBehind(leader.id);
        final boolean isProven = isBehind ? leader.origin.isCommitted() : matchesByAccident(leader, index, term);
        if (isProven) {
            leader.kinship = Kinship.FOREIGN;
        }
        return !isBehind && !isProven;
    }

    /**
     * Returns whether a peer's index and term match this node's log, although the origins show that the entries differ. If the index is
     * beyond this node's log, the last entry of this log is compared instead.
     */
    private boolean matchesByAccident(final Peer peer, final long index, final long term) {
        final TermTable terms = state.terms();
        final long heldIndex = Math.min(index, terms.lastIndex());
        return heldIndex >= firstDifference(peer) && heldIndex > terms.baseIndex() && terms.termAt(heldIndex) == term;
    }

    private long firstDifference(final Peer peer) {
        return Math.min(own.fromIndex(), peer.origin.fromIndex());
    }

    /** Returns a peer only if its origin differs from this node's origin. */
    private @Nullable Peer differing(final int peerId) {
        final Peer peer = find(peerId);
        return peer == null || peer.kinship == Kinship.SAME ? null : peer;
    }

    private @Nullable Peer find(final int peerId) {
        Peer peer = first;
        while (peer != null && peer.id != peerId) {
            peer = peer.next;
        }
        return peer;
    }
}
