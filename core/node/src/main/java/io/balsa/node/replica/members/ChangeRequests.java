package io.balsa.node.replica.members;

import io.balsa.apply.OwnedState;
import io.balsa.client.ResponseStatus;
import io.balsa.codec.sbe.client.ClusterOperation;
import io.balsa.consensus.Raft;
import io.balsa.consensus.Refusal;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Operation;
import io.balsa.gateway.ring.EgressRing;
import io.balsa.node.replica.leadership.HandOver;
import io.balsa.node.replica.turn.Part;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles client requests to change the members or the leader. Passes the requests to {@link AdminRequests} and returns the results.
 *
 * <p>Threading: the consensus duty cycle. Allocates memory only for requests.
 */
public final class ChangeRequests implements Part {
    private record Outcome(ResponseStatus status, String text) {}

    private record Waiting(long connectionId, long correlationId, CompletableFuture<Outcome> outcome) {}

    private record Join(long requestId, CompletableFuture<String> settings) {}

    /** A group cannot have more members. */
    private static final int REMEMBERED_JOINS = 64;

    private final int nodeId;
    private final Raft raft;
    private final HandOver handOver;
    private final AdminRequests adminRequests;
    private final EgressRing egress;
    private final List<Waiting> waiting = new ArrayList<>();
    /** The joins that may be under way, the newest first. {@link Newcomers} recognises the completed ones. */
    private List<Join> joins = List.of();

    public ChangeRequests(
            final int nodeId,
            final Raft raft,
            final HandOver handOver,
            final AdminRequests adminRequests,
            final EgressRing egress) {
        this.nodeId = nodeId;
        this.raft = raft;
        this.handOver = handOver;
        this.adminRequests = adminRequests;
        this.egress = egress;
    }

    /**
     * Adds a request.
     *
     * @param state null while the node is loading a snapshot
     * @param operation code of a {@link ClusterOperation}; this release may not know it
     * @param credentials the credentials that the client sent
     */
    public void add(
            final @Nullable OwnedState state,
            final long connectionId,
            final long correlationId,
            final int operation,
            final int targetId,
            final byte[] credentials) {
        final Outcome refusal = refusal(state, connectionId, operation, credentials);
        waiting.add(new Waiting(
                connectionId,
                correlationId,
                refusal != null
                        ? CompletableFuture.completedFuture(refusal)
                        : begin(correlationId, operation, targetId).handle(this::outcome)));
    }

    /**
     * Returns the rejection for a client that may not administer the cluster, or null if the client is allowed. Also returns null on a node
     * that is not the leader, because that node rejects the request later anyway.
     */
    private @Nullable Outcome refusal(
            final @Nullable OwnedState state, final long connectionId, final int operation, final byte[] credentials) {
        if (!raft.isLeader()) {
            return null;
        }
        if (state == null) {
            return new Outcome(ResponseStatus.CHANGE_DELAYED, "the node is loading a snapshot");
        }
        final String reason = state.whyNoAdministrator(connectionId, credentials);
        if (reason == null) {
            return state.isCurrent(raft.term()) ? null : delay(state, operation);
        }
        // A new leader may not have applied the client's login yet. In that case, answer CHANGE_DELAYED, so that the
        // client tries again.
        return new Outcome(
                state.isCurrent(raft.term()) ? ResponseStatus.CHANGE_REFUSED : ResponseStatus.CHANGE_DELAYED, reason);
    }

    /**
     * Tells the client to retry while this leader's state may be outdated, because the permission check needs the current state. For
     * example, after a restart the state may not contain any users yet. A leadership transfer needs only trusted rights, because it may be
     * the only way to replace a leader that cannot commit.
     */
    private @Nullable Outcome delay(final OwnedState state, final int operation) {
        if (operation == ClusterOperation.LEAD.value() && state.rights().areRightsTrusted()) {
            return null;
        }
        if (operation == ClusterOperation.LIFT_ZONES.value()) {
            // Let the leader commit its first entry even if only one zone stores it. Otherwise, while a zone is
            // unreachable, the leader's state would stay outdated, and this request would be delayed forever.
            adminRequests.commitFirstEntryInOneZone();
        }
        return new Outcome(ResponseStatus.CHANGE_DELAYED, "the leader has not applied an entry of its term yet");
    }

    @Override
    public int beforeDrain(final long nowNs) {
        return adminRequests.doWork();
    }

    @Override
    public long quietTicks(final long nowNs) {
        return !waiting.isEmpty() || adminRequests.isUnderWay() ? 0 : IDLE;
    }

