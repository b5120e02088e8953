package io.balsa.node.replica;

import io.balsa.apply.ApplyAgent;
import io.balsa.consensus.Rest;
import io.balsa.consensus.Role;
import io.balsa.consensus.Taken;
import io.balsa.network.Transport;
import io.balsa.node.CommandStage;
import io.balsa.node.replica.peers.PeerPublisher;
import io.balsa.node.replica.peers.SpareFollowers;
import io.balsa.node.replica.requests.WaitingReads;
import io.balsa.node.settings.PartSettings;
import io.balsa.node.snapshot.SnapshotWork;
import io.balsa.node.status.StageRecorder;

/**
 * Executes the outputs of the core. It passes each output to the responsible part and makes no decisions. The superclass sends the messages.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class OutputRouter extends PeerPublisher implements Rest.Output {
    private final RaftStorage storage;
    private final ApplyAgent apply;
    private final WaitingReads reads;
    private final SnapshotWork snapshots;
    private final RoleChange roleChange;
    private final StageRecorder stageTimes;
    private final SpareFollowers spares;
    private long committedIndex;

    OutputRouter(
            final Transport transport,
            final ReplicaParts parts,
            final RaftStorage storage,
            final WaitingReads reads,
            final RoleChange roleChange,
            final StageRecorder stageTimes,
            final SpareFollowers spares) {
        super(transport, storage.log(), parts.groupId(), PartSettings.maxAppendBytes(parts.config()), parts.codecs());
        this.storage = storage;
        apply = parts.apply();
        this.reads = reads;
        snapshots = parts.snapshots();
        this.roleChange = roleChange;
        this.stageTimes = stageTimes;
        this.spares = spares;
    }

    @Override
    public void onHardState(final long sequence, final long term, final int votedFor) {
        storage.storeHardState(sequence, term, votedFor);
    }

    @Override
    public boolean onLossMark(final long sequence, final long index) {
        storage.markLoss(sequence, index);
        return true;
    }

    @Override
    public boolean onMembershipMark(final long sequence, final long index, final long term) {
        return storage.markMembership(sequence, index, term);
    }

    @Override
    public void onTermStart(final long index, final long term) {
        storage.appendTermStart(index, term);
    }

    @Override
    public void onLeaveJoint(final long index, final long term) {
        storage.appendLeaveJoint(index, term);
    }

    @Override
    public void onAppend(final long sequence, final long firstIndex, final long lastIndex) {
        storage.requestSync(sequence);
    }

    @Override
    public long sendAppendRequest(
            final int peerId,
            final long term,
            final long prevIndex,
            final long prevTerm,
            final long entriesTerm,
            final int entryCount,
            final long commitIndex,
            final long readRound) {
        if (entryCount > 0 && spares.holds(peerId)) {
            return Taken.NOTHING;
        }
        final long taken = super.sendAppendRequest(
                peerId, term, prevIndex, prevTerm, entriesTerm, entryCount, commitIndex, readRound);
        spares.onSent(taken > 0 ? Taken.bytes(taken) : 0);
        return taken;
    }

    @Override
    public boolean sendReadReply(final int peerId, final long term, final long readId, final long index) {
        spares.onFollowerRead();
        return super.sendReadReply(peerId, term, readId, index);
    }

    @Override
    protected void onEntriesSent(final long lastIndex) {
        stageTimes.reach(CommandStage.SENT, lastIndex);
    }

    @Override
    public long sendSnapshotOffer(final int peerId, final long term, final long minIndex) {
        return snapshots.offer(peerId, term, minIndex);
    }

    @Override
    public long onCommit(final long commitIndex) {
        if (!storage.noteCommit(commitIndex)) {
            return committedIndex;
        }
        committedIndex = commitIndex;
        apply.onCommit(commitIndex);
        stageTimes.reach(CommandStage.COMMITTED, commitIndex);
        return commitIndex;
    }

    @Override
    public void onReadReady(final long readId, final long index) {
        reads.onReady(readId, index);
    }

    @Override
    public void onReadRefused(final long readId) {
        reads.onRefused(readId);
    }

    @Override
    public void onTransferEnded(final int targetId, final boolean succeeded) {
        roleChange.onTransferEnded(targetId, succeeded);
    }

    @Override
    public void onRoleChange(final Role role, final long term, final int leaderId) {
        roleChange.onRoleChange(role, term, leaderId, committedIndex);
    }
}
