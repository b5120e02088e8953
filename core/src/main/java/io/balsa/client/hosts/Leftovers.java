package io.balsa.client.hosts;

import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.ReplicaReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Finds the replicas that moves have left of groups which no longer exist. Each host may remove its own replica at any time, and knows
 * nothing of a replica that a move has just started or replaced.
 *
 * <p>A host that has lost its disk also lacks its replicas, and the leftover may then be the last copy. But such a host has restarted.
 *
 * <p>Threading: any thread.
 */
public final class Leftovers {
    /**
     * The last step of a group.
     *
     * @param uptimes the hosts that had the group before, and their uptimes in milliseconds
     * @param joinerId the host that was told to join, or 0
     */
    private record Move(Map<Integer, Long> uptimes, int joinerId) {
        /** A join may outlast its call, because a state machine can take long to open. */
        boolean awaitsJoiner(final List<ReplicaReport> replicas) {
            return joinerId != 0 && replicas.stream().noneMatch(replica -> replica.hostId() == joinerId);
        }
    }

    private final Map<Integer, Move> moved = new TreeMap<>();

    /** Notes a step before it is taken. */
    public synchronized void onStep(final HostSurvey survey, final BalanceStep step) {
        final HostCall call = step.call();
        final boolean isJoin = call.operation() == HostCall.Operation.JOIN;
        if (isJoin || call.operation() == HostCall.Operation.REPLACE) {
            final Map<Integer, Long> uptimes = survey.hosts().values().stream()
                    .filter(host -> replicasOf(survey, call.groupId()).stream()
                            .anyMatch(replica -> replica.hostId() == host.hostId()))
                    .collect(Collectors.toMap(HostStatus::hostId, HostStatus::uptimeMs));
            moved.put(call.groupId(), new Move(uptimes, isJoin ? step.hostId() : 0));
        }
    }

    /**
     * Returns the steps that delete the leftovers in a survey.
     *
     * @param isMoving whether a group has had a step since the survey began
     */
    public synchronized List<BalanceStep> find(final HostSurvey survey, final IntPredicate isMoving) {
        final List<BalanceStep> steps = new ArrayList<>();
        survey.groups().values().forEach(replicas -> replicas.stream()
                .filter(replica -> isEmptyOfOtherLog(replica, replicas.get(0)) && !isMoving.test(replica.groupId()))
                .forEach(replica -> steps.add(BalanceStep.discard(replica.groupId(), replica.hostId(), 0))));
        moved.entrySet().removeIf(group -> {
            if (isMoving.test(group.getKey())) {
                return false;
            }
            final List<ReplicaReport> left = replicasOf(survey, group.getKey());
            final Move move = group.getValue();
            final Predicate<ReplicaReport> isSpare =
                    replica -> !replica.voters().contains(replica.hostId())
                            || (replica.commitIndex() == 0 && !move.uptimes().containsKey(replica.hostId()));
            if (!haveKeptRunning(survey, move.uptimes())) {
                return true;
            }
            if (move.awaitsJoiner(left)) {
                return false;
            }
            if (left.stream().allMatch(isSpare)) {
                left.forEach(replica -> steps.add(BalanceStep.discard(
                        replica.groupId(), replica.hostId(), replica.commitIndex() == 0 ? 0 : Long.MAX_VALUE)));
                return true;
            }
            return left.get(0).isLeader() && left.size() == left.get(0).voters().size();
        });
        return steps;
    }

    /** A late join of a group that a restore has replaced leaves such a replica. It would keep the new group from moving. */
    private static boolean isEmptyOfOtherLog(final ReplicaReport replica, final ReplicaReport leader) {
        return leader.isLeader()
                && leader.logOrigin() != 0
                && replica.logOrigin() != 0
                && replica.logOrigin() != leader.logOrigin()
                && replica.commitIndex() == 0;
    }

    private static boolean haveKeptRunning(final HostSurvey survey, final Map<Integer, Long> uptimes) {
        return uptimes.entrySet().stream().allMatch(then -> {
            final HostStatus host = survey.hosts().get(then.getKey());
            return host != null && host.uptimeMs() >= then.getValue();
        });
    }

    private static List<ReplicaReport> replicasOf(final HostSurvey survey, final int groupId) {
        return survey.groups().getOrDefault(groupId, List.of());
    }
}
