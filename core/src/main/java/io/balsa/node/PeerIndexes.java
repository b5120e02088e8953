package io.balsa.node;

import io.balsa.consensus.Raft;
import io.balsa.log.PeerIndexFile;
import io.balsa.log.SyncPolicy;
import io.balsa.network.IndexReportHandler;
import io.balsa.network.PeerOrigins;
import io.balsa.network.PeerPublisher;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.Agent;
import org.jspecify.annotations.Nullable;

/**
 * Stores how much of the log the other members have had, also across restarts. Each member is informed about its own value.
 *
 * <p>If the disk of a node was replaced by an older state or emptied, the node cannot detect this by itself. With its vote, it could elect a
 * leader that lacks entries which the node had acknowledged. So other members inform it with the first message on each connection, before
 * they can ask for a vote: {@link Raft#onRecalled}. In the same message, each node reports how much of the log it has. It repeats this once
 * per minimum election timeout if the value has increased.
 *
 * <p>The same message contains the command version that the member can apply, see {@link CommandVersions}. This is not stored, because the
 * member may return to another build. The same holds for the zone, which comes directly before it, see {@link Zones}.
 *
 * <p>Threading: the consensus duty cycle. {@link #doWork} writes the file and runs on the thread for disk work.
 */
final class PeerIndexes implements IndexReportHandler, Agent {
    /** Value for a connected peer that was not informed yet. */
    private static final long UNTOLD = -1;
    /** Command version of a connected peer that has not reported one yet. */
    private static final int UNHEARD = -1;

    /** What this node knows about another one. */
    private static final class Peer {
        private final int nodeId;
        /** Last index that the peer has had. Written by the duty cycle and read by the thread that writes the file. */
        private final AtomicLong heldIndex;
        /** Last index that the peer has reported on its current connection. */
        private long heardIndex;
        /** Newest command version that the peer can apply, as reported on its current connection. */
        private int commandVersion = UNHEARD;

        private long writtenIndex;
        /** Whether a value of the peer was synced since the start of this node. */
        private boolean isDurable;

        private long toldIndex;

        Peer(final int nodeId, final long storedIndex) {
            this.nodeId = nodeId;
            heldIndex = new AtomicLong(storedIndex);
            writtenIndex = storedIndex;
        }
    }

    private final Raft raft;
    private final PeerOrigins origins;
    private final PeerIndexFile file;
    private final int nodeId;
    private final int ticksBetween;
    /**
     * Whether this node reports how much of the log it has. A node that does not wait for syncs may lose entries in a power cut, so it
     * reports nothing.
     */
    private final boolean promises;

    private final int ownCommandVersion;
    private final Zones zones;
    /** The nodes in the file, and those that were connected since the start. A new one replaces the array. */
    private volatile Peer[] known;

    private @Nullable PeerPublisher peers;
    private long ownIndex;
    private long ticks;
    private boolean hasFailed;

    /** @param commandVersion newest version that this node can apply */
    PeerIndexes(
            final NodeConfig config,
            final Raft raft,
            final PeerOrigins origins,
            final PeerIndexFile file,
            final int commandVersion) {
        this.raft = raft;
        this.origins = origins;
        this.file = file;
        nodeId = config.nodeId();
        ticksBetween = config.getInt(NodeSetting.ELECTION_TICKS);
        promises = config.syncPolicy() != SyncPolicy.NEVER;
        known = Arrays.stream(file.peerIds())
                .mapToObj(peerId -> new Peer(peerId, file.indexOf(peerId)))
                .toArray(Peer[]::new);
        final Path damaged = file.damagedPath();
        if (damaged != null) {
            NodeEvents.memoryDamaged(nodeId, damaged);
        }
        ownCommandVersion = commandVersion;
        zones = new Zones(config, raft);
    }

    /** Sets the connection to the other nodes. Called before the first duty cycle. */
    void connect(final PeerPublisher newPeers) {
        peers = newPeers;
    }

