package io.balsa.node.replica.members;

import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChanger;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Applies the two-zone rule to membership changes on the leader. With this rule, a commit needs voters in two zones; see
 * {@link Membership#needsTwoZones}.
 *
 * <p>The rule can be turned on only if all members have reported a zone.
 *
 * <p>An operator must be able to lift (turn off) the rule while a zone is unreachable. But the rule would block the commit of the entry
 * that lifts it, and of the entries before that entry. So the leader suspends the rule as long as it works on such a request. If the
 * request fails, or another node becomes leader, the rule applies again.
 *
 * <p>Threading: the consensus duty cycle.
 */
final class ZoneRule {
    private final int nodeId;
    private final Raft raft;
    private final IntPredicate isConnected;

    /** Number of unfinished requests to turn the zone rule off. The rule stays suspended while this is above 0. */
    private int liftCount;
    /** Term in which the leader may commit its first entry although only one zone stores it, 0 for none. */
    private long startingTerm;

    ZoneRule(final int nodeId, final Raft raft, final IntPredicate isConnected) {
        this.nodeId = nodeId;
        this.raft = raft;
        this.isConnected = isConnected;
    }

    /**
     * Returns whether the zones of the running members allow a change. A change is not allowed if the two-zone rule would then block all
     * commits.
     */
    boolean allows(final MembershipChange change) {
        final Membership now = raft.membership();
        final Membership next = MembershipChanger.applyIfAllowed(now, change);
        if (!next.needsTwoZones() || (!change.setsZoneRule() && Arrays.equals(now.voters(), next.voters()))) {
            return true;
        }
        return (now.needsTwoZones() || members().allMatch(memberId -> zoneOf(memberId) != 0 || now.isWitness(memberId)))
                && hasTwoZones(next, next.voters())
                && (!next.isJoint() || hasTwoZones(next, next.outgoingVoters()));
    }

    private boolean hasTwoZones(final Membership next, final int[] voters) {
        return IntStream.of(voters)
                        .filter(voterId -> !next.isWitness(voterId))
                        .map(this::zoneOf)
                        .filter(zone -> zone != 0)
                        .distinct()
                        .count()
                > 1;
    }

    /** Returns a text with the zone of each member, for use in error messages. */
    String describe() {
        return members()
                .mapToObj(memberId -> memberId + "="
                        + (!isRunning(memberId) ? "down" : zoneOf(memberId) == 0 ? "none" : zoneOf(memberId)))
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private IntStream members() {
        return IntStream.of(raft.membership().members());
    }

    /** Returns the zone of a node. Returns 0 if the node has no zone, is not a member, or is not connected. */
    private int zoneOf(final int memberId) {
        final int slot = raft.membership().slotOf(memberId);
        return slot >= 0 && isRunning(memberId) ? raft.status().zoneAt(slot) : 0;
    }

    private boolean isRunning(final int memberId) {
        return memberId == nodeId || isConnected.test(memberId);
    }

    /**
     * Suspends the zone rule on this leader, and returns the membership change that turns it off for the cluster. If the rule is already
     * off, returns a no-op change.
     */
    MembershipChange suspend() {
        ignoreZones();
        return raft.membership().needsTwoZones() ? MembershipChange.twoZones(false) : VoterAdmission.NOTHING;
    }

    /** Lets entries commit regardless of zones, until this leader has committed an entry of its term. */
    void suspendForFirstCommit() {
        startingTerm = raft.term();
        ignoreZones();
    }

    /** Ends {@link #suspendForFirstCommit} when it is no longer needed. Called each time before the node reads the core's outputs. */
    void noteCommits() {
        if (startingTerm != 0
                && (raft.term() != startingTerm || raft.status().termAt(raft.commitIndex()) == startingTerm)) {
            startingTerm = 0;
            resume();
        }
    }

    private void ignoreZones() {
        raft.groupCommit(false);
    }

    private void resume() {
        if (liftCount == 0 && startingTerm == 0) {
            raft.groupCommit(raft.membership().needsTwoZones());
        }
    }

    /**
     * Wraps the future of a request to lift the rule. When the returned future completes, this request no longer suspends the rule. Only
     * then does {@code done} complete, with the same result.
     */
    CompletableFuture<Membership> resumeBefore(final CompletableFuture<Membership> done) {
        liftCount++;
        final CompletableFuture<Membership> ended = new CompletableFuture<>();
        final CompletableFuture<Membership> unused = ended.whenComplete((membership, failure) -> {
            liftCount--;
            resume();
            if (failure == null) {
                done.complete(membership);
            } else {
                done.completeExceptionally(failure);
            }
        });
        return ended;
    }
}
