package io.balsa.client.hosts;

import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.Impairment;
import io.balsa.client.ReplicaReport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.collections.Int2IntCounterMap;

/**
 * Decides where replicas and leaders belong. The plan depends only on surveys, so an interrupted run needs no record of its own.
 *
 * <p>The aims, most important first: no member on a host that leaves, and no {@linkplain Faults lost} voter; the voters of a group in different
 * zones, and not on both sides of a cut link; equal {@linkplain HostShares shares} of the voters; equal shares of the leaders. Each change
 * improves one aim and harms no earlier one, so the search ends. The number of voters of a group never changes. Only the first aim may make a
 * voter of an operator's learner.
 *
 * <p>An {@linkplain Impairment impaired} replica gets no leadership, and gives its own to a fit voter. A host gets only the groups
 * for which it has {@link Room}.
 */
public final class BalancePlan {
    private static final int NAMED_HOSTS = 3;

    /** A shared zone weighs more than all cut links of a group together. */
    private static final int ZONE_WEIGHT = 64;

    private final HostSurvey survey;
    private final Set<Integer> leaving;
    /** The hosts that can take replicas. */
    private final int[] staying;

    private final Set<Integer> full = new TreeSet<>();
    private final Int2IntCounterMap zones = new Int2IntCounterMap(0);
    private final HostShares voterShares = new HostShares();
    private final HostShares leaderShares = new HostShares();
    private final Tolerance tolerance;
    private final Faults faults;
    private final Room room;
    private final List<PlannedGroup> groups = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private final Map<Integer, String> withoutTarget = new TreeMap<>();

    /** Makes a plan in which all groups weigh the same. */
    public BalancePlan(final HostSurvey survey, final Set<Integer> leaving, final boolean spreads) {
        this(survey, leaving, spreads, new GroupWeights(), Tolerance.NARROW, Faults.NONE);
    }

    /**
     * Makes a plan.
     *
     * @param leaving the hosts to empty
     * @param spreads false to change only the groups on those hosts, and those with a lost voter
     */
    public BalancePlan(
            final HostSurvey survey,
            final Set<Integer> leaving,
            final boolean spreads,
            final GroupWeights weights,
            final Tolerance tolerance,
            final Faults faults) {
        this.faults = faults;
        room = new Room(survey);
        this.tolerance = tolerance;
        this.survey = survey;
        this.leaving = leaving;
        survey.hosts().values().stream()
                .filter(host -> host.replicas().stream().anyMatch(BalancePlan::hasFullDisk))
                .forEach(host -> full.add(host.hostId()));
        final List<Integer> drainedIds = survey.drainedHosts();
        staying = survey.hosts().values().stream()
                .filter(HostStatus::takesGroups)
                .map(HostStatus::hostId)
                .filter(id -> !drainedIds.contains(id))
                .filter(id -> !leaving.contains(id) && !full.contains(id) && !faults.avoids(id))
                .mapToInt(id -> id)
                .toArray();
        survey.hosts().values().forEach(host -> zones.addAndGet(host.hostId(), host.zone()));
        survey.groups()
                .forEach((id, replicas) -> add(
                        new PlannedGroup(
                                replicas, weights.of(id), survey.hosts().keySet(), leaving, faults),
                        spreads));
        voterShares.spreadOver(staying.length);
        leaderShares.spreadOver(staying.length);
        // A learner may be left from a move that failed. Its group goes first, so that the move is likely to be
        // completed. Heavy groups follow, because they achieve most with one move.
        groups.sort(Comparator.<PlannedGroup, Boolean>comparing(
                        group -> group.now.learners().isEmpty())
                .thenComparingDouble(group -> -voterShares.heaviness(group.weight)));
        groups.forEach(this::evacuate);
        if (spreads) {
            improve(this::improveVoters);
        }
        groups.stream()
                .filter(group -> !group.plannedVoters.contains(group.plannedLeaderId)
                        || unfitness(group, group.plannedLeaderId)
                                > unfitness(group, idlest(group, group.plannedVoters)))
                .forEach(group -> lead(group, idlest(group, group.plannedVoters)));
        if (spreads) {
            improve(this::improveLeader);
        }
    }

