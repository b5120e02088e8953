package io.balsa.simulation.safety;

import io.balsa.node.LeadershipListener;
import io.balsa.simulation.SimScheduler;
import io.balsa.simulation.SimViolation;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * At most one node is told that it is leader, and each later one has a higher term. A node that was paused is exempt until its next duty
 * cycle.
 *
 * <p>Threading: one thread.
 */
public final class ActingLeaderChecker {
    static final String PROPERTY = "one acting leader";

    /** Longest time between two duty cycles of a node that works normally. */
    private static final long CYCLE_NS = 10_000_000L;

    private final SimScheduler scheduler;
    private final boolean[] leads;
    /** Times of the last duty cycles, or the ends of planned sleeps. */
    private final long[] workedNs;

    private long newestTerm;
    private int newestId;
    private @Nullable SimViolation violation;

    public ActingLeaderChecker(final SimScheduler scheduler, final int nodeCount) {
        this.scheduler = scheduler;
        leads = new boolean[nodeCount + 1];
        workedNs = new long[nodeCount + 1];
    }

    /** A process of a node has started. Returns its listener. */
    public LeadershipListener onStart(final int nodeId) {
        leads[nodeId] = false;
        return new LeadershipListener() {
            @Override
            public void onLeading(final long term) {
                lead(nodeId, term);
            }

            @Override
            public void onFollowing() {
                leads[nodeId] = false;
            }
        };
    }

    /** The process of a node has ended. */
    public void onEnd(final int nodeId) {
        leads[nodeId] = false;
    }

    /** A node starts a duty cycle. */
    public void onCycle(final int nodeId) {
        workedNs[nodeId] = scheduler.nowNs();
    }

    /** A node sleeps until a time. Unlike a pause, this does not exempt the node. */
    public void onSleep(final int nodeId, final long untilNs) {
        workedNs[nodeId] = untilNs;
    }

    /** The process of a node is paused, which ends its sleep. */
    public void onPause(final int nodeId) {
        workedNs[nodeId] = Math.min(workedNs[nodeId], scheduler.nowNs());
    }

    private void lead(final int nodeId, final long term) {
        final boolean isLater = term > newestTerm || (term == newestTerm && nodeId == newestId);
        for (int otherId = 1; otherId < leads.length; otherId++) {
            final boolean isOther = leads[otherId] && scheduler.nowNs() - workedNs[otherId] <= CYCLE_NS;
            if (violation == null && (isOther || !isLater)) {
                // Not thrown here, because a node only logs the exceptions of its listeners.
                violation = new SimViolation(
                        PROPERTY,
                        "node=" + nodeId + " is told that it leads: term=" + term + ", newest term=" + newestTerm
                                + " of node=" + newestId + ", leading=" + Arrays.toString(leads));
            }
        }
        leads[nodeId] = true;
        newestTerm = term;
        newestId = nodeId;
    }

    /** Checks that there was no violation. */
    public void check() {
        if (violation != null) {
            throw violation;
        }
    }
}
