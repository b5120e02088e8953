package io.balsa.node.replica.peers;

import io.balsa.apply.WrongRoleException;
import io.balsa.consensus.Origins;
import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.replica.turn.Schedule;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.statemachine.StateGuard;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives the report with which each connection between two members begins. The report contains:
 *
 * <ul>
 *   <li>the zone of the sender, see {@link Zones}
 *   <li>the index up to which the sender's log is durable and committed. The receiver stores it in its {@link PeerIndexes}, and votes for
 *       no candidate whose log ends before that index: {@link Raft#onCommittedElsewhere}
 *   <li>the highest index that the receiver has ever reported to the sender. If the receiver has lost entries, it then learns of the loss
 *       before any node asks for its vote: {@link Raft#onRecalled}
 *   <li>the newest command version that the sender can apply, see {@link io.balsa.node.replica.requests.CommandVersions}; a witness sends a special value instead
 *   <li>the {@linkplain StateGuard#ownKey key} of the sender, if its state machine has one
 * </ul>
 *
 * <p>A node reports its first index at once, because that index shows a replica with an emptied disk that it had data. It repeats the
 * report when more of its log is durable and committed, at most once per minimum election timeout. While the
 * replica gets no ticks, its host asks for the report. The receiver does
 * not store the zone and the command version on disk, because the sender may restart with other settings or another build.
 *
 * <p>A node also reports while it cannot serve, see {@link io.balsa.node.replica.leadership.Fitness}. A follower that is behind
 * reports its applied index, see {@link io.balsa.node.replica.requests.FollowerLag}.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class PeerReports implements IndexReportHandler, Part {
    /** In place of the applied index of a follower that is not behind. */
    public static final long CAUGHT_UP = Long.MAX_VALUE;

    /** Value of {@code toldIndex} while a connected peer has not been sent a report. */
    private static final long UNTOLD = -1;
    /** Command version of a connected peer that has not reported one yet. */
    private static final int UNHEARD = -1;

    /** The state of the reports on the current connection with one peer. */
    private static final class Peer {
        private final int nodeId;
        private final PeerIndexes.HeldIndex held;
        /** False for a peer that is only known from the file. */
        private final boolean hasConnected;

        private long heardIndex;
        /** The origin of the peer's log when the peer reported {@code heardIndex}. An origin is a random number that identifies a log. */
        private long heardOrigin;

        private int commandVersion = UNHEARD;
        private long toldIndex = UNTOLD;
        private long laggingUntilTick;
        private long appliedIndex = CAUGHT_UP;
        private int appliedTick;
        private CatchUp catchUp = CatchUp.NONE;

        Peer(final PeerIndexes.HeldIndex held, final boolean hasConnected) {
            nodeId = held.nodeId();
            this.held = held;
            this.hasConnected = hasConnected;
        }
    }

    private final int nodeId;
    private final Raft raft;
    private final Origins origins;
    private final PeerIndexes indexes;
    private final Zones zones;
    private final Schedule schedule;
    private final Peers links;
    private final int ownCommandVersion;
    private final int ticksBetween;
    /**
     * Whether this node reports how much of the log it has. A node that does not wait for syncs may lose entries in a power cut, so it
     * always reports 0.
     */
    private final boolean promises;

    /** All peers of {@link PeerIndexes}. */
    private final List<Peer> known = new ArrayList<>(2);

    private @Nullable PeerPublisher peers;
    private @Nullable StateGuard guard;
    private long ownIndex;
    /** False from the start if a commit mark lies beyond the snapshot, because the replica has stored that mark with a report. */
    private boolean owesFirstIndex;

    private long dueTick;
    private long askedTick = -1;
    private Supplier<CatchUp> own = () -> CatchUp.NONE;

    /** @param commandVersion newest version that this node can apply */
    public PeerReports(
            final ReplicaConfig config,
            final Raft raft,
            final PeerIndexes indexes,
            final Zones zones,
            final int commandVersion,
            final Schedule schedule,
            final Peers links) {
        this.schedule = schedule;
        this.links = links;
        nodeId = config.nodeId();
        this.raft = raft;
        origins = raft.origins();
        this.indexes = indexes;
        this.zones = zones;
        ownCommandVersion = commandVersion;
        ticksBetween = config.timing().electionTicks();
        dueTick = schedule.elapsedTicks() + ticksBetween;
        promises = config.syncsLog();
        owesFirstIndex = promises && raft.history().committedIndex() == raft.commitIndex();
        for (final PeerIndexes.HeldIndex held : indexes.all()) {
            known.add(new Peer(held, false));
        }
    }

    /** Sets the publisher for messages to the other nodes. Called before the first duty cycle. */
    public void connect(final PeerPublisher newPeers) {
        peers = newPeers;
        newPeers.withholdPayloadsFrom(this::isWitness);
        newPeers.barUnprovenWitnesses(this::isUnprovenWitness);
    }

    /** Sets the owner of the keys, null for none. Called before the first duty cycle. */
    public void exchangeKeysOf(final @Nullable StateGuard owner) {
        guard = owner;
    }

    /** Sets the source of this node's answers to {@link #askApplied}. Called before the first duty cycle. */
    public void reportApplied(final Supplier<CatchUp> answers) {
        own = answers;
    }

    @Override
    public void tick(final long nowNs) {
        if (schedule.elapsedTicks() < dueTick) {
            return;
        }
        // Before the first commit, a lost zone must not wait for the reports of many other groups.
        dueTick = schedule.elapsedTicks() + Math.max(ticksBetween, ownIndex == 0 ? 0 : links.reportTicks());
        tryReport();
        // Repeat this node's zone, in case the message was lost. Commits may be blocked until the peer knows the zone.
        for (int i = 0; i < known.size(); i++) {
            tellZone(known.get(i));
        }
    }

    /** Repeats a first report that a full queue has refused. A changed origin may also let this node store a peer's index. */
    @Override
    public int beforeDrain(final long nowNs) {
        for (int i = 0; i < known.size(); i++) {
            final Peer peer = known.get(i);
            if (peer.hasConnected) {
                remember(peer);
                if (peer.toldIndex == UNTOLD) {
                    tell(peer);
                }
            }
        }
        return 0;
    }

    @Override
    public int afterApply() {
        if (!owesFirstIndex || raft.status().reportableIndex() == 0) {
            return 0;
        }
        owesFirstIndex = false;
        tryReport();
        return 1;
    }

    @Override
    public boolean watchesCore() {
        return owesFirstIndex;
    }

    /** Returns the ticks until a peer no longer counts as lagging. */
    @Override
    public long quietTicks(final long nowNs) {
        long quietTicks = IDLE;
        for (int i = 0; i < known.size(); i++) {
            final long leftTicks = known.get(i).laggingUntilTick - schedule.elapsedTicks();
            quietTicks = leftTicks > 0 ? Math.min(quietTicks, leftTicks) : quietTicks;
        }
        return quietTicks;
    }

    /** Reports to the connected peers if more of the log is committed and durable. Returns whether they now know the commit index. */
    public boolean tryReport() {
        storeCommit();
        final long index = promises ? raft.status().reportableIndex() : 0;
        boolean isDone = !promises || index >= raft.commitIndex();
        for (int i = 0; i < known.size(); i++) {
            final Peer peer = known.get(i);
            if (peer.hasConnected && peer.toldIndex < index && isConnected(peer)) {
                tell(peer);
                isDone &= peer.toldIndex >= index;
            }
        }
        return isDone;
    }

    /** Stores the commit mark. A node that may lose committed entries needs none, and neither does one that has never had a peer. */
    public void storeCommit() {
        if ((promises && !known.isEmpty()) || raft.history().isContradicted()) {
            indexes.storeCommit(raft);
        }
    }

    private boolean isConnected(final Peer peer) {
        return peers != null && peers.isConnected(peer.nodeId);
    }

    private @Nullable Peer find(final int peerId) {
        for (int i = 0; i < known.size(); i++) {
            if (known.get(i).nodeId == peerId) {
                return known.get(i);
            }
        }
        return null;
    }

    @Override
    public void onPeerConnected(final int peerId) {
        final Peer before = find(peerId);
        final Peer peer = new Peer(before == null ? indexes.add(peerId) : before.held, true);
        peer.laggingUntilTick = before == null ? 0 : before.laggingUntilTick;
        known.remove(before);
        known.add(peer);
        zones.set(peerId, 0);
        tell(peer);
    }

    private void tell(final Peer peer) {
        if (peers != null && isUnprovenWitness(peer.nodeId)) {
            peers.sendWitnessNotice(peer.nodeId);
        }
        ownIndex = promises ? Math.max(ownIndex, raft.status().reportableIndex()) : 0;
        if (peers != null
                && tellZone(peer)
                && peers.sendIndexReport(
                        peer.nodeId,
                        ownIndex,
                        peer.held.get(),
                        ownCommandVersion,
                        guard == null ? null : guard.ownKey())) {
            peer.toldIndex = ownIndex;
        }
    }

    private boolean tellZone(final Peer peer) {
        return zones.own() == 0 || (peers != null && peers.sendZone(peer.nodeId, zones.own()));
    }

    int ownCommandVersion() {
        return ownCommandVersion;
    }

    /** Returns the newest command version that a peer can apply. Negative if it has not reported one on the current connection. */
    int commandVersionOf(final int peerId) {
        final Peer peer = find(peerId);
        return peer == null ? UNHEARD : peer.commandVersion;
    }

    /** Returns whether a peer has reported its newest command version on the current connection. */
    public boolean hasHeardFrom(final int peerId) {
        return commandVersionOf(peerId) != UNHEARD;
    }

    /** Returns whether a peer has sent a report, or is known to have stored entries. */
    boolean hasTakenPart(final int peerId) {
        final Peer peer = find(peerId);
        return peer != null && (peer.commandVersion != UNHEARD || peer.held.get() > 0);
    }

    /** Returns whether a peer has reported on the current connection that it is a witness. */
    boolean isWitness(final int peerId) {
        return commandVersionOf(peerId) == ReplicaConfig.WITNESS_VERSION;
    }

    /**
     * Returns whether a witness of the membership may have lost its disk and its setting, and would store all data. A full node that an
     * earlier release has already filled goes on, because an upgrade may need its vote.
     */
    boolean isUnprovenWitness(final int peerId) {
        final Membership members = raft.membership();
        final Peer peer = members.witnessMask() != 0 && members.isWitness(peerId) ? find(peerId) : null;
        return peer != null && peer.heardIndex == 0 && !isWitness(peerId);
    }

    /** The notice usually precedes the first term, so the directory can still become that of a witness. */
    @Override
    public void onWitnessNotice(final int from) {
        if (ownCommandVersion != ReplicaConfig.WITNESS_VERSION && raft.lastIndex() == 0) {
            throw new WrongRoleException("this node id belongs to a witness, which must store no data: nodeId=" + nodeId
                    + ", reportedBy=" + from + "; start it with witness=1 and an empty data directory,"
                    + " or give a full node an unused id");
        }
    }

    /** Tells the connected peers that this node cannot serve. */
    public void tellLagging() {
        if (peers != null) {
            for (final PeerIndexes.HeldIndex held : indexes.all()) {
                peers.sendLagging(held.nodeId());
            }
        }
    }

    /** Returns whether a peer has reported within the longest election timeout that it cannot serve. */
    public boolean isLagging(final int peerId) {
        final Peer peer = find(peerId);
        return peer != null && schedule.elapsedTicks() < peer.laggingUntilTick;
    }

    @Override
    public void onLagging(final int from) {
        final Peer peer = find(from);
        if (peer != null) {
            peer.laggingUntilTick = schedule.elapsedTicks() + 2L * ticksBetween;
        }
    }

    /** Tells the leader this node's applied index, or {@link #CAUGHT_UP}. */
    public void tellProgress(final long appliedIndex) {
        if (peers != null && raft.leaderId() != 0 && !raft.isLeader()) {
            peers.sendProgress(raft.leaderId(), appliedIndex);
        }
    }

    /** Returns the applied index that a peer has reported within some ticks, or {@link #CAUGHT_UP}. */
    public long progressOf(final int peerId, final int withinTicks) {
        final Peer peer = find(peerId);
        return peer != null && Integer.toUnsignedLong((int) schedule.elapsedTicks() - peer.appliedTick) <= withinTicks
                ? peer.appliedIndex
                : CAUGHT_UP;
    }

    @Override
    public void onProgress(final int from, final long appliedIndex) {
        final Peer peer = find(from);
        if (peer != null) {
            peer.appliedIndex = appliedIndex;
            peer.appliedTick = (int) schedule.elapsedTicks();
        }
    }

    /** Asks a peer how far it has applied its log, at most once per tick. Returns its last answer on the current connection. */
    CatchUp askApplied(final int peerId) {
        if (peers != null && askedTick != schedule.elapsedTicks()) {
            askedTick = schedule.elapsedTicks();
            peers.sendApplied(peerId, true, CatchUp.NONE);
        }
        final Peer peer = find(peerId);
        return peer == null ? CatchUp.NONE : peer.catchUp;
    }

    @Override
    public void onApplied(final int from, final boolean isQuestion, final CatchUp answer) {
        final Peer peer = find(from);
        if (isQuestion && peers != null) {
            peers.sendApplied(from, false, own.get());
        } else if (peer != null) {
            peer.catchUp = answer;
        }
    }

    @Override
    public void onKey(final int from, final long high, final long low) {
        // The key stays the same on a connection, and later reports must not allocate.
        if (guard != null && !hasHeardFrom(from)) {
            guard.onPeerKey(from, new UUID(high, low));
        }
    }

    @Override
    public void onZone(final int from, final int zone) {
        zones.set(from, zone);
    }

    @Override
    public void onIndexReport(
            final int from, final long heldIndex, final long rememberedIndex, final int commandVersion) {
        final Peer peer = find(from);
        if (peer != null) {
            peer.commandVersion = commandVersion;
            peer.heardIndex = heldIndex;
            peer.heardOrigin = origins.of(origins.isSame(from) ? nodeId : from).number();
            remember(peer);
        }
        // A node that does not wait for syncs ignores the peer's committed index. Such nodes are allowed to lose
        // committed entries, and must still be able to elect a leader afterwards.
        if (promises && origins.sharesCommittedOrigin(from)) {
            raft.onCommittedElsewhere(heldIndex);
        }
        raft.onRecalled(rememberedIndex);
    }

    /**
     * Stores the index that the peer has reported, but only if the peer has the same log as this node. Otherwise, the index belongs
     * to another log. If the peer later restarted with an empty disk, this node would send that index back to it. The peer would then
     * wait for entries that this log may never have.
     */
    private void remember(final Peer peer) {
        // Compare with the origin at the time of the report. The origin of a disconnected peer is unknown, and an
        // unknown origin would match every origin.
        if (peer.heardOrigin == origins.of(nodeId).number() && peer.heardIndex > peer.held.get()) {
            indexes.raise(peer.held, peer.heardIndex);
        }
    }
}
