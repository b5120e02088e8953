package io.balsa.consensus.membership;

/**
 * The members of a cluster and their roles (Raft paper, section 6; learners: dissertation, section 4.2.1).
 *
 * <ul>
 *   <li><b>voters</b> elect leaders and commit entries.
 *   <li><b>outgoing voters</b> exist only in a <em>joint</em> membership. They are the voters from before the change. A quorum needs a
 *       majority in both <em>halves</em>: among the (incoming) voters, and among the outgoing voters.
 *   <li><b>learners</b> receive entries but do not vote.
 *   <li><b>learners next</b> are outgoing voters that become learners at the end of the joint membership. Until then they still vote in the
 *       outgoing half.
 *   <li><b>witnesses</b> are voters of one or both halves that store no payloads, only the metadata of entries.
 *   <li><b>auto leave</b> means that the leader ends the joint membership automatically, as soon as possible.
 *   <li><b>two zones</b> means that an entry is committed only when a majority has it, with copies in two zones, see
 *       {@link io.balsa.consensus.quorum.ZoneQuorum}.
 * </ul>
 *
 * <p>Each member has a <em>slot</em>, which is its position among all members sorted by id. Other classes use the slot as an index into
 * their arrays. Each half is stored as a bit mask of slots, so there are at most {@value #MAX_MEMBERS} members.
 *
 * <p>A witness saves storage: two full copies and a witness survive the loss of any one node. The votes and acknowledgements of a witness
 * count like those of other voters, because both depend only on index and term. So elections and commits are as safe as without witnesses,
 * if two conditions hold:
 *
 * <ul>
 *   <li>Each majority contains a voter that stores payloads. Otherwise committed payloads might not exist anywhere. So at most 50% of the
 *       voters can be witnesses, and the same applies to the outgoing voters. This class checks the limit.
 *   <li>No node becomes leader without the payloads of its entries. So a witness is never a candidate. A witness never becomes a full
 *       voter, and a full voter never becomes a witness (see {@link MembershipChanger}).
 * </ul>
 *
 * <p>The disadvantage of witnesses is lower availability. If only the leader and witnesses have an entry, the entry is unavailable while
 * the leader is down. Meanwhile, the witnesses reject candidates that lack the entry. A witness gets an entry only after the leader has
 * synced it.
 *
 * <p>While there are witnesses, remove or demote a full voter only through a joint membership
 * ({@link MembershipChange.Transition#IMPLICIT}). Otherwise that voter might become leader during the change, and commit its own removal
 * with acknowledgements only from witnesses. The remaining full voters would lack that entry, so the witnesses would never vote for them.
 *
 * <p>An id is any unsigned 64-bit number except 0. Only {@code RawNode} takes ids above 2<sup>31</sup> - 1. A method that returns an id as
 * an {@code int} throws an {@link IllegalStateException} for such an id.
 *
 * <p>Threading: immutable. Ownership: array arguments and results are copies.
 */
public final class Membership {
    /** Maximum number of members in all sets together. Each member needs one bit of a {@code long}. */
    public static final int MAX_MEMBERS = Long.SIZE;

    /** No members. A node uses this until it knows the membership of its cluster. */
    public static final Membership NONE = ofVoters();

    private final long[] voters;
    private final long[] outgoingVoters;
    private final long[] learners;
    private final long[] learnersNext;
    private final long[] witnesses;
    private final boolean autoLeave;
    private final boolean needsTwoZones;

    private final long[] members;
    private final long incomingMask;
    private final long outgoingMask;
    private final long witnessMask;

    /** Creates a membership from sorted sets, which must not change afterwards. */
    Membership(
            final long[] voters,
            final long[] outgoingVoters,
            final long[] learners,
            final long[] learnersNext,
            final long[] witnesses,
            final boolean autoLeave,
            final boolean needsTwoZones) {
        this.voters = voters;
        this.outgoingVoters = outgoingVoters;
        this.learners = learners;
        this.learnersNext = learnersNext;
        this.witnesses = witnesses;
        this.autoLeave = autoLeave;
        this.needsTwoZones = needsTwoZones;
        members = NodeIds.union(NodeIds.union(voters, outgoingVoters), learners);
        check();
        incomingMask = maskOf(voters);
        outgoingMask = maskOf(outgoingVoters);
        witnessMask = maskOf(witnesses);
    }

