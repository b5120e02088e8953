package io.balsa.node.replica.requests;

import io.balsa.apply.ApplyAgent;
import io.balsa.apply.OwnedState;
import io.balsa.consensus.Raft;
import io.balsa.log.LogStore;
import io.balsa.node.events.NodeEvents;
import io.balsa.node.replica.turn.Agenda;
import io.balsa.node.replica.turn.Topic;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Asks the log and the state machine of a leader for room, and remembers what did not fit. Health checks and hand-overs read the result.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class WriteRoom {
    private final int nodeId;
    private final Raft raft;
    private final LogStore log;
    private final ApplyAgent apply;
    private final Agenda agenda;
    private final UnappliedBytes unapplied = new UnappliedBytes();

    private boolean diskFull;
    /** Length of the longest entry that did not fit into the log since the disk became full. */
    private int missedBytes;
    /** Whether the state machine has rejected a command while its disk was full, and that disk is still full. */
    private boolean stateFull;
    /** A copy of the first command that the state machine has rejected since it last accepted one, or null. Probes read it. */
    private volatile @Nullable UnsafeBuffer rejected;

    WriteRoom(final int nodeId, final Raft raft, final LogStore log, final ApplyAgent apply, final Agenda agenda) {
        this.nodeId = nodeId;
        this.raft = raft;
        this.log = log;
        this.apply = apply;
        this.agenda = agenda;
    }

    void beginTurn() {
        final OwnedState state = stateFull ? apply.tryState() : null;
        if (state != null) {
            stateFull = state.isDiskFull();
        }
    }

    /** Asks the log for room for an entry. If not, the disk counts as full until there is room. */
    boolean tryFitLog(final int frameBytes) {
        final boolean isRefused = !log.canTake(frameBytes);
        if (isRefused) {
            agenda.mark(Topic.HEALTH);
            missedBytes = Math.max(missedBytes, frameBytes);
        }
        // The disk counts as full until the longest rejected entry fits, even if the current entry fits.
        final boolean full = isRefused || (diskFull && !log.canTake(missedBytes));
        if (full != diskFull) {
            diskFull = full;
            if (full) {
                NodeEvents.diskFull(nodeId, log.whyNoRoom());
            } else {
                missedBytes = 0;
                NodeEvents.roomAgain(nodeId);
            }
        }
        return !isRefused;
    }

    /** Asks the state machine for room for a command, behind those that it has not applied yet. Remembers a command that it rejects. */
    boolean tryFitState(final OwnedState state, final DirectBuffer buffer, final int offset, final int length) {
        final boolean isRejected =
                !state.canTake(buffer, offset, length, unapplied.sum(apply.appliedIndex(), log.lastIndex()));
        if (isRejected != isLastRejected() && state.rights().machine() == null) {
            rejected = isRejected ? copyOf(buffer, offset, length) : null;
        }
        if (isRejected) {
            stateFull = state.isDiskFull();
            agenda.mark(Topic.HEALTH);
        }
        return !isRejected;
    }

    private static UnsafeBuffer copyOf(final DirectBuffer buffer, final int offset, final int length) {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, buffer, offset, length);
        return copy;
    }

    /** Counts the command at the end of the log. */
    void onAppended(final int length) {
        unapplied.add(log.lastIndex(), length);
    }

    /** Returns whether the state machine had no room for the last command. Any thread may call this. */
    public boolean isLastRejected() {
        return rejected != null;
    }

    /** Asks the state machine again about the rejected command. Room can come back without a command, and the alert must end then. */
    public void reviewRejection() {
        final UnsafeBuffer command = rejected;
        final OwnedState state = command == null ? null : apply.tryState();
        if (command != null && state != null && !(raft.isLeader() && state.lacksRoomFor(command))) {
            rejected = null;
        }
    }

    /** Returns whether this leader has rejected a command because of a full disk, and that command still does not fit. */
    public boolean isDiskFull() {
        return stateFull || (diskFull && !log.canTake(missedBytes));
    }
}
