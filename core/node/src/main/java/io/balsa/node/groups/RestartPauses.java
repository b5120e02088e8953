package io.balsa.node.groups;

import java.util.concurrent.TimeUnit;

/**
 * The pauses before the restarts of a replica that lacks room. They grow, because each restart may load a whole state.
 *
 * <p>Threading: the group's loop.
 */
final class RestartPauses {
    static final long SHORTEST_NS = TimeUnit.SECONDS.toNanos(5);

    private static final long LONGEST_NS = 16 * SHORTEST_NS;
    /** A failure that comes this long after the last one has the shortest pause again. */
    private static final long CALM_NS = TimeUnit.MINUTES.toNanos(10);

    private long pauseNs;
    private long failedNs;

    /** Records a failure, and returns the pause after it. */
    long nextNs(final long nowNs) {
        pauseNs = pauseNs == 0 || nowNs - failedNs >= CALM_NS ? SHORTEST_NS : Math.min(2 * pauseNs, LONGEST_NS);
        failedNs = nowNs;
        return pauseNs;
    }
}
