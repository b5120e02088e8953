package io.balsa.client.hosts;

import io.balsa.client.Impairment;
import io.balsa.client.ReplicaReport;
import io.balsa.client.hosts.GroupWeights.Weight;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** A group as its leader reports it, the voters and the leader that a {@link BalancePlan} gives it, and the steps from the one to the other. */
final class PlannedGroup {
    final List<ReplicaReport> replicas;
    final ReplicaReport now;
    final Weight weight;
    /** A leader has no more bytes than a follower. */
    final Weight leadWeight;

    final List<Integer> plannedVoters;
    int plannedLeaderId;

    private final Set<Integer> answeringIds;
    private final Set<Integer> leaving;
    private final Faults faults;

    PlannedGroup(
            final List<ReplicaReport> replicas,
            final Weight weight,
            final Set<Integer> answeringIds,
            final Set<Integer> leaving,
            final Faults faults) {
        this.replicas = replicas;
        this.weight = weight;
        this.answeringIds = answeringIds;
        this.leaving = leaving;
        this.faults = faults;
        leadWeight = new Weight(0, weight.load());
        now = replicas.get(0);
        plannedVoters = new ArrayList<>(now.voters());
        plannedLeaderId = now.hostId();
    }

    boolean isOn(final int hostId) {
        return has(hostId, replica -> true);
    }

    private boolean has(final int hostId, final Predicate<ReplicaReport> condition) {
        return replicas.stream().anyMatch(replica -> replica.hostId() == hostId && condition.test(replica));
    }

    /** A replica that only starts has a problem too, but no impairment. */
    private boolean hasStopped(final int hostId) {
        return has(hostId, replica -> !replica.problem().isEmpty() && replica.impairment() != null);
    }

    boolean mustGo(final int voterId) {
        return leaving.contains(voterId) || has(voterId, replica -> faults.isLost(replica, now));
    }

    boolean works(final int hostId) {
        return has(hostId, replica -> replica.problem().isEmpty() && Faults.isFit(replica));
    }

    /** Returns whether only lagging voters could follow a leader that must go. Each of them would hand the leadership back at once. */
    boolean lacksSuccessor() {
        final List<Integer> others =
                now.voters().stream().filter(id -> !mustGo(id)).toList();
        return now.isLeader()
                && mustGo(now.hostId())
                && works(now.hostId())
                && !others.isEmpty()
                && others.stream().allMatch(id -> has(id, PlannedGroup::lags));
    }

    private static boolean lags(final ReplicaReport replica) {
        final Impairment impairment = replica.impairment();
        return impairment != null && impairment.cause() == Impairment.Cause.SLOW_STATE_MACHINE;
    }

    /** A host cannot take the group while it keeps a replica of it that the plan cannot delete, or that it has just given up. */
    boolean canTake(final int hostId) {
        return !plannedVoters.contains(hostId)
                && !faults.avoids(now.groupId(), hostId)
                && !has(
                        hostId,
                        replica -> Faults.hangs(replica)
                                || Leftovers.isOfOtherLog(replica, now)
                                || (now.voters().contains(hostId) && mustGo(hostId)));
    }

    /** @param idlest chooses the best leader among some hosts */
    List<BalanceStep> steps(final ToIntFunction<List<Integer>> idlest) {
        final int groupId = now.groupId();
        final List<BalanceStep> steps = new ArrayList<>();
        final Set<Integer> voters = new TreeSet<>(now.voters());
        final Iterator<Integer> targets = plannedVoters.stream()
                .filter(id -> !voters.contains(id))
                .toList()
                .iterator();
        int leaderId = now.hostId();
        now.learners().stream()
                .filter(this::isSpareLearner)
                .forEach(id -> steps.add(BalanceStep.replace(groupId, now.hostId(), voters, id, 0)));
        // Voters that do not work go first, because the group needs the others.
        // The leader goes last, because it then has a successor that stays.
        final Comparator<Integer> order =
                Comparator.<Integer, Boolean>comparing(this::works).thenComparing(id -> id == now.hostId());
        for (final int fromId : voters.stream()
                .filter(id -> !plannedVoters.contains(id))
                .sorted(order)
                .toList()) {
            final int toId = targets.next();
            final int oldId = leaderId;
            final List<Integer> successors = plannedVoters.stream()
                    .filter(id -> voters.contains(id) && !faults.isCut(id, oldId) && !faults.isCut(id, toId))
                    .toList();
            if ((fromId == oldId || faults.isCut(oldId, toId)) && !successors.isEmpty()) {
                leaderId = successors.contains(plannedLeaderId) ? plannedLeaderId : idlest.applyAsInt(successors);
                steps.add(BalanceStep.lead(groupId, oldId, leaderId));
            }
            if (hasStopped(toId)) {
                steps.add(BalanceStep.prepare(toId, new HostCall.Discard(groupId, now.voters())));
            }
            if (!isOn(toId) || hasStopped(toId) || (!now.hasMember(toId) && isForMove(toId, false))) {
                steps.add(BalanceStep.prepare(toId, HostCall.Join.forMove(now)));
            }
            steps.add(BalanceStep.replace(groupId, leaderId, voters, fromId, toId));
            voters.remove(fromId);
            voters.add(toId);
        }
        if (leaderId != plannedLeaderId && voters.contains(leaderId)) {
            steps.add(BalanceStep.lead(groupId, leaderId, plannedLeaderId));
        }
        replicas.stream()
                .filter(replica -> !Faults.hangs(replica) && !Leftovers.isOfOtherLog(replica, now))
                .map(ReplicaReport::hostId)
                .filter(id -> !now.hasMember(id) && !voters.contains(id))
                .forEach(id -> steps.add(BalanceStep.discard(now, id)));
        return steps;
    }

    /**
     * An operator's learner may run again after a restart, and only the membership remembers it. So a learner that has stopped, or whose
     * host is away, goes only if a move has left it or needs its place.
     */
    private boolean isSpareLearner(final int hostId) {
        final boolean isTarget = plannedVoters.contains(hostId);
        final boolean isLeft = faults.hasFailed(now.groupId(), hostId) || isForMove(hostId, true);
        if (faults.awaitsLearner(now.groupId(), hostId) && !isLeft) {
            return false;
        }
        return leaving.contains(hostId)
                || (answeringIds.contains(hostId) && !isOn(hostId) && !isTarget)
                || (hasStopped(hostId) && (isTarget || isLeft));
    }

    /** Returns whether an operator has added a learner on a host. Making it a voter would cost the group a copy. */
    boolean hasOwnLearner(final int hostId) {
        return now.learners().contains(hostId) && isForMove(hostId, false);
    }

    private boolean isForMove(final int hostId, final Boolean answer) {
        return has(hostId, replica -> answer.equals(replica.isForMove()));
    }
}
