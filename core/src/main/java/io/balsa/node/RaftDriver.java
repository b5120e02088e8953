package io.balsa.node;

import io.balsa.consensus.Raft;
import io.balsa.consensus.RaftOutput;

/**
 * Passes ticks and the current time to the consensus core, and drains it. {@link #drain} also does the work that must come before any
 * outgoing message.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class RaftDriver {
    private final Raft raft;
    private final RaftOutput output;
    private final LeadershipNotice leadership;
    private final RaftStorage storage;

    RaftDriver(final Raft raft, final RaftOutput output, final LeadershipNotice leadership, final RaftStorage storage) {
        this.raft = raft;
        this.output = output;
        this.leadership = leadership;
        this.storage = storage;
    }

    /**
     * Handles a tick. A leader also runs the ticks that it missed. Otherwise its heartbeats would be late after a long cycle or a pause.
     * One call runs at most the ticks of one heartbeat interval.
     */
    void tick(final long nowNs, final long missedTicks) {
        raft.onClock(nowNs);
        raft.tick();
        final int untilHeartbeat = raft.status().config().heartbeatTicks() - 1;
        for (long missed = Math.min(missedTicks, untilHeartbeat); missed > 0 && raft.isLeader(); missed--) {
            raft.tick();
        }
    }

    /**
     * Executes the outputs of the core, and returns the amount of work. Two steps come first:
     *
     * <ul>
     *   <li>If this node might lose leadership, the listeners are notified. This comes first because an outgoing message may help to elect
     *       another node.
     *   <li>If this node may vote again after a loss of entries, the record of that loss is removed from its disk. This comes
     *       first because an outgoing message may tell the leader that this node has all entries. The cluster may then need this node's
     *       vote, even after a crash.
     * </ul>
     */
    int drain(final long nowNs) {
        leadership.update(nowNs);
        storage.noteVoting(raft.status().mayVote());
        return raft.drain(output) ? 1 : 0;
    }

    /** Notifies the listeners that this node is not the leader any more. */
    void close() {
        leadership.close();
    }
}
