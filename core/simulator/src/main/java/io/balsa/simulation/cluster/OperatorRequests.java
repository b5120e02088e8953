package io.balsa.simulation.cluster;

import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.node.SteppedNode;
import io.balsa.simulation.RunTrace;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.safety.ElectionSafetyChecker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Requests of operators: membership changes and leadership transfers. Each request must get a result while its node runs, or when the node
 * is shut down normally, and the result must be correct.
 *
 * <p>Threading: one thread.
 */
public final class OperatorRequests {
    public static final String PROPERTY = "an operator is told the truth";

    private record Request(SteppedNode node, String text, CompletableFuture<?> future) {}

    private final SimScheduler scheduler;
    private final ElectionSafetyChecker elections;
    private final RunTrace trace;
    private final Predicate<SteppedNode> isRunning;
    private final List<Request> requests = new ArrayList<>();
    private @Nullable SimViolation violation;

    OperatorRequests(
            final SimScheduler scheduler,
            final ElectionSafetyChecker elections,
            final RunTrace trace,
            final Predicate<SteppedNode> isRunning) {
        this.isRunning = isRunning;
        this.scheduler = scheduler;
        this.elections = elections;
        this.trace = trace;
    }

    /** Requests a membership change from a node. */
    public CompletableFuture<Membership> change(final SteppedNode node, final MembershipChange change) {
        final CompletableFuture<Membership> asked = node.node().changeMembership(change);
        add(node, "other members", asked.thenAccept(next -> lookAtMembers(change, next)));
        return asked;
    }

    /** Tells a node to transfer its leadership. */
    public CompletableFuture<Void> lead(final SteppedNode node, final int targetId) {
        final long term = node.raft().term();
        final String what = "that node " + targetId + " leads";
        // A repeated request may get the result of the first attempt when the second one has just started.
        final boolean isAskedAgain = countUnanswered(node, what) > 0;
        final CompletableFuture<Void> asked = node.node().transferLeadership(targetId);
        add(node, what, asked.whenComplete((done, refused) -> {
            final boolean hasLed = elections.hasLedAfter(targetId, term);
            if (refused == null && !hasLed) {
                find("is told that another node leads, which it does not: target=" + targetId + ", term=" + term);
            } else if (refused != null && !isAskedAgain && countUnanswered(node, what) == 1 && !hasLed) {
                scheduler.after(1, () -> requireEnded(node, targetId));
            }
        }));
        return asked;
    }

    /** A node that stops ends all running requests. */
    private void requireEnded(final SteppedNode node, final int targetId) {
        if (isRunning.test(node) && node.raft().transferTargetId() == targetId) {
            find("is told that another node did not take over, which is still about to: target=" + targetId + ", term="
                    + node.raft().term());
        }
    }

    private void add(final SteppedNode node, final String what, final CompletableFuture<?> future) {
        final int nodeId = node.node().config().nodeId();
        requests.removeIf(request -> request.future().isDone());
        requests.add(new Request(node, what, future));
        final CompletableFuture<?> unused = future.whenComplete((done, refused) -> trace.onFault(
                scheduler.nowNs(),
                nodeId,
                "membership",
                what + ": " + (refused == null ? "done" : String.valueOf(refused.getMessage()))));
    }

    private long countUnanswered(final SteppedNode node, final String what) {
        return requests.stream()
                .filter(request -> request.node() == node
                        && request.text().equals(what)
                        && !request.future().isDone())
                .count();
    }

    private void lookAtMembers(final MembershipChange change, final Membership next) {
        if (next.isJoint()) {
            // Both halves stay members until an operator ends the joint membership.
            return;
        }
        for (int i = 0; i < change.operationCount(); i++) {
            final int nodeId = change.nodeId(i);
            final boolean isMade = switch (change.operation(i)) {
                case ADD_VOTER -> next.isVoter(nodeId);
                case ADD_WITNESS -> next.isWitness(nodeId);
                case REMOVE -> !next.contains(nodeId);
                default -> next.contains(nodeId);
            };
            if (!isMade && isLast(change, i)) {
                find("is told that the members have changed, which they have not: operation=" + change.operation(i)
                        + ", nodeId=" + nodeId + ", " + next);
            }
        }
    }

    /** Returns whether no later operation of the change concerns the same node. */
    private static boolean isLast(final MembershipChange change, final int number) {
        for (int i = number + 1; i < change.operationCount(); i++) {
            if (change.nodeId(i) == change.nodeId(number)) {
                return false;
            }
        }
        return true;
    }

    /** Futures drop exceptions from their callbacks, so this field keeps them for a later check. */
    private void find(final String what) {
        if (violation == null) {
            violation = new SimViolation(PROPERTY, "an operator " + what);
        }
    }

    /** Checks that no result was wrong. */
    public void check() {
        if (violation != null) {
            throw violation;
        }
    }

    /** Returns an unanswered request to a node, or null if there is none. */
    public @Nullable String unansweredBy(final @Nullable SteppedNode node) {
        return requests.stream()
                .filter(request -> request.node() == node && !request.future().isDone())
                .map(request -> "node=" + request.node().node().config().nodeId() + " was asked for " + request.text())
                .findFirst()
                .orElse(null);
    }

    /** Returns whether there are no unanswered requests, including those to stopped nodes. */
    public boolean areAllAnswered() {
        return requests.stream().allMatch(request -> request.future().isDone());
    }

    /** A node was shut down normally, so there must be no unanswered request to it. */
    void onClosed(final @Nullable SteppedNode node) {
        final String unanswered = unansweredBy(node);
        if (unanswered != null) {
            throw new SimViolation(PROPERTY, "a node stops without an answer: " + unanswered);
        }
    }
}
