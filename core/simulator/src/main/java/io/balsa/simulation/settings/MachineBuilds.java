package io.balsa.simulation.settings;

/**
 * Tracks the build of the state machine on each node. The number of a build is the newest version of commands that it supports.
 *
 * <p>Threading: one thread.
 */
public final class MachineBuilds {
    private final int[] builds;
    private final int[] newestEver;
    private int newest;

    MachineBuilds(final int nodeCount) {
        builds = new int[nodeCount];
        newestEver = new int[nodeCount];
    }

    /** Adds a newer build. */
    public void release() {
        newest++;
    }

    /** The node will run the newest build from its next start on. */
    public void upgrade(final int nodeId) {
        builds[nodeId - 1] = newest;
        newestEver[nodeId - 1] = newest;
    }

    /** The node will run the first build again from its next start on. */
    public void goBack(final int nodeId) {
        builds[nodeId - 1] = 0;
    }

    public int of(final int nodeId) {
        return builds[nodeId - 1];
    }

    /** Returns whether other nodes may run a newer build than this node. */
    public boolean isOutdated(final int nodeId) {
        return builds[nodeId - 1] < newest;
    }

    /** Returns whether a node supported a newer version before, so that it may now find unknown commands. */
    public boolean hasGoneBack(final int nodeId) {
        return builds[nodeId - 1] < newestEver[nodeId - 1];
    }
}
