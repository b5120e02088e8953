package io.balsa.node;

import io.balsa.consensus.Raft;
import io.balsa.consensus.membership.Membership;
import io.balsa.consensus.progress.Progress;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Prepares a node to stop. The node rejects new requests. If it is the leader, it transfers leadership to the follower with the most
 * entries. So the cluster gets a new leader without waiting for an election timeout (dissertation, 3.10).
 *
 * <p>Threading: any thread may request the stop and wait for it. The consensus duty cycle calls {@link #tick}.
 */
final class GracefulStop {
    private final int patienceTicks;
    private final CountDownLatch done = new CountDownLatch(1);
    private volatile boolean asked;
    private int elapsedTicks;
    private boolean isHandingOver;

    /** @param patienceTicks number of ticks after which the node stops even if it is still the leader */
    GracefulStop(final int patienceTicks) {
        this.patienceTicks = patienceTicks;
    }

    boolean isAsked() {
        return asked && done.getCount() != 0;
    }

    /** Asks the node to prepare for the stop. {@link #await} waits until the node is ready. */
    void ask() {
        asked = true;
    }

    /**
     * Waits until the node may stop.
     *
     * @return false after a timeout
     */
    boolean await(final long timeoutMs) throws InterruptedException {
        return done.await(timeoutMs, TimeUnit.MILLISECONDS);
    }

    void tick(final Raft raft, final ClientRequests requests) {
        if (!isAsked()) {
            return;
        }
        requests.close();
        if (++elapsedTicks > patienceTicks || isDispensable(raft)) {
            done.countDown();
        } else if (!isHandingOver) {
            // Start the leadership transfer only once. A second transfer could make a second follower start an
            // election, and the two would split the votes.
            isHandingOver = handOver(raft);
        }
    }

    /**
     * Returns whether the cluster does not need this node any more. After a transfer, the node stays until the next leader has committed an
     * entry of its own term. The reason is that in a cluster of two, the other node needs this node to win the election and to commit
     * earlier entries.
     */
    private boolean isDispensable(final Raft raft) {
        if (raft.isLeader()) {
            return !hasSuccessor(raft);
        }
        return !isHandingOver || raft.status().termAt(raft.commitIndex()) == raft.term();
    }

    /** Returns whether another member can become leader. */
    static boolean hasSuccessor(final Raft raft) {
        final Membership membership = raft.membership();
        for (int slot = 0; slot < membership.memberCount(); slot++) {
            if (isSuccessor(raft, membership.memberAt(slot))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isSuccessor(final Raft raft, final int memberId) {
        return raft.leaderId() != memberId
                && raft.membership().isVoter(memberId)
                && !raft.membership().isWitness(memberId);
    }

    /**
     * Starts to transfer leadership to the follower with the most entries.
     *
     * @return false if the transfer did not start, for example because no follower has recently sent a message
     */
    static boolean handOver(final Raft raft) {
        final Membership membership = raft.membership();
        int bestId = 0;
        long bestIndex = -1;
        for (int slot = 0; slot < membership.memberCount(); slot++) {
            final Progress progress = raft.status().progressAt(slot);
            if (isSuccessor(raft, membership.memberAt(slot))
                    && progress.isActive()
                    && progress.matchIndex() > bestIndex) {
                bestId = membership.memberAt(slot);
                bestIndex = progress.matchIndex();
            }
        }
        return bestId != 0 && raft.transferLeadership(bestId) == 0;
    }
}