    /** Handles a tick. The log of this node is durable and committed up to the given index. */
    void tick(final long durablyCommittedIndex) {
        ownIndex = promises ? durablyCommittedIndex : 0;
        ticks++;
        final boolean isDue = ticks % ticksBetween == 0;
        for (final Peer peer : known) {
            remember(peer);
            if (peer.toldIndex == UNTOLD || (isDue && peer.toldIndex < ownIndex)) {
                tell(peer);
            } else if (isDue) {
                // No commit may be possible until the peer knows the zone, so a lost message must not be final.
                tellZone(peer);
            }
        }
    }

    /** Passes the zones of new members to the core. */
    void noteMembers() {
        zones.noteMembers();
    }

    @Override
    public void onPeerConnected(final int peerId) {
        Peer peer = peer(peerId);
        if (peer == null) {
            peer = new Peer(peerId, 0);
            final Peer[] more = Arrays.copyOf(known, known.length + 1);
            more[more.length - 1] = peer;
            known = more;
        }
        peer.toldIndex = UNTOLD;
        peer.heardIndex = 0;
        peer.commandVersion = UNHEARD;
        zones.set(peerId, 0);
        tell(peer);
    }

    private void tell(final Peer peer) {
        if (peers != null
                && tellZone(peer)
                && peers.sendIndexReport(peer.nodeId, ownIndex, peer.heldIndex.getPlain(), ownCommandVersion)) {
            peer.toldIndex = ownIndex;
        }
    }

    private boolean tellZone(final Peer peer) {
        return zones.own() == 0 || (peers != null && peers.sendZone(peer.nodeId, zones.own()));
    }

    /** Returns the newest command version that a peer can apply. Negative if it has not reported one on the current connection. */
    int commandVersionOf(final int peerId) {
        final Peer peer = peer(peerId);
        return peer == null ? UNHEARD : peer.commandVersion;
    }

    /** Returns whether a peer has reported its newest command version on the current connection. */
    boolean hasHeardFrom(final int peerId) {
        return commandVersionOf(peerId) != UNHEARD;
    }

    @Override
    public void onZone(final int from, final int zone) {
        zones.set(from, zone);
    }

    @Override
    public void onIndexReport(
            final int from, final long heldIndex, final long rememberedIndex, final int commandVersion) {
        final Peer peer = peer(from);
        if (peer != null) {
            peer.commandVersion = commandVersion;
            peer.heardIndex = heldIndex;
            remember(peer);
        }
        raft.onRecalled(rememberedIndex);
    }

    /**
     * Stores the reported index, but only if the peer has the same log. A node without a log may hear about another log that it will never
     * get. The index in that log has no meaning here.
     */
    private void remember(final Peer peer) {
        if (peer.heardIndex > peer.heldIndex.getPlain() && origins.isSame(peer.nodeId)) {
            peer.heldIndex.setRelease(peer.heardIndex);
        }
    }

    private @Nullable Peer peer(final int peerId) {
        for (final Peer peer : known) {
            if (peer.nodeId == peerId) {
                return peer;
            }
        }
        return null;
    }

    @Override
    public String roleName() {
        return "peer-indexes";
    }

    /** Writes new values to the file. Always returns 0, because no thread waits for more work. */
    @Override
    public int doWork() {
        for (final Peer peer : known) {
            final long index = peer.heldIndex.getAcquire();
            if (index > peer.writtenIndex) {
                peer.writtenIndex = index;
                write(peer, index);
            }
        }
        return 0;
    }

    /**
     * Writes a value. If this fails, for example because of a full disk, the value is kept in memory, and the next value is written again.
     */
    private void write(final Peer peer, final long index) {
        try {
            file.write(peer.nodeId, index);
            if (!peer.isDurable) {
                file.sync();
                peer.isDurable = true;
            }
            hasFailed = false;
        } catch (final IOException e) {
            if (!hasFailed) {
                hasFailed = true;
                NodeEvents.memoryNotWritten(nodeId, e);
            }
        }
    }
}