    /** Returns the steps of each group that needs any, in order. A replica that has moved away is deleted by the next plan. */
    public List<List<BalanceStep>> steps() {
        return groups.stream()
                .map(group -> group.steps(hostIds -> idlest(group, hostIds)))
                .filter(steps -> !steps.isEmpty())
                .toList();
    }

    /** Returns a message for each group that cannot be moved now. */
    public List<String> problems() {
        return problems;
    }

    /** Returns one of the problems for each group with a voter that must go, but that no host can take. */
    public List<String> withoutTarget() {
        return List.copyOf(withoutTarget.values());
    }

    private void add(final PlannedGroup group, final boolean spreads) {
        final ReplicaReport first = group.now;
        first.voters().forEach(id -> voterShares.add(id, group.weight, 1));
        leaderShares.add(first.leaderId(), group.leadWeight, 1);
        if (spreads
                || first.voters().stream().anyMatch(group::mustGo)
                || leaving.stream().anyMatch(id -> first.hasMember(id) || group.isOn(id))) {
            // Only working voters need to wait for the others. A repair helps even while another voter is down.
            final boolean isRepair =
                    !spreads && first.voters().stream().anyMatch(id -> group.mustGo(id) && !group.works(id));
            final Set<Integer> ignored = Stream.concat(
                            first.voters().stream(), group.replicas.stream().map(ReplicaReport::hostId))
                    .filter(id -> isRepair || !first.voters().contains(id) || group.mustGo(id))
                    .collect(Collectors.toSet());
            final String problem = group.lacksSuccessor()
                    ? "the leader must go, but the state machines of all other voters are behind"
                    : survey.problemOf(first.groupId(), ignored);
            if (problem.isEmpty()) {
                groups.add(group);
            } else {
                problems.add("group " + first.groupId() + ": " + problem);
            }
        }
    }

    private static boolean hasFullDisk(final ReplicaReport replica) {
        final Impairment impairment = replica.impairment();
        return impairment != null && impairment.cause() == Impairment.Cause.FULL_DISK;
    }

    private void evacuate(final PlannedGroup group) {
        // If there is room for only some of them, those that do not work get it.
        for (final int fromId : group.now.voters().stream()
                .sorted(Comparator.comparing(group::works))
                .toList()) {
            if (group.mustGo(fromId) && !moveVoter(group, fromId, toId -> true)) {
                final String problem = "group " + group.now.groupId() + ": no other host can take the voter of host "
                        + fromId + lacks(group);
                problems.add(problem);
                withoutTarget.putIfAbsent(group.now.groupId(), problem);
            }
        }
    }

    private String lacks(final PlannedGroup group) {
        final List<String> lacks = Arrays.stream(staying)
                .filter(group::canTake)
                .limit(NAMED_HOSTS)
                .mapToObj(id -> "host " + id + " lacks " + room.lack(group.replicas, id))
                .toList();
        if (!lacks.isEmpty()) {
            return ", because " + String.join(" and ", lacks) + ": sizeBytes=" + group.now.sizeBytes()
                    + "; make room, or add a host";
        }
        if (survey.hosts().keySet().stream().anyMatch(id -> faults.hasFailed(group.now.groupId(), id))) {
            return ", because its moves have failed; see the logs of their targets";
        }
        final boolean hasOthers = survey.hosts().keySet().stream()
                .anyMatch(id -> !leaving.contains(id) && !group.plannedVoters.contains(id));
        return "; add a host" + (hasOthers ? ", mend or make room on another one, or readmit a drained one" : "");
    }

    /** First takes only from hosts above the average. Otherwise a host could give away what it must later get back. */
    private void improve(final BiPredicate<PlannedGroup, Boolean> change) {
        for (final boolean takesFromAll : new boolean[] {false, true}) {
            boolean hasChanged = true;
            while (hasChanged) {
                hasChanged = false;
                for (final PlannedGroup group : groups) {
                    hasChanged |= change.test(group, takesFromAll);
                }
            }
        }
    }

