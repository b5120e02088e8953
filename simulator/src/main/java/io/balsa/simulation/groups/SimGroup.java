package io.balsa.simulation.groups;

import io.balsa.consensus.Role;
import io.balsa.consensus.membership.Membership;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.safety.Checkers;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** What the simulator knows about one group: its checkers, and its replica on each host. Threading: one thread. */
final class SimGroup {
    private final int id;
    private final @Nullable SimGroup parent;
    private final Checkers checkers;
    private final List<SimReplica> replicas = new ArrayList<>();

    SimGroup(final int id, final @Nullable SimGroup parent, final SimCluster cluster) {
        this.id = id;
        this.parent = parent;
        checkers = cluster.checkers(id);
        cluster.machines().forEach(machine -> replicas.add(new SimReplica(id, machine, cluster)));
    }

    int id() {
        return id;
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
                                && voter.raft().mayVote()
                                && voter.raft().persistedIndex() > 0
                                && voter.raft().membership().equals(members));
    }

    /** Returns whether a host has lost this group or one that it comes from. The host then need not create its replica by itself. */
    boolean mayBeMissingOn(final int hostId) {
        return on(hostId).wasEverDropped() || (parent != null && parent.mayBeMissingOn(hostId));
    }
}
