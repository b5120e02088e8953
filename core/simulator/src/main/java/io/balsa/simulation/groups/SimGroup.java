package io.balsa.simulation.groups;

import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.quorum.JointQuorum;
import io.balsa.consensus.quorum.VoteResult;
import io.balsa.node.replica.peers.Descent;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.safety.Checkers;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What the simulator knows about one group: its checkers, and its replica on each host. Threading: one thread. */
final class SimGroup {
    private final int id;
    private final @Nullable SimGroup parent;
    private final long splitIndex;
    private final Checkers checkers;
    private final List<SimReplica> replicas = new ArrayList<>();

    private int[] firstMembers = {};
    private long origin;
    // The registers that the group has got, and the first one that it has kept.
    private final int fromRegister;
    private final int untilRegister;
    private int keptRegister;

    private boolean isSplitComplete;
    private boolean isRemoved;
    private boolean wasJoined;
    private boolean isRefused;

    /** @param splitIndex 0 for a group without a parent */
    SimGroup(
            final int id,
            final @Nullable SimGroup parent,
            final long splitIndex,
            final SimCluster cluster,
            final boolean hasPlacement) {
        this.id = id;
        this.parent = parent;
        this.splitIndex = splitIndex;
        if (parent == null) {
            fromRegister = id * RangeMachine.REGISTERS_PER_GROUP;
            untilRegister = fromRegister + RangeMachine.REGISTERS_PER_GROUP;
        } else {
            fromRegister = parent.keptRegister;
            untilRegister = (fromRegister + parent.untilRegister) / 2;
            parent.keptRegister = untilRegister;
        }
        keptRegister = fromRegister;
        origin =
                parent == null ? 0 : new Descent(parent.id, splitIndex).origin().number();
        checkers = cluster.checkers(id);
        cluster.machines().forEach(machine -> replicas.add(new SimReplica(id, machine, cluster, hasPlacement)));
    }

    int id() {
        return id;
    }

    @Nullable
    SimGroup parent() {
        return parent;
    }

    boolean hasGot(final int register) {
        return !isRefused && register >= fromRegister && register < untilRegister;
    }

    long splitIndex() {
        return splitIndex;
    }

    /** Returns the number of the committed origin of the log, 0 for none yet. */
    long origin() {
        return origin;
    }

    /** Returns the first members, or none before they are known. */
    int[] firstMembers() {
        return firstMembers;
    }

    /** Learns from the replica on a host, and from its parent. */
    void look(final int hostId) {
        SimViolation.require(
                !isRefused || !on(hostId).holds(1),
                RangeMachine.REUSE,
                "the child survives: group=%d, node=%d",
                id,
                hostId);
        if (on(hostId).isRunning() && (origin == 0 || firstMembers.length == 0)) {
            firstMembers = on(hostId).group().firstMembers();
            origin = origin == 0 ? on(hostId).view().replica().local().origin().committedNumber() : origin;
        }
        if (parent != null && !isSplitComplete) {
            final SimReplica source = parent.on(hostId);
            isSplitComplete =
                    source.hasPassed(splitIndex) || checkers.committed().lastIndex() > splitIndex;
            if (source.isRunning() && source.view().appliedIndex() == splitIndex) {
                firstMembers = source.raft().membership().members();
            }
        }
    }

    void onJoined() {
        wasJoined = true;
    }

    /** An operator who joins or removes a child before its verdict has used its id. The parent then keeps the registers. */
    void onRefused() {
        SimViolation.require(wasJoined || isRemoved, RangeMachine.REUSE, "an unused id is refused: group=%d", id);
        if (!isRefused) {
            isRefused = true;
            Objects.requireNonNull(parent).keptRegister = fromRegister;
        }
    }

    boolean isRefused() {
        return isRefused;
    }

    void onRemoved() {
        isRemoved = true;
        replicas.forEach(SimReplica::onDissolved);
    }

    boolean isRemoved() {
        return isRemoved;
    }

    /** Returns whether the operator has removed the parent before any client could learn of the split. That has deleted copies of the part. */
    boolean isOrphan() {
        return parent != null && parent.isRemoved && !isSplitComplete;
    }

    /** Returns false after a refused split, and if the operator has removed the group, or the parent with the last copy of its state. */
    boolean isAlive() {
        return !isRemoved && !isRefused && (!isOrphan() || replicas.stream().anyMatch(SimReplica::couldLead));
    }

    Checkers checkers() {
        return checkers;
    }

    SimReplica on(final int hostId) {
        return replicas.get(hostId - 1);
    }

    List<SimReplica> replicas() {
        return replicas;
    }

    /** Returns the leader of the newest term, or null if it no longer leads. */
    @Nullable
    SimReplica leader() {
        return replicas.stream()
                .filter(replica -> replica.isRunning()
                        && replica.raft().role() == Role.LEADER
                        && replica.raft().term() == checkers.electionSafety().newestTerm())
                .findFirst()
                .orElse(null);
    }

    /** Returns whether a host is one of at most two voters. A child has only two if its parent had only two at the split. */
    boolean needsForEachMajority(final int hostId) {
        return replicas.stream()
                .filter(SimReplica::isRunning)
                .map(replica -> replica.raft().membership())
                .filter(members -> members.contains(hostId))
                .anyMatch(members -> JointQuorum.vote(members, 0, 1L << members.slotOf(hostId)) == VoteResult.LOST);
    }

    /** Returns whether the group has three voters or more, which all have their data and know each other. */
    boolean survivesAHost() {
        final SimReplica leader = leader();
        if (leader == null) {
            return false;
        }
        final Membership members = leader.raft().membership();
        return members.voters().length > 2
                && IntStream.of(members.voters())
                        .mapToObj(this::on)
                        .allMatch(voter -> voter.isRunning()
                                && !voter.isBeingRemoved()
                                && voter.raft().mayVote()
                                && voter.raft().persistedIndex() > 0
                                && voter.raft().membership().equals(members));
    }
}
