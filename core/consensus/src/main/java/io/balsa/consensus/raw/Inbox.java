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
    private final Deliveries deliveries;
    private final ReadyCollector output;
    private final Aliases ids;
    private boolean isSnapshotRequested;
    private long leaderlessTicks;

    Inbox(
            final Raft raft,
            final EntryLog log,
            final ChangeReports changes,
            final Reads reads,
            final Deliveries deliveries,
            final ReadyCollector output) {
        this.raft = raft;
        this.log = log;
        this.changes = changes;
        this.reads = reads;
        this.deliveries = deliveries;
        this.output = output;
        ids = output.ids;
    }

    /** Returns the index of the new entry, or a {@link Refusal}. */
    long propose(final Entry proposal) {
        final ConfChange change = proposal.confChange();
        final long index = change == null
                ? raft.propose(1, proposal.sizeBytes())
                : raft.proposeMembership(ids.toCore(change.change()), proposal.sizeBytes());
        if (index > 0) {
            log.add(new Entry(index, raft.term(), proposal.data(), proposal.context(), change));
        } else if (index == Refusal.TERM_STARTING) {
            output.collect();
            return propose(proposal);
        }
        return index;
    }

    /**
     * A snapshot replaces the whole stored log, so it must contain each entry that this node has acknowledged. The log therefore stops
     * growing until the snapshot arrives. But it first takes an entry of the current term: older entries might never be committed.
     */
    void requestSnapshot() {
        awaitSnapshot(true);
        leaderlessTicks = 0;
        raft.requestSnapshot();
    }

    private void awaitSnapshot(final boolean awaits) {
        isSnapshotRequested = awaits;
        deliveries.pause(awaits);
    }

    boolean isSnapshotRequested() {
        return isSnapshotRequested;
    }

    /**
     * Lets a node with a request campaign if it has no leader for long: it may be the only one with all committed entries. But it may also
     * just be cut off. So it gives up the request only when it has won, or must apply a change of the members before it can campaign.
     */
    void tick() {
        if (!isSnapshotRequested) {
            return;
        }
        final boolean wasOverdue = isOverdue();
        leaderlessTicks = raft.leaderId() == 0 ? leaderlessTicks + 1 : 0;
        final boolean mustApplyChange = raft.status().commitIndexForLeader() < raft.commitIndex();
        if (raft.isLeader() || (isOverdue() && mustApplyChange)) {
            awaitSnapshot(false);
            raft.cancelSnapshotRequest();
            output.journal.log("gave up the request for a snapshot", () -> "role=" + raft.role());
        } else if (isOverdue()) {
            raft.cancelSnapshotRequest();
        } else if (wasOverdue) {
            raft.requestSnapshot();
        }
    }

    private boolean isOverdue() {
        return leaderlessTicks > 2L * raft.status().config().maxElectionTicks();
    }

    /** See {@link RawNode#step}. */
    boolean step(final Message m) {
        final int from = ids.toCore(m.fromId());
        boolean isAccepted = true;
        switch (m.type()) {
            case APPEND -> onAppend(from, m);
            case APPEND_RESPONSE -> onAppendResponse(from, m);
            case VOTE, PRE_VOTE -> {
                final boolean isTransfer = Arrays.equals(m.context(), Outbox.TRANSFER_CONTEXT);
                raft.onVoteRequest(
                        from,
                        m.term(),
                        m.type() == MessageType.PRE_VOTE,
                        isTransfer,
                        m.priority(),
                        m.index(),
                        m.logTerm());
                raft.onCommitTold(m.commit(), m.commitTerm());
            }
            case VOTE_RESPONSE, PRE_VOTE_RESPONSE -> {
                raft.onVoteReply(from, m.term(), m.type() == MessageType.PRE_VOTE_RESPONSE, !m.reject());
                raft.onCommitTold(m.commit(), m.commitTerm());
            }
            case SNAPSHOT -> onSnapshot(from, m, Objects.requireNonNull(m.snapshot()));
            case HEARTBEAT -> {
                raft.onHeartbeat(from, m.term(), m.commit(), 0);
                reads.onHeartbeat(m.term(), m.context());
            }
            case HEARTBEAT_RESPONSE -> {
                raft.onHeartbeatReply(from, m.term(), roundOf(m));
                raft.onFollowerCommit(from, m.term(), m.commit());
            }
            case TIMEOUT_NOW -> raft.onTimeoutNow(from, m.term());
            case READ_INDEX_RESPONSE ->
                raft.onReadReply(
                        from, m.term(), reads.readIdOf(m.entries().get(0).data()), m.index());
            case READ_INDEX -> isAccepted = onReadIndex(from, m);
            case PROPOSE ->
                isAccepted = raft.membership().contains(from)
                        && m.entries().stream().allMatch(proposal -> propose(proposal) > 0);
            case TRANSFER_LEADER ->
                isAccepted = (m.term() == 0 || m.term() == raft.term()) && raft.transferLeadership(from) == 0;
        }
        return isAccepted;
    }

    private long roundOf(final Message m) {
        return Math.max(0, reads.roundOf(m.context()));
    }

    private void onAppend(final int from, final Message m) {
        reads.onAppend(m.term(), m.context());
        final EntrySlice entries = EntrySlice.of(m.entries());
        if (!isSnapshotRequested || raft.status().lastTerm() != m.term() || entries.isEmpty()) {
            append(from, m, entries);
        } else if (m.index() < raft.lastIndex()) {
            append(from, m, entries.subList(0, (int) Math.min(entries.size(), raft.lastIndex() - m.index())));
        } else {
            raft.onAppendWithoutRoom(from, m.term(), m.index(), m.logTerm(), m.commit(), 0);
        }
    }

    /** The other libraries mix terms in one message, but the core takes the entries of one term at a time. */
    private void append(final int from, final Message m, final EntrySlice entries) {
        long prevTerm = m.logTerm();
        int start = 0;
        do {
            final long term = entries.isEmpty() ? 0 : entries.get(start).term();
            int end = start;
            while (end < entries.size() && entries.get(end).term() == term) {
                end++;
            }
            final long firstIndex =
                    raft.onAppendRequest(from, m.term(), m.index() + start, prevTerm, term, end - start, m.commit(), 0);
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
        final long commitIndex = raft.commitIndex();
        long uncommittedBytes = 0;
        for (final Entry entry : entries) {
            uncommittedBytes += entry.index() > commitIndex ? entry.proposedBytes() : 0;
            changes.onEntry(entry);
        }
        raft.onEntryBytes(entries.getFirst().index(), entries.getLast().index(), uncommittedBytes);
    }

    private void onAppendResponse(final int from, final Message m) {
        if (m.requestSnapshot() > 0) {
            // raft-rs also answers heartbeats with this request, and a paused leader waits for such an answer.
            // Without a snapshot, the leader must stay paused: each append would cause the next request.
            if (raft.isLeader()
                    && m.term() == raft.term()
                    && raft.membership().contains(from)
                    && output.offers.hasNext(
                            from, Math.max(m.requestSnapshot(), raft.status().baseIndex()))) {
                raft.onHeartbeatReply(from, m.term(), 0);
            }
            raft.onSnapshotRequest(from, m.term(), m.requestSnapshot());
        } else {
            raft.onAppendReply(from, m.term(), m.reject(), m.index(), m.rejectHint(), m.logTerm(), roundOf(m));
        }
        raft.onFollowerCommit(from, m.term(), m.commit());
    }

    private void onSnapshot(final int from, final Message m, final Snapshot snapshot) {
        if (isSnapshotRequested
                && snapshot.index() < raft.lastIndex()
                && (snapshot.index() <= raft.commitIndex() || hasEntry(snapshot.index(), snapshot.term()))) {
            return;
        }
        if (raft.onSnapshotOffer(from, m.term(), snapshot.index(), snapshot.term()) == SnapshotVerdict.WANTED
                && raft.installSnapshot(snapshot.index(), snapshot.term(), ids.toCore(snapshot.membership()))) {
            awaitSnapshot(false);
            output.onSnapshotInstalled(snapshot);
        }
    }

    private boolean onReadIndex(final int from, final Message m) {
        if (!raft.isLeader() || m.fromId() == m.toId() || !raft.membership().contains(from)) {
            return false;
        }
        final long readId = reads.addForwarded(from, m.entries().get(0).data());
        if (readId != 0) {
            raft.onReadRequest(from, raft.term(), readId, false);
        }
        return readId != 0;
    }
}
