package io.balsa.node.host;

import io.balsa.consensus.membership.Membership;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The members of all groups of a host.
 *
 * @param isWaiting whether this node waits to be added to a group, or has no group
 */
record Roster(Set<Integer> members, Set<Integer> learners, boolean isWaiting) {
    boolean contains(final int nodeId) {
        return members.contains(nodeId);
    }

    /** Counts in how many groups each node is a member. Threading: any thread. */
    static final class Counts {
        private final Map<Integer, Integer> members = new TreeMap<>();
        private final Map<Integer, Integer> learners = new TreeMap<>();
        private final int ownId;
        private int groups;
        private volatile Roster roster = new Roster(Set.of(), Set.of(), true);

        Counts(final int ownId) {
            this.ownId = ownId;
        }

        /** Returns the same object until the roster changes. */
        Roster get() {
            return roster;
        }

        /** Replaces the membership of one group. Null stands for a group that does not run here. */
        synchronized void replace(final @Nullable Membership before, final @Nullable Membership now) {
            add(before, -1);
            add(now, 1);
            final Roster next = new Roster(
                    new TreeSet<>(members.keySet()),
                    new TreeSet<>(learners.keySet()),
                    members.getOrDefault(ownId, -1) != groups);
            if (!next.equals(roster)) {
                roster = next;
            }
        }

        private void add(final @Nullable Membership membership, final int step) {
            if (membership != null) {
                groups += step;
                add(members, membership.members(), step);
                add(learners, membership.learners(), step);
            }
        }

        private static void add(final Map<Integer, Integer> counts, final int[] nodeIds, final int step) {
            for (final int nodeId : nodeIds) {
                counts.merge(nodeId, step, Integer::sum);
                counts.remove(nodeId, 0);
            }
        }
    }
}
