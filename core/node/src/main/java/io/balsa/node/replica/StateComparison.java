package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.OwnedState;
import io.balsa.apply.StateHashes;
import io.balsa.client.StateDifference;
import io.balsa.codec.sbe.client.StatusReplyEncoder;
import io.balsa.consensus.Origins;
import io.balsa.consensus.Raft;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.peers.PeerPublisher;
import io.balsa.node.replica.peers.StateHashHandler;
import io.balsa.node.replica.quarantine.PeerHashes;
import io.balsa.node.replica.quarantine.Quarantine;
import io.balsa.node.replica.turn.Part;
import io.balsa.node.settings.ReplicaConfig;
import io.balsa.node.status.NodeCounters;
import java.util.Arrays;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Compares the state of this node with the states of the other members, and reports replicas that differ. The usual cause of a difference
 * is a state machine that is not deterministic.
 *
 * <p>All nodes take {@linkplain StateHashes hashes} at the same indexes, and each node sends its newest hash to the others. If a node has
 * not reached the index of a received hash yet, it compares the hash later. To prevent false reports, it compares only under these
 * conditions:
 *
 * <ul>
 *   <li>The logs of both nodes have the same origin (the random id of a log).
 *   <li>Both state machines report the same command version. Builds with different versions may compute different hashes.
 *   <li>Both have reached the index by applying entries, and not just by loading a snapshot.
 * </ul>
 *
 * <p>The reports also include the differences that the {@link ExceptionComparison} finds. Both pass their evidence to the
 * {@link Quarantine}.
 *
 * <p>Threading: the consensus duty cycle. Allocates memory only for the first difference, a report or a new peer.
 */
public final class StateComparison implements StateHashHandler, Part {
    private final int nodeId;
    private final Raft raft;
    private final Origins origins;
    private final ApplyAgent apply;
    private final NodeCounters counters;
    private final ExceptionComparison exceptions;
    private final Quarantine quarantine;
    private final int ownVersion;
    /** Null until the first difference. */
    private @Nullable PeerHashes peerHashes;

    private boolean isVerdictDue;
    private long newestOwnIndex;
    /** All peers that have been connected at any time since this node started. */
    private Replica[] others = {};

    private long comparedIndex;
    /** A tick waits while another thread has the state. */
    private boolean isTickOwed;

    private @Nullable PeerPublisher publisher;

    /** What this node knows about the state of another node. */
    private static final class Replica {
        private final int nodeId;
        /** Index of the last hash that was sent on the current connection. */
        private long toldIndex;
        /** Index of the received hash that was not compared yet, 0 for none. */
        private long heardIndex;

        private long heardHash;
        private int heardVersion;
        /** The newest comparable hash of the peer, which may have arrived while an older one waited. */
        private long newestIndex;

        private long newestHash;
        /** Index at which the states were last equal, 0 for none. */
        private long equalIndex;
        /** First index at which the states differed, 0 if they were equal at the last comparison. */
        private long differentIndex;

        Replica(final int nodeId) {
            this.nodeId = nodeId;
        }
    }

    StateComparison(
            final ReplicaConfig config,
            final NanoClock clock,
            final Raft raft,
            final ApplyAgent apply,
            final OwnedState state,
            final Quarantine quarantine,
            final NodeCounters counters) {
        nodeId = config.nodeId();
        this.raft = raft;
        origins = raft.origins();
        this.apply = apply;
        this.counters = counters;
        this.quarantine = quarantine;
        exceptions = new ExceptionComparison(config, raft, apply, quarantine);
        state.exceptions().requireConfirmation();
        final StateHashes own = state.hashes();
        ownVersion = own.commandVersion();
        if (quarantine.isOutOfService()) {
            keepPeerHashes();
            counters.onStatesCompared(differentCount(), 0);
        }
        own.takeEvery(config.compareEntries(), clock, config.comparePauseNs());
        // If the hash is slow, all nodes should pause together. Otherwise, each one is elected in turn and then pauses.
        own.beforeFirstStateHash(exceptions::announceCommit);
    }

