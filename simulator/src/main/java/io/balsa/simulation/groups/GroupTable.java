package io.balsa.simulation.groups;

import io.balsa.simulation.Moment;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.fault.Effect;
import io.balsa.simulation.safety.ExactlyOnceChecker;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** All groups of a run, including those that splits have created. Threading: one thread. */
final class GroupTable {
    static final String PROPERTY = "a host has the groups that it was given";

    private final SimCluster cluster;
    private final Map<Integer, SimGroup> groups = new TreeMap<>();

    GroupTable(final SimCluster cluster) {
        this.cluster = cluster;
        for (int id = 0; id < RangeMachine.FIRST_GROUPS; id++) {
            groups.put(id, new SimGroup(id, null, cluster));
        }
    }

    SimGroup get(final int id) {
        final SimGroup group = groups.get(id);
        if (group == null) {
            throw new SimViolation(PROPERTY, "the group was never created: group=" + id);
        }
        return group;
    }

    /** Returns a copy, sorted by id. */
    List<SimGroup> all() {
        return List.copyOf(groups.values());
    }

    SimGroup choose(final long choice) {
        return all().get((int) (choice % groups.size()));
    }

    /** One checker serves all groups, so it also finds a command that both sides of a split apply. */
    ExactlyOnceChecker exactlyOnce() {
        return cluster.checkers().exactlyOnce();
    }

    /** A replica has applied a split, perhaps not as the first. */
    void onSplit(final int hostId, final int parentId, final int childId, final long index) {
        cluster.moments().on(Moment.SPLITTING, hostId);
        if (!groups.containsKey(childId)) {
            groups.put(childId, new SimGroup(childId, get(parentId), cluster));
            cluster.checkers(childId).committed().beginAfter(index);
            cluster.effects().on(Effect.GROUP_SPLIT);
        }
    }
}
