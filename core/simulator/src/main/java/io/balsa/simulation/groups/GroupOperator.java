package io.balsa.simulation.groups;

import io.balsa.client.hosts.HostCall;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.simulation.SimRandom;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import io.balsa.simulation.fault.Effect;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the first groups, moves replicas between hosts, and removes groups. The operator looks at the cluster again and again, and takes the next step
 * that fits, so any fault may interrupt any step.
 *
 * <p>Threading: one thread.
 */
final class GroupOperator {
    static final int REPLICAS = 3;
    private static final long LOOK_NS = 20_000_000;
    private static final double DISCARDS_PER_LOOK = 0.05;
    private static final double REPEATS_PER_LOOK = 0.01;

    private final SimCluster cluster;
    private final GroupTable groups;
    private final HostLoss loss;
    private final SimRandom random;
    /** The replicas of removed groups whose hosts must still confirm that. */
    private final Map<SimReplica, HostCall> removals = new LinkedHashMap<>();

    private final Map<Integer, Move> moves = new TreeMap<>();
    private final Set<SimGroup> seenGroups = new HashSet<>();

    /** @param from null when it is gone */
    private record Move(@Nullable SimReplica from, SimReplica to) {}

    GroupOperator(final SimCluster cluster, final GroupTable groups, final HostLoss loss) {
        this.loss = loss;
        this.cluster = cluster;
        this.groups = groups;
        random = cluster.random("group operator", 0);
    }

    /** Starts to move a replica of a group. If all hosts have one, it is removed and added again, which is like the loss of a disk. */
    void move(final SimGroup group, final long choice) {
        final SimReplica leader = settledLeader(group);
        if (leader == null || group.isRemoved() || moves.containsKey(group.id())) {
            return;
        }
        final Membership members = leader.raft().membership();
        final SimReplica from = group.on(members.memberAt((int) (choice % members.memberCount())));
        final SimReplica to = group.replicas().stream()
                .filter(replica -> !members.contains(replica.hostId()))
                .findFirst()
                .orElse(from);
        if (to != from || group.replicas().size() == 2 || loss.tryChoose(from.hostId())) {
            moves.put(group.id(), new Move(from, to));
        }
    }

    void transfer(final SimGroup group, final int targetId) {
        final SimReplica leader = group.leader();
        if (leader != null) {
            final CompletableFuture<Void> unused = leader.group().transferLeadership(targetId);
        }
    }

    /** Joins a group that has begun. A first member that has yet to create it would count as a lost disk. */
    void join(final SimGroup group, final int hostId) {
        if (group.origin() != 0
                && group.firstMembers().length > 0
                && (group.parent() != null || loss.areGroupsFounded())) {
            group.onJoined();
            final CompletableFuture<Boolean> unused = group.on(hostId)
                    .call(new HostCall.Join(
                            group.id(),
                            1,
                            IntStream.of(group.firstMembers()).boxed().toList(),
                            0,
                            0,
                            0));
        }
    }

    void removeReplica(final SimGroup group, final int hostId) {
        if (!group.isRemoved() && loss.tryChoose(hostId)) {
            group.on(hostId).remove();
        }
    }

    /** Removes a group as {@code HostAdmin.remove} does. A host that is down must learn that from the others. */
    void removeGroup(final SimGroup group) {
        final List<SimMachine> running =
                cluster.machines().stream().filter(SimMachine::isRunning).toList();
        if (group.origin() != 0
                && !group.isRemoved()
                && running.size() >= Math.min(REPLICAS, cluster.machines().size())) {
            group.onRemoved();
            moves.remove(group.id());
            final HostCall call = new HostCall.End(group.id(), List.of(group.origin()));
            running.forEach(machine -> removals.put(group.on(machine.nodeId()), call));
            cluster.effects().on(Effect.GROUP_REMOVED);
        }
    }

    boolean isMoving(final SimGroup group) {
        return moves.containsKey(group.id());
    }

