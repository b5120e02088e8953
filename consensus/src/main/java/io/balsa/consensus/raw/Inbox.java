package io.balsa.consensus.raw;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.Refusal;
import io.balsa.consensus.SnapshotVerdict;
import java.util.Arrays;
import java.util.Objects;

/** Passes proposals and checked messages to the core, and keeps their payloads. */
final class Inbox {
    private final Raft raft;
    private final EntryLog log;
    private final ChangeReports changes;
    private final Reads reads;
    private final ReadyCollector output;

    Inbox(
            final Raft raft,
            final EntryLog log,
            final ChangeReports changes,
            final Reads reads,
            final ReadyCollector output) {
        this.raft = raft;
        this.log = log;
        this.changes = changes;
        this.reads = reads;
        this.output = output;
    }

    /** Returns the index of the new entry, or a {@link Refusal}. */
    long propose(final Entry proposal) {
        final ConfChange change = proposal.confChange();
        final long index = change == null
                ? raft.propose(1, proposal.sizeBytes())
                : raft.proposeMembership(change.change(), proposal.sizeBytes());
        if (index > 0) {
            log.add(new Entry(index, raft.term(), proposal.data(), proposal.context(), change));
        } else if (index == Refusal.TERM_STARTING) {
            output.collect();
            return propose(proposal);
        }
        return index;
    }

    /** See {@link RawNode#step}. */
    boolean step(final Message m) {
        boolean isAccepted = true;
        switch (m.type()) {
            case APPEND -> onAppend(m);
            case APPEND_RESPONSE -> onAppendResponse(m);
            case VOTE, PRE_VOTE -> {
                final boolean isTransfer = Arrays.equals(m.context(), Outbox.TRANSFER_CONTEXT);
                raft.onVoteRequest(
                        m.from(),
                        m.term(),
                        m.type() == MessageType.PRE_VOTE,
                        isTransfer,
                        m.priority(),
                        m.index(),
                        m.logTerm());
                raft.onCommitTold(m.commit(), m.commitTerm());
            }
            case VOTE_RESPONSE, PRE_VOTE_RESPONSE -> {
                raft.onVoteReply(m.from(), m.term(), m.type() == MessageType.PRE_VOTE_RESPONSE, !m.reject());
                raft.onCommitTold(m.commit(), m.commitTerm());
            }
            case SNAPSHOT -> onSnapshot(m, Objects.requireNonNull(m.snapshot()));
            case HEARTBEAT -> {
                raft.onHeartbeat(m.from(), m.term(), m.commit(), 0);
                reads.onHeartbeat(m.term(), m.context());
            }
            case HEARTBEAT_RESPONSE ->
                raft.onHeartbeatReply(m.from(), m.term(), Math.max(0, reads.roundOf(m.context())));
            case TIMEOUT_NOW -> raft.onTimeoutNow(m.from(), m.term());
            case READ_INDEX_RESPONSE ->
                raft.onReadReply(
                        m.from(), m.term(), reads.readIdOf(m.entries().get(0).data()), m.index());
            case READ_INDEX -> isAccepted = onReadIndex(m);
            case PROPOSE ->
                isAccepted = raft.membership().contains(m.from())
                        && m.entries().stream().allMatch(proposal -> propose(proposal) > 0);
            case TRANSFER_LEADER ->
                isAccepted = (m.term() == 0 || m.term() == raft.term()) && raft.transferLeadership(m.from()) == 0;
        }
        return isAccepted;
    }

    /** The other libraries mix terms in one message, but the core takes the entries of one term at a time. */
    private void onAppend(final Message m) {
        final EntrySlice entries = EntrySlice.of(m.entries());
        long prevTerm = m.logTerm();
        int start = 0;
        do {
            final long term = entries.isEmpty() ? 0 : entries.get(start).term();
            int end = start;
            while (end < entries.size() && entries.get(end).term() == term) {
                end++;
            }
            final long firstIndex = raft.onAppendRequest(
                    m.from(), m.term(), m.index() + start, prevTerm, term, end - start, m.commit(), 0);
            if (firstIndex != 0) {
                store(entries.subList((int) (firstIndex - m.index() - 1), end));
            }
            prevTerm = term;
            start = end;
            // After a rejection, stop. The leader would not recognize the rejection of a later part.
        } while (start < entries.size() && hasEntry(m.index() + start, prevTerm));
    }

    private boolean hasEntry(final long index, final long term) {
        final RaftStatus status = raft.status();
        return index >= status.baseIndex() && index <= status.lastIndex() && status.termAt(index) == term;
    }

    private void store(final EntrySlice entries) {
        log.put(entries);
        for (final Entry entry : entries) {
            changes.onEntry(entry);
        }
    }

    private void onAppendResponse(final Message m) {
        if (m.requestSnapshot() > 0) {
            // raft-rs also answers heartbeats with this request, and a paused leader waits for such an answer.
            // Without a snapshot, the leader must stay paused: each append would cause the next request.
            if (raft.isLeader()
                    && log.snapshot(Math.max(m.requestSnapshot(), raft.status().baseIndex())) != null) {
                raft.onHeartbeatReply(m.from(), m.term(), 0);
            }
            raft.onSnapshotRequest(m.from(), m.term(), m.requestSnapshot());
        } else {
            raft.onAppendReply(m.from(), m.term(), m.reject(), m.index(), m.rejectHint(), m.logTerm(), 0);
        }
    }

    private void onSnapshot(final Message m, final Snapshot snapshot) {
        if (raft.onSnapshotOffer(m.from(), m.term(), snapshot.index(), snapshot.term()) == SnapshotVerdict.WANTED
                && raft.installSnapshot(snapshot.index(), snapshot.term(), snapshot.membership())) {
            output.onSnapshotInstalled(snapshot);
        }
    }

    private boolean onReadIndex(final Message m) {
        if (!raft.isLeader() || m.from() == m.to() || !raft.membership().contains(m.from())) {
            return false;
        }
        final long readId = reads.addForwarded(m.from(), m.entries().get(0).data());
        if (readId != 0) {
            raft.onReadRequest(m.from(), raft.term(), readId, false);
        }
        return readId != 0;
    }
}
