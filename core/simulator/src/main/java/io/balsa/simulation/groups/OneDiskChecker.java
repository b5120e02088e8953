package io.balsa.simulation.groups;

import io.balsa.simulation.SimViolation;

/**
 * Checks after each cycle that any one disk could be lost now without losing a committed entry. This has two halves. Two disks have each
 * entry, which this class checks. And a replica that has lost entries does not vote without them, which {@link SimReplica} checks.
 */
final class OneDiskChecker {
    static final String PROPERTY = "any one disk may be lost";

    private OneDiskChecker() {}

    /** @param victimId the host that has just lost data, 0 for none. Its loss is the one that the group must survive */
    static void check(final SimGroup group, final int victimId) {
        final long index = group.checkers().committed().lastIndex();
        int copies = 0;
        for (final SimReplica replica : group.replicas()) {
            // The disk of a replica that has failed to start is unknown.
            final boolean hasFailed = replica.exists() && !replica.isRunning();
            copies += replica.holds(index)
                            || hasFailed
                            || replica.hostId() == victimId
                            || isInParent(group, replica.hostId(), index)
                    ? 1
                    : 0;
        }
        if (copies < 2
                && group.replicas().size() > 2
                && !group.isRemoved()
                && !group.isRefused()
                && !group.isOrphan()) {
            throw new SimViolation(
                    PROPERTY, "group=" + group.id() + " has one copy: index=" + index + ", " + group.replicas());
        }
    }

    /** The first state of a child is also in each replica of its parent that has yet to complete the split. */
    private static boolean isInParent(final SimGroup child, final int hostId, final long index) {
        final SimGroup parent = child.parent();
        return parent != null
                && index == child.splitIndex()
                && parent.on(hostId).holds(index)
                && !parent.on(hostId).hasPassed(index);
    }
}
