package io.balsa.node.replica.members;

import io.balsa.apply.WrongRoleException;
import io.balsa.consensus.Raft;
import io.balsa.consensus.Refusal;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.membership.MembershipChange;
import io.balsa.consensus.membership.MembershipChange.Transition;
import io.balsa.consensus.membership.MembershipChanger;
import io.balsa.node.replica.peers.Features;
import io.balsa.node.settings.ReplicaConfig;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that the nodes with the setting {@code witness} are exactly the witnesses of the membership. The consensus core
 * knows the membership, but not this setting. The documentation of this package describes how a witness differs from a full node.
 *
 * <p>A witness joins as a learner, like any node. While it is a learner, it may get entries that the leader then loses in a crash. The
 * witness would then reject all candidates, because its log is longer than their logs. So a witness is added only if the <em>full</em>
 * voters alone form a majority. Full voters are the voters that store the data.
 *
 * <p>Threading: the consensus duty cycle.
 */
public final class WitnessRule {
    private static final String CHANGE = "membership change";

    private final int nodeId;
    private final boolean isThisWitness;
    private final Raft raft;
    private final Features features;

    public WitnessRule(final ReplicaConfig config, final Raft raft, final Features features) {
        nodeId = config.nodeId();
        isThisWitness = config.isWitness();
        this.raft = raft;
        this.features = features;
        checkOwnRole();
    }

    /**
     * Stops this node if it is a witness, but the membership lists it as a full voter. Otherwise the core could make this node leader,
     * although its log lacks the commands. Called whenever the core gets a membership.
     */
    public void checkOwnRole() {
        if (isThisWitness && isFullVoter(raft.membership(), nodeId)) {
            throw new WrongRoleException(
                    "this node is a witness, but its id belongs or belonged to a full node: nodeId="
                            + nodeId + ", " + raft.membership()
                            + "; add the witness with an unused id and an empty data directory");
        }
    }

    /** Returns why this leader rejects a change, or null. If a new voter is not connected yet, it is checked when it connects. */
    @Nullable
    ChangeFailure objection(final MembershipChange change) {
        final Membership now = raft.membership();
        final Membership next = MembershipChanger.applyIfAllowed(now, change);
        final int[] newIds = IntStream.of(next.voters())
                .filter(voterId -> !now.isVoter(voterId))
                .toArray();
        for (final int newId : newIds) {
            if (features.isConnected(newId) && features.isWitness(newId) != next.isWitness(newId)) {
                return refused(
                        Refusal.WITNESS,
                        "newId=" + newId
                                + (next.isWitness(newId)
                                        ? "; that node runs without the setting witness: add it as a voter"
                                        : "; that node runs with the setting witness: add it as a witness"));
            }
        }
        return IntStream.of(newIds).anyMatch(next::isWitness) ? objectionToWitness(next) : null;
    }

    private @Nullable ChangeFailure objectionToWitness(final Membership next) {
        if (2 * IntStream.of(next.voters()).filter(next::isWitness).count() >= next.voters().length) {
            return refused(
                    Refusal.TOO_MANY_WITNESSES,
                    "wanted " + next + "; a cluster needs more full voters than witnesses: add a full node first, or"
                            + " remove a witness");
        }
        return null;
    }

    private ChangeFailure refused(final int refusal, final String details) {
        return ChangeFailure.explained(CHANGE, nodeId, refusal, details);
    }

    /**
     * Returns a form of the change that is safe with the current membership. If the membership still has witnesses, a full voter (one that
     * stores data) is removed only through a joint membership.
     */
    MembershipChange safeForm(final MembershipChange change) {
        final Membership now = raft.membership();
        final Membership next = MembershipChanger.applyIfAllowed(now, change);
        final boolean losesFullVoter =
                IntStream.of(now.voters()).anyMatch(voterId -> isFullVoter(now, voterId) && !next.isVoter(voterId));
        return losesFullVoter && next.witnessMask() != 0
                ? MembershipChange.builder()
                        .add(change.operation(0), change.nodeId(0))
                        .transition(Transition.IMPLICIT)
                        .build()
                : change;
    }

    private static boolean isFullVoter(final Membership membership, final int memberId) {
        return membership.isVoter(memberId) && !membership.isWitness(memberId);
    }
}
