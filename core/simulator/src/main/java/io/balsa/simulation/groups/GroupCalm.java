package io.balsa.simulation.groups;

import io.balsa.consensus.membership.Membership;
import io.balsa.disk.SimDisk.Survival;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.SimCluster;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Checks the groups after the faults. No client wakes them, so a group that sleeps without a leader, or through a timer, is found.
 *
 * <p>Threading: one thread.
 */
final class GroupCalm {
    static final String AGREES = "every group finds a leader and agrees";
    static final String RESTS = "idle groups rest";
    static final String ANSWERS = "every group answers";

    private static final long LIMIT_NS = 20_000_000_000L;
    private static final long LOOK_NS = 100_000_000;

    /** Longer than the time between two heartbeats of a group that is awake. */
    private static final long SILENCE_NS = 500_000_000;

    private final SimCluster cluster;
    private final GroupTable groups;
    private final GroupOperator operator;
    private int deadId;

    GroupCalm(final SimCluster cluster, final GroupTable groups, final GroupOperator operator) {
        this.cluster = cluster;
        this.groups = groups;
        this.operator = operator;
    }

    void check(final List<GroupCaller> callers) {
        callers.forEach(caller -> await(ANSWERS, caller::awaited));
        awaitRest();
        if (groups.alive().stream().allMatch(SimGroup::survivesAHost)) {
            deadId = 1 + cluster.random("dead host", 0).below(cluster.machines().size());
            cluster.machine(deadId).retire();
            awaitRest();
            cluster.machine(deadId).comeBack();
            deadId = 0;
        }
        cluster.machines().forEach(machine -> machine.cutPower(Survival.ANY, LOOK_NS * machine.nodeId()));
        awaitRest();
        for (final GroupCaller caller : callers) {
            caller.readAll();
            await(ANSWERS, caller::awaited);
        }
    }

    private void awaitRest() {
        await(AGREES, this::disagreement);
        await(
                RESTS,
                () -> groups.alive().stream()
                        .filter(group ->
                                cluster.scheduler().nowNs() - group.checkers().lastMessageNs() < SILENCE_NS)
                        .findFirst()
                        .map(group -> "group=" + group.id() + " still sends messages: " + group.replicas())
                        .orElseGet(this::disagreement));
    }

    private @Nullable String disagreement() {
        for (final SimGroup group : groups.all()) {
            final String problem = problemOf(group);
            if (problem != null) {
                return "group=" + group.id() + " " + problem + ": " + group.replicas();
            }
        }
        return null;
    }

    private @Nullable String problemOf(final SimGroup group) {
        if (!group.isAlive()) {
            return group.isRemoved() && group.replicas().stream().anyMatch(SimReplica::exists) ? "was removed" : null;
        }
        final SimReplica leader = group.leader();
        if (leader == null) {
            return "has no leader";
        }
        if (operator.isMoving(group)) {
            return "still moves";
        }
        for (final SimReplica replica : group.replicas()) {
            if (replica.hostId() != deadId
                    && leader.raft().membership().contains(replica.hostId())
                    && !agrees(replica, leader)) {
                return "differs on node=" + replica.hostId();
            }
        }
        if (groups.hasPlacement() && !isPlaced(group, leader.raft().membership())) {
            return "is not placed";
        }
        return leader.hasTimers() ? "has a timer that does not expire" : null;
    }

    /** Returns whether the group has three running voters, and no replica outside its members. */
    private boolean isPlaced(final SimGroup group, final Membership members) {
        return members.voters().length == GroupOperator.REPLICAS
                && !members.contains(deadId)
                && group.replicas().stream()
                        .allMatch(replica -> !replica.exists() || members.contains(replica.hostId()));
    }

    private static boolean agrees(final SimReplica replica, final SimReplica leader) {
        return replica.isRunning()
                && replica.raft().mayVote()
                && replica.view().replica().status().impairment() == null
                && replica.raft().leaderId() == leader.hostId()
                && replica.view().appliedIndex() == leader.raft().lastIndex()
                && replica.view().stateHash() == leader.view().stateHash();
    }

    private void await(final String property, final Supplier<@Nullable String> problem) {
        final long untilNs = cluster.scheduler().nowNs() + LIMIT_NS;
        for (String found = problem.get(); found != null; found = problem.get()) {
            if (cluster.scheduler().nowNs() > untilNs) {
                throw new SimViolation(property, found + (deadId == 0 ? "" : "; switched off: node=" + deadId));
            }
            cluster.scheduler().runUntil(cluster.scheduler().nowNs() + LOOK_NS);
        }
    }
}
