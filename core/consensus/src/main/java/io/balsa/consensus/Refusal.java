package io.balsa.consensus;

import io.balsa.consensus.membership.MembershipRefusedException;

/**
 * The reason why the core rejected a request. Reasons are negative numbers. So a method can return either a reason or an index, without
 * allocating memory.
 */
public final class Refusal {
    /** This node is not the leader; {@link Raft#leaderId()} may know the leader. */
    public static final int NOT_LEADER = -1;
    /** The limit for uncommitted entries is reached; try again after the next commit. */
    public static final int BACK_PRESSURED = -2;
    /** This node was just elected; the first entry of its term is written to the log by the next {@link Raft#drain}. */
    public static final int TERM_STARTING = -3;
    /** A transfer of leadership to another node is in progress. */
    public static final int TRANSFERRING = -4;
    /** The given node is not a voter of this group. */
    public static final int NOT_A_VOTER = -5;
    /** No leader is known. */
    public static final int NO_LEADER = -6;
    /** Another membership change is in the log and not applied yet (dissertation, 4.1). */
    public static final int MEMBERSHIP_PENDING = -7;
    /**
     * No entry of this leader's term is committed yet. A membership change must wait for such a commit. This rule is a later correction to
     * section 4.1 of the dissertation.
     */
    public static final int NO_OWN_TERM_COMMIT = -8;
    /** The group has a joint membership. The joint phase must end before the next change. */
    public static final int JOINT = -9;
    /** The change asks to end a joint membership, but the membership is not joint. */
    public static final int NOT_JOINT = -10;
    /** No voter would remain. */
    public static final int NO_VOTERS = -11;
    /** More than one voter would change; this needs a joint membership. */
    public static final int MORE_THAN_ONE_VOTER = -12;
    /** The group would exceed the maximum number of members. */
    public static final int TOO_MANY_MEMBERS = -13;
    /** This leader was removed from the group and only continues until another leader is elected. */
    public static final int NOT_A_MEMBER = -14;
    /**
     * The given node is a witness, whose log has no payloads. It can never be leader. A witness cannot become another kind of member, and a
     * normal voter cannot become a witness.
     */
    public static final int WITNESS = -15;
    /** A majority could consist only of witnesses, and the payloads of committed entries might then not exist anywhere. */
    public static final int TOO_MANY_WITNESSES = -16;
    /**
     * A voter is not connected, and the others might not reach a majority without it. Only the package {@code io.balsa.node} uses this
     * reason; the core never returns it.
     */
    public static final int NOT_CONNECTED = -17;
    /**
     * The new voter is connected but does not store the entries that it gets; its disk may be full. Only the package {@code io.balsa.node}
     * uses this reason; the core never returns it.
     */
    public static final int NOT_CAUGHT_UP = -18;
    /**
     * The new node cannot apply the active command version and would stop. Only the package {@code io.balsa.node} uses this reason; the
     * core never returns it.
     */
    public static final int TOO_OLD = -19;
    /**
     * With their current zones, the members could not meet the rule that each commit needs two zones. Only the package
     * {@code io.balsa.node} uses this reason; the core never returns it.
     */
    public static final int ZONES = -20;

    private static final String[] NAMES = {
        "NOT_LEADER",
        "BACK_PRESSURED",
        "TERM_STARTING",
        "TRANSFERRING",
        "NOT_A_VOTER",
        "NO_LEADER",
        "MEMBERSHIP_PENDING",
        "NO_OWN_TERM_COMMIT",
        "JOINT",
        "NOT_JOINT",
        "NO_VOTERS",
        "MORE_THAN_ONE_VOTER",
        "TOO_MANY_MEMBERS",
        "NOT_A_MEMBER",
        "WITNESS",
        "TOO_MANY_WITNESSES",
        "NOT_CONNECTED",
        "NOT_CAUGHT_UP",
        "TOO_OLD",
        "ZONES"
    };

    private Refusal() {}

    /** Returns the name of a reason, for use in error messages. */
    public static String name(final long refusal) {
        return refusal < 0 && refusal >= -NAMES.length ? NAMES[(int) (-1 - refusal)] : "UNKNOWN(" + refusal + ")";
    }

    static int of(final MembershipRefusedException.Reason reason) {
        return switch (reason) {
            case REMOVED_ALL_VOTERS, ZERO_VOTERS -> NO_VOTERS;
            case MORE_THAN_ONE_VOTER -> MORE_THAN_ONE_VOTER;
            case SIMPLE_WHILE_JOINT, ALREADY_JOINT -> JOINT;
            case NOT_JOINT -> NOT_JOINT;
            case TOO_MANY_MEMBERS -> TOO_MANY_MEMBERS;
            case WITNESS -> WITNESS;
            case TOO_MANY_WITNESSES -> TOO_MANY_WITNESSES;
        };
    }
}
