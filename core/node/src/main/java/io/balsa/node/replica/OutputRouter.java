package io.balsa.node.replica;

import io.balsa.consensus.History;
import io.balsa.consensus.Rest;
import io.balsa.consensus.Role;
import io.balsa.consensus.Taken;
import io.balsa.consensus.TransferResult;
import io.balsa.network.Transport;
import io.balsa.node.replica.peers.PeerPublisher;
import io.balsa.node.replica.peers.SpareFollowers;
import io.balsa.node.replica.requests.WaitingReads;
import io.balsa.node.replica.turn.Agenda;
import io.balsa.node.replica.turn.Topic;
import io.balsa.node.snapshot.SnapshotWork;
import io.balsa.node.status.StageRecorder;
import io.balsa.node.status.StageRecorder.Stage;
import org.jspecify.annotations.Nullable;

/**
 * Executes the outputs of the core. It passes each output to the responsible part, and marks that part. The superclass sends the messages.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class OutputRouter extends PeerPublisher implements Rest.Output, History.Output {
    private final RaftStorage storage;
    private final StateWork state;
    private final WaitingReads reads;
    private final SnapshotWork snapshots;
    private final RoleChange roleChange;
    private final StageRecorder stageTimes;
    private final Agenda agenda;
    private final Election election;
    private @Nullable SpareFollowers spares;

    OutputRouter(
            final Transport transport,
            final GroupSeat seat,
            final int maxAppendBytes,
            final RaftStorage storage,
            final StateWork state,
            final WaitingReads reads,
            final SnapshotWork snapshots,
            final RoleChange roleChange,
            final Agenda agenda,
            final Election election) {
        super(
                transport,
                storage.log(),
                seat.groupId(),
                maxAppendBytes,
                seat.peers().codecs());
        this.storage = storage;
        this.state = state;
        this.reads = reads;
        this.snapshots = snapshots;
        this.roleChange = roleChange;
        this.agenda = agenda;
        this.election = election;
        stageTimes = seat.stageTimes();
    }

    void holdBackFor(final SpareFollowers followers) {
        spares = followers;
    }

    @Override
    public boolean sendVoteRequest(
            final int peerId,
            final long term,
            final boolean preVote,
            final boolean leadershipTransfer,
            final int priority,
            final long lastIndex,
            final long lastTerm,
            final long commitIndex,
            final long commitTerm) {
        return (!preVote || election.mayAsk())
                && super.sendVoteRequest(
                        peerId,
                        term,
                        preVote,
                        leadershipTransfer,
                        priority,
                        lastIndex,
                        lastTerm,
                        commitIndex,
                        commitTerm);
    }

    @Override
    public void onHardState(final long sequence, final long term, final int votedFor) {
        storage.storeHardState(sequence, term, votedFor);
    }

    @Override
    public boolean onLossMark(final long sequence, final long index) {
        storage.markLoss(sequence, index);
        agenda.onNews();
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
        if (entryCount > 0 && spares != null && spares.holds(peerId)) {
            return Taken.NOTHING;
        }
        final long taken = super.sendAppendRequest(
                peerId, term, prevIndex, prevTerm, entriesTerm, entryCount, commitIndex, readRound);
        if (spares != null && taken > 0) {
            spares.onSent(Taken.bytes(taken));
        }
        return taken;
    }

    @Override
    public boolean sendReadReply(final int peerId, final long term, final long readId, final long index) {
        if (spares != null) {
            spares.onFollowerRead();
        }
        return super.sendReadReply(peerId, term, readId, index);
    }

    @Override
    protected void onEntriesSent(final long lastIndex) {
        stageTimes.reach(Stage.SENT, lastIndex);
    }

    @Override
    public long sendSnapshotOffer(final int peerId, final long term, final long minIndex) {
        agenda.mark(Topic.SNAPSHOTS);
        return isBarred(peerId) ? 0 : snapshots.offer(peerId, term, minIndex);
    }

    @Override
    public long onCommit(final long commitIndex) {
        if (!storage.noteCommit(commitIndex)) {
            return state.commitIndex();
        }
        state.onCommit(commitIndex);
        stageTimes.reach(Stage.COMMITTED, commitIndex);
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
    public void onTransferResult(final int targetId, final TransferResult result) {
        roleChange.onTransferEnded(targetId, result);
        agenda.onNews();
    }

    @Override
    public void onRoleChange(final Role role, final long term, final int leaderId) {
        roleChange.onRoleChange(role, term, leaderId, state.commitIndex());
        agenda.onNews();
    }
}
