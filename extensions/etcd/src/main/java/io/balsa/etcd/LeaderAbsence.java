package io.balsa.etcd;

import io.balsa.etcd.call.CallKind;
import io.balsa.node.RaftNode;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Detects that this node has been without a leader for longer than the time that an election takes. New calls and open streams that need a
 * leader then fail, so that their clients try another node.
 *
 * <p>Threading: {@link #tick} is called by one thread, and all other methods by any thread.
 */
final class LeaderAbsence {
    private static final int TIMEOUT_S = 3;

    private final RaftNode node;
    private final Set<ApiCall<?>> streams = ConcurrentHashMap.newKeySet();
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
        streams.removeIf(ApiCall::hasEnded);
        if (isLeaderLost()) {
            streams.forEach(stream -> stream.interrupt(EtcdError.NO_LEADER.status()));
        }
    }

    /** Returns the number of terms in which a tick has found a leader. */
    long leaderChanges() {
        return leaderChanges.get();
    }

    private boolean isLeaderLost() {
        return isTimeOver && node.status().leaderId() == 0;
    }

    /** Returns a method whose calls fail without a leader, if their clients ask for that. */
    ApiMethod<?, ?> guard(final ApiMethod<?, ?> method) {
        return method.checking(call -> {
            if (isLeaderLost() && call.needsLeader()) {
                throw EtcdError.NO_LEADER.exception();
            }
            if (method.kind() != CallKind.UNARY && call.needsLeader()) {
                streams.add(call);
            }
        });
    }
}
