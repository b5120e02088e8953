package io.balsa.node.replica;

import io.balsa.consensus.RaftStatus;
import io.balsa.log.state.ReplicaState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;

/**
 * Two durable indexes about the splits of a group. They are stored among the indexes of the peers, under ids that no peer has.
 * Old data also has a flag under the id -1, which nothing reads.
 *
 * <p>Up to the first, this host may have had children on a disk that it has lost, and may have voted in them. It cannot have forgotten a
 * later child. So a new replica of such a child needs no loss mark. The group's tombstone keeps this index.
 *
 * <p>Up to the second, all splits are complete or refused. A replica that applies one again must not wait for members that have left since.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class PastSplits {
    /** Covers all splits, until a replica that has joined or has lost entries knows what is committed. */
    private static final long UNKNOWN = Long.MAX_VALUE;

    private static final int COMPLETE_ID = 0;

    private final RaftStatus raft;
    private final ReplicaState state;
    private final int nodeId;
    private long untilIndex;
    private long completeIndex;

    PastSplits(final int nodeId, final RaftStatus raft, final ReplicaState state) {
        this.nodeId = nodeId;
        this.raft = raft;
        this.state = state;
        final Map<Integer, Long> stored = state.readPeers(damaged -> {});
        untilIndex = stored.getOrDefault(nodeId, 0L);
        completeIndex = completeIndexIn(state, nodeId);
        if (raft.lastIndex() == 0 && !raft.membership().contains(nodeId)) {
            store(UNKNOWN);
        }
    }

    /** Returns the stored index up to which all splits are complete. */
    public static long completeIndexIn(final ReplicaState state, final int nodeId) {
        final Map<Integer, Long> stored = state.readPeers(damaged -> {});
        final long first = stored.getOrDefault(nodeId, 0L);
        // Older releases have only the first index, and raise it with each split.
        return stored.getOrDefault(COMPLETE_ID, first == UNKNOWN ? 0 : first);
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

    boolean isComplete(final long splitIndex) {
        return splitIndex <= completeIndex;
    }

    void onComplete(final long splitIndex) {
        if (splitIndex > completeIndex) {
            completeIndex = splitIndex;
            write(state, COMPLETE_ID, completeIndex);
        }
    }

    /** Records that a stopped replica has lost nothing. */
    static void clear(final int nodeId, final ReplicaState state) {
        write(state, nodeId, 0);
    }

    private void store(final long index) {
        if (index != untilIndex) {
            untilIndex = index;
            write(state, COMPLETE_ID, completeIndex);
            write(state, nodeId, index);
        }
    }

    static void write(final ReplicaState state, final int id, final long index) {
        try {
            state.writePeer(id, index, true);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
