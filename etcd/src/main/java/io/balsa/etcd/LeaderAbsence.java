package io.balsa.etcd;

import io.balsa.node.RaftNode;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Detects that this node has been without a leader for longer than the time that an election takes. The calls that need a leader then fail,
 * so that their clients try another node.
 *
 * <p>Threading: {@link #tick} is called by one thread, and all other methods by any thread.
 */
final class LeaderAbsence {
    private static final int TIMEOUT_S = 3;

    private final RaftNode node;
    private int seconds;
    private long ledTerm;
    private final AtomicLong leaderChanges = new AtomicLong();
    private volatile boolean isTimeOver;

    LeaderAbsence(final RaftNode node) {
        this.node = node;
    }

    /** Called once a second. */
    void tick() {
        seconds = node.status().leaderId() == 0 ? Math.min(seconds + 1, TIMEOUT_S) : 0;
        isTimeOver = seconds == TIMEOUT_S;
        final long term = node.status().term();
        if (seconds == 0 && term != ledTerm) {
            ledTerm = term;
            leaderChanges.incrementAndGet();
        }
    }

    /** Returns the number of terms in which a tick has found a leader. */
    long leaderChanges() {
        return leaderChanges.get();
    }

    boolean isLeaderLost() {
        return isTimeOver && node.status().leaderId() == 0;
    }

    /** Rejects a new call that needs a leader, if the leader is lost. */
    void check(final ApiCall<?> call) {
        if (isLeaderLost() && call.needsLeader()) {
            throw EtcdError.NO_LEADER.exception();
        }
    }
}
