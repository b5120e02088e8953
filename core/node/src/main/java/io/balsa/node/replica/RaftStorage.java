package io.balsa.node.replica;

import io.balsa.codec.EntryFrame;
import io.balsa.codec.EntryType;
import io.balsa.codec.TermStart;
import io.balsa.log.LogStore;
import io.balsa.log.ReplicaLog;
import io.balsa.log.directory.LogOrigin;
import io.balsa.log.state.ReplicaState;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.peers.TermStamps;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Stores the data of the consensus core: term and vote, the entries that the core creates itself, and the marks. No method waits for
 * the disk. {@code DiskWork} starts the requested syncs, and reports their end to the core.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class RaftStorage {
    private static final UnsafeBuffer EMPTY = new UnsafeBuffer(0, 0);

    private final int nodeId;
    private final ReplicaState state;
    private final ReplicaLog log;
    private final LogOrigin origin;
    private final TermStamps stamps;

    /** The newest loss mark, which may not be written yet. */
    private long lostIndex;

    RaftStorage(
            final int nodeId,
            final ReplicaState state,
            final ReplicaLog log,
            final LogOrigin origin,
            final TermStamps stamps) {
        this.nodeId = nodeId;
        this.state = state;
        this.log = log;
        this.origin = origin;
        this.stamps = stamps;
        lostIndex = state.mustCatchUpTo();
    }

    LogStore log() {
        return log;
    }

    /** Stores term and vote, and requests their sync. */
    void storeHardState(final long sequence, final long term, final int votedFor) {
        state.store(term, votedFor);
        log.requestSync(sequence);
    }

    /**
     * Appends the first entry of a term. If the log has no origin (its random id) yet, this entry normally contains a new one. An entry
     * without the origin contains random numbers, which {@code TermStamps} uses to detect two leaders in one term.
     */
    void appendTermStart(final long index, final long term) {
        final UnsafeBuffer termStart = new UnsafeBuffer(new byte[TermStart.LENGTH]);
        // If this log has no room, leave out the origin. The other nodes may have full disks too, and would then reject
        // an entry with an origin. OriginSearch writes the origin later.
        final boolean hasRoom = origin.get().isKnown() || log.canTake(EntryFrame.alignedLength(TermStart.LENGTH));
        final int originLength = hasRoom ? origin.onTermStart(index, term, termStart) : 0;
        final int length = originLength > 0 ? originLength : stamps.write(index, termStart);
        log.append(index, term, EntryType.NO_OP, termStart, 0, length);
        stamps.onOwnTermStart(index, originLength == 0 && length > 0);
    }

    /** Appends the entry that ends a joint membership. */
    void appendLeaveJoint(final long index, final long term) {
        log.append(index, term, EntryType.MEMBERSHIP, EMPTY, 0, 0);
    }

    /** Requests a sync of all entries that were appended. */
    void requestSync(final long sequence) {
        log.requestSync(sequence);
    }

    /**
     * Makes the log's origin (its random id) final when the entry that contains it is committed. Returns whether its write has
     * ended. Until then, the node must not apply later entries and answer their clients.
     */
    boolean noteCommit(final long commitIndex) {
        origin.onCommit(commitIndex);
        return !origin.isWriting();
    }

    /** See {@link io.balsa.consensus.RaftOutput#onLossMark}. */
    void markLoss(final long sequence, final long index) {
        if (index == 0) {
            NodeEvents.caughtUp(nodeId, lostIndex);
        } else if (lostIndex == 0) {
            NodeEvents.entriesLost(nodeId, log.lastIndex(), index);
        }
        final long marked = index == 0 ? 0 : Math.max(lostIndex, index);
        lostIndex = marked;
        log.writeMark(() -> state.writeLoss(marked));
        log.requestSync(sequence);
    }

    /** See {@link io.balsa.consensus.RaftOutput#onMembershipMark}. */
    boolean markMembership(final long sequence, final long index, final long term) {
        if (index <= state.membershipIndex()) {
            return false;
        }
        log.writeMark(() -> state.writeMembership(index, term));
        log.requestSync(sequence);
        return true;
    }
}