    /**
     * Returns a membership of voters only.
     *
     * @param voters node ids, each at least 1, in any order and without duplicates
     * @throws IllegalArgumentException if an id is out of range or a duplicate, or if there are too many members
     */
    public static Membership ofVoters(final int... voters) {
        return ofVoters(NodeIds.widened("voter", voters));
    }

    /** Like {@link #ofVoters(int...)}, for 64-bit ids. */
    public static Membership ofVoters(final long... voters) {
        return of(voters, NodeIds.NONE, NodeIds.NONE, NodeIds.NONE, false);
    }

    /**
     * Returns a membership with the given sets of node ids. Ids start at 1, and each set may be in any order.
     *
     * @param outgoingVoters ids of the outgoing voters; empty if the membership is not joint
     * @param learners nodes that are not in any set of voters
     * @param learnersNext outgoing voters that are not in {@code voters}; empty if the membership is not joint
     * @param autoLeave whether the leader ends the joint membership automatically; false if the membership is not joint
     * @throws IllegalArgumentException if the sets are not a valid membership
     */
    public static Membership of(
            final int[] voters,
            final int[] outgoingVoters,
            final int[] learners,
            final int[] learnersNext,
            final boolean autoLeave) {
        return of(
                NodeIds.widened("voter", voters),
                NodeIds.widened("outgoingVoter", outgoingVoters),
                NodeIds.widened("learner", learners),
                NodeIds.widened("learnerNext", learnersNext),
                autoLeave);
    }

    /** Like {@link #of(int[], int[], int[], int[], boolean)}, for 64-bit ids. */
    public static Membership of(
            final long[] voters,
            final long[] outgoingVoters,
            final long[] learners,
            final long[] learnersNext,
            final boolean autoLeave) {
        return new Membership(
                NodeIds.of("voter", voters),
                NodeIds.of("outgoingVoter", outgoingVoters),
                NodeIds.of("learner", learners),
                NodeIds.of("learnerNext", learnersNext),
                NodeIds.NONE,
                autoLeave,
                false);
    }

    /**
     * Returns a copy of this membership in which exactly these nodes are witnesses.
     *
     * @param witnesses ids of voters or outgoing voters. At most half of the voters may be witnesses. In a joint membership, the same
     *     limit applies to the outgoing voters
     * @throws IllegalArgumentException if these nodes cannot be witnesses
     */
    public Membership withWitnesses(final int... witnesses) {
        return new Membership(
                voters,
                outgoingVoters,
                learners,
                learnersNext,
                NodeIds.of("witness", NodeIds.widened("witness", witnesses)),
                autoLeave,
                needsTwoZones);
    }

    /**
     * Returns an id as an {@code int}.
     *
     * @throws IllegalStateException if it is above 2<sup>31</sup> - 1
     * @hidden only the values of {@code RawNode} use it
     */
    public static int smallId(final long id) {
        if (id < 0 || id > Integer.MAX_VALUE) {
            throw new IllegalStateException("a node id does not fit into an int: nodeId=" + Long.toUnsignedString(id)
                    + ", max=" + Integer.MAX_VALUE + "; use a RawNode, and the methods that return ids as long");
        }
        return (int) id;
    }

    /** Returns this membership with the two-zone rule turned on or off. With the rule, a commit needs voters in two zones. */
    public Membership withTwoZones(final boolean isNeeded) {
        return new Membership(voters, outgoingVoters, learners, learnersNext, witnesses, autoLeave, isNeeded);
    }

    /** Returns whether a commit needs voters in two zones, in addition to a majority. */
    public boolean needsTwoZones() {
        return needsTwoZones;
    }

    /** Returns whether two sets of voters decide together. */
    public boolean isJoint() {
        return outgoingVoters.length > 0;
    }

    /** Returns whether the leader ends this joint membership automatically. */
    public boolean autoLeave() {
        return autoLeave;
    }

    /** Returns whether the node is a voter or an outgoing voter. */
    public boolean isVoter(final int nodeId) {
        return isVoter((long) nodeId);
    }

