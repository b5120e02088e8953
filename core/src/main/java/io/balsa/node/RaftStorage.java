package io.balsa.node;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.TermStart;
import io.balsa.log.LogOrigin;
import io.balsa.log.LogStore;
import io.balsa.log.LogSyncAgent;
import io.balsa.node.replica.peers.TermStamps;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Stores the data of the consensus core: term and vote, the entries that the core creates itself, and the record that this node has lost
 * acknowledged entries. {@link DiskWork} starts the requested syncs, and reports their end to the core.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class RaftStorage {
    private static final UnsafeBuffer EMPTY = new UnsafeBuffer(0, 0);

    private final UnsafeBuffer termStart = new UnsafeBuffer(new byte[TermStart.LENGTH]);
    private final NodeRecovery recovery;
    private final LogStore log;
    private final LogOrigin origin;
    private final TermStamps stamps;
    private final LogSyncAgent sync;

    RaftStorage(final NodeRecovery recovery, final LogOrigin origin, final TermStamps stamps, final LogSyncAgent sync) {
        this.recovery = recovery;
        log = recovery.log();
        this.origin = origin;
        this.stamps = stamps;
        this.sync = sync;
    }

    LogStore log() {
        return log;
    }

    /** Stores term and vote, and requests their sync. */
    void storeHardState(final long sequence, final long term, final int votedFor) {
        recovery.hardState().store(term, votedFor);
        sync.request(sequence);
    }

    /**
     * Appends the first entry of a term. If the log has no origin (its random id) yet, this entry normally contains a new one. An entry
     * without the origin contains random numbers, which {@code TermStamps} uses to detect two leaders in one term.
     */
    void appendTermStart(final long index, final long term) {
        // If this log has no room, leave out the origin. The other nodes may have full disks too, and would then reject
        // an entry with an origin. OriginSearch writes the origin later.
        final boolean hasRoom = origin.get().isKnown() || log.canTake(EntryFrame.alignedLength(TermStart.LENGTH));
        final int originLength = hasRoom ? origin.onTermStart(index, term, termStart) : 0;
        final int length = originLength > 0 ? originLength : stamps.write(index, termStart);
        log.append(index, term, EntryType.NO_OP, termStart, 0, length);
    }

    /** Appends the entry that ends a joint membership. */
    void appendLeaveJoint(final long index, final long term) {
        log.append(index, term, EntryType.MEMBERSHIP, EMPTY, 0, 0);
    }

    /** Requests a sync of all entries that were appended. */
    void requestSync(final long sequence) {
        sync.request(sequence);
    }

    /**
     * Makes the log's origin (its random id) final when the entry that contains it is committed. This must happen before the node applies
     * later entries and answers their clients.
     */
    void noteCommit(final long commitIndex) {
        origin.onCommit(commitIndex);
    }

    /** See {@link NodeRecovery#noteLoss}. */
    void noteLoss(final long index) {
        recovery.noteLoss(index);
    }

    /** See {@link NodeRecovery#noteVoting}. */
    void noteVoting(final boolean mayVote) {
        recovery.noteVoting(mayVote);
    }
}