    private boolean improveVoters(final PlannedGroup group, final boolean takesFromAll) {
        group.plannedVoters.sort(Comparator.comparingDouble(id -> -voterShares.pressure(id, group.weight)));
        for (final int fromId : List.copyOf(group.plannedVoters)) {
            final int neighbours = neighbours(group, fromId, fromId);
            final boolean mayGive = takesFromAll || voterShares.canSpare(fromId, group.weight);
            final IntPredicate isBetter = toId -> {
                final int gain = neighbours - neighbours(group, fromId, toId);
                return gain > 0 || (gain == 0 && mayGive && voterShares.gains(group.weight, fromId, toId, tolerance));
            };
            if ((mayGive || neighbours > 0)
                    && moveVoter(group, fromId, isBetter.and(toId -> !group.hasOwnLearner(toId)))) {
                return true;
            }
        }
        return false;
    }

    /** Moves a voter to the best of the acceptable hosts. Returns false if there is none. */
    private boolean moveVoter(final PlannedGroup group, final int fromId, final IntPredicate isAcceptable) {
        final Optional<Integer> best = Arrays.stream(staying)
                .filter(id -> isAcceptable.test(id)
                        && group.canTake(id)
                        && room.lack(group.replicas, id).isEmpty())
                .boxed()
                .min(Comparator.<Integer>comparingInt(id -> neighbours(group, fromId, id))
                        .thenComparing(id -> !group.now.hasMember(id))
                        .thenComparingDouble(id -> voterShares.pressure(id, group.weight)));
        best.ifPresent(toId -> {
            group.plannedVoters.set(group.plannedVoters.indexOf(fromId), toId);
            voterShares.move(group.weight, fromId, toId);
            room.add(group.replicas, fromId, -1);
            room.add(group.replicas, toId, 1);
        });
        return best.isPresent();
    }

    /** Returns how many voters that stay, other than {@code exceptId}, are in the zone of a host or cut off from it, by weight. */
    private int neighbours(final PlannedGroup group, final int exceptId, final int hostId) {
        final int zone = zones.get(hostId);
        int count = 0;
        for (final int id : group.plannedVoters) {
            if (id != exceptId && !leaving.contains(id)) {
                count += (zone != 0 && zones.get(id) == zone ? ZONE_WEIGHT : 0) + (faults.isCut(id, hostId) ? 1 : 0);
            }
        }
        return count;
    }

    private boolean improveLeader(final PlannedGroup group, final boolean takesFromAll) {
        final int toId = idlest(group, group.plannedVoters);
        final boolean isBetter = (takesFromAll || leaderShares.canSpare(group.plannedLeaderId, group.leadWeight))
                && leaderShares.gains(group.leadWeight, group.plannedLeaderId, toId, tolerance)
                && unfitness(group, toId) == 0;
        if (isBetter) {
            lead(group, toId);
        }
        return isBetter;
    }

    private int idlest(final PlannedGroup group, final Collection<Integer> hostIds) {
        return Collections.min(
                hostIds,
                Comparator.<Integer>comparingInt(id -> unfitness(group, id))
                        .thenComparingDouble(id -> leaderShares.pressure(id, group.leadWeight)));
    }

    /** Returns 0 for a host that should lead a group, 1 for one that cannot serve it, and 2 for one that leaves. */
    private int unfitness(final PlannedGroup group, final int hostId) {
        if (leaving.contains(hostId) || (group.now.voters().contains(hostId) && group.mustGo(hostId))) {
            return 2;
        }
        // A replica that is no voter yet catches up before its move ends.
        final boolean isImpaired = group.now.voters().contains(hostId) && !group.works(hostId);
        return isImpaired
                        || full.contains(hostId)
                        || group.plannedVoters.stream().anyMatch(id -> faults.isCut(id, hostId))
                ? 1
                : 0;
    }

    private void lead(final PlannedGroup group, final int toId) {
        if (!leaving.contains(toId)) {
            leaderShares.move(group.leadWeight, group.plannedLeaderId, toId);
            group.plannedLeaderId = toId;
        }
    }
}
