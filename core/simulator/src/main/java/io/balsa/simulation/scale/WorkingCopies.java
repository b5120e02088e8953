package io.balsa.simulation.scale;

import static io.balsa.simulation.SimViolation.require;

import io.balsa.consensus.membership.Membership;
import io.balsa.node.ReplicaView;
import io.balsa.node.SteppedHost;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Checks after each cycle that placement has not lowered the number of working copies of one group. A copy is a voter that has loaded the
 * state. The copy on a host that the run has stopped or stalled still counts, because placement has not caused that loss.
 *
 * <p>Threading: one thread.
 */
final class WorkingCopies {
    static final String PROPERTY = "placement never lowers the number of working copies";

    private final int groupId;
    private final Set<Integer> holderIds = new HashSet<>();

    /** The members that each replica has applied last. */
    private final Map<Integer, Membership> views = new HashMap<>();

    private Membership members = Membership.NONE;
    private long newestIndex;
    private int copies;

    WorkingCopies(final int groupId) {
        this.groupId = groupId;
    }

    Membership members() {
        return members;
    }

    /** From now on, the group must keep its number of copies. */
    void begin() {
        copies = members.voters().length;
    }

    /** Returns whether the replica on this host has just applied other members. */
    boolean look(final int hostId, final SteppedHost host) {
        final ReplicaView replica = host.replica(groupId);
        if (replica == null) {
            if (holderIds.contains(hostId) && (!host.has(groupId) || host.failureOf(groupId) != null)) {
                onLost(hostId, String.valueOf(host.failureOf(groupId)));
            }
            return false;
        }
        if (replica.isLoadingSnapshot() || replica.appliedIndex() == 0) {
            return false;
        }
        holderIds.add(hostId);
        final Membership own = replica.raft().membership();
        final boolean isNew = !own.equals(views.put(hostId, own));
        if (replica.appliedIndex() > newestIndex) {
            newestIndex = replica.appliedIndex();
            members = own;
        }
        if (isNew && copies > 0) {
            final long count =
                    IntStream.of(members.voters()).filter(holderIds::contains).count();
            require(count >= copies, PROPERTY, "group=%d, copies=%d, before=%d, %s", groupId, count, copies, members);
        }
        return isNew;
    }

    /** The group must not need the replica, not even after a restart of its voters. */
    private void onLost(final int hostId, final String failure) {
        holderIds.remove(hostId);
        // A move may add a former member again while its host deletes the old replica. That only fails the move.
        final Membership own = Objects.requireNonNull(views.remove(hostId));
        final boolean isNeeded =
                members.isVoter(hostId) || (members.contains(hostId) && own.contains(hostId) && !own.isVoter(hostId));
        final long informed = IntStream.of(members.voters())
                .mapToObj(id -> views.getOrDefault(id, Membership.NONE))
                .filter(view -> view.voters().length > 0 && !view.isVoter(hostId))
                .count();
        require(
                !isNeeded && 2 * informed > members.voters().length,
                PROPERTY,
                "a needed replica is gone: group=%d, host=%d, failure=%s, %s, views=%s",
                groupId,
                hostId,
                failure,
                members,
                views);
    }

    @Override
    public String toString() {
        return "group=" + groupId + ", " + members + ", holders=" + holderIds;
    }
}
