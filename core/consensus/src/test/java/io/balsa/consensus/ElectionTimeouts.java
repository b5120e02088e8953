package io.balsa.consensus;

/** Lets a test decide when a core campaigns. */
public final class ElectionTimeouts {
    private ElectionTimeouts() {}

    /** Replaces the timeout that was drawn for the current period. */
    public static void set(final Raft raft, final int ticks) {
        raft.status().electionTimer().timeoutAfter(ticks);
    }

    /** Returns the number of ticks a core has seen. Its fields named {@code ...AtTick} use the same count. */
    public static long now(final Raft raft) {
        return raft.status().electionTimer().now();
    }
}
