package io.balsa.node.lifecycle;

import io.balsa.consensus.membership.Membership;
import io.balsa.node.replica.peers.Descent;

/** The ways in which a host gets a replica. An origin is the number of the origin of the group's log, 0 if unknown. */
public sealed interface Request {
    /** An application or an operator creates a group. The application may repeat that at every start. */
    record Create(Membership members) implements Request {}

    /** An application, an operator or a move asks for an empty replica of a running group. */
    record Join(Membership firstMembers, long origin) implements Request {}

    /** The leader of a group without a parent misses this member. */
    record Invite(long origin) implements Request {}

    /**
     * A replica without a leader misses this first member, which the creation has not reached.
     *
     * @param isWitness false if the host may have had a replica on an earlier disk without knowing it
     */
    record Follow(Membership members, boolean isWitness) implements Request {}

    /** A parent asks whether it may split into the id. */
    record CheckSplit(Membership firstMembers, Descent descent) implements Request {}

    /** A split was accepted. Either the parent hands over the state, or the child invites this member. */
    record Split(Membership firstMembers, Descent descent, boolean hasState) implements Request {}

    /** An operator restores a backup. The command has asked all hosts, and the voters get the state. */
    record Restore(long origin, boolean replaces, boolean hasState) implements Request {}
}
