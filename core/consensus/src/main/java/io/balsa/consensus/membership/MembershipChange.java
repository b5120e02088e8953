package io.balsa.consensus.membership;

/**
 * A requested change of the {@link Membership}. It contains an ordered list of operations, such as adding a voter. It also contains a
 * {@code Transition}, which decides whether the change uses a joint membership.
 *
 * <p>If the list is empty and the transition is {@link Transition#AUTO}, the change ends a joint membership. The only exceptions are the
 * changes that {@link #twoZones} returns.
 *
 * <p>Threading: immutable; its builder belongs to one thread.
 */
public final class MembershipChange {
    /** An operation for one node. */
    public enum Operation {
        /** The node becomes a voter. */
        ADD_VOTER,
        /** The node becomes a voter that stores no payloads. Only possible for a new node or a learner. */
        ADD_WITNESS,
        /**
         * The node becomes a learner. If the node was a voter, it loses its vote. In a change that uses a joint membership, this happens
         * only when that membership ends.
         */
        ADD_LEARNER,
        /** The node leaves the cluster. */
        REMOVE,
        /** The membership does not change. The application may give this operation its own meaning. */
        UPDATE
    }

    /** How the change is made. */
    public enum Transition {
        /**
         * A change with at most one operation uses no joint membership. A larger change uses one, and the leader ends it automatically.
         */
        AUTO,
        /** The change uses a joint membership, and the leader ends it automatically. */
        IMPLICIT,
        /** The change uses a joint membership. The caller must end it with a second change. */
        EXPLICIT
    }

    private enum ZoneRule {
        KEEP,
        REQUIRE,
        LIFT
    }

    private static final MembershipChange LEAVE_JOINT = builder().build();
    private static final MembershipChange REQUIRE_ZONES =
            new MembershipChange(new Operation[0], NodeIds.NONE, Transition.AUTO, ZoneRule.REQUIRE);
    private static final MembershipChange LIFT_ZONES =
            new MembershipChange(new Operation[0], NodeIds.NONE, Transition.AUTO, ZoneRule.LIFT);

    private final Operation[] operations;
    private final long[] nodeIds;
    private final Transition transition;
    private final ZoneRule zoneRule;

    private MembershipChange(
            final Operation[] operations, final long[] nodeIds, final Transition transition, final ZoneRule zoneRule) {
        this.operations = operations;
        this.nodeIds = nodeIds;
        this.transition = transition;
        this.zoneRule = zoneRule;
    }

    /** Returns a builder without operations and with {@link Transition#AUTO}. */
    public static Builder builder() {
        return new Builder();
    }

    /** Returns the change that ends a joint membership. */
    public static MembershipChange leaveJoint() {
        return LEAVE_JOINT;
    }

    /**
     * Returns the change that sets whether commits need two zones, see {@link Membership#needsTwoZones}. This change has no operations, and
     * is also allowed during a joint membership.
     */
    public static MembershipChange twoZones(final boolean isNeeded) {
        return isNeeded ? REQUIRE_ZONES : LIFT_ZONES;
    }

    /** Returns a change that has one operation and uses no joint membership. */
    public static MembershipChange of(final Operation operation, final int nodeId) {
        return builder().add(operation, nodeId).build();
    }

    /** Like {@link #of(Operation, int)}, for a 64-bit id; see {@link Membership}. */
    public static MembershipChange of(final Operation operation, final long nodeId) {
        return builder().add(operation, nodeId).build();
    }

    /** Returns the number of operations. */
    public int operationCount() {
        return operations.length;
    }

    /**
     * Returns an operation.
     *
     * @param i position of the operation, from 0 to {@link #operationCount()} exclusive
     */
    public Operation operation(final int i) {
        return operations[i];
    }

    /**
     * Returns the id of the node that an operation applies to. If the id is 0, the operation has no effect.
     *
     * @param i position of the operation, from 0 to {@link #operationCount()} exclusive
     */
    public int nodeId(final int i) {
        return Membership.smallId(nodeIds[i]);
    }

    /** Like {@link #nodeId}, for a 64-bit id. */
    public long idAt(final int i) {
        return nodeIds[i];
    }

    /** Returns how the change is made. */
    public Transition transition() {
        return transition;
    }

    /** Returns whether this change ends a joint membership. */
    public boolean leavesJoint() {
        return operations.length == 0 && transition == Transition.AUTO && !setsZoneRule();
    }

    /** Returns whether this is one of the changes of {@link #twoZones}. */
    public boolean setsZoneRule() {
        return zoneRule != ZoneRule.KEEP;
    }

    /** Returns whether this change turns on the rule that commits need two zones. */
    public boolean needsTwoZones() {
        return zoneRule == ZoneRule.REQUIRE;
    }

    /** Returns whether this change turns off the rule that commits need two zones. */
    public boolean liftsZoneRule() {
        return zoneRule == ZoneRule.LIFT;
    }

