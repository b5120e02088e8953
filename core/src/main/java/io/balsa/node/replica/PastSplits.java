package io.balsa.node.replica;

import io.balsa.consensus.RaftStatus;
import io.balsa.log.state.ReplicaState;
import java.io.IOException;
import java.io.UncheckedIOException;

/**
 * The index up to which this host may have carried out the splits of a group, perhaps on a disk that it has lost. It may have voted in
 * their children. The index is durable, because a replica may reach such a split long after its own recovery, and after a restart.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class PastSplits {
    /** Covers all splits, until a replica that has joined or has lost entries knows what is committed. */
    private static final long UNKNOWN = Long.MAX_VALUE;

    private final RaftStatus raft;
    private final ReplicaState state;
    private final int nodeId;
    private long untilIndex;

    PastSplits(final int nodeId, final RaftStatus raft, final ReplicaState state) {
        this.nodeId = nodeId;
        this.raft = raft;
        this.state = state;
        untilIndex = state.readPeers(damaged -> {}).getOrDefault(nodeId, 0L);
        if (raft.lastIndex() == 0 && !raft.membership().contains(nodeId)) {
            store(UNKNOWN);
        }
    }

    /** Called in each turn, so the record that clears the loss mark already has {@link #UNKNOWN}. */
    void update() {
        if (!raft.mayVote()) {
            store(UNKNOWN);
        } else if (untilIndex == UNKNOWN && knowsCommitIndex()) {
            store(Math.max(raft.commitIndex(), raft.leaderCommitIndex()));
        }
    }

    /** A new leader may report too low an index until it has committed an entry of its term. */
    private boolean knowsCommitIndex() {
        return raft.leaderCommitIndex() > 0 && raft.termAt(raft.commitIndex()) == raft.term();
    }

    boolean mayInclude(final long splitIndex) {
        return splitIndex <= untilIndex;
    }

    /** Adds a split whose child is durable. */
    void add(final long splitIndex) {
        store(Math.max(untilIndex, splitIndex));
    }

    private void store(final long index) {
        if (index != untilIndex) {
            untilIndex = index;
            try {
                state.writePeer(nodeId, index, true);
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
