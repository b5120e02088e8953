package io.balsa.simulation.groups;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.fault.Effect;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the first groups, and moves replicas between hosts. The operator looks at the cluster again and again, and takes the next step
 * that fits, so any fault may interrupt any step.
 *
 * <p>Threading: one thread.
 */
final class GroupOperator {
    private static final int REPLICAS = 3;
    private static final long LOOK_NS = 20_000_000;

    private final SimCluster cluster;
    private final GroupTable groups;
    private final Map<Integer, Move> moves = new TreeMap<>();

    /** @param from null when it is gone */
    private record Move(@Nullable SimReplica from, SimReplica to) {}

    GroupOperator(final SimCluster cluster, final GroupTable groups) {
        this.cluster = cluster;
        this.groups = groups;
    }

    /** Starts to move a replica of a group. If all hosts have one, it is removed and added again. */
    void move(final SimGroup group, final long choice) {
        final SimReplica leader = settledLeader(group);
        if (leader == null || moves.containsKey(group.id())) {
            return;
        }
        final Membership members = leader.raft().membership();
        final SimReplica from = group.on(members.memberAt((int) (choice % members.memberCount())));
        final SimReplica to = group.replicas().stream()
                .filter(replica -> !members.contains(replica.hostId()))
                .findFirst()
                .orElse(from);
        if (to != from || members.voters().length > 1) {
            moves.put(group.id(), new Move(from, to));
        }
    }

    void transfer(final SimGroup group, final int targetId) {
        final SimReplica leader = group.leader();
        if (leader != null) {
            final CompletableFuture<Void> unused = leader.group().transferLeadership(targetId);
        }
    }

    boolean isMoving(final SimGroup group) {
        return moves.containsKey(group.id());
    }

    /** Takes the next steps, now and from now on. */
    void run() {
        cluster.scheduler().after(LOOK_NS, this::run);
        for (final SimGroup group : groups.all()) {
            if (group.id() < RangeMachine.FIRST_GROUPS) {
                found(group);
            }
            final SimReplica leader = settledLeader(group);
            final Move move = moves.get(group.id());
            if (leader != null && move != null) {
                proceed(group, leader, move);
            } else if (leader != null) {
                removeStrays(group, leader.raft().membership());
            }
            restoreMissing(group);
        }
    }

    private void found(final SimGroup group) {
        final int hosts = cluster.machines().size();
        final int[] members = IntStream.range(0, Math.min(REPLICAS, hosts))
                .map(i -> 1 + (group.id() + i) % hosts)
                .toArray();
        for (final int member : members) {
            if (group.on(member).isVacant() && !group.on(member).wasEverDropped()) {
                group.on(member).create(members);
            }
        }
    }

    private void proceed(final SimGroup group, final SimReplica leader, final Move move) {
        final Membership members = leader.raft().membership();
        if (move.from() != move.to() && !isVoter(members, move.to())) {
            add(leader, move.to());
        } else if (move.from() == null) {
            moves.remove(group.id());
            cluster.effects().on(Effect.REPLICA_MOVED);
        } else if (members.contains(move.from().hostId())) {
            change(
                    leader,
                    MembershipChange.of(
                            MembershipChange.Operation.REMOVE, move.from().hostId()));
        } else if (move.from().isVacant()) {
            moves.put(group.id(), new Move(null, move.to()));
        } else {
            move.from().remove();
        }
    }

    private static void add(final SimReplica leader, final SimReplica added) {
        if (!added.exists()) {
            added.join(leader.group().firstMembers());
        } else if (leader.raft().membership().contains(added.hostId())) {
            change(leader, MembershipChange.of(MembershipChange.Operation.ADD_VOTER, added.hostId()));
        } else {
            change(leader, MembershipChange.of(MembershipChange.Operation.ADD_LEARNER, added.hostId()));
        }
    }

    /** A host that applies a split late may create a replica that has already moved away. */
    private static void removeStrays(final SimGroup group, final Membership members) {
        group.replicas().stream()
                .filter(replica -> replica.exists() && !members.contains(replica.hostId()))
                .forEach(SimReplica::remove);
    }

    private static void restoreMissing(final SimGroup group) {
        group.replicas().stream()
                .filter(replica -> replica.isRunning()
                        && replica.raft().lastIndex()
                                >= group.checkers().committed().lastIndex())
                .max(Comparator.comparingLong(replica -> replica.view().appliedIndex()))
                .ifPresent(newest -> group.replicas().stream()
                        .filter(replica -> replica.isVacant()
                                && group.mayBeMissingOn(replica.hostId())
                                && newest.raft().membership().contains(replica.hostId()))
                        .forEach(replica -> replica.join(newest.group().firstMembers())));
    }

    private static @Nullable SimReplica settledLeader(final SimGroup group) {
        final SimReplica leader = group.leader();
        return leader != null
                        && leader.raft().unappliedMembershipIndex() == 0
                        && !leader.raft().membership().isJoint()
                ? leader
                : null;
    }

    private static boolean isVoter(final Membership members, final SimReplica replica) {
        return IntStream.of(members.voters()).anyMatch(id -> id == replica.hostId());
    }

    /** The next look shows whether the change has happened. */
    private static void change(final SimReplica leader, final MembershipChange change) {
        final CompletableFuture<Membership> unused = leader.group().changeMembership(change);
    }
}