    /** Sets the publisher for messages to the other nodes. Called before the first duty cycle. */
    void connect(final PeerPublisher newPublisher) {
        publisher = newPublisher;
        exceptions.connect(newPublisher);
    }

    ExceptionComparison exceptions() {
        return exceptions;
    }

    @Override
    public void tick(final long nowNs) {
        isTickOwed = true;
    }

    @Override
    public int beforeDrain(final long nowNs) {
        final OwnedState state = apply.tryState();
        if (state == null) {
            return 0;
        }
        if (isTickOwed) {
            isTickOwed = false;
            exceptions.tick(state.exceptions());
            quarantine.tick();
        }
        exceptions.doWork(state);
        return afterApply();
    }

    @Override
    public int afterApply() {
        final OwnedState state = apply.tryState();
        if (state != null && publisher != null) {
            compareAll(state.hashes());
            quarantine.doWork(state, publisher);
            counters.onStatesCompared(differentCount(), comparedIndex);
        }
        return 0;
    }

    @Override
    public long quietTicks(final long nowNs) {
        final OwnedState state = apply.tryState();
        if (exceptions.owesAnswer() || (state != null && state.exceptions().isInDoubt())) {
            return 0;
        }
        return publisher == null ? IDLE : quarantine.quietTicks(publisher);
    }

    /** A received hash waits until this node has applied its index. */
    @Override
    public boolean watchesCore() {
        boolean isWaiting = false;
        for (final Replica other : others) {
            isWaiting |= other.heardIndex != 0;
        }
        return isWaiting;
    }

    private void compareAll(final StateHashes own) {
        for (final Replica other : others) {
            tell(own, other);
            compare(own, other);
        }
        if (quarantine.isOutOfService()) {
            keepPeerHashes();
        }
        if (peerHashes != null && (isVerdictDue || own.newestIndex() != newestOwnIndex)) {
            isVerdictDue = false;
            newestOwnIndex = own.newestIndex();
            peerHashes.judge(raft.membership(), own, quarantine);
        }
    }

    /** A quarantined replica differs from a majority, even if it has compared nothing since its start. */
    private int differentCount() {
        int count = 0;
        for (final Replica other : others) {
            count += isDifferent(other) ? 1 : 0;
        }
        final int majority = Long.bitCount(raft.membership().incomingMask()) / 2 + 1;
        return quarantine.differentIndex() == 0 ? count : Math.max(count, majority);
    }

    private void keepPeerHashes() {
        if (peerHashes != null) {
            return;
        }
        peerHashes = new PeerHashes();
        for (final Replica other : others) {
            if (other.heardIndex != 0 && isAlike(other, other.heardVersion)) {
                peerHashes.add(other.nodeId, other.heardIndex, other.heardHash);
            }
            if (other.newestIndex != 0) {
                peerHashes.add(other.nodeId, other.newestIndex, other.newestHash);
            }
        }
        isVerdictDue = true;
    }

    /** Returns whether a peer has the same log, and computes its hashes in the same way. */
    private boolean isAlike(final Replica other, final int commandVersion) {
        return commandVersion == ownVersion && origins.isSame(other.nodeId);
    }

    private void tell(final StateHashes own, final Replica other) {
        final long index = own.newestIndex();
        if (publisher != null
                && index != 0
                && index != other.toldIndex
                && !quarantine.isOutOfService()
                && isComparable(other)
                && publisher.sendStateHash(other.nodeId, own.commandVersion(), index, own.at(index))) {
            other.toldIndex = index;
        }
    }

    private boolean isComparable(final Replica other) {
        return publisher != null && publisher.isConnected(other.nodeId);
    }

