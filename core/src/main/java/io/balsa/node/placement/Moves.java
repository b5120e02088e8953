package io.balsa.node.placement;

import io.balsa.client.HostSurvey;
import io.balsa.client.hosts.BalanceStep;
import io.balsa.client.hosts.HostCall;
import io.balsa.client.hosts.Leftovers;
import io.balsa.node.placement.PlacementPolicy.Decision;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Takes the steps of the newest decision, for a limited number of groups at a time. A long move does not delay the next survey.
 *
 * <p>Threading: the first loop.
 */
final class Moves {
    private final Deque<List<BalanceStep>> waiting = new ArrayDeque<>();
    private final Set<Integer> running = new HashSet<>();

    /** The groups that have had a step since the last survey began. It may show them as they were before. */
    private final Set<Integer> outdated = new HashSet<>();

    private final Set<Integer> failed = new HashSet<>();
    private final Leftovers leftovers = new Leftovers();
    private final PeerCalls calls;
    private final int mostGroups;
    private @Nullable Decision decision;
    private String lastFailure = "";
    private long movedVoters;
    private long movedLeaders;

    Moves(final PeerCalls calls, final int mostGroups) {
        this.calls = calls;
        this.mostGroups = mostGroups;
    }

    void onSurveyBegun() {
        outdated.clear();
        outdated.addAll(running);
    }

    void replace(final Decision next) {
        decision = next;
        waiting.clear();
        leftovers.find(next.survey(), outdated::contains).forEach(step -> waiting.add(List.of(step)));
        // Groups whose steps keep failing must not hold up the others.
        next.groups().stream()
                .filter(steps -> !outdated.contains(groupOf(steps)))
                .sorted(Comparator.comparing(steps -> failed.contains(groupOf(steps))))
                .forEach(waiting::add);
        failed.retainAll(next.groups().stream().map(Moves::groupOf).collect(Collectors.toSet()));
    }

    /** Takes no further step before the next decision. */
    void stop() {
        decision = null;
        waiting.clear();
    }

    /** Begins no further move before the next decision, unless it empties a host. */
    void stopSpreading() {
        if (decision != null && !decision.isUrgent()) {
            waiting.removeIf(steps -> steps.stream().anyMatch(BalanceStep::isMove));
        }
    }

    /** Returns the number of groups that change, or wait for their turn. */
    int groupsLeft() {
        return running.size() + waiting.size();
    }

    long count() {
        return movedVoters + movedLeaders;
    }

    boolean isDone() {
        return waiting.isEmpty();
    }

    /** Begins as many groups as the budget allows. Unless the decision is urgent, a finished group has no successor before the next call. */
    void begin() {
        while (decision != null && running.size() < mostGroups && !waiting.isEmpty()) {
            final List<BalanceStep> steps = waiting.remove();
            running.add(groupOf(steps));
            outdated.add(groupOf(steps));
            take(decision.survey(), steps);
        }
    }

    private void take(final HostSurvey survey, final List<BalanceStep> steps) {
        final BalanceStep step = steps.get(0);
        leftovers.onStep(survey, step);
        final CompletableFuture<byte[]> unused = calls.call(step.hostId(), step.call())
                .whenComplete((body, error) -> {
                    if (error != null) {
                        failed.add(groupOf(steps));
                        lastFailure = step + ": " + PeerCalls.reasonOf(error);
                    } else if (step.isMove() && step.call().operation() == HostCall.Operation.LEAD) {
                        movedLeaders++;
                    } else if (step.isMove()) {
                        movedVoters++;
                    }
                    if (error == null && steps.size() > 1 && decision != null) {
                        take(survey, steps.subList(1, steps.size()));
                        return;
                    }
                    running.remove(groupOf(steps));
                    if (decision != null && decision.isUrgent()) {
                        begin();
                    }
                });
    }

    private static int groupOf(final List<BalanceStep> steps) {
        return steps.get(0).call().groupId();
    }

    @Override
    public String toString() {
        return "moved so far: voters=" + movedVoters + ", leaders=" + movedLeaders
                + (failed.isEmpty() ? "" : "; last failure: " + lastFailure);
    }
}
