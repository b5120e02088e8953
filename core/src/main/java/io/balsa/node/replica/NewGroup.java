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
 * @param mayHaveExisted whether this host may have carried out the split before, see {@link PastSplits}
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

    /** What the host finds under the id of the new group. */
    public enum Place {
        FREE,
        /** The host has or had the group, and leaves it alone. */
        SETTLED,
        /** A join has overtaken the split. Its empty replica has a needless loss mark, and may wait for a leader forever. */
        JOINED,
        /** Another group has the id. */
        TAKEN
    }

    /** Returns the origin of the new log. It is equal on all hosts, and distinguishes this group from any other with its id. */
    private Origin origin() {
        return new Origin(StateHash.mix(StateHash.mix(StateHash.SEED, parentId), child.index()) | 1, child.index(), 1);
    }

    public Membership firstMembers() {
        return Membership.ofVoters(
                child.memberIds().stream().mapToInt(Integer::intValue).toArray());
    }

    public Place placeIn(final SharedLog log) {
        final int groupId = child.groupId();
        if (!log.contains(groupId) && !log.isRemoved(groupId)) {
            return Place.FREE;
        }
        // A replica with a loss mark cannot lead, so its group never depends on its copy of the first state.
        if (mayHaveExisted || log.originOf(groupId) == origin().number()) {
            return Place.SETTLED;
        }
        if (log.isRemoved(groupId)) {
            // The removed group would take an empty replica for its member, although that has forgotten its entries.
            return start != null || log.originOf(groupId) == 0 ? Place.FREE : Place.TAKEN;
        }
        final ReplicaStorage found = log.open(groupId);
        final boolean isEmpty = found.log().lastIndex() == 0 && log.originOf(groupId) == 0;
        final boolean hasJoined = found.state().mustCatchUpTo() != 0
                && Membership.ofVoters(found.firstMembers()).equals(firstMembers());
        return isEmpty && hasJoined ? Place.JOINED : Place.TAKEN;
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