    /** Returns whether this change uses a joint membership. */
    public boolean entersJoint() {
        return operations.length > 1 || transition != Transition.AUTO;
    }

    /** Returns whether the leader ends the joint membership automatically, if this change uses one. */
    public boolean autoLeave() {
        return transition != Transition.EXPLICIT;
    }

    @Override
    public boolean equals(final Object other) {
        if (!(other instanceof MembershipChange that)
                || transition != that.transition
                || zoneRule != that.zoneRule
                || operations.length != that.operations.length) {
            return false;
        }
        for (int i = 0; i < operations.length; i++) {
            if (operations[i] != that.operations[i] || nodeIds[i] != that.nodeIds[i]) {
                return false;
            }
        }
        return true;
    }

    @Override
    public int hashCode() {
        int hash = 31 * zoneRule.ordinal() + transition.ordinal();
        for (int i = 0; i < operations.length; i++) {
            hash = 31 * (31 * hash + operations[i].ordinal()) + Long.hashCode(nodeIds[i]);
        }
        return hash;
    }

    /** Returns a text such as {@code ADD_VOTER(4) REMOVE(1) EXPLICIT}. */
    @Override
    public String toString() {
        if (setsZoneRule()) {
            return zoneRule + "_ZONES";
        }
        final StringBuilder out = new StringBuilder();
        for (int i = 0; i < operations.length; i++) {
            out.append(operations[i])
                    .append('(')
                    .append(Long.toUnsignedString(nodeIds[i]))
                    .append(") ");
        }
        return out.append(transition).toString();
    }

    /** Collects the operations of a change. */
    public static final class Builder {
        private Operation[] operations = {};
        private long[] nodeIds = {};
        private int count;
        private Transition transition = Transition.AUTO;

        private Builder() {}

        /** Adds {@link Operation#ADD_VOTER}. */
        public Builder addVoter(final int nodeId) {
            return add(Operation.ADD_VOTER, nodeId);
        }

        /** Like {@link #addVoter(int)}, for a 64-bit id. */
        public Builder addVoter(final long nodeId) {
            return add(Operation.ADD_VOTER, nodeId);
        }

        /** Adds {@link Operation#ADD_WITNESS}. */
        public Builder addWitness(final int nodeId) {
            return add(Operation.ADD_WITNESS, nodeId);
        }

        /** Adds {@link Operation#ADD_LEARNER}. */
        public Builder addLearner(final int nodeId) {
            return add(Operation.ADD_LEARNER, nodeId);
        }

        /** Like {@link #addLearner(int)}, for a 64-bit id. */
        public Builder addLearner(final long nodeId) {
            return add(Operation.ADD_LEARNER, nodeId);
        }

        /** Adds {@link Operation#REMOVE}. */
        public Builder remove(final int nodeId) {
            return add(Operation.REMOVE, nodeId);
        }

        /** Like {@link #remove(int)}, for a 64-bit id. */
        public Builder remove(final long nodeId) {
            return add(Operation.REMOVE, nodeId);
        }

        /** Adds {@link Operation#UPDATE}. */
        public Builder update(final int nodeId) {
            return add(Operation.UPDATE, nodeId);
        }

        /** Like {@link #update(int)}, for a 64-bit id. */
        public Builder update(final long nodeId) {
            return add(Operation.UPDATE, nodeId);
        }

        /**
         * Adds an operation after the existing ones.
         *
         * @param nodeId id of the node, at least 0; with 0, the operation has no effect
         */
        public Builder add(final Operation operation, final int nodeId) {
            if (nodeId < 0) {
                throw new IllegalArgumentException("node id out of range: nodeId=" + nodeId + ", min=0");
            }
            return add(operation, (long) nodeId);
        }

        /** Like {@link #add(Operation, int)}, for a 64-bit id; see {@link Membership}. */
        public Builder add(final Operation operation, final long nodeId) {
            if (count == operations.length) {
                resize(2 * count + 1);
            }
            operations[count] = operation;
            nodeIds[count++] = nodeId;
            return this;
        }

        /** Sets how the change is made. */
        public Builder transition(final Transition way) {
            transition = way;
            return this;
        }

        /** Returns the change. The builder can be used again. */
        public MembershipChange build() {
            // The arrays are full afterwards, so a later operation goes into new ones.
            resize(count);
            return new MembershipChange(operations, nodeIds, transition, ZoneRule.KEEP);
        }

        private void resize(final int capacity) {
            final Operation[] newOperations = new Operation[capacity];
            final long[] newNodeIds = new long[capacity];
            System.arraycopy(operations, 0, newOperations, 0, count);
            System.arraycopy(nodeIds, 0, newNodeIds, 0, count);
            operations = newOperations;
            nodeIds = newNodeIds;
        }
    }
}