    /** Like {@link #isVoter(int)}, for a 64-bit id. */
    public boolean isVoter(final long nodeId) {
        return NodeIds.contains(voters, nodeId) || NodeIds.contains(outgoingVoters, nodeId);
    }

    /**
     * Returns whether the node is a voter that stores no payloads. Such a node receives only metadata and the payloads of
     * membership entries.
     */
    public boolean isWitness(final int nodeId) {
        return NodeIds.contains(witnesses, nodeId);
    }

    /** Returns whether the node is already a learner. False for a voter that will become a learner. */
    public boolean isLearner(final int nodeId) {
        return isLearner((long) nodeId);
    }

    /** Like {@link #isLearner(int)}, for a 64-bit id. */
    public boolean isLearner(final long nodeId) {
        return NodeIds.contains(learners, nodeId);
    }

    /** Returns whether the node is a member with any role. */
    public boolean contains(final int nodeId) {
        return contains((long) nodeId);
    }

    /** Like {@link #contains(int)}, for a 64-bit id. */
    public boolean contains(final long nodeId) {
        return NodeIds.contains(members, nodeId);
    }

    /** Returns the number of members in all sets together, from 0 to {@value #MAX_MEMBERS}. */
    public int memberCount() {
        return members.length;
    }

    /**
     * Returns the id of the member in a slot. Slots are sorted by id.
     *
     * @param slot slot, from 0 to {@link #memberCount()} exclusive
     */
    public int memberAt(final int slot) {
        return smallId(members[slot]);
    }

    /** Returns the slot of a member, or a negative number if the node is not a member. */
    public int slotOf(final int nodeId) {
        return NodeIds.search(members, nodeId);
    }

    /**
     * Returns whether the member in a slot is a voter. In a joint membership, only the new (incoming) voters count.
     *
     * @param slot slot, from 0 to {@link #memberCount()} exclusive
     */
    public boolean incoming(final int slot) {
        return (incomingMask >>> slot & 1) != 0;
    }

    /**
     * Returns whether the member in a slot is an outgoing voter.
     *
     * @param slot slot, from 0 to {@link #memberCount()} exclusive
     */
    public boolean outgoing(final int slot) {
        return (outgoingMask >>> slot & 1) != 0;
    }

    /** Returns the slots of the voters: bit {@code i} for slot {@code i}. */
    public long incomingMask() {
        return incomingMask;
    }

    /** Returns the slots of the outgoing voters: bit {@code i} for slot {@code i}; 0 if the membership is not joint. */
    public long outgoingMask() {
        return outgoingMask;
    }

    /** Returns the slots of the witnesses: bit {@code i} for slot {@code i}. */
    public long witnessMask() {
        return witnessMask;
    }

    /** Returns the ids of all members, sorted. This is the order of their slots. The array is a copy. */
    public int[] members() {
        return NodeIds.narrowed(members);
    }

    /** Returns the ids of the voters, sorted. The array is a copy. */
    public int[] voters() {
        return NodeIds.narrowed(voters);
    }

    /** Returns the ids of the outgoing voters, sorted. The array is a copy, and it is empty if the membership is not joint. */
    public int[] outgoingVoters() {
        return NodeIds.narrowed(outgoingVoters);
    }

    /** Returns the ids of the learners, sorted. The array is a copy. */
    public int[] learners() {
        return NodeIds.narrowed(learners);
    }

    /** Returns the ids of the outgoing voters that will become learners, sorted. The array is a copy. */
    public int[] learnersNext() {
        return NodeIds.narrowed(learnersNext);
    }

    /** Returns the ids of the witnesses, sorted. The array is a copy. */
    public int[] witnesses() {
        return NodeIds.narrowed(witnesses);
    }

    /** Like {@link #members}, with 64-bit ids. */
    public long[] memberIds() {
        return members.clone();
    }

    /** Like {@link #voters}, with 64-bit ids. */
    public long[] voterIds() {
        return voters.clone();
    }

    /** Like {@link #outgoingVoters}, with 64-bit ids. */
    public long[] outgoingVoterIds() {
        return outgoingVoters.clone();
    }

