package io.balsa.node.placement;

import io.balsa.client.HostStatus;
import io.balsa.client.HostSurvey;
import io.balsa.client.hosts.BalancePlan;
import io.balsa.client.hosts.BalanceStep;
import io.balsa.client.hosts.GroupWeights;
import io.balsa.client.hosts.PlacementMarks;
import io.balsa.client.hosts.Tolerance;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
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
     * @param isUrgent whether they empty a host
     * @param isAtRest whether every group is in its place
     * @param activity what an operator sees
     */
    record Decision(
            HostSurvey survey, List<List<BalanceStep>> groups, boolean isUrgent, boolean isAtRest, String activity) {}

    private enum Aim {
        EMPTY,
        REST,
        OTHER
    }

    private final GroupWeights weights = new GroupWeights();
    private final long replaceMs;
    private int unevenSurveys;

    PlacementPolicy(final long replaceMs) {
        this.replaceMs = replaceMs;
    }

    /**
     * @param silentMs the silent hosts, with the time of their silence
     * @param isDone whether all steps of the last decision were begun
     */
    Decision decide(
            final HostSurvey survey,
            final SortedMap<Integer, Long> silentMs,
            final PlacementMarks marks,
            final boolean isDone) {
        weights.add(survey);
        final int unevenBefore = isDone && unevenSurveys >= UNEVEN_SURVEYS ? 0 : unevenSurveys;
        unevenSurveys = 0;
        if (marks.isSet(PlacementMarks.PAUSE)) {
            return new Decision(survey, List.of(), false, false, PAUSED);
        }
        final Set<Integer> leaving = Stream.concat(survey.hosts().keySet().stream(), silentMs.keySet().stream())
                .filter(id -> marks.isSet(id) || silentMs.getOrDefault(id, -1L) >= replaceMs)
                .collect(Collectors.toCollection(TreeSet::new));
        final BalancePlan repair = new BalancePlan(survey, leaving, false, weights, Tolerance.NARROW);
        final List<List<BalanceStep>> repairs = repair.steps();
        final String wait = whyToWait(survey, silentMs, leaving);
        if (!repairs.isEmpty()) {
            return decision(survey, repairs, Aim.EMPTY, "empties " + describe(leaving, marks), repair);
        }
        final List<Integer> remembered = leaving.stream()
                .filter(id -> !marks.isSet(id) || !silentMs.containsKey(id))
                .toList();
        final String emptied = remembered.isEmpty() ? "" : "; leaves out " + describe(remembered, marks);
        if (wait != null) {
            return decision(survey, List.of(), Aim.OTHER, wait + emptied, repair);
        }
        if (unevenBefore < UNEVEN_SURVEYS) {
            final BalancePlan wide = new BalancePlan(survey, leaving, true, weights, Tolerance.WIDE);
            final Map<Boolean, List<List<BalanceStep>>> byMove = wide.steps().stream()
                    .collect(Collectors.partitioningBy(steps -> steps.stream().anyMatch(BalanceStep::isMove)));
            unevenSurveys = byMove.getOrDefault(true, List.of()).isEmpty() ? 0 : unevenBefore + 1;
            if (unevenSurveys < UNEVEN_SURVEYS) {
                final Aim aim = unevenSurveys == 0 ? Aim.REST : Aim.OTHER;
                final String state = aim == Aim.REST
                        ? "rests, because the hosts are even"
                        : "watches, because the hosts have become uneven";
                return decision(survey, byMove.getOrDefault(false, List.of()), aim, state + emptied, wide);
            }
        }
        unevenSurveys = UNEVEN_SURVEYS;
        final BalancePlan narrow = new BalancePlan(survey, leaving, true, weights, Tolerance.NARROW);
        return decision(
                survey,
                narrow.steps(),
                Aim.OTHER,
                "spreads voters and leaders, because the hosts are uneven" + emptied,
                narrow);
    }

    private @Nullable String whyToWait(
            final HostSurvey survey, final SortedMap<Integer, Long> silentMs, final Set<Integer> leaving) {
        for (final Map.Entry<Integer, Long> host : silentMs.entrySet()) {
            if (!leaving.contains(host.getKey())) {
                return "waits for the silent host " + host.getKey() + ", and replaces it in "
                        + seconds(replaceMs - host.getValue());
            }
        }
        return survey.hosts().values().stream()
                .filter(host -> host.uptimeMs() < replaceMs / SETTLING_DIVISOR)
                .min(Comparator.comparingLong(HostStatus::uptimeMs))
                .map(host -> "waits " + seconds(replaceMs / SETTLING_DIVISOR - host.uptimeMs()) + ", because host "
                        + host.hostId() + " has just started")
                .orElse(null);
    }

    private static String describe(final Collection<Integer> leaving, final PlacementMarks marks) {
        return leaving.stream()
                .map(id ->
                        "host " + id + (marks.isSet(id) ? " (drained)" : " (silent; drain it if it is gone for good)"))
                .collect(Collectors.joining(", "));
    }

    private static String seconds(final long ms) {
        return (ms + 999) / 1000 + " s";
    }

    private static Decision decision(
            final HostSurvey survey,
            final List<List<BalanceStep>> groups,
            final Aim aim,
            final String state,
            final BalancePlan plan) {
        final List<String> problems = plan.problems();
        return new Decision(
                survey,
                groups,
                aim == Aim.EMPTY,
                aim == Aim.REST && groups.isEmpty() && problems.isEmpty(),
                state
                        + (groups.isEmpty() ? "" : "; groups left=" + groups.size())
                        + (problems.isEmpty()
                                ? ""
                                : "; groups that cannot move=" + problems.size() + ", such as " + problems.get(0)));
    }
}