    /** Takes the next steps, now and from now on. */
    void run() {
        cluster.scheduler().after(LOOK_NS, this::run);
        groups.all().stream().filter(seenGroups::add).forEach(this::inheritMove);
        removals.keySet().removeIf(SimReplica::hasPromisedAbsence);
        removals.forEach((replica, call) -> {
            final CompletableFuture<Boolean> unused = replica.call(call);
        });
        if (moves.values().stream().noneMatch(move -> move.from() == move.to())
                && groups.alive().stream().allMatch(SimGroup::survivesAHost)) {
            loss.onWhole();
        }
        groups.all().subList(0, RangeMachine.FIRST_GROUPS).forEach(this::found);
        for (final SimGroup group : groups.alive()) {
            final SimReplica leader = settledLeader(group);
            final Move move = moves.get(group.id());
            if (leader != null && move != null) {
                proceed(group, leader, move);
            } else if (leader != null && !groups.hasPlacement()) {
                discardStrays(group, leader);
            }
            restoreMissing(group);
        }
    }

    /** A split between the two steps of a move gives the child both voters. Placement keeps their number, so the operator must end that move. */
    private void inheritMove(final SimGroup child) {
        final SimGroup parent = child.parent();
        final Move move = parent == null || !groups.hasPlacement() ? null : moves.get(parent.id());
        if (move != null && move.from() != null && move.from() != move.to()) {
            moves.put(
                    child.id(),
                    new Move(child.on(move.from().hostId()), child.on(move.to().hostId())));
        }
    }

    /** An application repeats its creations at each start, whatever has become of the groups. */
    private void found(final SimGroup group) {
        final int hosts = cluster.machines().size();
        final int[] members = IntStream.range(0, Math.min(REPLICAS, hosts))
                .map(i -> 1 + (group.id() + i) % hosts)
                .toArray();
        for (final int member : members) {
            if (group.isAlive()
                    && group.on(member).isVacant()
                    && !group.on(member).wasEverDropped()) {
                group.on(member).create(members);
            } else if (loss.areGroupsFounded() && random.happens(REPEATS_PER_LOOK)) {
                group.on(member).repeatCreation(members);
            }
        }
    }

    private void proceed(final SimGroup group, final SimReplica leader, final Move move) {
        final Membership members = leader.raft().membership();
        if (move.from() != move.to() && !isVoter(members, move.to())) {
            add(leader, move.to());
        } else if (move.from() == null && groups.hasPlacement() && members.voters().length > REPLICAS) {
            // Placement has replaced the old voter meanwhile, so the new one must go again.
            final int keptId = IntStream.of(members.voters())
                    .filter(id -> id != move.to().hostId())
                    .min()
                    .orElseThrow();
            moves.put(group.id(), new Move(move.to(), group.on(keptId)));
        } else if (move.from() == null) {
            moves.remove(group.id());
            cluster.effects().on(Effect.REPLICA_MOVED);
        } else if (move.from() != move.to() && isVoter(members, move.from()) && members.voters().length <= REPLICAS) {
            // A balance has taken another voter meanwhile.
            moves.remove(group.id());
        } else if (members.contains(move.from().hostId())) {
            change(
                    leader,
                    MembershipChange.of(
                            MembershipChange.Operation.REMOVE, move.from().hostId()));
        } else if (move.from().isVacant()) {
            moves.put(group.id(), new Move(null, move.to()));
        } else {
            discard(group, move.from());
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

    /** Deletes the replicas that are no members, now and then. Some of them are about to become members. */
    private void discardStrays(final SimGroup group, final SimReplica leader) {
        group.replicas().stream()
                .filter(replica -> replica.exists()
                        && !leader.raft().membership().contains(replica.hostId())
                        && random.happens(DISCARDS_PER_LOOK))
                .forEach(replica -> discard(group, replica));
    }

    private static void discard(final SimGroup group, final SimReplica replica) {
        final CompletableFuture<Boolean> unused = replica.call(new HostCall.Discard(group.id(), List.of()));
    }

    /** Only a join brings back a removed replica. The group invites a member that has lost its disk. */
    private static void restoreMissing(final SimGroup group) {
        group.replicas().stream()
                .filter(replica -> replica.isRunning()
                        && replica.raft().lastIndex()
                                >= group.checkers().committed().lastIndex())
                .max(Comparator.comparingLong(replica -> replica.view().appliedIndex()))
                .ifPresent(newest -> group.replicas().stream()
                        .filter(replica -> replica.isVacant()
                                && replica.mayNeedJoin()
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
