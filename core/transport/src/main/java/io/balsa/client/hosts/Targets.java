package io.balsa.client.hosts;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Remembers how moves have ended, so that one bad host cannot spread through the groups. A host gets one move as a trial, and further ones
 * only after that has succeeded. A move that has failed is <em>avoided</em> for some surveys, twice as many each time. So is its target,
 * unless the group seems to be the cause: one bad group must not keep the others from healthy hosts.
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
     * @param reasons the hosts that are avoided for any group, each with its last failure
     * @param avoidedIds the hosts that are avoided for all groups
     * @param failedMoves whether each is still avoided; they may have left a learner
     */
    public record Failures(
            SortedMap<Integer, String> reasons, Set<Integer> avoidedIds, Map<Move, Boolean> failedMoves) {
        static final Failures NONE = new Failures(new TreeMap<>(), Set.of(), Map.of());

        /** Returns a message for each avoided host. */
        public List<String> messages() {
            return reasons.entrySet().stream()
                    .map(host -> "host " + host.getKey() + " is avoided after a failure: " + host.getValue()
                            + "; see the log of that host")
                    .toList();
        }
    }

    private static final class Backoff {
        private int doublings;
        private int surveysLeft;

        void onFailure() {
            if (surveysLeft == 0) {
                doublings = Math.min(MOST_DOUBLINGS, doublings + 1);
                surveysLeft = (1 << doublings) + 1;
            }
        }

        /** Returns whether the next plan must avoid this. */
        boolean onSurvey() {
            surveysLeft = Math.max(0, surveysLeft - 1);
            return surveysLeft > 0;
        }
    }

    private static final class Target {
        private final Backoff backoff = new Backoff();
        private final Map<Integer, Backoff> failedGroups = new HashMap<>();
        private boolean isProven;
        private int runningMoves;
        private String failure = "";
    }

    private final Map<Integer, Target> targets = new TreeMap<>();

    /** Counts a survey, and returns the failures that its plan must respect. */
    public synchronized Failures onSurvey(final Set<Integer> groupIds) {
        final Failures failures = new Failures(new TreeMap<>(), new HashSet<>(), new HashMap<>());
        targets.forEach((hostId, target) -> {
            target.failedGroups.keySet().retainAll(groupIds);
            target.failedGroups.forEach(
                    (groupId, backoff) -> failures.failedMoves().put(new Move(groupId, hostId), backoff.onSurvey()));
            if (target.backoff.onSurvey()) {
                failures.avoidedIds().add(hostId);
            }
            if (target.backoff.surveysLeft > 0
                    || target.failedGroups.values().stream().anyMatch(backoff -> backoff.surveysLeft > 0)) {
                failures.reasons().put(hostId, target.failure);
            }
        });
        return failures;
    }

    /** Returns false if the steps of a group must wait for a trial, or for the next plan. Otherwise {@link #onEnd} must follow. */
    public synchronized boolean tryBegin(final List<BalanceStep> steps) {
        final boolean mayBegin = targetsOf(steps)
                .allMatch(target -> target.backoff.surveysLeft == 0 && (target.isProven || target.runningMoves == 0));
        targetsOf(steps).forEach(target -> target.runningMoves += mayBegin ? 1 : 0);
        return mayBegin;
    }

    /** @param failure null if the step has succeeded */
    public synchronized void onStep(final BalanceStep step, final @Nullable String failure) {
        final Target target = targets.get(step.targetId());
        final int groupId = step.call().groupId();
        if (target != null && failure != null) {
            final boolean isGroupSuspect = target.failedGroups.keySet().equals(Set.of(groupId))
                    || targets.values().stream()
                            .anyMatch(other -> other != target && other.failedGroups.containsKey(groupId));
            target.failedGroups.computeIfAbsent(groupId, any -> new Backoff()).onFailure();
            target.isProven = false;
            target.failure = failure;
            if (!isGroupSuspect) {
                target.backoff.onFailure();
            }
        } else if (target != null && step.isMove()) {
            targets.values().forEach(each -> each.failedGroups.remove(groupId));
            target.isProven = target.backoff.surveysLeft == 0;
            target.backoff.doublings = Math.max(0, target.backoff.doublings - 1);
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
