package io.balsa.node.replica;

import io.balsa.consensus.membership.Membership;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.log.shared.SharedLog;
import io.balsa.log.state.OriginMark;
import io.balsa.log.state.ReplicaState;
import io.balsa.node.replica.peers.Descent;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A replica that a split or an invitation adds to this host.
 *
 * @param mayHaveExisted whether this host may have had the replica before, see {@link PastSplits}
 * @param start null after an invitation, so that the new replica must get its state from its leader
 */
public record NewGroup(
        int groupId,
        Descent descent,
        Membership firstMembers,
        boolean mayHaveExisted,
        @Nullable Start start) {
    /**
     * The first state.
     *
     * @param term term of the command that has split the parent
     * @param leads whether the parent is the leader
     * @param write durably writes the first snapshot into the given directory
     */
    public record Start(long term, boolean leads, Function<Path, CompletableFuture<Void>> write) {}

    /** Returns whether an empty replica has a loss mark although this host has lost nothing. */
    public boolean clearsMarkIn(final SharedLog log) {
        return !mayHaveExisted && log.originOf(groupId) == 0;
    }

    /** Adds the group to the log, in one record. */
    public ReplicaStorage storeIn(final SharedLog log) {
        final ReplicaStorage storage = log.create(
                groupId, firstMembers.voters(), start == null ? 0 : descent.index(), start == null ? 0 : start.term());
        // Without an origin, the replica is like a joined one, whose mark a later invitation may clear.
        if (start != null || !mayHaveExisted || log.originOf(groupId) != 0) {
            storage.state().writeOrigin(new OriginMark(descent.origin(), start == null));
        }
        // This also clears the mark of a tombstone, whose entries belonged to another log.
        storage.state().writeLoss(mayHaveExisted ? 1 : 0);
        return storage;
    }

    /** Updates the marks of an empty replica. They must be durable before the first snapshot, which a restart would load. */
    public void adoptIn(final SharedLog log) {
        final ReplicaState state = log.open(groupId).state();
        if (clearsMarkIn(log)) {
            state.writeLoss(0);
            PastSplits.clear(log.identity().nodeId(), state);
        }
        if (start != null && start.term() > state.term()) {
            state.store(start.term(), 0);
        }
        state.writeOrigin(new OriginMark(descent.origin(), true));
    }
}
