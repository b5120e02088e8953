package io.balsa.simulation.run;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.node.RaftGroup;
import io.balsa.node.ReplicaView;
import io.balsa.node.SteppedHost;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.cluster.SimMachine;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Creates the first groups of a service, and moves their replicas and leaders. It looks at the hosts again and again, and takes the step that
 * fits, so any fault may interrupt any step.
 *
 * <p>Threading: one thread.
 */
final class ServiceOperator {
    private static final int VOTERS = 3;

    private record Replica(int groupId, int hostId) {}

    private record Move(int fromId, int toId) {}

    private final SimCluster cluster;
    private final Set<Replica> uncreated = new LinkedHashSet<>();
    /** By group, the highest index that a leader has applied. A deposed leader is behind it, and may know old members. */
    private final TreeMap<Integer, Long> knownIndexes = new TreeMap<>();

    private final Map<Integer, Move> moves = new TreeMap<>();

    ServiceOperator(final SimCluster cluster, final int[] firstGroups) {
        this.cluster = cluster;
        for (final int groupId : firstGroups) {
            IntStream.of(foundersOf(groupId)).forEach(hostId -> uncreated.add(new Replica(groupId, hostId)));
        }
    }

    private int[] foundersOf(final int groupId) {
        return IntStream.range(0, VOTERS)
                .map(i -> 1 + Math.floorMod(groupId + i, cluster.machines().size()))
                .toArray();
    }

    void onGroup(final int groupId) {
        knownIndexes.putIfAbsent(groupId, 0L);
    }

    /** Begins to move a voter of any group to a host that is no voter. */
    void move(final long choice) {
        final int groupId = choose(choice);
        final SteppedHost leader = leaderOf(groupId);
        if (leader != null && uncreated.stream().noneMatch(replica -> replica.groupId() == groupId)) {
            final Membership members = membersOn(leader, groupId);
            final int fromId = members.voters()[(int) (choice / knownIndexes.size() % members.voters().length)];
            IntStream.rangeClosed(1, cluster.machines().size())
                    .filter(hostId -> !members.isVoter(hostId))
                    .forEach(toId -> moves.putIfAbsent(groupId, new Move(fromId, toId)));
        }
    }

    void transfer(final long choice, final int targetId) {
        final int groupId = choose(choice);
        final SteppedHost leader = leaderOf(groupId);
        if (leader != null) {
            final CompletableFuture<Void> unused = leader.host().group(groupId).transferLeadership(targetId);
        }
    }

    private int choose(final long choice) {
        return knownIndexes.isEmpty()
                ? 0
                : List.copyOf(knownIndexes.keySet()).get((int) (choice % knownIndexes.size()));
    }

    /** Takes the next steps. */
    void proceed() {
        uncreated.removeIf(this::create);
        moves.entrySet().removeIf(move -> proceed(move.getKey(), move.getValue()));
    }

    private boolean create(final Replica replica) {
        final SteppedHost host = cluster.machine(replica.hostId()).host();
        if (host != null && !host.has(replica.groupId())) {
            final CompletableFuture<Void> unused = host.host().create(replica.groupId(), foundersOf(replica.groupId()));
        }
        return host != null && host.has(replica.groupId());
    }

    /** Returns whether the move is complete. */
    private boolean proceed(final int groupId, final Move move) {
        final SteppedHost leader = leaderOf(groupId);
        final SteppedHost from = cluster.machine(move.fromId()).host();
        final SteppedHost to = cluster.machine(move.toId()).host();
        if (leader == null || from == null || to == null) {
            return false;
        }
        final RaftGroup group = leader.host().group(groupId);
        final Membership members = membersOn(leader, groupId);
        final CompletableFuture<?> unused;
        if (!to.has(groupId)) {
            unused = to.host().join(groupId, group.firstMembers());
        } else if (!members.isVoter(move.toId())) {
            unused = group.changeMembership(MembershipChange.of(
                    members.contains(move.toId()) ? Operation.ADD_VOTER : Operation.ADD_LEARNER, move.toId()));
        } else if (members.contains(move.fromId())) {
            unused = group.changeMembership(MembershipChange.of(Operation.REMOVE, move.fromId()));
        } else {
            unused = from.host().remove(groupId);
            return !from.has(groupId);
        }
        return false;
    }

    /** Returns a group that still moves, or has a member behind its leader; null if there is none. */
    @Nullable
    String unsettled() {
        for (final int groupId : List.copyOf(knownIndexes.keySet())) {
            final SteppedHost leader = leaderOf(groupId);
            if (leader == null || moves.containsKey(groupId)) {
                return "group=" + groupId + (leader == null ? " has no leader" : " still moves");
            }
            for (final int hostId : membersOn(leader, groupId).members()) {
                final ReplicaView member = viewOn(cluster.machine(hostId).host(), groupId);
                if (member == null || member.appliedIndex() < knownIndexes.getOrDefault(groupId, 0L)) {
                    return "group=" + groupId + " is behind on node=" + hostId;
                }
            }
        }
        return null;
    }

    private @Nullable SteppedHost leaderOf(final int groupId) {
        SteppedHost leader = null;
        for (final SimMachine machine : cluster.machines()) {
            final ReplicaView replica = viewOn(machine.host(), groupId);
            if (replica != null
                    && replica.raft().leaderId() == machine.nodeId()
                    && replica.raft().unappliedMembershipIndex() == 0
                    && replica.appliedIndex() >= knownIndexes.getOrDefault(groupId, 0L)) {
                knownIndexes.put(groupId, replica.appliedIndex());
                leader = machine.host();
            }
        }
        return leader;
    }

    private static @Nullable ReplicaView viewOn(final @Nullable SteppedHost host, final int groupId) {
        return host == null ? null : host.replica(groupId);
    }

    private static Membership membersOn(final SteppedHost host, final int groupId) {
        return Objects.requireNonNull(host.replica(groupId)).raft().membership();
    }
}
