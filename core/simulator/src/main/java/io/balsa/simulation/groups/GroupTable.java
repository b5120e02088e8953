package io.balsa.simulation.groups;

import io.balsa.simulation.Moment;
import io.balsa.simulation.SimViolation;
import io.balsa.simulation.cluster.SimCluster;
import io.balsa.simulation.fault.Effect;
import io.balsa.simulation.fault.Fault;
import io.balsa.simulation.safety.ExactlyOnceChecker;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** All groups of a run, including those that splits have created. Threading: one thread. */
final class GroupTable {
    static final String PROPERTY = "a host has the groups that it was given";

    private final SimCluster cluster;
    private final boolean hasPlacement;
    private final Map<Integer, SimGroup> groups = new TreeMap<>();

    private @Nullable SimGroup youngest;

    GroupTable(final SimCluster cluster, final boolean hasPlacement) {
        this.hasPlacement = hasPlacement;
        this.cluster = cluster;
        for (int id = 0; id < RangeMachine.FIRST_GROUPS; id++) {
            groups.put(id, new SimGroup(id, null, 0, cluster, hasPlacement));
        }
    }

    boolean hasPlacement() {
        return hasPlacement;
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

    List<SimGroup> alive() {
        return groups.values().stream().filter(SimGroup::isAlive).toList();
    }

    /** A fault in the middle of a split hits the parent or the child. */
    SimGroup choose(final Fault fault) {
        if (fault.moment() == Moment.SPLITTING && youngest != null) {
            return fault.parameter() % 2 == 0 ? youngest : Objects.requireNonNull(youngest.parent());
        }
        return all().get((int) (fault.parameter() % groups.size()));
    }

    /**
     * Returns a group, or the descendant that has got a register from it if the group was removed. Returns null if the register was removed.
     */
    @Nullable
    SimGroup heirOf(final int groupId, final int register) {
        SimGroup group = get(groupId);

        while (group != null && !group.isAlive()) {
            final SimGroup removed = group;
            group = groups.values().stream()
                    .filter(child -> child.parent() == removed && child.hasGot(register))
                    .findAny()
                    .orElse(null);
        }
        return group;
    }

    /** One checker serves all groups, so it also finds a command that both sides of a split apply. */
    ExactlyOnceChecker exactlyOnce() {
        return cluster.checkers().exactlyOnce();
    }

    /** A replica has applied a split, perhaps not as the first. */
    void onSplit(final int hostId, final int parentId, final int childId, final long index) {
        cluster.moments().on(Moment.SPLITTING, hostId);
        if (!groups.containsKey(childId)) {
            youngest = new SimGroup(childId, get(parentId), index, cluster, hasPlacement);
            groups.put(childId, youngest);
            cluster.checkers(childId).committed().beginAfter(index);
            cluster.effects().on(Effect.GROUP_SPLIT);
        }
    }

    void onRefused(final int childId) {
        cluster.effects().on(Effect.SPLIT_REFUSED);
        if (childId >= RangeMachine.FIRST_GROUPS) {
            get(childId).onRefused();
        }
    }
}
