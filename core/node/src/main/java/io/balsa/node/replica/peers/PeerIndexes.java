package io.balsa.node.replica.peers;

import io.balsa.consensus.History;
import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.state.CommitMark;
import io.balsa.log.state.ReplicaState;
import io.balsa.node.events.NodeEvents;
import java.io.IOException;
import java.util.Arrays;
import org.agrona.concurrent.Agent;

/**
 * Stores the highest committed index that each other member has reported, also across restarts.
 *
 * <p>If the disk of a node was replaced by an older copy or emptied, the node cannot detect this by itself. The node could then vote for a
 * candidate that lacks entries which the node had acknowledged. So the other members remember how far the node's log had reached, and
 * report that index to the node; see {@link PeerReports}.
 *
 * <p>Threading: the consensus duty cycle. {@link #doWork} writes the file and runs on the thread for disk work.
 */
public final class PeerIndexes implements Agent {
    /** The highest log index that another node has reported for its own log. */
    static final class HeldIndex {
        private final int nodeId;
        /** The peer's index. The duty cycle sets it, and the thread that writes the file reads it. */
        private volatile long heldIndex;

        private long writtenIndex;
        /** Whether this node has synced an index of this peer to its own disk since it started. */
        private boolean isDurable;

        private HeldIndex(final int nodeId, final long storedIndex) {
            this.nodeId = nodeId;
            heldIndex = storedIndex;
            writtenIndex = storedIndex;
        }

        int nodeId() {
            return nodeId;
        }

        long get() {
            return heldIndex;
        }
    }

    private final int nodeId;
    private final ReplicaState state;
    /** The nodes in the file, and those that were connected since the start. Adding a node replaces the array. */
    private volatile HeldIndex[] known;

    private byte[] storedStarts = CommitMark.NONE.termStarts();
    private boolean hasFailed;
    private boolean storesAtOnce;

    public PeerIndexes(final int nodeId, final ReplicaState state) {
        this.nodeId = nodeId;
        this.state = state;
        known = state.readPeers(damaged -> NodeEvents.memoryDamaged(nodeId, damaged)).entrySet().stream()
                .filter(peer -> peer.getKey() > 0 && peer.getKey() != nodeId)
                .map(peer -> new HeldIndex(peer.getKey(), peer.getValue()))
                .toArray(HeldIndex[]::new);
    }

    /** Returns the indexes of all known nodes. The caller must not change the array. */
    HeldIndex[] all() {
        return known;
    }

    /** Stores how far this node's own log is committed, with the starts of the terms that a member may still lack. */
    void storeCommit(final Raft raft) {
        final History history = raft.history();
        if (!Arrays.equals(history.starts(), storedStarts)) {
            history.forgetBefore(lowestIndexOf(raft.membership()));
            storedStarts = history.starts();
        }
        final long index = Math.min(history.committedIndex(), raft.status().persistedIndex());
        if (index >= raft.status().baseIndex()) {
            state.storeCommit(index, raft.status().termAt(index), storedStarts);
        }
        if (history.isContradicted()) {
            // These indexes may be from the other history. Members that get their right disks back would not vote.
            for (final HeldIndex peer : known) {
                peer.heldIndex = 0;
            }
            doWork();
        }
    }

    private long lowestIndexOf(final Membership members) {
        long lowest = Long.MAX_VALUE;
        for (int slot = 0; slot < members.memberCount(); slot++) {
            long index = members.memberAt(slot) == nodeId ? Long.MAX_VALUE : 0;
            for (final HeldIndex peer : known) {
                index = peer.nodeId == members.memberAt(slot) ? peer.heldIndex : index;
            }
            lowest = Math.min(lowest, index);
        }
        return lowest;
    }

    /** Stores each index in the duty cycle, instead of in {@link #doWork}. A shared log takes such writes without waiting for the disk. */
    public void storeAtOnce() {
        storesAtOnce = true;
    }

    void raise(final HeldIndex peer, final long index) {
        peer.heldIndex = index;
        if (storesAtOnce) {
            doWork();
        }
    }

    /** Adds a node that is not known yet. */
    HeldIndex add(final int peerId) {
        final HeldIndex added = new HeldIndex(peerId, 0);
        final HeldIndex[] more = Arrays.copyOf(known, known.length + 1);
        more[more.length - 1] = added;
        known = more;
        return added;
    }

    @Override
    public String roleName() {
        return "peer-indexes";
    }

    /** Writes new values to the file. Always returns 0 as the amount of work, so the thread may pause afterwards. */
    @Override
    public synchronized int doWork() {
        for (final HeldIndex peer : known) {
            final long index = peer.heldIndex;
            if (index != peer.writtenIndex) {
                peer.writtenIndex = index;
                write(peer, index);
            }
        }
        return 0;
    }

    /**
     * Writes a peer's index. The write may fail, for example because of a full disk. The index then stays only in memory, and the write is
     * tried again only when the peer reports a higher index.
     */
    private void write(final HeldIndex peer, final long index) {
        try {
            state.writePeer(peer.nodeId, index, !peer.isDurable);
            peer.isDurable = true;
            hasFailed = false;
        } catch (final IOException e) {
            if (!hasFailed) {
                hasFailed = true;
                NodeEvents.memoryNotWritten(nodeId, e);
            }
        }
    }
}
