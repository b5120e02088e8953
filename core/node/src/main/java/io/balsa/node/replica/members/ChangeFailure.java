package io.balsa.node.replica.members;

import io.balsa.consensus.Refusal;

/** Explains to an operator why a change of the cluster has failed. Applications get it as a {@link io.balsa.node.ChangeException}. */
public final class ChangeFailure extends RuntimeException {
    private final int refusal;

    private ChangeFailure(final String message, final int refusal) {
        super(message);
        this.refusal = refusal;
    }

    /** Returns one of {@link Refusal}, or 0 if the outcome is not known. */
    public int refusal() {
        return refusal;
    }

    /** The change was rejected. */
    static ChangeFailure refused(final String what, final int nodeId, final int refusal, final int leaderId) {
        return new ChangeFailure(head(what, nodeId, refusal) + ", leaderId=" + leaderId + advice(refusal), refusal);
    }

    /** @param nodeId id of the node that was asked, which may differ from the node that the change adds or removes */
    private static String head(final String what, final int nodeId, final int refusal) {
        return what + " refused by node " + nodeId + ": reason=" + Refusal.name(refusal);
    }

    private static String advice(final int refusal) {
        return switch (refusal) {
            case Refusal.NOT_A_VOTER -> "; choose one of the voters";
            case Refusal.NO_VOTERS -> "; add another voter first";
            case Refusal.WITNESS ->
                "; a witness cannot be leader, and a member cannot be converted between witness and full node";
            case Refusal.TOO_MANY_WITNESSES -> "; add a full node first, or remove a witness";
            default -> "";
        };
    }

    /** The change was rejected. The text in {@code details} ends with advice for the operator. */
    static ChangeFailure explained(final String what, final int nodeId, final int refusal, final String details) {
        return new ChangeFailure(head(what, nodeId, refusal) + ", " + details, refusal);
    }

    /** The change was rejected because a new voter is not connected. */
    static ChangeFailure absent(final String what, final int nodeId, final int absentId) {
        return new ChangeFailure(
                head(what, nodeId, Refusal.NOT_CONNECTED) + ", absentId=" + absentId
                        + "; start that node first, then add it; if its replica has stopped, its log says why",
                Refusal.NOT_CONNECTED);
    }

    /**
     * The change was rejected because a node is unavailable. After the change, the voters would have no majority without that node.
     *
     * @param refusal {@link Refusal#NOT_CONNECTED} or {@link Refusal#NOT_CAUGHT_UP}
     */
    static ChangeFailure needed(final String what, final int nodeId, final int refusal, final int neededId) {
        return new ChangeFailure(
                head(what, nodeId, refusal) + ", neededId=" + neededId
                        + "; the remaining voters would have no majority without that node: "
                        + (refusal == Refusal.NOT_CONNECTED ? "start it" : "wait until it has caught up")
                        + ", or remove it first",
                refusal);
    }

    /** The change was rejected because a new node cannot apply the active command version. */
    static ChangeFailure tooOld(final String what, final int nodeId, final int tooOldId) {
        return new ChangeFailure(
                head(what, nodeId, Refusal.TOO_OLD) + ", tooOldId="
                        + tooOldId + "; start that node with the release that the others run,"
                        + " and without the setting max.command.version. Then add it",
                Refusal.TOO_OLD);
    }

    /**
     * The change was rejected because of the zones of the members.
     *
     * @param isNeeded whether the cluster already requires two zones for each commit
     */
    static ChangeFailure zones(final String what, final int nodeId, final boolean isNeeded, final String zones) {
        return new ChangeFailure(
                head(what, nodeId, Refusal.ZONES) + ", zone by node="
                        + zones
                        + (isNeeded
                                ? "; commits need running voters in two zones: start or add a voter in another zone,"
                                        + " or lift the rule with: cluster zones lift"
                                : "; start all members with this release and with the setting 'zone';"
                                        + " the voters must be in at least two zones"),
                Refusal.ZONES);
    }

    /** The change has failed because another change has removed the new voter. */
    static ChangeFailure overruled(final String what, final int nodeId) {
        return new ChangeFailure(
                what + " refused by node " + nodeId
                        + ": reason=another change has removed the new voter;"
                        + " check the members, then add the voter again",
                Refusal.NOT_CAUGHT_UP);
    }

    /** The request was rejected because the node has stopped. */
    static ChangeFailure stopped(final int nodeId) {
        return new ChangeFailure(
                "request refused by node " + nodeId + ": reason=the node has stopped; ask the current leader",
                Refusal.NOT_LEADER);
    }

    /** The outcome is unknown: the change is in the log, but a later leader may still remove it. */
    static ChangeFailure unknown(final String what, final int nodeId, final String why) {
        return new ChangeFailure(
                what + " may or may not take effect: reportedBy=" + nodeId + ", reason=" + why
                        + "; check the leader and the members in the status of the cluster",
                0);
    }
}
