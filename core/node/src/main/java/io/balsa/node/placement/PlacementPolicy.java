package io.balsa.node.placement;

import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.hosts.BalancePlan;
import io.balsa.client.hosts.BalanceStep;
import io.balsa.client.hosts.CallFrame;
import io.balsa.client.hosts.Faults;
import io.balsa.client.hosts.GroupWeights;
import io.balsa.client.hosts.Inventory;
import io.balsa.client.hosts.Leftovers;
import io.balsa.client.hosts.PlacementMarks;
import io.balsa.client.hosts.Targets;
import io.balsa.client.hosts.Tolerance;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides after each survey which steps of a {@link BalancePlan} to take. Emptying a host comes first. Spreading waits while hosts come and
 * go. It begins when several surveys in a row exceed the wide tolerance, and goes on until the narrow one is reached.
 *
 * <p>Threading: one thread at a time.
 */
final class PlacementPolicy {
    static final String PAUSED = "is paused; to go on, run: cluster hosts resume";

    private static final int UNEVEN_SURVEYS = 3;

    /** A host may be part of a rolling restart until it has run for the time of a replacement, divided by this. */
    private static final int SETTLING_DIVISOR = 10;

    /**
     * @param groups the steps of each group
     * @param isUrgent whether they empty a host, or replace lost voters
     * @param isAtRest whether every group is in its place
     * @param activity what an operator sees
     */
    record Decision(
            List<List<BalanceStep>> groups,
            boolean isUrgent,
            boolean isAtRest,
            int groupsWithoutTarget,
            String activity) {}

    private enum Aim {
        REPAIR,
        REST,
        OTHER
    }

    private final GroupWeights weights = new GroupWeights();
    private final long replaceMs;
    private final Targets targets;
    private final Supplier<Inventory> inventory;
    private int unevenSurveys;

    PlacementPolicy(final long replaceMs, final Targets targets, final Supplier<Inventory> inventory) {
        this.inventory = inventory;
        this.replaceMs = replaceMs;
        this.targets = targets;
    }

    /**
     * @param hostIds the hosts that the survey has asked
     * @param isDone whether all steps of the last decision were begun
     */
    Decision decide(final HostSurvey survey, final int[] hostIds, final PlacementMarks marks, final boolean isDone) {
        weights.add(survey);
        final int unevenBefore = isDone && unevenSurveys >= UNEVEN_SURVEYS ? 0 : unevenSurveys;
        unevenSurveys = 0;
        if (marks.isSet(PlacementMarks.PAUSE)) {
            return new Decision(List.of(), false, false, 0, PAUSED);
        }
        final Round round = new Round(survey, HostWatch.missedByMost(survey, hostIds), marks);
        final BalancePlan repair = round.plan(false, Tolerance.NARROW);
        final List<List<BalanceStep>> repairs = repair.steps();
        final String state = round.leaving.isEmpty()
                ? "replaces voters that cannot serve"
                : "empties " + round.describe(round.leaving);
        // A deletion that a host keeps refusing must not hold up the spreading.
        if (repairs.stream()
                .flatMap(List::stream)
                .anyMatch(step -> step.call().operation() != CallFrame.Operation.DISCARD)) {
            return round.decision(repairs, Aim.REPAIR, state, repair);
        }
        final List<Integer> remembered = round.leaving.stream()
                .filter(id -> !round.isDrained(id) || survey.hosts().containsKey(id))
                .toList();
        final String emptied = remembered.isEmpty() ? "" : "; leaves out " + round.describe(remembered);
        final String wait = round.whyToWait();
        if (wait != null) {
            return round.decision(repairs, Aim.OTHER, wait + emptied, repair);
        }
        if (unevenBefore < UNEVEN_SURVEYS) {
            final BalancePlan wide = round.plan(true, Tolerance.WIDE);
            final Map<Boolean, List<List<BalanceStep>>> byMove = wide.steps().stream()
                    .collect(Collectors.partitioningBy(steps -> steps.stream().anyMatch(BalanceStep::isMove)));
            unevenSurveys = byMove.getOrDefault(true, List.of()).isEmpty() ? 0 : unevenBefore + 1;
            if (unevenSurveys < UNEVEN_SURVEYS) {
                final Aim aim = unevenSurveys == 0
                                && round.failures.reasons().isEmpty()
                                && wide.withoutTarget().isEmpty()
                        ? Aim.REST
                        : Aim.OTHER;
                final String activity = aim == Aim.REST
                        ? "rests, because the hosts are even"
                        : unevenSurveys == 0 ? "waits" : "watches, because the hosts have become uneven";
                return round.decision(byMove.getOrDefault(false, List.of()), aim, activity + emptied, wide);
            }
        }
        unevenSurveys = UNEVEN_SURVEYS;
        final BalancePlan narrow = round.plan(true, Tolerance.NARROW);
        return round.decision(
                narrow.steps(),
                Aim.OTHER,
                "spreads voters and leaders, because the hosts are uneven" + emptied,
                narrow);
    }