    /** Answers the requests whose change has succeeded or failed. Returns their number. */
    @Override
    public int afterApply() {
        final int count = waiting.size();
        if (count > 0) {
            waiting.removeIf(this::answer);
        }
        return count - waiting.size();
    }

    private CompletableFuture<?> begin(final long correlationId, final int operation, final int targetId) {
        final boolean isKnown = operation <= ClusterOperation.ADD_WITNESS.value();
        try {
            return switch (isKnown ? ClusterOperation.get((short) operation) : ClusterOperation.NULL_VAL) {
                case LEAD -> adminRequests.transferLeadership(targetId);
                case ADD_LEARNER -> addLearner(targetId);
                case ADD_VOTER -> change(Operation.ADD_VOTER, targetId);
                case ADD_WITNESS -> change(Operation.ADD_WITNESS, targetId);
                case REMOVE -> remove(targetId);
                case JOIN -> correlationId < 0 ? joinOnce(correlationId, targetId) : adminRequests.join(targetId, 0);
                case REQUIRE_ZONES -> adminRequests.changeMembership(MembershipChange.twoZones(true));
                case LIFT_ZONES -> adminRequests.changeMembership(MembershipChange.twoZones(false));
                case NULL_VAL ->
                    throw new IllegalArgumentException("operation not known to this node: operation=" + operation
                            + ", nodeId=" + nodeId + "; upgrade the node, or use an older release of the client");
            };
        } catch (final IllegalArgumentException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** A client repeats its request if the connection breaks. A second learner would never run, and so would block upgrades. */
    private CompletableFuture<String> joinOnce(final long requestId, final int targetId) {
        final List<Join> earlier =
                joins.stream().filter(join -> !join.settings().isDone()).toList();
        for (final Join join : earlier) {
            if (join.requestId() == requestId) {
                return join.settings();
            }
        }
        final Join join = new Join(requestId, adminRequests.join(targetId, requestId));
        joins = Stream.concat(Stream.of(join), earlier.stream())
                .limit(REMEMBERED_JOINS)
                .toList();
        return join.settings();
    }

    /** Adds a learner. If the node is already a voter, it stays a voter. So a repeated request does not demote the node. */
    private CompletableFuture<?> addLearner(final int targetId) {
        final Operation asVoter = raft.membership().isWitness(targetId) ? Operation.ADD_WITNESS : Operation.ADD_VOTER;
        return change(raft.membership().isVoter(targetId) ? asVoter : Operation.ADD_LEARNER, targetId);
    }

    /**
     * Removes a node. If that node is the leader, it first transfers its leadership, and the next leader removes it.
     * If the removal is not allowed, the leader stays leader.
     */
    private CompletableFuture<?> remove(final int targetId) {
        final MembershipChange removal = MembershipChange.of(Operation.REMOVE, targetId);
        if (targetId == nodeId && raft.isLeader() && handOver.hasSuccessor() && adminRequests.leavesQuorum(removal)) {
            handOver.tryLeave();
            return CompletableFuture.failedFuture(
                    ChangeFailure.refused("removal of the leader", nodeId, Refusal.TRANSFERRING, nodeId));
        }
        return adminRequests.changeMembership(removal);
    }

    private CompletableFuture<?> change(final Operation operation, final int targetId) {
        return adminRequests.changeMembership(MembershipChange.of(operation, targetId));
    }

    private Outcome outcome(final @Nullable Object result, final @Nullable Throwable failure) {
        return failure == null
                ? new Outcome(
                        ResponseStatus.OK,
                        result instanceof String text ? text : raft.membership().toString())
                : new Outcome(statusOf(failure), String.valueOf(failure.getMessage()));
    }

    private static ResponseStatus statusOf(final Throwable failure) {
        if (!(failure instanceof ChangeFailure change)) {
            return ResponseStatus.CHANGE_REFUSED;
        }
        if (change.refusal() == 0) {
            return ResponseStatus.OUTCOME_UNKNOWN;
        }
        return switch (change.refusal()) {
            case Refusal.NOT_LEADER -> ResponseStatus.NOT_LEADER;
            case Refusal.BACK_PRESSURED,
                    Refusal.TERM_STARTING,
                    Refusal.TRANSFERRING,
                    Refusal.MEMBERSHIP_PENDING,
                    Refusal.NO_OWN_TERM_COMMIT,
                    Refusal.JOINT -> ResponseStatus.CHANGE_DELAYED;
            default -> ResponseStatus.CHANGE_REFUSED;
        };
    }

    private boolean answer(final Waiting request) {
        final Outcome outcome = request.outcome().getNow(null);
        return outcome != null
                && egress.offerText(request.connectionId(), request.correlationId(), outcome.status(), outcome.text());
    }
}
