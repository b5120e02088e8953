package io.balsa.node.placement;

import io.balsa.client.hosts.BalanceStep;
import io.balsa.client.hosts.CallFrame;
import io.balsa.client.hosts.Targets;
import io.balsa.node.placement.PlacementPolicy.Decision;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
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
    private final Targets targets;
    private final PeerCalls calls;
    private final int mostGroups;
    private @Nullable Decision decision;
    private String lastFailure = "";
    private long movedVoters;
    private long movedLeaders;

    Moves(final PeerCalls calls, final Targets targets, final int mostGroups) {
        this.targets = targets;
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
        // Groups whose steps keep failing must not hold up the others.
        next.groups().stream()
                .filter(steps -> !outdated.contains(groupOf(steps)))
                .sorted(Comparator.comparing(steps -> failed.contains(groupOf(steps))))
                .forEach(waiting::add);
        if (next.isAtRest()) {
            failed.clear();
            lastFailure = "";
        }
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
        final Iterator<List<BalanceStep>> next = waiting.iterator();
        while (running.size() < mostGroups && next.hasNext()) {
            final List<BalanceStep> steps = next.next();
            if (!running.contains(groupOf(steps)) && targets.tryBegin(steps)) {
                next.remove();
                running.add(groupOf(steps));
                outdated.add(groupOf(steps));
                take(steps, 0);
            }
        }
    }

    private void take(final List<BalanceStep> steps, final int number) {
        final BalanceStep step = steps.get(number);
        final CompletableFuture<byte[]> unused = calls.call(step.hostId(), step.call())
                .whenComplete((body, error) -> {
                    onStep(step, error);
                    if (error == null && number + 1 < steps.size() && decision != null) {
                        take(steps, number + 1);
                        return;
                    }
                    targets.onEnd(steps);
                    running.remove(groupOf(steps));
                    if (decision != null && decision.isUrgent()) {
                        begin();
                    }
                });
    }

    private void onStep(final BalanceStep step, final @Nullable Throwable error) {
        if (error != null) {
            failed.add(step.call().groupId());
            lastFailure = step + ": " + PeerCalls.reasonOf(error);
        } else if (step.isMove() && step.call().operation() == CallFrame.Operation.LEAD) {
            movedLeaders++;
        } else if (step.isMove()) {
            movedVoters++;
        }
        // The silence of a leader is not the fault of the target.
        if (!(error instanceof PeerCalls.SilentHost) || step.hostId() == step.targetId()) {
            targets.onStep(step, error == null ? null : lastFailure);
        }
    }

    private static int groupOf(final List<BalanceStep> steps) {
        return steps.get(0).call().groupId();
    }

    @Override
    public String toString() {
        return "moved so far: voters=" + movedVoters + ", leaders=" + movedLeaders
                + (lastFailure.isEmpty() ? "" : "; last failure: " + lastFailure);
    }
}
