package io.balsa.node.settings;

import io.balsa.consensus.RaftConfig;
import java.util.concurrent.TimeUnit;

/** The clock settings of a node, and the times that follow from them. */
public record Timing(int tickMs, int electionTicks, int heartbeatTicks, int syncStallMs, int applyStallMs) {
    /** Maximum time that a healthy cluster needs to elect a leader that can commit, in milliseconds. */
    private static final int LEADER_WAIT_MS = 5_000;
    /** Time allowed for electing a leader, in election timeouts. Used instead of {@code LEADER_WAIT_MS} if it is the longer time. */
    private static final int MANY_ELECTIONS = 10;

    /** Returns the length of a tick in nanoseconds. */
    public long tickNs() {
        return TimeUnit.MILLISECONDS.toNanos(tickMs);
    }

    /** Returns the minimum election timeout. The maximum is twice as long. */
    public long electionTimeoutNs() {
        return TimeUnit.MILLISECONDS.toNanos((long) electionTicks * tickMs);
    }

    /**
     * Returns how long a leader can be sure that there is no other leader, in nanoseconds. This time starts at the leader's last contact
     * with a majority.
     */
    public long leaseNs() {
        return RaftConfig.safeLeaseNs(electionTicks, tickNs());
    }

    /** Returns the longest time that a healthy cluster needs to elect a leader that can commit, in ticks. */
    public int leaderWaitTicks() {
        return Math.max(LEADER_WAIT_MS / tickMs, MANY_ELECTIONS * electionTicks);
    }

    /** Returns after how many ticks a leader with a blocked disk steps down, 0 for never. */
    public int syncStallTicks() {
        return -Math.floorDiv(-syncStallMs, tickMs);
    }

    /** Returns after how many ticks a state machine counts as stalled, 0 for never. */
    public int applyStallTicks() {
        return applyStallMs / tickMs;
    }
}
