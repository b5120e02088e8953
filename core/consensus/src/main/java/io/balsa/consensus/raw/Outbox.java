package io.balsa.consensus.raw;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.balsa.consensus.RaftOutput;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.Role;
import io.balsa.consensus.Taken;
import io.balsa.consensus.progress.Progress;
import java.util.ArrayList;
import java.util.List;

/** The half of the core's output that becomes {@link Message}s. */
abstract class Outbox implements RaftOutput {
    /** The context with which raft-rs and etcd mark the vote request of a transfer. */
    static final byte[] TRANSFER_CONTEXT = "CampaignTransfer".getBytes(US_ASCII);

    final RaftStatus status;
    final EntryLog log;
    final Reads reads;
    final Aliases ids;
    final Journal journal;
    final SnapshotOffers offers;
    final List<Message> messages = new ArrayList<>();
    private final long maxMessageBytes;

    Outbox(final Journal journal, final EntryLog log, final Reads reads, final long maxMessageBytes) {
        this.journal = journal;
        this.log = log;
        this.reads = reads;
        this.maxMessageBytes = maxMessageBytes;
        status = journal.status();
        ids = journal.ids();
        offers = new SnapshotOffers(status, log, ids);
    }

    private Message.Builder message(final MessageType type, final int peerId, final long term) {
        return Message.builder(type).from(ids.ownId()).to(ids.fromCore(peerId)).term(term);
    }

    private Message.Builder answer(final MessageType type, final int peerId, final long term) {
        return message(type, peerId, term).commit(status.commitIndexForLeader());
    }

    private boolean send(final Message.Builder message) {
        return messages.add(message.build());
    }

    void forward(final Entry proposal) {
        send(message(MessageType.PROPOSE, status.leaderId(), 0).entries(List.of(proposal)));
    }

    void forwardTransfer(final long targetId) {
        send(message(MessageType.TRANSFER_LEADER, status.leaderId(), status.term())
                .from(targetId));
    }

    /** A leader that has removed itself waits for the commit index of this node; see {@link Removals}. */
    void reportCommitToRemovedLeader() {
        final int leaderId = status.leaderId();
        if (status.role() == Role.FOLLOWER && !status.membership().isVoter(leaderId) && status.isHardStateDurable()) {
            send(answer(MessageType.HEARTBEAT_RESPONSE, leaderId, status.term()));
        }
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
        return send(message(preVote ? MessageType.PRE_VOTE : MessageType.VOTE, peerId, term)
                .index(lastIndex)
                .logTerm(lastTerm)
                .commit(commitIndex)
                .commitTerm(commitTerm)
                // raft-rs also compares priorities in a transfer.
                .priority(leadershipTransfer ? Integer.MAX_VALUE : priority)
                .context(leadershipTransfer ? TRANSFER_CONTEXT : Entry.NO_BYTES));
    }

    @Override
    public boolean sendVoteReply(
            final int peerId,
            final long term,
            final boolean preVote,
            final boolean granted,
            final long commitIndex,
            final long commitTerm) {
        return send(message(preVote ? MessageType.PRE_VOTE_RESPONSE : MessageType.VOTE_RESPONSE, peerId, term)
                .reject(!granted)
                .commit(commitIndex)
                .commitTerm(commitTerm));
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
        final long maxBytes = Math.min(maxMessageBytes, status.config().maxInflightBytes());
        final List<Entry> entries = entryCount == 0
                ? EntrySlice.EMPTY
                : log.read(ids.fromCore(peerId), prevIndex + 1, prevIndex + entryCount, maxBytes);
        if (entries.isEmpty() && entryCount > 0) {
            return Taken.NOTHING;
        }
        final boolean isInDoubt = readRound > 0 && progressOf(peerId).doubtRound() != 0;
        send(message(MessageType.APPEND, peerId, term)
                .index(prevIndex)
                .logTerm(prevTerm)
                .entries(entries)
                .commit(commitIndex)
                .context(isInDoubt ? reads.roundContext(readRound) : Entry.NO_BYTES));
        if (readRound > 0) {
            sendRound(peerId, term, readRound);
        }
        return Taken.of(entries.size(), EntryLog.sizeOf(entries));
    }

    private Progress progressOf(final int peerId) {
        return status.progressAt(status.membership().slotOf(peerId));
    }

    /** The core lets an append carry a new read round, and then omits the heartbeat. Here, only a heartbeat confirms reads. */
    private void sendRound(final int peerId, final long term, final long readRound) {
        final Progress progress = progressOf(peerId);
        if (progress.needsHeartbeat(readRound) && !progress.needsHeartbeat(0)) {
            sendHeartbeat(peerId, term, 0, readRound);
        }
    }

    @Override
    public boolean sendAppendReply(
            final int peerId,
            final long term,
            final boolean rejected,
            final long index,
            final long hintIndex,
            final long hintTerm,
            final long readRound) {
        return send(answer(MessageType.APPEND_RESPONSE, peerId, term)
                .reject(rejected)
                .index(index)
                .rejectHint(hintIndex)
                .logTerm(hintTerm)
                .context(rejected ? reads.rejectionContext(term) : Entry.NO_BYTES));
    }

    @Override
    public boolean sendHeartbeat(final int peerId, final long term, final long commitIndex, final long readRound) {
        return send(message(MessageType.HEARTBEAT, peerId, term)
                .commit(commitIndex)
                .context(reads.roundContext(readRound)));
    }

    @Override
    public boolean sendHeartbeatReply(final int peerId, final long term, final long readRound) {
        reads.endHeartbeats(context ->
                send(answer(MessageType.HEARTBEAT_RESPONSE, peerId, term).context(context)));
        return true;
    }

    @Override
    public boolean sendTimeoutNow(final int peerId, final long term) {
        return send(message(MessageType.TIMEOUT_NOW, peerId, term));
    }

    @Override
    public long sendSnapshotOffer(final int peerId, final long term, final long minIndex) {
        final Snapshot snapshot = offers.next(peerId, minIndex);
        if (snapshot == null) {
            return 0;
        }
        send(message(MessageType.SNAPSHOT, peerId, term).snapshot(snapshot));
        journal.log("sent a snapshot", () -> "peerId=" + ids.nameOf(peerId) + ", " + snapshot);
        return snapshot.index();
    }

    /** Asks for a snapshot with the whole log of this node, once that log has stopped growing; see {@link Inbox#requestSnapshot}. */
    @Override
    public boolean sendSnapshotRequest(final int peerId, final long term, final long minIndex) {
        return status.lastTerm() == term
                && send(answer(MessageType.APPEND_RESPONSE, peerId, term)
                        .reject(true)
                        .index(status.lastIndex())
                        .rejectHint(status.lastIndex())
                        .logTerm(term)
                        .requestSnapshot(status.lastIndex()));
    }

    @Override
    public boolean sendReadRequest(final int peerId, final long term, final long readId, final boolean unanimous) {
        return send(message(MessageType.READ_INDEX, peerId, 0)
                .entries(List.of(Entry.of(0, 0, reads.requestContext(readId)))));
    }

    @Override
    public boolean sendReadReply(final int peerId, final long term, final long readId, final long index) {
        reads.endForwarded(
                peerId,
                readId,
                context -> send(message(MessageType.READ_INDEX_RESPONSE, peerId, term)
                        .index(index)
                        .entries(List.of(Entry.of(0, 0, context)))));
        return true;
    }
}
