package io.balsa.node.replica;

import io.balsa.apply.ChildGroup;
import io.balsa.consensus.membership.Membership;
import io.balsa.log.directory.ReplicaStorage;
import io.balsa.log.shared.SharedLog;
import io.balsa.log.state.Origin;
import io.balsa.log.state.OriginMark;
import io.balsa.statemachine.StateHash;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A replica that a split adds to this host.
 *
 * @param mayHaveExisted whether the parent has lost its log, or has joined, after the split. This host may then have lost votes in the new group
 * @param start null if the parent has skipped the split by a snapshot, so that the new replica must get its state from its leader
 */
public record NewGroup(
        int parentId,
        ChildGroup child,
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

    /** Returns the origin of the new log. It is equal on all hosts, and distinguishes this group from any other with its id. */
    private Origin origin() {
        return new Origin(StateHash.mix(StateHash.mix(StateHash.SEED, parentId), child.index()) | 1, child.index(), 1);
    }

    public Membership firstMembers() {
        return Membership.ofVoters(
                child.memberIds().stream().mapToInt(Integer::intValue).toArray());
    }

    /** Returns whether the log has this group or its tombstone. Without a state, nothing can be lost, so any group with the id counts. */
    public boolean isKnownTo(final SharedLog log) {
        final int groupId = child.groupId();
        return start == null
                ? log.contains(groupId) || log.isRemoved(groupId)
                : log.originOf(groupId) == origin().number();
    }

    /** Adds the group to the log, in one record. */
    public ReplicaStorage storeIn(final SharedLog log) {
        final ReplicaStorage storage = log.create(
                child.groupId(),
                firstMembers().voters(),
                start == null ? 0 : child.index(),
                start == null ? 0 : start.term());
        storage.state().writeOrigin(new OriginMark(origin(), start == null));
        // This also clears the mark of a tombstone, whose entries belonged to another log.
        storage.state().writeLoss(mayHaveExisted ? 1 : 0);
        return storage;
    }
}
