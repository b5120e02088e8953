package io.balsa.consensus;

/**
 * Keeps a node without data from starting a second history.
 *
 * <p>Such a node may belong to a new cluster, or it may have lost its disk. Suppose that a cluster has grown, and its initial members lose
 * their disks. They could elect a leader among themselves, and start again without the data. So they first wait for the <em>later
 * members</em>, which are not part of the initial membership.
 *
 * <p>The delay has a limit, because the cluster may indeed be new, and the other nodes may not be running yet. But if a later member has a
 * committed origin, during the delay or after it, this node has lost its disk or has started late. It then starts no election until it
 * has heard from a leader. It still votes, but never for a node with an empty log.
 *
 * <p>Threading: the owner of the {@link Raft}.
 */
final class FirstElection {
    private int ticksLeft;
    private boolean isLeaderAwaited;

    /** Starts the delay again, or ends it if {@code ticks} is 0. */
    void delay(final int ticks) {
        ticksLeft = ticks;
    }

    void tick() {
        ticksLeft = Math.max(0, ticksLeft - 1);
    }

    void awaitLeader() {
        isLeaderAwaited = true;
    }

    boolean isDelayed() {
        return ticksLeft > 0 || isLeaderAwaited;
    }
}