    private void compare(final StateHashes own, final Replica other) {
        final long index = other.heardIndex;
        // The first hash of the whole state is taken one cycle after its entry was applied.
        if (index == 0 || index > apply.appliedIndex() || index == own.nextIndex()) {
            return;
        }
        final long hash = own.at(index);
        if (StateHashes.areComparable(hash, other.heardHash) && isAlike(other, other.heardVersion)) {
            comparedIndex = Math.max(comparedIndex, index);
            if (hash != other.heardHash) {
                keepPeerHashes();
                onDifferent(other, index);
            } else {
                onEqual(other, index);
            }
        }
        // The newest hash may be the last one for a long time.
        other.heardIndex = other.newestIndex > index ? other.newestIndex : 0;
        other.heardHash = other.newestHash;
        other.heardVersion = ownVersion;
        compare(own, other);
    }

    private void onDifferent(final Replica other, final long index) {
        if (other.differentIndex == 0) {
            // After a restart, the other node may send a differing hash for an index at which the states were equal
            // before. The last equal index is then no longer valid.
            other.equalIndex = other.equalIndex < index ? other.equalIndex : 0;
            other.differentIndex = index;
            NodeEvents.statesDiffer(nodeId, other.nodeId, other.equalIndex, index);
        }
    }

    private void onEqual(final Replica other, final long index) {
        if (other.differentIndex != 0) {
            NodeEvents.statesEqualAgain(nodeId, other.nodeId, index);
        }
        other.differentIndex = 0;
        other.equalIndex = index;
    }

    /** Returns whether a current member has a different state. A removed node is ignored. */
    private boolean isDifferent(final Replica other) {
        return differentIndexOf(other) != 0 && raft.membership().contains(other.nodeId);
    }

    private long differentIndexOf(final Replica other) {
        return other.differentIndex != 0 ? other.differentIndex : exceptions.differentIndex(other.nodeId);
    }

    /**
     * Adds the {@link StateDifference} to a status reply: how many members have a different state, and where the earliest difference began.
     */
    public void fill(final StatusReplyEncoder reply) {
        long equalIndex = 0;
        long differentIndex = quarantine.differentIndex();
        for (final Replica other : others) {
            if (isDifferent(other) && (differentIndex == 0 || differentIndexOf(other) <= differentIndex)) {
                differentIndex = differentIndexOf(other);
                equalIndex = Math.min(other.equalIndex, differentIndex - 1);
            }
        }
        reply.differentStates(differentCount()).equalStateIndex(equalIndex).differentStateIndex(differentIndex);
    }

    @Override
    public void onPeerConnected(final int peerId) {
        quarantine.onPeerConnected(peerId);
        if (peerHashes != null) {
            peerHashes.forget(peerId);
        }
        final Replica other = other(peerId);
        if (other != null) {
            other.newestIndex = 0;
            other.toldIndex = 0;
            other.heardIndex = 0;
        } else {
            others = Arrays.copyOf(others, others.length + 1);
            others[others.length - 1] = new Replica(peerId);
        }
    }

    /**
     * Stores a received hash. Until it is compared, only the newest of the member's later hashes is kept. If each new hash replaced the
     * stored one, a node that is behind might never reach the index of a stored hash.
     */
    @Override
    public void onStateHash(final int from, final int commandVersion, final long index, final long hash) {
        final Replica other = other(from);
        if (other == null || !isComparable(other)) {
            return;
        }
        if (other.heardIndex == 0) {
            other.heardIndex = index;
            other.heardHash = hash;
            other.heardVersion = commandVersion;
        }
        if (isAlike(other, commandVersion)) {
            other.newestIndex = index;
            other.newestHash = hash;
            if (peerHashes != null) {
                peerHashes.add(from, index, hash);
                isVerdictDue = true;
            }
        }
    }

    private @Nullable Replica other(final int id) {
        for (final Replica other : others) {
            if (other.nodeId == id) {
                return other;
            }
        }
        return null;
    }
}
