package io.balsa.consensus.raw;

import io.balsa.consensus.Raft;
import io.balsa.consensus.Role;
import io.balsa.consensus.membership.MembershipChange;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the output of the core, over any number of drains, for the next {@link Ready}. */
final class ReadyCollector extends Outbox {
    final CommitGroups commitGroups;
    private final Raft raft;
    private final Deliveries deliveries;
    private final Removals removals;
    private final List<ReadState> readStates = new ArrayList<>();
    private final List<byte[]> droppedReads = new ArrayList<>();
    private @Nullable SoftState softState;
    private long storedCommitIndex;
    private boolean isHardStateChanged;
    private long writeSequence;
    private long issuedSequence;

    ReadyCollector(
            final Raft raft,
            final EntryLog log,
            final Reads reads,
            final Deliveries deliveries,
            final Removals removals,
            final Journal journal,
            final long maxMessageBytes,
            final long storedCommitIndex) {
        super(journal, log, reads, maxMessageBytes);
        this.removals = removals;
        this.raft = raft;
        commitGroups = new CommitGroups(raft, ids);
        this.deliveries = deliveries;
        this.storedCommitIndex = storedCommitIndex;
    }

    void collect() {
        raft.onCompacted(log.compactedIndex(deliveries.maxAppliedIndex()));
        log.stored.forgetObsolete();
        commitGroups.update();
        raft.drain(this);
    }

    boolean hasWork() {
        return !messages.isEmpty()
                || hasWrite()
                || deliveries.hasNext()
                || !readStates.isEmpty()
                || !droppedReads.isEmpty()
                || softState != null;
    }

    /** Returns whether the next batch has a write that must be synced. */
    boolean hasWrite() {
        return writeSequence > issuedSequence;
    }

    /** Returns the sequence number of the last write in the last batch. */
    long issuedSequence() {
        return issuedSequence;
    }

    Ready issue(final long number) {
        // First, because only this step can fail.
        final List<Entry> committed = deliveries.next();
        final Ready ready = new Ready(
                number,
                take(messages),
                isHardStateChanged
                        ? new HardState(status.term(), ids.fromCore(status.votedFor()), storedCommitIndex)
                        : null,
                log.issueSnapshot(),
                log.issueEntries(),
                hasWrite(),
                committed,
                take(readStates),
                take(droppedReads),
                softState);
        isHardStateChanged = false;
        issuedSequence = writeSequence;
        softState = null;
        return ready;
    }

    private static <T> List<T> take(final List<T> list) {
        if (list.isEmpty()) {
            return List.of();
        }
        // List.copyOf would first copy these few elements into an array.
        final List<T> copy = switch (list.size()) {
            case 1 -> List.of(list.get(0));
            case 2 -> List.of(list.get(0), list.get(1));
            default -> List.copyOf(list);
        };
        list.clear();
        return copy;
    }

    /** The core takes an installed snapshot as durable. So its messages must wait for the write. */
    void onSnapshotInstalled(final Snapshot snapshot) {
        log.replaceWith(snapshot);
        deliveries.onSnapshot(snapshot);
        writeSequence = raft.holdMessages();
        journal.log("accepted a snapshot", snapshot::toString);
    }

    @Override
    public void onHardState(final long sequence, final long term, final int votedFor) {
        isHardStateChanged = true;
        writeSequence = sequence;
        if (votedFor != 0) {
            journal.log("voted", () -> "candidateId=" + ids.nameOf(votedFor));
        }
    }

    @Override
    public void onTermStart(final long index, final long term) {
        removals.onTermStart(index);
        log.add(Entry.of(index, term, Entry.NO_BYTES));
    }

    @Override
    public void onLeaveJoint(final long index, final long term) {
        log.add(Entry.of(index, term, ConfChange.of(MembershipChange.leaveJoint())));
    }

    @Override
    public void onAppend(final long sequence, final long firstIndex, final long lastIndex) {
        writeSequence = sequence;
    }

    /** The stored commit index serves as the mark. */
    @Override
    public boolean onMembershipMark(final long sequence, final long index, final long term) {
        storeCommit(index);
        writeSequence = sequence;
        return true;
    }

    @Override
    public long onCommit(final long commitIndex) {
        storeCommit(Math.min(commitIndex, status.persistedIndex()));
        deliveries.onCommit(commitIndex);
        return commitIndex;
    }

    private void storeCommit(final long index) {
        if (index > storedCommitIndex) {
            storedCommitIndex = index;
            isHardStateChanged = true;
        }
    }

    @Override
    public void onReadReady(final long readId, final long index) {
        reads.endOwn(readId, context -> readStates.add(new ReadState(index, context)));
    }

    @Override
    public void onReadRefused(final long readId) {
        reads.endOwn(readId, droppedReads::add);
    }

    @Override
    public void onTransferEnded(final int targetId, final boolean succeeded) {
        journal.log("a transfer has ended", () -> "targetId=" + ids.nameOf(targetId) + ", succeeded=" + succeeded);
    }

    @Override
    public void onRoleChange(final Role role, final long term, final int leaderId) {
        softState = new SoftState(role, ids.fromCore(leaderId));
        journal.log("the role or the leader has changed", () -> "role=" + role);
        offers.clear();
        reads.trimForwarded(status);
    }
}
