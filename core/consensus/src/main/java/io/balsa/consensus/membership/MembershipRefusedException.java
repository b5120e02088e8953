package io.balsa.consensus.membership;

/** A {@link MembershipChange} is not allowed for the current {@link Membership}. Nothing was changed. */
public final class MembershipRefusedException extends RuntimeException {
    /** The reason why a change was rejected. */
    public enum Reason {
        /** No voter would remain. */
        REMOVED_ALL_VOTERS("removed all voters"),
        /** Quorums before and after the change might not share a voter, so the change needs a joint membership. */
        MORE_THAN_ONE_VOTER("more than one voter changed without entering joint config"),
        /** The current joint membership must end before the next change. */
        SIMPLE_WHILE_JOINT("can't apply simple config change in joint config"),
        /** The current joint membership must end before the next one can start. */
        ALREADY_JOINT("config is already joint"),
        /** The current membership has no voters, so it cannot become the outgoing half of a joint membership. */
        ZERO_VOTERS("can't make a zero-voter config joint"),
        /** The change asks to end a joint membership, but the membership is not joint. */
        NOT_JOINT("can't leave a non-joint config"),
        /** The log of a witness has no payloads. So a voter cannot become a witness, and a witness cannot become another kind of member. */
        WITNESS("a member can't change between witness and full node"),
        /** A majority could consist only of witnesses, so entries could be committed although no node stores their payloads. */
        TOO_MANY_WITNESSES("a majority could consist only of witnesses"),
        /** There would be more members than {@link Membership#MAX_MEMBERS}. */
        TOO_MANY_MEMBERS("more than " + Membership.MAX_MEMBERS + " members");

        private final String text;

        Reason(final String text) {
            this.text = text;
        }

        /** Returns a short text for the reason. Unlike the exception message, it does not contain the membership or the change. */
        public String text() {
            return text;
        }
    }

    private final Reason reason;

    MembershipRefusedException(final Reason reason, final Membership current, final MembershipChange change) {
        super(reason.text + ": membership=" + current + ", change=" + change);
        this.reason = reason;
    }

    /** Returns the reason why the change was rejected. */
    public Reason reason() {
        return reason;
    }
}
