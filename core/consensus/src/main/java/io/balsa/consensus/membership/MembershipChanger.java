package io.balsa.consensus.membership;

import io.balsa.consensus.membership.MembershipRefusedException.Reason;

/**
 * Computes the next {@link Membership} from the current one and a {@link MembershipChange} (Raft paper, section 6; dissertation, 4.3).
 *
 * <p>Operations are idempotent. Nothing changes if a node is added with the role that it already has, or if an unknown node is removed.
 *
 * <p>A witness stays a witness until it is removed, and a voter never becomes a witness. If such a change were allowed, the leader could
 * apply it before the affected node does. The node would then get entries without payloads, and treat them as complete. It might become a
 * candidate with that log. To switch between witness and full node, a node must be removed and added again with an empty log. It should get
 * a new id.
 *
 * <p>Threading: stateless.
 */
public final class MembershipChanger {
    private MembershipChanger() {}

    /**
     * Applies a change with the transition that the change specifies.
     *
     * @throws MembershipRefusedException if the change is not allowed
     */
    public static Membership apply(final Membership current, final MembershipChange change) {
        if (change.setsZoneRule()) {
            return current.withTwoZones(change.needsTwoZones());
        }
        if (change.leavesJoint()) {
            return leaveJoint(current);
        }
        return change.entersJoint() ? enterJoint(current, change, change.autoLeave()) : simple(current, change);
    }

    /** Applies a change as its {@code Transition} specifies. Returns the current membership if the change is not allowed. */
    public static Membership applyIfAllowed(final Membership current, final MembershipChange change) {
        try {
            return apply(current, change);
        } catch (final MembershipRefusedException e) {
            return current;
        }
    }

    /**
     * Applies a change in one step. The change may add or remove at most one voter.
     *
     * @throws MembershipRefusedException if the membership is joint, if no voter would remain, or if more than one voter changes
     */
    public static Membership simple(final Membership current, final MembershipChange change) {
        refuseIf(current.isJoint(), Reason.SIMPLE_WHILE_JOINT, current, change);
        final Draft draft = new Draft(current, NodeIds.NONE);
        draft.apply(change);
        refuseIf(draft.voters.length == 0, Reason.REMOVED_ALL_VOTERS, current, change);
        final int changedVoters = NodeIds.differenceCount(current.voterSet(), draft.voters);
        refuseIf(changedVoters > 1, Reason.MORE_THAN_ONE_VOTER, current, change);
        return draft.build(false, current, change);
    }

    /**
     * Enters a joint membership: applies any number of operations, and keeps the old voters as the outgoing half.
     *
     * @param autoLeave whether the leader ends the joint membership automatically
     * @throws MembershipRefusedException if the membership is joint or has no voters, or if no voter would remain
     */
    public static Membership enterJoint(
            final Membership current, final MembershipChange change, final boolean autoLeave) {
        refuseIf(current.isJoint(), Reason.ALREADY_JOINT, current, change);
        refuseIf(current.voterSet().length == 0, Reason.ZERO_VOTERS, current, change);
        final Draft draft = new Draft(current, current.voterSet());
        draft.apply(change);
        refuseIf(draft.voters.length == 0, Reason.REMOVED_ALL_VOTERS, current, change);
        return draft.build(autoLeave, current, change);
    }

    /**
     * Ends a joint membership. The outgoing half (the old set of voters) is removed, and the voters in {@code learnersNext} become
     * learners.
     *
     * @throws MembershipRefusedException if the membership is not joint
     */
    public static Membership leaveJoint(final Membership current) {
        refuseIf(!current.isJoint(), Reason.NOT_JOINT, current, MembershipChange.leaveJoint());
        final long[] learners = NodeIds.union(current.learnerSet(), current.learnerNextSet());
        final long[] witnesses = NodeIds.shared(current.witnessSet(), current.voterSet());
        return new Membership(
                current.voterSet(), NodeIds.NONE, learners, NodeIds.NONE, witnesses, false, current.needsTwoZones());
    }

    private static void refuseIf(
            final boolean holds, final Reason reason, final Membership current, final MembershipChange change) {
        if (holds) {
            throw new MembershipRefusedException(reason, current, change);
        }
    }

    /** The sets of node ids while the operations of a change are applied. */
    private static final class Draft {
        private long[] voters;
        private final long[] outgoing;
        private long[] learners;
        private long[] learnersNext = NodeIds.NONE;
        private long[] witnesses;

        Draft(final Membership current, final long[] outgoing) {
            this.outgoing = outgoing;
            voters = current.voterSet();
            learners = current.learnerSet();
            witnesses = current.witnessSet();
        }

        void apply(final MembershipChange change) {
            for (int i = 0; i < change.operationCount(); i++) {
                final long nodeId = change.idAt(i);
                if (nodeId == 0) {
                    continue;
                }
                switch (change.operation(i)) {
                    case ADD_VOTER -> {
                        remove(nodeId);
                        voters = NodeIds.with(voters, nodeId);
                    }
                    case ADD_WITNESS -> {
                        remove(nodeId);
                        voters = NodeIds.with(voters, nodeId);
                        witnesses = NodeIds.with(witnesses, nodeId);
                    }
                    case ADD_LEARNER -> {
                        remove(nodeId);
                        addLearner(nodeId);
                    }
                    case REMOVE -> remove(nodeId);
                    case UPDATE -> {}
                }
            }
        }

        /** Adds a learner. A node that is still in the old set of voters becomes a learner only when the joint membership ends. */
        private void addLearner(final long nodeId) {
            if (NodeIds.contains(outgoing, nodeId)) {
                learnersNext = NodeIds.with(learnersNext, nodeId);
            } else {
                learners = NodeIds.with(learners, nodeId);
            }
        }

        private void remove(final long nodeId) {
            voters = NodeIds.without(voters, nodeId);
            learners = NodeIds.without(learners, nodeId);
            learnersNext = NodeIds.without(learnersNext, nodeId);
            witnesses = NodeIds.without(witnesses, nodeId);
        }

        Membership build(final boolean autoLeave, final Membership current, final MembershipChange change) {
            final int members = NodeIds.union(NodeIds.union(voters, outgoing), learners).length;
            refuseIf(members > Membership.MAX_MEMBERS, Reason.TOO_MANY_MEMBERS, current, change);
            refuseIf(changesKind(current), Reason.WITNESS, current, change);
            refuseIf(!Membership.storesPayload(voters, witnesses), Reason.TOO_MANY_WITNESSES, current, change);
            final long[] outgoingWitnesses = NodeIds.shared(current.witnessSet(), outgoing);
            return new Membership(
                    voters,
                    outgoing,
                    learners,
                    learnersNext,
                    NodeIds.union(witnesses, outgoingWitnesses),
                    autoLeave,
                    current.needsTwoZones());
        }

        /** Returns whether a witness would become another kind of member, or a voter would become a witness. */
        private boolean changesKind(final Membership current) {
            for (final long id : current.witnessSet()) {
                final boolean stays = NodeIds.contains(voters, id)
                        || NodeIds.contains(learners, id)
                        || NodeIds.contains(learnersNext, id);
                if (stays && !NodeIds.contains(witnesses, id)) {
                    return true;
                }
            }
            for (final long id : witnesses) {
                if (current.isVoter(id) && !NodeIds.contains(current.witnessSet(), id)) {
                    return true;
                }
            }
            return false;
        }
    }
}
