package io.balsa.client.hosts;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers how the moves to each host have ended, so that one bad host cannot spread through the groups. A host gets one move as a trial,
 * and further ones only after that has succeeded. After a failure it is <em>avoided</em> for some surveys, twice as many each time, and
 * then gets another trial.
 *
 * <p>Threading: any thread.
 */
public final class Targets {
    private static final int MOST_DOUBLINGS = 6;

    /** A move of a group to a host. */
    record Move(int groupId, int hostId) {}

    /**
     * What a plan needs to know.
     *
     * @param avoided the hosts to avoid, each with the reason
     * @param moves these may have left a learner
     */
    public record Failures(SortedMap<Integer, String> avoided, Set<Move> moves) {
        static final Failures NONE = new Failures(new TreeMap<>(), Set.of());

        /** Returns a message for each avoided host. */
        public List<String> messages() {
            return avoided.entrySet().stream()
                    .map(host -> "host " + host.getKey() + " is avoided after a failure: " + host.getValue())
                    .toList();
        }
    }

    private static final class Target {
        private boolean isProven;
        private int runningMoves;
        private int doublings;
        private int avoidedSurveys;
        private String failure = "";
    }

    private final Map<Integer, Target> targets = new TreeMap<>();
    private final Set<Move> failedMoves = new HashSet<>();

    /** Counts a survey, and returns the failures that its plan must respect. */
    public synchronized Failures onSurvey(final Set<Integer> groupIds) {
        failedMoves.removeIf(move -> !groupIds.contains(move.groupId()));
        targets.values().forEach(target -> target.avoidedSurveys = Math.max(0, target.avoidedSurveys - 1));
        return new Failures(
                targets.entrySet().stream()
                        .filter(host -> host.getValue().avoidedSurveys > 0)
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, host -> host.getValue().failure, (a, b) -> a, TreeMap::new)),
                Set.copyOf(failedMoves));
    }

    /** Returns false if the steps of a group must wait for a trial, or for the next plan. Otherwise {@link #onEnd} must follow. */
    public synchronized boolean tryBegin(final List<BalanceStep> steps) {
        final boolean mayBegin = targetsOf(steps)
                .allMatch(target -> target.avoidedSurveys == 0 && (target.isProven || target.runningMoves == 0));
        targetsOf(steps).forEach(target -> target.runningMoves += mayBegin ? 1 : 0);
        return mayBegin;
    }

    /** @param failure null if the step has succeeded */
    public synchronized void onStep(final BalanceStep step, final @Nullable String failure) {
        final Target target = targets.get(step.targetId());
        final Move move = new Move(step.call().groupId(), step.targetId());
        if (target != null && failure != null) {
            failedMoves.add(move);
            target.isProven = false;
            target.failure = failure;
            if (target.avoidedSurveys == 0) {
                target.doublings = Math.min(MOST_DOUBLINGS, target.doublings + 1);
                target.avoidedSurveys = (1 << target.doublings) + 1;
            }
        } else if (target != null && step.isMove()) {
            failedMoves.remove(move);
            target.isProven = target.avoidedSurveys == 0;
            target.doublings = Math.max(0, target.doublings - 1);
        }
    }

    public synchronized void onEnd(final List<BalanceStep> steps) {
        targetsOf(steps).forEach(target -> target.runningMoves--);
    }

    private Stream<Target> targetsOf(final List<BalanceStep> steps) {
        return steps.stream()
                .map(BalanceStep::targetId)
                .filter(id -> id != 0)
                .distinct()
                .map(id -> targets.computeIfAbsent(id, any -> new Target()));
    }
}
