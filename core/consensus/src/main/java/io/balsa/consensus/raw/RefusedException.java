package io.balsa.consensus.raw;

import io.balsa.consensus.RaftStatus;
import io.balsa.consensus.Refusal;
import io.balsa.consensus.Role;

/** A node has rejected a proposal, a read or a transfer. The request has no effect, so it is safe to repeat. */
public final class RefusedException extends RuntimeException {
    private final int reason;

    RefusedException(final long reason, final RaftStatus status, final Aliases ids) {
        super("the request was refused: reason=" + Refusal.name(reason) + ", " + ids.describe(status) + ", "
                + ids.fromCore(status.membership()) + "; " + adviceFor((int) reason, status));
        this.reason = (int) reason;
    }

    private static String adviceFor(final int reason, final RaftStatus status) {
        if (reason == Refusal.NO_LEADER && !status.isHardStateDurable()) {
            return "the election waits for a write: store the Ready, and report it with advance or onPersisted";
        }
        return switch (reason) {
            case Refusal.NO_LEADER ->
                status.role() == Role.LEADER ? "transfer the leadership first" : "retry when a new leader is known";
            case Refusal.TRANSFERRING, Refusal.NOT_A_MEMBER -> "retry when a new leader is known";
            case Refusal.NOT_LEADER -> "send the proposal to the leader, or turn on forwardProposals";
            case Refusal.BACK_PRESSURED ->
                "retry when the other nodes have answered, and this node has stored and applied its entries";
            case Refusal.NO_OWN_TERM_COMMIT -> "retry when the other nodes have answered";
            case Refusal.MEMBERSHIP_PENDING -> "retry when the previous change has been passed to applyConfChange";
            case Refusal.JOINT -> "leave the joint membership first";
            default -> "check the request against these members";
        };
    }

    /** Returns a constant of {@link Refusal}. */
    public int reason() {
        return reason;
    }
}