    private static String seconds(final long ms) {
        return (ms + 999) / 1000 + " s";
    }

    /** What one survey shows. */
    private final class Round {
        private final HostSurvey survey;
        private final SortedMap<Integer, Long> missedMs;
        private final PlacementMarks marks;
        private final Set<Integer> leaving;
        private final Targets.Failures failures;
        private final Faults faults;

        Round(final HostSurvey survey, final SortedMap<Integer, Long> missedMs, final PlacementMarks marks) {
            this.survey = survey;
            this.missedMs = missedMs;
            this.marks = marks;
            leaving = Stream.concat(survey.hosts().keySet().stream(), missedMs.keySet().stream())
                    .filter(id -> isDrained(id) || missedMs.getOrDefault(id, -1L) >= replaceMs)
                    .collect(Collectors.toCollection(TreeSet::new));
            failures = targets.onSurvey(survey.groups().keySet());
            faults = new Faults(survey, failures, missedMs.keySet(), this::awaitsLearner, replaceMs);
        }

        /** A drain sets a mark only on hosts with placement. */
        private boolean isDrained(final int hostId) {
            return marks.isSet(hostId) || inventory.get().isDrained(hostId);
        }

        private boolean awaitsLearner(final int groupId, final int hostId) {
            return missedMs.containsKey(hostId)
                    && !isDrained(hostId)
                    && !inventory.get().isForMove(hostId, groupId);
        }

        BalancePlan plan(final boolean spreads, final Tolerance tolerance) {
            return new BalancePlan(survey, leaving, spreads, weights, tolerance, faults);
        }

        @Nullable
        String whyToWait() {
            for (final Map.Entry<Integer, Long> host : missedMs.entrySet()) {
                if (!leaving.contains(host.getKey())) {
                    return "waits for the " + (survey.hosts().containsKey(host.getKey()) ? "unsteady" : "silent")
                            + " host " + host.getKey() + ", and replaces it in " + seconds(replaceMs - host.getValue());
                }
            }
            return survey.hosts().values().stream()
                    .filter(host ->
                            host.uptimeMs() < replaceMs / SETTLING_DIVISOR && !missedMs.containsKey(host.hostId()))
                    .min(Comparator.comparingLong(HostStatus::uptimeMs))
                    .map(host -> "waits " + seconds(replaceMs / SETTLING_DIVISOR - host.uptimeMs()) + ", because host "
                            + host.hostId() + " has just started")
                    .orElse(null);
        }

        String describe(final Collection<Integer> hostIds) {
            return hostIds.stream()
                    .map(id -> "host " + id
                            + (isDrained(id)
                                    ? " (drained)"
                                    : survey.hosts().containsKey(id)
                                            ? " (restarts or hangs)"
                                            : " (silent; drain it if it is gone for good)"))
                    .collect(Collectors.joining(", "));
        }

        Decision decision(
                final List<List<BalanceStep>> groups, final Aim aim, final String state, final BalancePlan plan) {
            final List<String> problems = plan.problems();
            final List<String> lacks = plan.withoutTarget();
            return new Decision(
                    Stream.concat(
                                    groups.stream(),
                                    Leftovers.find(survey.groups()).stream().map(List::of))
                            .toList(),
                    aim == Aim.REPAIR,
                    aim == Aim.REST && groups.isEmpty() && problems.isEmpty(),
                    lacks.size(),
                    state
                            + (groups.isEmpty() ? "" : "; groups left=" + groups.size())
                            + (failures.reasons().isEmpty()
                                    ? ""
                                    : "; avoids the hosts " + failures.reasons().keySet() + " after failed moves")
                            + (problems.isEmpty()
                                    ? ""
                                    : "; groups that cannot move=" + problems.size() + ", such as "
                                            + (lacks.isEmpty() ? problems : lacks).get(0)));
        }
    }
}
