package io.balsa.simulation.settings;

import io.balsa.simulation.SimRandom;
import java.util.stream.IntStream;

/**
 * The lists of preferred leaders in the settings of the nodes. In most runs, all nodes have the same one. In the others, a node gets any list
 * with each new configuration, even an empty one.
 */
public final class Priorities {
    private static final double DIFFERENT = 0.3;

    private final int nodeCount;
    private final SimRandom random;
    private final boolean areEqual;
    private final int[] common;

    public Priorities(final int nodeCount, final SimRandom random) {
        this.nodeCount = nodeCount;
        this.random = random;
        areEqual = !random.happens(DIFFERENT);
        common = draw(2);
    }

    /** Returns the list of all nodes; empty if their lists differ. */
    public int[] common() {
        return areEqual ? common.clone() : new int[0];
    }

    /** Returns the list for the next settings of a node. */
    int[] next() {
        return areEqual ? common() : draw(0);
    }

    /** The list may contain an id that no node has. */
    private int[] draw(final int leastLength) {
        return IntStream.generate(() -> 1 + random.below(nodeCount + 1))
                .distinct()
                .limit(random.between(leastLength, nodeCount + 1))
                .toArray();
    }
}