    /** Like {@link #learners}, with 64-bit ids. */
    public long[] learnerIds() {
        return learners.clone();
    }

    /** Like {@link #learnersNext}, with 64-bit ids. */
    public long[] learnerNextIds() {
        return learnersNext.clone();
    }

    @Override
    public boolean equals(final Object other) {
        return other == this
                || (other instanceof Membership that
                        && autoLeave == that.autoLeave
                        && needsTwoZones == that.needsTwoZones
                        && NodeIds.same(voters, that.voters)
                        && NodeIds.same(outgoingVoters, that.outgoingVoters)
                        && NodeIds.same(learners, that.learners)
                        && NodeIds.same(learnersNext, that.learnersNext)
                        && NodeIds.same(witnesses, that.witnesses));
    }

    @Override
    public int hashCode() {
        int hash = NodeIds.hash(voters);
        hash = 31 * hash + NodeIds.hash(outgoingVoters);
        hash = 31 * hash + NodeIds.hash(learners);
        hash = 31 * hash + NodeIds.hash(learnersNext);
        hash = 31 * hash + NodeIds.hash(witnesses);
        hash = 31 * hash + Boolean.hashCode(needsTwoZones);
        return 31 * hash + Boolean.hashCode(autoLeave);
    }

    /** Returns a text such as {@code voters=(1 2)&&(1 3) learners=(4) learners_next=(3) autoleave}, without empty parts. */
    @Override
    public String toString() {
        final StringBuilder out = new StringBuilder("voters=");
        NodeIds.print(voters, out);
        if (isJoint()) {
            NodeIds.print(outgoingVoters, out.append("&&"));
        }
        if (learners.length > 0) {
            NodeIds.print(learners, out.append(" learners="));
        }
        if (learnersNext.length > 0) {
            NodeIds.print(learnersNext, out.append(" learners_next="));
        }
        if (witnesses.length > 0) {
            NodeIds.print(witnesses, out.append(" witnesses="));
        }
        if (needsTwoZones) {
            out.append(" two_zones");
        }
        return autoLeave ? out.append(" autoleave").toString() : out.toString();
    }

    /**
     * Returns the sorted set itself, not a copy. It is meant for {@link MembershipChanger}, and must not be changed. The same applies to
     * the getters of the other sets below.
     */
    long[] voterSet() {
        return voters;
    }

    long[] learnerSet() {
        return learners;
    }

    long[] learnerNextSet() {
        return learnersNext;
    }

    long[] witnessSet() {
        return witnesses;
    }

    /** Returns whether each majority of these voters contains at least one voter that stores payloads (a non-witness). */
    static boolean storesPayload(final long[] voters, final long[] witnesses) {
        return 2 * NodeIds.sharedCount(voters, witnesses) <= voters.length;
    }

    private long maskOf(final long[] ids) {
        long mask = 0;
        for (final long id : ids) {
            mask |= 1L << NodeIds.search(members, id);
        }
        return mask;
    }

    private void check() {
        require(members.length <= MAX_MEMBERS, "too many members: count=" + members.length + ", max=" + MAX_MEMBERS);
        require(voters.length > 0 || !isJoint(), "a joint membership needs both incoming and outgoing voters");
        require(isJoint() || !autoLeave, "autoLeave requires a joint membership");
        for (final long id : learners) {
            require(!isVoter(id), "a learner cannot be a voter: nodeId=" + Long.toUnsignedString(id));
        }
        for (final long id : learnersNext) {
            require(
                    NodeIds.contains(outgoingVoters, id),
                    "only an outgoing voter can become a learner: nodeId=" + Long.toUnsignedString(id));
            require(
                    !NodeIds.contains(voters, id),
                    "an incoming voter cannot become a learner: nodeId=" + Long.toUnsignedString(id));
        }
        for (final long id : witnesses) {
            require(isVoter(id), "only a voter can be a witness: nodeId=" + Long.toUnsignedString(id));
        }
        require(
                storesPayload(voters, witnesses) && storesPayload(outgoingVoters, witnesses),
                "a majority could consist only of witnesses");
    }

    private void require(final boolean holds, final String message) {
        if (!holds) {
            throw new IllegalArgumentException(message + ", membership=" + this);
        }
    }
}
